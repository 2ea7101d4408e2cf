// The situations in which implementations of Paxos tend to fail, for `synod coverage`.

import type { TraceReport } from '@synod/trace-validation/internal';
import { type History, highest, isBelow, nodesOf } from './history.js';
import type { Line } from './lines.js';

export function countSituations(run: History): NonNullable<TraceReport['situations']> {
  const totals = new Map<string, number>();
  for (const slot of run.slots)
    for (const [name, count] of Object.entries(situationsIn(slot, run)))
      totals.set(name, (totals.get(name) ?? 0) + Number(count));
  totals.set('a repeated promise', run.repeats.filter(({ action }) => action.startsWith('Promise')).length);
  totals.set('a repeated vote', run.repeats.filter(({ action }) => action === 'Accept').length);
  return Array.from(totals, ([name, count]) => ({ name, count }));
}

function situationsIn(slot: Line['slot'], run: History): { readonly [name: string]: number | boolean } {
  const [proposals, decisions, chosen] = [
    run.lines('Propose', slot),
    run.lines('Decide', slot),
    run.chosen(slot),
  ];
  const count = (isReached: (proposal: Line) => boolean): number => proposals.filter(isReached).length;
  // A proposer that repeats its own value would do so without reading the promises.
  const adopts = (proposal: Line): boolean =>
    highest(run.lastVotes(proposal))?.value === proposal.value &&
    proposals.find(({ value }) => value === proposal.value)?.node !== proposal.node;
  return {
    'a decision': decisions.length > 0,
    'decisions of several nodes': decisions.length > 1,
    'competing ballots': nodesOf(proposals).length > 1,
    'competing values': hasSeveralValues(proposals),
    'adopting an earlier value': count(adopts),
    'a choice between conflicting votes': count((proposal) => hasSeveralValues(run.lastVotes(proposal))),
    'a proposal above a chosen ballot': count((proposal) => chosen.some((vote) => isBelow(vote, proposal))),
    'a proposal that no quorum accepts': count(
      ({ ballot }) => !chosen.some((vote) => vote.ballot === ballot),
    ),
    'a vote without a promise': run
      .lines('Accept', slot)
      .filter((vote) => !nodesOf(run.promisesFor(vote)).includes(vote.node)).length,
  };
}

function hasSeveralValues(lines: readonly Line[]): boolean {
  return lines.some(({ value }) => value !== lines[0]?.value);
}
