// The commitment rules of ObservedRaft.tla.

import type { Place } from '@synod/tla';
import { digestOf } from '../entry-table.js';
import { type Explanation, serverList, type Violation } from '../monitor.js';
import { save, settle } from './disk.js';
import { commonLength, emptyLog, isPrefix, type Log, lastTerm, leaderLog, prefix } from './logs.js';
import { pending, violated } from './rules.js';
import {
  configurationText,
  dropConfigsAfter,
  election,
  type Leader,
  lastWrite,
  type RaftState,
  type Server,
  seenTerm,
} from './state.js';

/** The first entry of the leader's own term whose replicas commit the log. */
function countedSlot({ branch }: Leader, log: Log): number {
  return Math.max(log.length, branch.base.length + 1);
}

/** Whether a quorum has accepted an entry of the leader's term that ends or follows the log. */
export function commits(state: RaftState, leader: Leader, log: Log): boolean {
  const slot = countedSlot(leader, log);
  if (slot > leader.branch.length || !isPrefix(log, leaderLog(leader.branch))) return false;
  const has = (server: string): boolean => (leader.acked.get(server)?.slot ?? 0) >= slot;
  const { now, earlier } = leader.campaign;
  return (
    state.isQuorum(now, 'commit', has) ||
    earlier.findLast(({ config, until }) => slot <= until && state.isQuorum(config, 'commit', has)) !==
      undefined
  );
}

export function isCommitted(state: RaftState, log: Log): boolean {
  return (
    isPrefix(log, state.committed) ||
    state.findLeaderFrom(lastTerm(log), (leader) => commits(state, leader, log)) !== undefined
  );
}

/** The server regards a log as committed. */
function claim(state: RaftState, server: Server, log: Log, place: Place): Violation | undefined {
  const { committed, committedPlace } = state;
  if (isPrefix(log, committed)) return undefined;
  if (!isPrefix(committed, log)) {
    return violated('StateMachineSafety', () => {
      const slot = commonLength(log, committed) + 1;
      const [own, other] = [prefix(log, slot), prefix(committed, slot)];
      return {
        message: `${server.name} commits ${state.entryText(own)}, but ${state.entryText(other)} is committed`,
        evidence: [
          state.creation(own),
          state.creation(other),
          [committedPlace, `the log is committed up to ${state.entryText(committed)}`],
        ],
      };
    });
  }
  if (!isCommitted(state, log))
    return pending('CommitRule', seenTerm(server), () => explainUncommitted(state, server, log));
  const incomplete = incompleteLeader(state, server, log);
  if (incomplete !== undefined) return incomplete;
  state.committed = log;
  state.committedPlace = place;
  state.commitTerm = Math.max(state.commitTerm, state.highestLeaderTerm, server.currentTerm);
  return undefined;
}

/** Finds a leader that lacks the log, although its term follows all that have committed it. */
function incompleteLeader(state: RaftState, server: Server, log: Log): Violation | undefined {
  let lacking: Leader | undefined;
  for (const leader of state.leadersDownTo(lastTerm(log))) {
    if (commits(state, leader, log)) break;
    if (!isPrefix(log, leaderLog(leader.branch))) lacking = leader;
  }
  if (lacking === undefined) return undefined;
  const { name, branch } = lacking;
  const evidence = [state.creation(log), election(lacking)];
  return pending('LeaderCompleteness', branch.term, () => ({
    message: `${server.name} commits ${state.entryText(log)}, but ${name} has won term ${branch.term} without it`,
    evidence,
  }));
}

function explainUncommitted(state: RaftState, server: Server, log: Log): Explanation {
  const current = state.leaders.get(seenTerm(server));
  const isCurrent = current !== undefined && isPrefix(log, leaderLog(current.branch));
  const leader = isCurrent ? current : (state.leaders.get(lastTerm(log)) as Leader);
  const { term } = leader.branch;
  const replicas = [...leader.acked].filter(([, { slot }]) => slot >= countedSlot(leader, log));
  const holders = `${serverList(replicas.map(([name]) => name))} out of ${configurationText(leader.campaign.now)}`;
  const reason =
    term === lastTerm(log)
      ? `in that term it was stored by ${holders}`
      : `replicas of an entry from an earlier term do not count (Figure 8), and an entry of term ${term} was stored by ${holders}`;
  return {
    message: `${server.name} commits ${state.entryText(log)}, but ${reason}`,
    evidence: [
      state.creation(log),
      ...[...leader.acked].map(
        ([name, { slot, place }]) =>
          [place, `${name} stores entry ${state.index(slot)} of term ${term}`] as const,
      ),
    ],
  };
}

export function commit(state: RaftState, server: Server, index: number, place: Place): Violation | undefined {
  const slot = state.slot(index);
  const leader = slot > server.log.length ? state.leadership(server) : undefined;
  const log = leader === undefined ? server.log : leaderLog(leader.branch);
  if (slot <= log.length) return claim(state, server, prefix(log, slot), place);
  return pending('EntryExists', seenTerm(server), () => ({
    message: `${server.name} commits entry ${index}, but its log ends with ${state.entryText(log)}`,
    evidence: [lastWrite(state, server)],
  }));
}

/** An entry that a line names by its index and term. */
interface NamedEntry {
  readonly index: number;
  readonly term: number;
  readonly place: Place;
}

/** The log that ends with an entry, if a server has stored it. */
function logUpTo(state: RaftState, { index, term }: NamedEntry): Log | undefined {
  const slot = state.slot(index);
  if (slot === 0) return emptyLog;
  const branch = state.leaders.get(term)?.branch;
  const exists = branch !== undefined && slot > branch.base.length && slot <= branch.length;
  return exists ? { length: slot, last: branch } : undefined;
}

function unknownEntry(server: Server, { index, term }: NamedEntry): Violation {
  return pending('EntryExists', Math.max(term, seenTerm(server)), () => ({
    message: `${server.name} commits entry ${index} of term ${term}, which no server has stored`,
    evidence: [],
  }));
}

export function apply(
  state: RaftState,
  server: Server,
  entry: NamedEntry,
  command: string,
): Violation | undefined {
  const log = logUpTo(state, entry);
  if (log === undefined) return unknownEntry(server, entry);
  if (log.length === 0 || state.entries.digest(entry.term, log.length) === digestOf(command))
    return claim(state, server, log, entry.place);
  return violated('StateMachineSafety', () => ({
    message: `${server.name} applies ${state.entryText(log)} with a different command than was stored`,
    evidence: [state.creation(log)],
  }));
}

export function snapshot(state: RaftState, server: Server, entry: NamedEntry): Violation | undefined {
  const log = logUpTo(state, entry);
  if (log === undefined) return unknownEntry(server, entry);
  const violation = claim(state, server, log, entry.place);
  if (violation !== undefined) return violation;
  if (isPrefix(log, server.log)) state.situations.note('a saved snapshot', log.length > server.snapshot);
  else {
    state.situations.note('an installed snapshot');
    state.situations.note('a snapshot over conflicting entries', !isPrefix(server.log, log));
    dropConfigsAfter(server, log.length, entry.place);
  }
  const after = (old: Log): Log => (isPrefix(log, old) ? old : log);
  settle(server, log);
  save(server, after(server.log), after(server.disk), entry.place);
  server.snapshot = Math.max(server.snapshot, log.length);
  return undefined;
}
