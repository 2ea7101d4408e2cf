// Delivers promises to the learner's proposer in every order, and evaluates Phase2a of Paxos.tla on each proposal.
import type { Evaluator } from '@synod/compiler';
import { counted, parseValue } from '@synod/tla';
import { paxosFiles } from '../chapters/models.js';
import { Rejection } from '../exercise.js';
import { evaluatorOf, load } from '../model.js';
import { callStep } from './acceptor.js';
import { canonical, type Message } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';

const ballot = 2;
const orders = ['012', '021', '102', '120', '201', '210'].map((order) => Array.from(order, Number));

const promise = (acc: string, bal: number, [mbal, mval]: readonly [number, string | null]): Message => ({
  type: '1b',
  acc,
  bal,
  mbal,
  mval,
});

/** Each combination of reported votes in each order: plain, and with a duplicate and a promise for an older ballot. */
function* everyDelivery(acceptors: readonly string[]): Iterable<readonly Message[]> {
  for (const [older, newer] of [
    ['v1', 'v2'],
    ['v2', 'v1'],
  ] as const) {
    const votes = [
      [-1, null],
      [0, older],
      [1, newer],
    ] as const;
    for (const triple of votes.flatMap((x) => votes.flatMap((y) => votes.map((z) => [x, y, z]))))
      for (const order of orders) {
        const promises = order.map((index) =>
          promise(acceptors[index] ?? '', ballot, triple[index] ?? votes[0]),
        );
        yield promises;
        yield promises.flatMap((message) => [promise(message.acc ?? '', 0, votes[0]), message, message]);
      }
  }
}

/** One run for each acceptor, in which it alone reports the newer vote. */
function someDeliveries(acceptors: readonly string[]): Iterable<readonly Message[]> {
  return acceptors.map((newest) =>
    acceptors.map((acc) => promise(acc, ballot, acc === newest ? [1, 'v2'] : [0, 'v1'])),
  );
}

/** With three acceptors alone, "two", "at least half" and "all but one" would pass for a majority. */
const clusters = [
  [3, everyDelivery],
  [4, someDeliveries],
  [5, someDeliveries],
] as const;

function majorityConstants(acceptors: readonly string[]): string {
  const quorums = acceptors
    .reduce<string[][]>((subsets, acc) => subsets.flatMap((subset) => [subset, [...subset, acc]]), [[]])
    .filter((subset) => 2 * subset.length > acceptors.length)
    .map((quorum) => `{${quorum.join(', ')}}`);
  return `CONSTANTS Value = {v1, v2} Acceptor = {${acceptors.join(', ')}} Quorum = {${quorums.join(', ')}} Ballot = {0, 1, 2} None = None`;
}

/** Whether Phase2a(ballot, value) is enabled if `msgs` has only the promises that the proposer has received. */
function phase2aGuard(evaluator: Evaluator): (received: readonly Message[], value: string) => boolean {
  const known = new Map<string, boolean>();
  const unused = parseValue('(a1 :> -1 @@ a2 :> -1 @@ a3 :> -1)');
  return (received, value) => {
    const id = `${value} ${canonical(received)}`;
    if (!known.has(id)) {
      const records = received.map(
        ({ acc, bal, mbal, mval }) =>
          `[type |-> "1b", acc |-> ${acc}, bal |-> ${bal}, mbal |-> ${mbal}, mval |-> ${mval ?? 'None'}]`,
      );
      const state = {
        maxBal: unused,
        maxVBal: unused,
        maxVal: unused,
        msgs: parseValue(`{${[...new Set(records)].join(', ')}}`),
      };
      known.set(id, evaluator.explainGuards('Phase2a', [ballot, parseValue(value)], state).holds);
    }
    return known.get(id) === true;
  };
}

function checkRun(
  program: Program,
  acceptors: readonly string[],
  own: string,
  messages: readonly Message[],
  isEnabled: ReturnType<typeof phase2aGuard>,
): void {
  let state = program.call('start', ballot, own, frozen([...acceptors]));
  let proposed: string | undefined;
  for (const [index, message] of messages.entries()) {
    const received = messages.slice(0, index + 1);
    const rejection = (problem: string): Rejection =>
      new Rejection(
        `${problem}\nThe proposer leads ballot ${ballot} with ${acceptors.length} acceptors, its own value is ${own}, and it has received:\n  ${received.map(show).join('\n  ')}`,
      );
    const allowed = ['v1', 'v2'].filter((value) => isEnabled(received, value));
    const result = callStep(program, state, message);
    state = result.state;
    for (const { message: sent } of result.effects.filter(({ type }) => type === 'send')) {
      const value = ['v1', 'v2'].find(
        (val) => canonical(sent) === canonical({ type: '2a', bal: ballot, val }),
      );
      if (value === undefined)
        throw rejection(
          `Your proposer sent ${show(sent)}, which is not a 2a message for its ballot with a value.`,
        );
      // Sending a message again is a stuttering step.
      if (value === proposed) continue;
      if (proposed !== undefined)
        throw rejection(`Your proposer proposed ${proposed} and then ${value} in one ballot.`);
      if (allowed.length === 0)
        throw rejection(`Your proposer proposed ${value} before a quorum had promised its ballot.`);
      if (!allowed.includes(value))
        throw rejection(`Your proposer proposed ${value}, but Phase2a allows only ${allowed.join(', ')}.`);
      if (value !== own && !received.some(({ mval }) => mval === value))
        throw rejection(
          `Your proposer proposed ${value}, which is neither its own value nor a reported one.`,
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
  for (const [size, deliveries] of clusters) {
    const acceptors = Array.from({ length: size }, (_, index) => `a${index + 1}`);
    const cfg = majorityConstants(acceptors);
    const isEnabled = phase2aGuard(evaluatorOf(await load({ root: 'Paxos', files: paxosFiles, cfg })));
    for (const messages of deliveries(acceptors))
      for (const own of ['v1', 'v2']) {
        checkRun(program, acceptors, own, messages, isEnabled);
        runs++;
      }
  }
  return `In ${counted(runs, 'run')}, your proposer proposed as soon as Phase2a allowed it, and never otherwise.`;
};
