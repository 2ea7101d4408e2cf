import type { Constants, Exploration, Label, StateGraph, TransitionSystem } from '@synod/spec';
import { InputError, key, TlaSet, type TlaValue } from '@synod/tla';
import { type Fairness, never, weakFairness } from './fairness.js';
import { findLasso, type LivenessVerdict } from './find-lasso.js';
import { isFairLasso } from './is-fair-lasso.js';
import type { Goal, LivenessProblem } from './problem.js';

/** A conjunct that a `LiveSpec` adds to `Spec`. */
export interface Premise {
  /** Its name in the model's constant `Dropped`. */
  readonly name: string;
  /** Its TLA+ text. */
  readonly text: string;
  /** The fairness conditions that it consists of. */
  readonly fairness: readonly Fairness[];
  /** Returns whether a step is allowed (default: all are). */
  readonly allowed?: (step: number) => boolean;
}

/** `LiveSpec => Success` for a bounded model: the goal follows from these premises, and each of them is necessary. */
export interface LivenessClaim {
  readonly graph: StateGraph;
  readonly premises: readonly Premise[];
  readonly goal: Goal;
}

/** The result of checking a claim with one premise dropped, or with all premises. */
export interface LivenessRow {
  /** The dropped premise, if any. */
  readonly dropped: Premise | undefined;
  readonly verdict: LivenessVerdict;
  /** Whether the verdict is as claimed: the goal holds with all premises, and fails if one is dropped. */
  readonly expected: boolean;
}

/**
 * Checks a liveness claim about a state graph, and that dropping any one of its premises refutes it. Returns the result
 * with all premises, followed by one result per dropped premise.
 *
 * To check the temporal properties of a `.tla` file, use `checkModel` from `synod/explorer`.
 */
export function checkLiveness({ graph, premises, goal }: LivenessClaim): readonly LivenessRow[] {
  return [undefined, ...premises].map((dropped) => {
    const remaining = premises.filter((premise) => premise !== dropped);
    const problem: LivenessProblem = {
      graph,
      goal,
      fairness: remaining.flatMap(({ fairness }) => fairness),
      allowed: (step) => remaining.every(({ allowed }) => allowed === undefined || allowed(step)),
    };
    const verdict = findLasso(problem);
    if (!verdict.holds && !isFairLasso(problem, verdict.lasso))
      throw new Error('the lasso is not a valid counterexample');
    return { dropped, verdict, expected: verdict.holds === (dropped === undefined) };
  });
}

/** A fully explored bounded model of Paxos or MultiPaxos, with the ballot and quorum for which liveness is claimed. */
export interface PaxosLiveModel<S> {
  readonly system: TransitionSystem<S>;
  readonly exploration: Exploration<S>;
  readonly constants: Constants;
  /** `b` in `LiveSpec(b, Q)`. */
  readonly LiveBallot: TlaValue | undefined;
  /** `Q` in `LiveSpec(b, Q)`. */
  readonly LiveQuorum: TlaValue | undefined;
}

/** `LiveSpec => Success` of Consensus. @spec Consensus!LiveSpec */
export function consensusClaim({ graph }: Pick<Exploration<unknown>, 'graph'>): LivenessClaim {
  const chosen = graph.variables.indexOf('chosen');
  const text = 'WF_chosen(Next)';
  const fairness = [weakFairness(graph, text, ({ action }) => action === 'Next')];
  const goal = {
    type: 'eventually',
    holds: (state: number) => !isEmpty(graph.values(state)[chosen]),
  } as const;
  return { graph, premises: [{ name: 'Next', text, fairness }], goal };
}

/**
 * `LiveSpec(b, Q) => Success` of Paxos.
 *
 * @throws InputError if b is not a ballot, or is the highest one (which makes the last premise vacuous), or if Q is not
 * a quorum
 * @spec Paxos!LiveSpec
 */
export function paxosClaim<S>(model: PaxosLiveModel<S>): LivenessClaim {
  const { b, Q } = ballotAndQuorum(model);
  const V = model.system.refinements.find(({ name }) => name === 'V');
  const chosen = V?.above.operators.find(({ name }) => name === 'chosen');
  if (V === undefined || chosen === undefined) throw missingOperatorError(model, 'V!chosen');
  return buildClaim(model, b, (state) => !isEmpty(chosen.value(V.map(state), [])), [
    ['WF_vars(Phase1a(b))', [[b]]],
    ['\\A a \\in Q : WF_vars(Phase1b(a))', [Q]],
    ['WF_vars(\\E v \\in Value : Phase2a(b, v))', [[b]]],
    ['\\A a \\in Q : WF_vars(Phase2b(a))', [Q]],
  ]);
}

