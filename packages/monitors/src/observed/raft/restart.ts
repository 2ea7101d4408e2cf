// The persistence rule of ObservedRaft.tla.

import { InputError } from '@synod/tla';
import type { Violation } from '../monitor.js';
import { type HardState, keepsVote, saveVote } from './elections.js';
import { prefix } from './logs.js';
import { conflicts } from './replication.js';
import { pending, violated } from './rules.js';
import { dropConfigsAfter, lastVote, lastWrite, type RaftState, type Server, seenTerm } from './state.js';

/** The server reports what it has read from its disk. */
export function restart(
  state: RaftState,
  server: Server,
  read: HardState,
  index: number,
): Violation | undefined {
  const { name, log } = server;
  if (read.term < server.currentTerm || !keepsVote(server, read)) {
    return violated('PersistentState', () => ({
      message: `${name} restarts in term ${read.term} with ${read.vote === null ? 'no vote' : `a vote for ${read.vote}`}, which is not what it saved`,
      evidence: [lastVote(server)],
    }));
  }
  const slot = state.slot(index);
  if (slot > log.length) {
    const message = `${name} restarts with entries up to ${index}, but the trace shows only those up to ${state.index(log.length)}. A crash can come between a write and its line, so log the recovered entries with StoreBatch before Restart.`;
    throw new InputError('missing-events', message, read.place);
  }
  if (slot < log.length && !conflicts(state, server, slot)) {
    return pending('PersistentState', seenTerm(server), () => ({
      message: `${name} restarts without ${state.entryText(prefix(log, slot + 1))}, which it had saved`,
      evidence: [lastWrite(state, server)],
    }));
  }
  const violation = saveVote(state, server, read);
  if (violation !== undefined) return violation;
  if (slot < log.length) server.logPlace = read.place;
  server.log = prefix(log, slot);
  dropConfigsAfter(server, slot);
  return undefined;
}
