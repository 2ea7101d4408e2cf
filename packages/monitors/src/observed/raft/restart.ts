// The persistence rule of ObservedRaft.tla.

import { InputError } from '@synod/tla';
import type { Violation } from '../monitor.js';
import { save } from './disk.js';
import { type HardState, keepsVote, saveVote } from './elections.js';
import { commonLength, isPrefix, lastTerm, prefix } from './logs.js';
import { mayRemove } from './replication.js';
import { pending, violated } from './rules.js';
import { dropConfigsAfter, lastVote, lastWrite, type RaftState, type Server, seenTerm } from './state.js';

/** The server reports what it has read from its disk. */
export function restart(
  state: RaftState,
  server: Server,
  read: HardState,
  index: number,
): Violation | undefined {
  const { name, log, disk } = server;
  if (read.term < server.currentTerm || !keepsVote(server, read)) {
    return violated('PersistentState', () => ({
      message: `${name} restarts in term ${read.term} with ${read.vote === null ? 'no vote' : `a vote for ${read.vote}`}, which is not what it saved`,
      evidence: [lastVote(server)],
    }));
  }
  const slot = state.slot(index);
  const recovered = prefix(slot > disk.length ? log : disk, slot);
  if (slot > recovered.length) {
    const message = `${name} restarts with entries up to ${index}, but the trace shows only those up to ${state.index(log.length)}. A crash can come between a write and its line, so log the recovered entries with StoreBatch before Restart.`;
    throw new InputError('missing-events', message, read.place);
  }
  if (slot < log.length && !mayRemove(state, server, slot)) {
    return pending('PersistentState', seenTerm(server), () => ({
      message: `${name} restarts without ${state.entryText(prefix(log, slot + 1))}, which it had saved`,
      evidence: [lastWrite(state, server)],
    }));
  }
  const violation = saveVote(state, server, read);
  if (violation !== undefined) return violation;
  const { situations } = state;
  situations.note('a restart after a vote', read.vote !== null && lastTerm(log) < read.term);
  situations.note('a restart of a leader', state.leadership(server) !== undefined);
  situations.note('a restart that loses buffered entries', !isPrefix(log, disk) && !isPrefix(log, recovered));
  save(server, recovered, recovered, read.place);
  dropConfigsAfter(server, commonLength(log, recovered));
  return undefined;
}
