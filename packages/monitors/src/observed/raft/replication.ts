// The log replication rules of ObservedRaft.tla.

import type { Place } from '@synod/tla';
import { digestOf } from '../entry-table.js';
import { deferral, type Violation } from '../monitor.js';
import type { Entry } from '../steps.js';
import { commits } from './commitment.js';
import { queueTruncation, save } from './disk.js';
import { electAlone, noLeader, winsAlone } from './elections.js';
import { emptyLog, isPrefix, type Log, lastTerm, leaderLog, prefix } from './logs.js';
import { pending, violated } from './rules.js';
import {
  dropConfigsAfter,
  election,
  type Leader,
  lastVote,
  lastWrite,
  type RaftState,
  type Server,
  seenTerm,
} from './state.js';
import { outdatedVoters } from './voters.js';

/** An entry that a write adds to a server's log. */
interface Addition {
  readonly leader: Leader;
  readonly slot: number;
  readonly digest: number;
}

interface Write {
  readonly action: 'Store' | 'StoreBatch' | 'Buffer' | 'Truncate';
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly place: Place;
}

/** Replaces a server's log from `index` on. */
export function overwrite(
  state: RaftState,
  server: Server,
  { action, index, entries, place }: Write,
  force: boolean,
): Violation | undefined {
  const start = state.slot(index - 1);
  if (start > server.log.length) return gap(state, server, index);
  for (const [at, { term }] of entries.entries()) state.skip(index + at, term, place);
  const checked = entries.slice(Math.max(0, state.firstIndex - index));
  const newTerm = checked[0]?.term ?? -1;
  const isDurableAppend = action !== 'Buffer' && start === server.log.length;
  if (isDurableAppend && winsAlone(state, server, newTerm) && checked.every(({ term }) => term === newTerm)) {
    const violation = force ? electAlone(state, server, newTerm, place) : deferral;
    if (violation !== undefined) return violation;
  }
  let log = prefix(server.log, start);
  const added: Addition[] = [];
  for (const { term, command } of checked) {
    const slot = log.length + 1;
    const leader = state.leaders.get(term);
    if (leader === undefined)
      return noLeader(state, term, `${server.name} stores entry ${state.index(slot)} of term ${term}`);
    const addition = { leader, slot, digest: digestOf(command) };
    const mismatch = logMismatch(state, server, log, addition);
    if (mismatch !== undefined) return mismatch;
    log = { length: slot, last: leader.branch };
    if (added.length > 0 || !isPrefix(log, server.log)) added.push(addition);
  }
  if (added.length === 0 && log.length < server.snapshot) log = prefix(server.log, server.snapshot);
  const kept = log.length - added.length;
  const violation =
    (added.length > 0 ? staleLeader(state, server, log) : undefined) ??
    removal(state, server, kept) ??
    (added.length > 0 && state.adoptsOnAppend
      ? outdatedVoters(state, server, Math.min(server.reached, kept), 'stores an entry')
      : undefined);
  if (violation !== undefined) return violation;
  state.situations.note('a truncation', kept < server.log.length);
  state.situations.note('a truncated membership change', kept < Math.min(server.log.length, server.reached));
  if (kept < server.log.length) dropConfigsAfter(server, kept, place);
  for (const { leader, slot, digest } of added) {
    const { branch } = leader;
    if (slot > branch.length) {
      state.entries.set(branch.term, slot, digest, place);
      branch.length = slot;
    }
  }
  const accepted = added.filter(({ leader }) => leader.branch.term >= server.currentTerm);
  const disk =
    action === 'Buffer' ? server.disk : action === 'Truncate' ? prefix(server.disk, log.length) : log;
  if (action === 'Buffer') queueTruncation(server, kept);
  else server.queued = action === 'Truncate' ? server.queued.map((old) => prefix(old, log.length)) : [];
  save(server, log, disk, place, accepted);
  return undefined;
}

