import type { Batch, LogMessage, LogRecord, Vote } from '@synod/replica';
import type { NodeId } from '@synod/roles';

/** A message of MultiPaxos.tla, and the node that sent it. */
export interface Sent {
  readonly from: NodeId;
  readonly message: LogMessage & { readonly type: '1a' | '1b' | '2a' | '2b' };
}

type TraceVote = { readonly bal: number; readonly val: string };
type TraceMessage = Readonly<Record<string, string | number | readonly TraceVote[]>>;

/** A state of MultiPaxos.tla as JSON in a trace (docs/trace-format.md). */
export type MultiPaxosState = {
  readonly maxBal: Readonly<Record<NodeId, number>>;
  readonly accepted: Readonly<Record<NodeId, readonly TraceVote[]>>;
  readonly msgs: { readonly '#set': readonly TraceMessage[] };
};

/** The name that the model gives to the command of a batch. Its clients propose commands one by one. */
export function nameOf({ commands }: Batch, noop: string): string {
  const [command] = commands;
  return command === undefined ? noop : new TextDecoder().decode(command);
}

/** `maxBal[a]` and `accepted[a]`, as the ledger of an acceptor has them. */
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
  return Array.from({ length: slots }, (_, at) => {
    const vote = votes.find(({ slot }) => slot === at + 1);
    return vote === undefined ? { bal: -1, val: 'None' } : { bal: vote.bal, val: nameOf(vote.batch, noop) };
  });
}

/** Writes a message as MultiPaxos!Message defines it. A 2b doesn't repeat the command, which its 2a has. */
export function traceMessage(
  { from, message }: Sent,
  all: Iterable<Sent>,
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
      return { type, bal, slot: message.slot, val: nameOf(message.batch, noop) };
    case '2b': {
      const { slot } = message;
      return { type, acc: from, bal, slot, val: namedIn(all, bal, slot, noop) ?? 'None' };
    }
  }
}

/** The command that a leader has named for a slot. */
export function namedIn(all: Iterable<Sent>, bal: number, slot: number, noop: string): string | undefined {
  for (const { message } of all)
    if (message.type === '2a' && message.bal === bal && message.slot === slot)
      return nameOf(message.batch, noop);
  return undefined;
}
