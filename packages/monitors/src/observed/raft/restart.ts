// The persistence rule of ObservedRaft.tla.

import { formatError, InputError } from '@synod/tla';
import type { Violation } from '../monitor.js';
import { save } from './disk.js';
import { type HardState, keepsVote, saveVote } from './elections.js';
import { commonLength, isPrefix, type Log, lastTerm, prefix } from './logs.js';
import { mayRemove } from './replication.js';
import { pending, violated } from './rules.js';
import { dropConfigsAfter, lastVote, lastWrite, type RaftState, type Server, seenTerm } from './state.js';

interface Recovery extends HardState {
  readonly index: number;
  /** By Log Matching, the term of the entry at `index` identifies the whole log. */
  readonly lastTerm: number | undefined;
}

/** The server reports what it has read from its disk. */
export function restart(state: RaftState, server: Server, read: Recovery): Violation | undefined {
  const { name, log, disk } = server;
  if (read.term < server.currentTerm || !keepsVote(server, read)) {
    return violated('PersistentState', () => ({
      message: `${name} restarts in term ${read.term} with ${read.vote === null ? 'no vote' : `a vote for ${read.vote}`}, which is not what it saved`,
      evidence: [lastVote(server)],
    }));
  }
  const recovered = recoveredLog(state, server, read);
  const kept = commonLength(log, recovered);
  const lost = prefix(log, kept + 1);
  if (
    kept < log.length &&
    server.queued.every((old) => isPrefix(lost, old)) &&
    !mayRemove(state, server, kept)
  ) {
    return pending('PersistentState', seenTerm(server), () => ({
      message: `${name} restarts without ${state.entryText(lost)}, which it had saved`,
      evidence: [lastWrite(state, server)],
    }));
  }
  const violation = saveVote(state, server, read);
  if (violation !== undefined) return violation;
  const { situations } = state;
  situations.note('a restart after a vote', read.vote !== null && lastTerm(log) < read.term);
  situations.note('a restart of a leader', state.leadership(server) !== undefined);
  situations.note('a restart that loses buffered entries', !isPrefix(log, disk) && !isPrefix(log, recovered));
  if (read.lastTerm === undefined) state.guess ??= ambiguity(state, server, read, recovered);
  server.queued = [];
  save(server, recovered, recovered, read.place);
  dropConfigsAfter(server, kept, read.place);
  situations.note('a restart after a membership change', server.reached > 0);
  return undefined;
}

const askForLastTerm = 'Add the term of the last recovered entry to Restart, as the fifth parameter lastTerm';

const prefixesOf = (logs: readonly Log[], slot: number): readonly Log[] =>
  logs.filter(({ length }) => length >= slot).map((log) => prefix(log, slot));

/** @throws InputError if no logged write explains the line */
function recoveredLog(state: RaftState, { name, log, disk, queued }: Server, read: Recovery): Log {
  const slot = state.slot(read.index);
  const candidates = prefixesOf([disk, log, ...(read.lastTerm === undefined ? [] : queued)], slot);
  const recovered = candidates.find(
    (old) => slot === 0 || read.lastTerm === undefined || lastTerm(old) === read.lastTerm,
  );
  if (recovered !== undefined) return recovered;
  const problem =
    read.lastTerm === undefined
      ? `entries up to ${read.index}, but the trace shows only those up to ${state.index(log.length)}`
      : `entry ${read.index} of term ${read.lastTerm}, but the trace shows it neither on its disk nor in its buffer`;
  const remedy =
    read.lastTerm === undefined && prefixesOf(queued, slot).length > 0
      ? `A replaced write may have reached the disk. ${askForLastTerm}`
      : 'A crash can come between a write and its line, so log the recovered entries with StoreBatch before Restart';
  throw new InputError('missing-events', `${name} restarts with ${problem}. ${remedy}.`, read.place);
}

/** A Flush tells the latest log from the flushed one, but only `lastTerm` can select a log in between. */
function ambiguity(
  state: RaftState,
  { name, queued }: Server,
  { place }: Recovery,
  assumed: Log,
): string | undefined {
  const other = prefixesOf(queued, assumed.length).find((log) => !isPrefix(log, assumed));
  if (other === undefined) return undefined;
  const message = `${name} was assumed to restart with ${state.entryText(assumed)}, but the replaced ${state.entryText(other)} may have reached its disk instead. ${askForLastTerm}`;
  return formatError(new InputError('missing-events', message, place));
}
