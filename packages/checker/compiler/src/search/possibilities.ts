import { EvaluationError, formatError, InputError } from '@synod/tla';
import type { Engine } from '../engine.js';
import type { Rows } from './seen-set.js';
import { exclusionOf } from './successors.js';

type Possibility = NonNullable<Engine['possibilities']>[number];

/**
 * Looks for a witness of each `_POSSIBLE` condition after a complete search, and yields after each state. Unlike a
 * vacuity probe, a condition decides the verdict, so an error, an excluded step or implicit stuttering is no witness.
 *
 * @param results receives for each name whether it has a witness, or the reason why that is unknown
 */
export function* seekPossibilities(
  engine: Engine,
  seen: Rows,
  results: Map<string, boolean | string>,
): Generator<undefined, 'complete'> {
  const all = engine.possibilities ?? [];
  const isOpen = ({ name }: Possibility): boolean => !results.has(name);
  const test = (conditions: readonly Possibility[], isWitness: (condition: Possibility) => boolean): void => {
    for (const condition of conditions) {
      try {
        if (isOpen(condition) && isWitness(condition)) results.set(condition.name, true);
      } catch (error) {
        if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
        results.set(condition.name, formatError(error));
      }
    }
  };
  const testSuccessors = (conditions: readonly Possibility[], from?: Int32Array): void => {
    const to = engine.successor;
    // A constraint may fail to evaluate here, because the search skips stuttering steps.
    const isWitness = ({ holds, isAction }: Possibility): boolean =>
      exclusionOf(engine, from) === undefined && holds(isAction && from ? from : to, 0, to, 0);
    const emit = (): void => test(conditions, isWitness);
    if (from === undefined) engine.init(emit);
    else engine.next(from, 0, emit);
  };
  const predicates = all.filter(({ isAction }) => !isAction);
  // A reduction does not store every state that is generated, and any of them is a witness.
  const isReduced = engine.view !== undefined || engine.representative !== undefined;
  const onSteps = all.filter(({ isAction }) => isAction || isReduced);
  const canRepeat = engine.hasEffects !== true;
  engine.catchUp?.();
  if (isReduced && canRepeat) testSuccessors(predicates);
  for (let row = 0; row < seen.rows && all.some(isOpen); row++) {
    const at = seen.start(row) + seen.layout.stateAt;
    const state = seen.segment(row).subarray(at, at + engine.width);
    test(predicates, ({ holds }) => holds(state, 0, state, 0));
    if (canRepeat && onSteps.some(isOpen)) testSuccessors(onSteps, state);
    yield;
  }
  const reason = 'the model has side effects, such as Print or TLCGet, so its steps cannot be repeated';
  for (const condition of all.filter(isOpen))
    results.set(condition.name, canRepeat || !onSteps.includes(condition) ? false : reason);
  return 'complete';
}
