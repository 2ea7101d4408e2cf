import type { Batch, LogMessage, LogRecord, Vote } from '@synod/replica';
import type { NodeId } from '@synod/roles';

/** A MultiPaxos.tla message and its sender. */
export interface SentMessage {
  readonly from: NodeId;
  readonly message: LogMessage & { readonly type: '1a' | '1b' | '2a' | '2b' };
}

type TraceVote = { readonly bal: number; readonly val: string };
type TraceMessage = Readonly<Record<string, string | number | readonly TraceVote[]>>;

/** A MultiPaxos.tla state in the JSON encoding of traces (docs/reference/trace-format.md). */
export type MultiPaxosState = {
  readonly maxBal: Readonly<Record<NodeId, number>>;
  readonly accepted: Readonly<Record<NodeId, readonly TraceVote[]>>;
  readonly msgs: { readonly '#set': readonly TraceMessage[] };
};

/** The model's name for the command in a batch. The adapter proposes one command per batch. */
export function commandName({ commands }: Batch, noop: string): string {
  const [command] = commands;
  return command === undefined ? noop : new TextDecoder().decode(command);
}

/** Derives `maxBal[a]` and `accepted[a]` from an acceptor's WAL records. */
export function acceptorState(
  records: readonly LogRecord[],
  slots: number,
  noop: string,
): { readonly maxBal: number; readonly accepted: readonly TraceVote[] } {
  let maxBal = -1;
  const votes = [];
  for (const record of records) {
    if (record.type === 'learned') continue;
    maxBal = Math.max(maxBal, record.bal);
    if (record.type === 'vote') votes.push(record);
  }
  return { maxBal, accepted: votesOf(votes, slots, noop) };
}

function votesOf(
  votes: readonly (Vote & { readonly slot: number })[],
  slots: number,
  noop: string,
): readonly TraceVote[] {
  return Array.from({ length: slots }, (_, i) => {
    const vote = votes.find(({ slot }) => slot === i + 1);
    return vote === undefined
      ? { bal: -1, val: 'None' }
      : { bal: vote.bal, val: commandName(vote.batch, noop) };
  });
}

/** Encodes a message as in MultiPaxos!Message. The implementation's 2b omits the command, so the command is taken from the matching 2a. */
export function traceMessage(
  { from, message }: SentMessage,
  messages: Iterable<SentMessage>,
  slots: number,
  noop: string,
): TraceMessage {
  const { type, bal } = message;
  switch (message.type) {
    case '1a':
      return { type, bal };
    case '1b':
      return { type, acc: from, bal, votes: votesOf(message.votes, slots, noop) };
    case '2a':
      return { type, bal, slot: message.slot, val: commandName(message.batch, noop) };
    case '2b': {
      const { slot } = message;
      return { type, acc: from, bal, slot, val: proposedCommand(messages, bal, slot, noop) ?? 'None' };
    }
  }
}

/** The command that was proposed for a slot in a ballot, if any. */
export function proposedCommand(
  messages: Iterable<SentMessage>,
  bal: number,
  slot: number,
  noop: string,
): string | undefined {
  for (const { message } of messages)
    if (message.type === '2a' && message.bal === bal && message.slot === slot)
      return commandName(message.batch, noop);
  return undefined;
}
