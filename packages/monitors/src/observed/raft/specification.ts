// ObservedRaft.tla for long traces: a step takes constant or logarithmic time, and no log is held in memory.

import { InputError } from '@synod/tla';
import { withStateMachine } from '../machine/specification.js';
import type { LogMonitor, ObservedSpecification, Violation } from '../monitor.js';
import { raftSituations } from '../situations.js';
import type { StepOf } from '../steps.js';
import { apply, commit, snapshot } from './commitment.js';
import { flush } from './disk.js';
import { castVote, lead } from './elections.js';
import { configure } from './membership.js';
import { overwrite } from './replication.js';
import { restart } from './restart.js';
import { raftRules } from './rules.js';
import { RaftState } from './state.js';

const signatures = {
  Enter: { server: 'server', term: 'term' },
  Vote: { server: 'server', candidate: 'vote', term: 'term' },
  Lead: { server: 'server', term: 'term' },
  Store: { server: 'server', index: 'index', term: 'term', command: 'value' },
  StoreBatch: { server: 'server', index: 'index', entries: 'entries' },
  Buffer: { server: 'server', index: 'index', entries: 'entries' },
  Flush: { server: 'server', index: 'index' },
  Truncate: { server: 'server', index: 'index' },
  Commit: { server: 'server', index: 'index' },
  Apply: { server: 'server', index: 'index', term: 'term', command: 'value' },
  Snapshot: { server: 'server', index: 'index', term: 'term' },
  Configure: { server: 'server', index: 'index', voters: 'servers', outgoing: 'servers' },
  Restart: { server: 'server', term: 'term', vote: 'vote', index: 'index', lastTerm: 'optionalTerm' },
} as const;

export type RaftStep = StepOf<typeof signatures>;

function take(state: RaftState, step: RaftStep, force: boolean): Violation | undefined {
  const server = state.server(step.server);
  const { place } = step;
  switch (step.action) {
    case 'Enter': {
      const vote = step.term === server.currentTerm ? server.votedFor : null;
      return castVote(state, server, { term: step.term, vote, place });
    }
    case 'Vote':
      return castVote(state, server, { term: step.term, vote: step.candidate, place });
    case 'Lead':
      return lead(state, server, step.term, force);
    case 'Store':
      return overwrite(
        state,
        server,
        { action: step.action, index: step.index, entries: [step], place },
        force,
      );
    case 'StoreBatch':
    case 'Buffer':
      return overwrite(state, server, step, force);
    case 'Flush':
      flush(server, state.slot(step.index), place);
      return undefined;
    case 'Truncate':
      if (state.slot(step.index) >= server.log.length) return undefined;
      return overwrite(state, server, { ...step, index: step.index + 1, entries: [] }, force);
    case 'Commit':
      return commit(state, server, step.index, place);
    case 'Apply':
      state.skip(step.index, step.term, place);
      return apply(state, server, step, step.command);
    case 'Snapshot':
      return snapshot(state, server, step);
    case 'Configure': {
      const sets = step.outgoing.length === 0 ? [step.voters] : [step.voters, step.outgoing];
      return configure(state, server, { slot: state.slot(step.index), sets, place }, force);
    }
    case 'Restart':
      return restart(state, server, step);
  }
}

/** An entry is committed after the writes up to it, so that the leader has adopted the configuration that applies to it. */
function priority(step: RaftStep): number {
  if (step.action === 'Store' || step.action === 'StoreBatch' || step.action === 'Buffer') return step.index;
  const isClaim = step.action === 'Commit' || step.action === 'Apply' || step.action === 'Snapshot';
  return isClaim ? step.index + 0.5 : Number.MIN_SAFE_INTEGER;
}

/** Entries before FirstIndex are written without an election. One of an elected leader shows that the constant is wrong. */
function skippedEntry({ skipped, leaders, firstIndex }: RaftState): InputError | undefined {
  for (const [term, { index, place }] of skipped) {
    if (!leaders.has(term)) continue;
    const message = `entry ${index} was not checked, because FirstIndex is ${firstIndex}, but its term ${term} has an elected leader. If that leader created it, set "constants": {"FirstIndex": ${index}} in the header. Otherwise do not log it.`;
    return new InputError('constants', message, place);
  }
  return undefined;
}

export const observedRaft: ObservedSpecification = withStateMachine({
  name: 'ObservedRaft',
  signatures,
  rules: raftRules,
  situations: raftSituations,
  createMonitor(context): LogMonitor {
    const state = new RaftState(context);
    return {
      step: (step, force) => take(state, step as RaftStep, force),
      skippedEntry: () => skippedEntry(state),
      guess: () => state.guess,
      priority: (step) => priority(step as RaftStep),
      answersClient: (step) =>
        state.leadership(state.server(step.server))?.branch.term ===
        (step as RaftStep & { action: 'Apply' }).term,
      get lastCommitted() {
        return state.index(state.committed.length);
      },
      get committedCount() {
        return state.committed.length;
      },
    };
  },
});
