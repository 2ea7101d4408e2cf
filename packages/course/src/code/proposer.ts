// Delivers promises to the learner's proposer in every order, and evaluates Phase2a of Paxos.tla on each proposal.
import type { Evaluator } from '@synod/compiler';
import { parseValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { paxosFiles } from '../chapters/models.js';
import { Rejection } from '../exercise.js';
import { evaluatorOf, load } from '../model.js';
import { callStep } from './acceptor.js';
import { canonical, type Message } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';

interface Cluster {
  readonly size: number;
  readonly ballot: number;
  /** The lower ballots that have votes. */
  readonly voted: readonly number[];
  /** The orders in which the acceptors answer, as their numbers. */
  readonly orders: readonly string[];
}

/**
 * With three acceptors alone, "two", "at least half" and "all but one" would pass for a majority. Ballots 9 and 10
 * expose a comparison of numbers as strings, which is the default of `sort`.
 */
const clusters: readonly Cluster[] = [
  { size: 3, ballot: 2, voted: [0, 1], orders: ['123', '132', '213', '231', '312', '321'] },
  { size: 4, ballot: 1, voted: [0], orders: ['4321'] },
  { size: 5, ballot: 12, voted: [2, 9, 10], orders: ['12345'] },
  { size: 1, ballot: 0, voted: [], orders: ['1'] },
];

/** The empty string is a value too, which exposes `mval || own`. In the model it is v2. */
const values: readonly string[] = ['v1', ''];
const modelValue = (value: unknown): string =>
  value === null ? 'None' : `v${values.indexOf(value as string) + 1}`;

const noVote = { mbal: -1, mval: null };

/** Each combination of the votes that three acceptors report, in each order. */
function* deliveries({ ballot, voted, orders }: Cluster): Iterable<readonly Message[]> {
  for (const shift of [0, 1]) {
    const votes = [
      noVote,
      ...voted.map((mbal, index) => ({ mbal, mval: values[(index + shift) % 2] as string })),
    ];
    for (const triple of votes.flatMap((x) => votes.flatMap((y) => votes.map((z) => [x, y, z]))))
      for (const order of orders)
        yield* withNoise(
          Array.from(order, (n) =>
            frozen({ type: '1b', acc: `a${n}`, bal: ballot, ...triple[Number(n) % 3] }),
          ),
        );
  }
}

const older = (message: Message): readonly Message[] =>
  message.bal === 0 ? [] : [{ ...message, bal: 0, ...noVote }];

/** The promises alone, then with duplicates and promises for an older ballot, which come early or late. */
function withNoise(promises: readonly Message[]): readonly (readonly Message[])[] {
  const afterVote = promises.flatMap((message) => {
    const bal = (message.mbal ?? -1) + 1;
    return bal < message.bal ? [{ ...message, bal }] : [];
  });
  return [
    promises,
    [...afterVote, ...promises],
    promises.flatMap((message) => [...older(message), message, message]),
    promises.flatMap((message, index) => [message, ...older(message), ...promises.slice(0, index)]),
  ];
}

function majorityConstants(acceptors: readonly string[], ballot: number): string {
  const ballots = Array.from({ length: ballot + 1 }, (_, b) => b);
  const quorums = acceptors
    .reduce<string[][]>((subsets, acc) => subsets.flatMap((subset) => [subset, [...subset, acc]]), [[]])
    .filter((subset) => 2 * subset.length > acceptors.length)
    .map((quorum) => `{${quorum.join(', ')}}`);
  return `CONSTANTS Value = {v1, v2} Acceptor = {${acceptors.join(', ')}} Quorum = {${quorums.join(', ')}} Ballot = {${ballots.join(', ')}} None = None`;
}

/** Whether Phase2a(ballot, value) is enabled if `msgs` has only the promises that the proposer has received. */
function phase2aGuard(
  evaluator: Evaluator,
  ballot: number,
): (received: readonly Message[], value: string) => boolean {
  const known = new Map<string, boolean>();
  const unused = parseValue('(a1 :> -1 @@ a2 :> -1 @@ a3 :> -1)');
  return (received, value) => {
    const id = `${value} ${canonical(received.filter(({ bal }) => bal === ballot))}`;
    if (!known.has(id)) {
      const records = received.map(
        ({ acc, bal, mbal, mval }) =>
          `[type |-> "1b", acc |-> ${acc}, bal |-> ${bal}, mbal |-> ${mbal}, mval |-> ${modelValue(mval)}]`,
      );
      const state = {
        maxBal: unused,
        maxVBal: unused,
        maxVal: unused,
        msgs: parseValue(`{${[...new Set(records)].join(', ')}}`),
      };
      known.set(id, evaluator.explainGuards('Phase2a', [ballot, parseValue(modelValue(value))], state).holds);
    }
    return known.get(id) === true;
  };
}

function checkRun(
  program: Program,
  [ballot, own, acceptors]: readonly [number, string, readonly string[]],
  messages: readonly Message[],
  isEnabled: ReturnType<typeof phase2aGuard>,
): void {
  let state = program.call('start', ballot, own, frozen([...acceptors]));
  let proposed: string | undefined;
  for (const [index, message] of messages.entries()) {
    const received = messages.slice(0, index + 1);
    const rejection = (problem: string): Rejection =>
      new Rejection(
        `${problem}\nThe proposer leads ballot ${ballot} with ${acceptors.length} acceptors, its own value is ${show(own)}, and it has received:\n  ${received.map(show).join('\n  ')}`,
      );
    const allowed = values.filter((value) => proposed === undefined && isEnabled(received, value));
    // As on a network, a duplicate is another object, which `includes` and a Set do not recognise.
    const result = callStep(program, state, { ...message });
    state = result.state;
    for (const { message: sent } of result.effects.filter(({ type }) => type === 'send')) {
      const value = values.find((val) => canonical(sent) === canonical({ type: '2a', bal: ballot, val }));
      if (value === undefined)
        throw rejection(
          `Your proposer sent ${show(sent)}, which is not a 2a message for its ballot with a value.`,
        );
      // Sending a message again is a stuttering step.
      if (value === proposed) continue;
      if (proposed !== undefined)
        throw rejection(`Your proposer proposed ${show(proposed)} and then ${show(value)} in one ballot.`);
      if (allowed.length === 0)
        throw rejection(`Your proposer proposed ${show(value)} before a quorum had promised its ballot.`);
      if (!allowed.includes(value))
        throw rejection(
          `Your proposer proposed ${show(value)}, but Phase2a allows only ${allowed.map(show).join(', ')}.`,
        );
      if (value !== own && !received.some(({ mval }) => mval === value))
        throw rejection(
          `Your proposer proposed ${show(value)}, which is neither its own value nor a reported one.`,
        );
      proposed = value;
    }
    if (proposed === undefined && allowed.length > 0)
      throw rejection(
        'A quorum has promised, but your proposer has not proposed. It cannot wait for more: the others may have crashed.',
      );
  }
}

export const safeProposer: ProgramGrader = async (program) => {
  let runs = 0;
  for (const cluster of clusters) {
    const { size, ballot } = cluster;
    const acceptors = Array.from({ length: size }, (_, index) => `a${index + 1}`);
    const cfg = majorityConstants(acceptors, ballot);
    const isEnabled = phase2aGuard(
      evaluatorOf(await load({ root: 'Paxos', files: paxosFiles, cfg })),
      ballot,
    );
    for (const messages of deliveries(cluster))
      for (const own of values) {
        checkRun(program, [ballot, own, acceptors], messages, isEnabled);
        runs++;
      }
  }
  return `In ${counted(runs, 'run')}, your proposer proposed as soon as Phase2a allowed it, and never otherwise.`;
};
