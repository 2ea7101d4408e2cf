// The situations in which implementations of Paxos tend to fail, for `synod coverage`.

import type { TraceReport } from '@synod/trace-validation/internal';
import { type History, highest, isBelow, nodesOf } from './history.js';
import type { Line } from './lines.js';

export function countSituations(run: History): NonNullable<TraceReport['situations']> {
  // No line has the key 0, so this lists every situation even if there is no slot.
  const totals = Object.keys(situationsIn(0, run)).map((name) => ({ name, count: 0 }));
  for (const { key, action } of run.run.firstLines()) {
    const counts = action === 'Request' ? undefined : Object.values(situationsIn(key, run));
    if (counts) totals.forEach((total, index) => (total.count += Number(counts[index])));
  }
  return [...totals, { name: 'a promise that reports a vote', count: run.run.reports.withVotes }];
}

function situationsIn(slot: number, run: History): { [name: string]: number | boolean } {
  const [proposals, decisions, chosen] = [
    run.lines('Propose', slot),
    run.lines('Decide', slot),
    run.chosen(slot),
  ];
  const count = (isReached: (proposal: Line) => boolean): number => proposals.filter(isReached).length;
  // A proposer that repeats its own value would do so without reading the promises.
  const adopts = (proposal: Line): boolean =>
    highest(run.lastVotes(proposal))?.valueId === proposal.valueId &&
    proposals.find(({ valueId }) => valueId === proposal.valueId)?.node !== proposal.node;
  return {
    'a decision': decisions.length > 0,
    'decisions of several nodes': decisions.length > 1,
    'competing ballots': nodesOf(proposals).length > 1,
    'competing values': hasSeveralValues(proposals),
    'adopting an earlier value': count(adopts),
    'a choice between conflicting votes': count((proposal) => hasSeveralValues(run.lastVotes(proposal))),
    'a proposal above a chosen ballot': count((proposal) => chosen.some((vote) => isBelow(vote, proposal))),
    'a proposal that no quorum accepts': count(
      ({ ballot }) => !chosen.some((vote) => vote.ballot.key === ballot.key),
    ),
    'a vote without a promise': run
      .lines('Accept', slot)
      .filter((vote) => run.promisesFor(vote, [vote.node]).length === 0).length,
    'a repeated promise': run.repeats('Promise', slot) + run.repeats('PromiseAll', slot),
    'a repeated vote': run.repeats('Accept', slot),
  };
}

function hasSeveralValues(lines: readonly Line[]): boolean {
  return lines.some(({ valueId }) => valueId !== lines[0]?.valueId);
}
