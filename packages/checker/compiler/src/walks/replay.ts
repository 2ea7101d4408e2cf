// A guided walk is pieced together from saved states, perhaps in another thread, so only its replay is reported.
import { emitProgram } from '../codegen/program.js';
import type { Lowered } from '../ir/model.js';
import { loadProgram } from '../load-program.js';
import { checkAssumptions, failureFromError, outcomeOf, type SearchFailure } from '../search/failure.js';
import type { SimulationOptions } from '../search/simulate.js';
import { graphOfWalks } from '../search/state-graph.js';
import type { Ending, PathState } from '../search/types.js';
import { withContext } from '../values/context.js';
import { fromPortable, type PortableValue, toPortable } from './portable-value.js';
import { Stepper, type Successor } from './stepper.js';

/** A behaviour that ends a simulation, in a form that can be sent to another thread. */
export interface Finding {
  readonly type: Ending['type'] | 'liveness';
  /** A lasso ends with the state that its loop returns to. */
  readonly states: readonly PortableValue[];
  /** The message of an evaluation error. */
  readonly message: string | undefined;
}

export function toFinding(type: Finding['type'], path: readonly PathState[], message?: string): Finding {
  const states = path.map((state) => toPortable(state));
  return { type, states: type === 'liveness' ? states : withoutLoops(states), message };
}

/** The last step stays, because it may violate an action property by returning to an earlier state. */
function withoutLoops(states: readonly PortableValue[]): readonly PortableValue[] {
  const keys = states.slice(0, -1).map((state) => JSON.stringify(state));
  const lastVisit = new Map(keys.map((key, index) => [key, index]));
  const kept: PortableValue[] = [];
  for (let index = 0; index < states.length - 1; index++) {
    kept.push(states[index] as PortableValue);
    index = lastVisit.get(keys[index] as string) as number;
  }
  return [...kept, ...states.slice(-1)];
}

/**
 * Follows a behaviour from an initial state with the plain evaluator, and returns the first failure on it. A lasso is
 * passed to `onWalks`.
 *
 * @throws Error if it is not a behaviour of the model, or nothing fails, which is a bug in Synod
 */
export function replay(
  lowered: Lowered,
  finding: Finding,
  options: Pick<SimulationOptions, 'check' | 'onWalks' | 'onPrint'>,
): Ending {
  return withContext({ print: options.onPrint }, () => follow(lowered, finding, options));
}

function follow(lowered: Lowered, finding: Finding, { check, onWalks }: SimulationOptions): Ending {
  const engine = loadProgram(emitProgram(lowered, { labels: false, memo: false }));
  const stepper = new Stepper(engine, { check, random: () => 0 });
  const path = finding.states.map((state) => fromPortable(state) as PathState);
  const walk = path.map((state) => (engine.encode(state) ? engine.successor.slice() : refute()));
  const falseAssumption = checkAssumptions(engine);
  if (falseAssumption !== undefined) return falseAssumption;
  const initialFailure = stepper.start();
  if (initialFailure !== undefined) return outcomeOf(engine, initialFailure, []);
  if (!stepper.initial.some((state) => isSame(state, walk[0]))) refute();
  for (const [index, from] of walk.entries()) {
    const to = walk[index + 1];
    if (to === undefined && finding.type === 'liveness') break;
    const failure = replayStep(stepper, from, to, finding.message);
    if (failure === undefined) continue;
    return outcomeOf(
      engine,
      failure,
      walk.slice(0, index + 1).map((state) => engine.decode(state, 0)),
    );
  }
  return onWalks?.(graphOfWalks(engine, [walk])) === false ? { type: 'walked' } : refute();
}

/** @param to undefined in the last state, where Next itself must fail or be disabled */
function replayStep(
  stepper: Stepper,
  from: Int32Array,
  to: Int32Array | undefined,
  message: string | undefined,
): SearchFailure | undefined {
  const successors: Successor[] = [];
  // An error in an action that the walk did not evaluate must not hide the violation.
  let otherError: SearchFailure | undefined;
  for (const index of stepper.disjuncts.keys()) {
    try {
      stepper.generate(index, from, successors);
    } catch (error) {
      const failure = failureFromError(error, { row: 0, generated: 0 });
      if (failure.reason.type === 'error' && failure.reason.error.message === message) return failure;
      otherError ??= failure;
    }
    const successor = successors.splice(0).find(({ state }) => isSame(state, to));
    if (successor !== undefined)
      return stepper.step(from, [successor]) ?? (stepper.chosen ? undefined : refute());
  }
  return otherError ?? (to === undefined ? stepper.step(from) : undefined) ?? refute();
}

function isSame(state: Int32Array, other: Int32Array | undefined): boolean {
  return other !== undefined && state.every((word, index) => word === other[index]);
}

function refute(): never {
  throw new Error('the plain evaluator does not confirm the counterexample of a random walk');
}
