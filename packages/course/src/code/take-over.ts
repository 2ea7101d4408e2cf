// Calls the learner's takeOver after each of many runs of earlier leaders.
import { counted } from '@synod/tla/internal';
import { Rejection } from '../exercise.js';
import { canonical } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';
import { add, commandText, type Entry, noop, type Vote } from './replica.js';

/** The acceptors that answer the new leader. With a1 and a2, any one of them is a quorum of the five. */
const quorum = ['a3', 'a4', 'a5'];

/** The votes in one ballot of one slot. */
type Round = Vote & { readonly voters: readonly string[] };

/**
 * The histories of a slot: no vote; a chosen command that one acceptor reports; and the same after a minority voted
 * for another, which is then the more frequent report, or after votes in two ballots. Ballots 9 and 10 expose a
 * comparison as strings.
 */
function histories(slot: number): readonly (readonly Round[])[] {
  const chosen = (acc: string, bal: number): Round => ({
    slot,
    bal,
    command: slot === 2 && acc === 'a5' ? noop : add(2 * slot + 1, slot + 1),
    voters: ['a1', 'a2', acc],
  });
  const earlier = (bal: number, voters: readonly string[]): Round => ({
    slot,
    bal,
    command: add(100 * bal + slot, bal),
    voters,
  });
  const others = (acc: string): readonly string[] => quorum.filter((other) => other !== acc);
  return [
    [],
    ...quorum.map((acc) => [chosen(acc, 0)]),
    ...quorum.map((acc) => [earlier(9, others(acc)), chosen(acc, 10)]),
    ...quorum.flatMap((acc) =>
      [others(acc), others(acc).toReversed()].map((pair) => [
        earlier(2, pair.slice(0, 1)),
        earlier(9, pair.slice(1)),
        chosen(acc, 10),
      ]),
    ),
  ];
}

/** Returns what is wrong with the entry for a slot, if anything. */
function problemIn(slot: number, entries: readonly Entry[], rounds: readonly Round[]): string | undefined {
  const chosen = rounds.findLast((round) => round.slot === slot)?.command;
  const [entry, second] = entries.filter((other) => other.slot === slot);
  if (second !== undefined) return `Your leader proposes twice in slot ${slot}.`;
  if (canonical(entry?.command) === canonical(chosen ?? noop)) return undefined;
  if (chosen !== undefined)
    return entry === undefined
      ? `Your leader ignores slot ${slot}, in which ${commandText(chosen)} is chosen. Replicas that have missed it never learn it, and a new command could replace it.`
      : `Your leader proposes ${show(entry.command)} in slot ${slot}, in which ${commandText(chosen)} is chosen. Two replicas could then execute different commands.`;
  return entry === undefined
    ? `Your leader leaves a gap in slot ${slot}. No replica can execute a later slot until a no-op fills it.`
    : `Your leader proposes ${show(entry.command)} in slot ${slot}, which has no reported vote and needs a no-op.`;
}

function checkRun(program: Program, rounds: readonly Round[], order: (a: Vote, b: Vote) => number): void {
  const promises = quorum.map((acc) => ({
    type: '1b',
    acc,
    bal: 12,
    votes: rounds
      .filter(({ voters }) => voters.includes(acc))
      .map(({ slot, bal, command }) => ({ slot, bal, command: { ...command } }))
      .toSorted(order),
  }));
  const result = program.call('takeOver', frozen(promises));
  if (!Array.isArray(result) || !Array.from(result).every((entry) => Number.isInteger(Object(entry).slot)))
    throw new Rejection(
      `takeOver must return an array of { slot, command }, but it returned ${show(result)}.`,
    );
  const entries = result as readonly Entry[];
  const slots = Array.from({ length: (rounds.at(-1)?.slot ?? -1) + 1 }, (_, slot) => slot);
  const extra = entries.find(({ slot }) => !slots.includes(slot));
  const problem =
    slots.map((slot) => problemIn(slot, entries, rounds)).find(Boolean) ??
    (extra &&
      `Your leader proposes in slot ${extra.slot}, but no vote is reported in that slot or a later one.`);
  if (problem === undefined) return;
  const votes = rounds
    .toSorted((a, b) => a.bal - b.bal)
    .map(
      ({ slot, bal, command, voters }) =>
        `  ${voters.join(', ')} vote for ${commandText(command)} in slot ${slot}, ballot ${bal}`,
    );
  const reports = promises.map((promise) => `  the new leader receives ${show(promise)}`);
  throw new Rejection(
    [
      problem,
      'In this run, with five acceptors:',
      ...votes,
      ...reports,
      `  takeOver returns ${show(result)}`,
    ].join('\n'),
  );
}

export const safeTakeOver: ProgramGrader = (program) => {
  const runs = [0, 2, 10].reduce<readonly (readonly Round[])[]>(
    (shorter, slot) => histories(slot).flatMap((history) => shorter.map((rounds) => [...rounds, ...history])),
    [[]],
  );
  for (const rounds of runs)
    for (const sign of [1, -1]) checkRun(program, rounds, (a, b) => sign * (a.slot - b.slot));
  return Promise.resolve(
    `After ${counted(runs.length, 'run')} of earlier leaders, yours kept every chosen command and left no gap.`,
  );
};
