// Gives the learner's learner every short sequence of votes.
import { counted } from '@synod/tla/internal';
import { Rejection } from '../exercise.js';
import type { Message } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';
import { acceptorNames } from './run-log.js';

/** A quorum of five, and one more vote. */
const maxVotes = 4;

/**
 * The votes of a run of Paxos. Ballot 1 has no quorum, so the others may have another value. The last clusters
 * vote for the empty string, or in ballot 0, which exposes tests of truthiness.
 */
function votesOf(acceptors: readonly string[]): readonly Message[] {
  const isAlone = acceptors.length === 1;
  return acceptors.flatMap((acc, index) => [
    ...(2 * index + 2 <= acceptors.length ? [{ type: '2b', acc, bal: 1, val: 'v1' }] : []),
    ...[isAlone ? 0 : 9, 10].map((bal) => ({
      type: '2b',
      acc,
      bal,
      val: isAlone || acceptors.length === 5 ? '' : 'v2',
    })),
  ]);
}

function checkRun(program: Program, acceptors: readonly string[], votes: readonly Message[]): void {
  let state = program.call('start', acceptors);
  for (const vote of votes) state = program.call('step', frozen(state), frozen({ ...vote }));
  const voters = (ballot: number): number =>
    new Set(votes.filter(({ bal }) => bal === ballot).map(({ acc }) => acc)).size;
  const expected = votes.find(({ bal }) => 2 * voters(bal) > acceptors.length)?.val ?? null;
  const { chosen } = Object(state) as { readonly chosen?: unknown };
  if (chosen === undefined)
    throw new Rejection(`The state must have a field chosen, but it is ${show(state)}.`);
  if (chosen === expected) return;
  const problem =
    expected === null
      ? `Your learner has learned ${show(chosen)}, but no ballot has the votes of a quorum.`
      : `A quorum has voted for ${show(expected)} in one ballot, but your learner's chosen is ${show(chosen)}.`;
  const received = votes.map((vote) => `\n  ${show(vote)}`).join('') || ' nothing.';
  throw new Rejection(
    `${problem}\nWith ${counted(acceptors.length, 'acceptor')}, it has received:${received}`,
  );
}

export const exactLearner: ProgramGrader = (program) => {
  let count = 0;
  for (const size of [3, 4, 5, 1]) {
    const acceptors = acceptorNames(size);
    const runs: (readonly Message[])[] = [[]];
    for (const run of runs) {
      checkRun(program, acceptors, run);
      if (run.length < maxVotes) runs.push(...votesOf(acceptors).map((vote) => [...run, vote]));
    }
    count += runs.length;
  }
  return Promise.resolve(
    `In ${counted(count, 'run')}, your learner learned a value exactly when a quorum had voted in one ballot.`,
  );
};