function gap(state: RaftState, server: Server, index: number): Violation {
  const advice =
    server.logPlace === undefined
      ? `. If ${index} is the index of the first entry that a leader creates, set the constant FirstIndex to ${index}`
      : '';
  return violated('ConsistencyCheck', () => ({
    message: `${server.name} stores entry ${index}, but its log ends with ${state.entryText(server.log)}${advice}`,
    evidence: [lastWrite(state, server)],
  }));
}

/** Checks that the leader's log has the same entry, after the same predecessor. */
function logMismatch(
  state: RaftState,
  server: Server,
  previous: Log,
  { leader, slot, digest }: Addition,
): Violation | undefined {
  const { branch } = leader;
  const { base, term } = branch;
  const entry = { length: slot, last: branch };
  const expected = slot - 1 > base.length ? { length: slot - 1, last: branch } : base;
  if (previous.length !== expected.length || previous.last !== expected.last) {
    return violated('LogMatching', () => ({
      message:
        slot <= base.length
          ? `${server.name} stores ${state.entryText(entry)}, but the leader of that term already had ${state.entryText(base)} when it was elected`
          : `${server.name} stores ${state.entryText(entry)} after ${state.entryText(previous)}, but in the log of its leader it follows ${state.entryText(expected)}`,
      evidence: [election(leader), lastWrite(state, server)],
    }));
  }
  if (slot > branch.length || state.entries.digest(term, slot) === digest) return undefined;
  return violated('LogMatching', () => ({
    message: `${server.name} stores ${state.entryText(entry)} with a different command than before`,
    evidence: [state.creation(entry)],
  }));
}

function staleLeader(state: RaftState, server: Server, log: Log): Violation | undefined {
  const term = seenTerm(server);
  if (lastTerm(log) >= term) return undefined;
  if (state.leaders.get(lastTerm(log))?.name === server.name && server.votedFor === null) return undefined;
  if (state.findLeaderFrom(term, ({ branch }) => isPrefix(log, branch.base)) !== undefined) return undefined;
  return pending('RejectsStaleLeader', term, () => ({
    message: `${server.name} stores ${state.entryText(log)} in term ${term}, but no leader of term ${term} or later has it`,
    evidence: [lastVote(server)],
  }));
}

/** Whether the entry after the first `kept` ones is only buffered, a current leader lacks it, or the whole log is superseded. */
export function mayRemove(state: RaftState, server: Server, kept: number): boolean {
  const first = prefix(server.log, kept + 1);
  if (!isPrefix(first, server.disk)) return true;
  const lacksIt = ({ branch }: Leader): boolean => !isPrefix(first, leaderLog(branch));
  return state.findLeaderFrom(seenTerm(server), lacksIt) !== undefined || isSuperseded(state, server);
}

function isSuperseded(state: RaftState, { log, currentTerm }: Server): boolean {
  const found = state.findLeaderFrom(
    lastTerm(log) + 1,
    (leader) =>
      leader.branch.term > currentTerm ||
      (!isPrefix(log, leader.branch.base) && commits(state, leader, emptyLog)),
  );
  return found !== undefined && found.branch.term <= currentTerm;
}

function removal(state: RaftState, server: Server, kept: number): Violation | undefined {
  if (kept >= server.log.length || mayRemove(state, server, kept)) return undefined;
  const term = seenTerm(server);
  const leader = state.leaders.get(term);
  const rule = leader?.name === server.name ? 'LeaderAppendOnly' : 'TruncatesOnlyConflicts';
  return pending(rule, term, () => {
    const first = prefix(server.log, kept + 1);
    const reason =
      leader === undefined
        ? `no leader of term ${term} or later contradicts it`
        : `${leader.name === server.name ? 'it is' : `it is in the log of ${leader.name},`} the leader of term ${term}`;
    return {
      message: `${server.name} removes ${state.entryText(first)}, although ${reason}`,
      evidence: [
        ...(leader === undefined ? [] : [election(leader)]),
        state.creation(first),
        lastWrite(state, server),
      ],
    };
  });
}