/**
 * `LiveSpec(b, Q) => Success` of MultiPaxos: with one leader that is never preempted, a command is chosen in every
 * slot.
 *
 * @throws InputError if b is not a ballot, or is the highest one (which makes the last premise vacuous), or if Q is not
 * a quorum
 * @spec MultiPaxos!LiveSpec
 */
export function multiPaxosClaim<S>(model: PaxosLiveModel<S>): LivenessClaim {
  const { b, Q } = ballotAndQuorum(model);
  const slots = (model.constants['Slot'] as TlaSet).elements;
  const chosen = slots.map((slot) => {
    const name = `Chosen(${key(slot)})`;
    const chosenOperator = model.system.operators.find((operator) => operator.name === name);
    if (chosenOperator === undefined) throw missingOperatorError(model, name);
    return chosenOperator;
  });
  return buildClaim(model, b, (state) => chosen.every((operator) => !isEmpty(operator.value(state, []))), [
    ['WF_vars(Phase1a(b))', [[b]]],
    ['\\A a \\in Q : WF_vars(Phase1b(a, b))', [Q, [b]]],
    ['\\A s \\in Slot : WF_vars(\\E v \\in Command : Phase2a(b, s, v))', [[b], slots]],
    ['\\A a \\in Q, s \\in Slot : WF_vars(\\E v \\in Command : Phase2b(a, b, s, v))', [Q, [b], slots]],
  ]);
}

/**
 * The text of a premise, and the values of its action's leading parameters. The action is weakly fair for each
 * combination of these values.
 */
type FairnessPremise = readonly [text: string, values: readonly (readonly TlaValue[])[]];

function buildClaim<S>(
  { exploration: { graph, states } }: PaxosLiveModel<S>,
  b: number,
  isSuccess: (state: S) => boolean,
  premises: readonly FairnessPremise[],
): LivenessClaim {
  const success = Uint8Array.from(states, (state) => (isSuccess(state) ? 1 : 0));
  return {
    graph,
    premises: [...premises.map((premise) => buildPremise(graph, premise)), noHigherBallot(graph, b)],
    goal: { type: 'eventually', holds: (state) => success[state] === 1 },
  };
}

function buildPremise(graph: StateGraph, [text, values]: FairnessPremise): Premise {
  const [, quantifier = '', name = ''] = /WF_vars\((\\E v \\in \w+ : )?(\w+)/.exec(text) ?? [];
  const choices = values.reduce<readonly (readonly TlaValue[])[]>(
    (tuples, domain) => tuples.flatMap((tuple) => domain.map((value) => [...tuple, value])),
    [[]],
  );
  const fairness = choices.map((operands) => {
    const operandsText = [...operands.map(key), ...(quantifier === '' ? [] : ['v'])].join(', ');
    const isStep = ({ action, parameters }: Label): boolean =>
      action === name && operands.every((value, index) => parameters[index] === value);
    return weakFairness(graph, `WF_vars(${quantifier}${name}(${operandsText}))`, isStep);
  });
  return { name, text, fairness };
}

/** No proposer starts a ballot above b. */
function noHigherBallot(graph: StateGraph, b: number): Premise {
  return {
    name: 'NoHigherBallot',
    text: '[][\\A c \\in Ballot : c > b => ~ Phase1a(c)]_vars',
    fairness: [],
    allowed: never(graph, ({ action, parameters }) => action === 'Phase1a' && (parameters[0] as number) > b),
  };
}

/** @throws InputError if b is not a ballot or is the highest one, or if Q is not a quorum */
function ballotAndQuorum<S>({ constants, LiveBallot, LiveQuorum }: PaxosLiveModel<S>): {
  readonly b: number;
  readonly Q: readonly TlaValue[];
} {
  const [ballots, quorums] = [constants['Ballot'], constants['Quorum']] as TlaSet[];
  if (typeof LiveBallot !== 'number' || ballots?.has(LiveBallot) !== true)
    throw new InputError('live-ballot', 'LiveBallot must be an element of Ballot');
  if (!ballots.elements.some((c) => (c as number) > LiveBallot)) {
    const message = `no ballot is higher than LiveBallot (${LiveBallot}), so it can never be preempted: add a higher ballot, or lower LiveBallot`;
    throw new InputError('live-ballot', message);
  }
  if (!(LiveQuorum instanceof TlaSet) || quorums?.has(LiveQuorum) !== true)
    throw new InputError('live-quorum', 'LiveQuorum must be an element of Quorum');
  return { b: LiveBallot, Q: LiveQuorum.elements };
}

function missingOperatorError(
  { system }: { readonly system: { readonly name: string } },
  name: string,
): InputError {
  return new InputError(
    'no-chosen',
    `${system.name} does not define ${name}, which its liveness property requires`,
  );
}

function isEmpty(value: unknown): boolean {
  return value instanceof TlaSet && value.size === 0;
}
