import { randomNumbers } from '@synod/spec/internal';
import { hashOfKey } from '@synod/tla/internal';
import { evaluationContext, withContext } from './context.js';
import { formatValue } from './format.js';
import { internTable } from './intern-table.js';
import type { ConcreteValue } from './types.js';

/** The generator of one run. Seeds are fixed, so that results are reproducible. */
export function seededGenerator(seed = 0): () => number {
  // The offset separates these numbers from those with which a simulation of the same seed picks its steps.
  return randomNumbers(seed + 1);
}

/** The calls of `randomBelow` so far. A difference measures the cost of an evaluation that builds random sets. */
export let drawCount = 0;

/** Draws from the generator of the run or, outside a run, from one that restarts with each call of the engine. */
export function randomBelow(end: number): number {
  const random = evaluationContext.random ?? (internTable.random ??= seededGenerator());
  drawCount++;
  return Math.floor(random() * end);
}

/** Runs a function with a separate generator, so that its random numbers do not depend on what was evaluated before. */
export function withSeed<Result>(seed: number, evaluate: () => Result): Result {
  return withContext({ random: randomNumbers(seed) }, evaluate);
}

/**
 * Seeds the current call of the engine with a state. Outside a run, states are expanded on demand and shared between
 * checks, so their successors must not depend on the order of expansion.
 */
export function seedByState(state: () => readonly ConcreteValue[]): void {
  let random: (() => number) | undefined;
  const seed = (): number =>
    hashOfKey(
      state()
        .map((value) => formatValue(value))
        .join(),
    );
  internTable.random = () => (random ??= randomNumbers(seed()))();
}

/** Wraps `compute` with a seed that is drawn now, so that the random numbers in each call depend only on the argument. */
export function seededByArgument<Result>(compute: (argument: ConcreteValue) => Result): typeof compute {
  const seed = randomBelow(2 ** 32);
  return (argument) => withSeed(seed ^ textHash(argument), () => compute(argument));
}

/** `RandomSetOfSubsets` filters the same elements many times, and formatting them would take most of its time. */
const textHashes = new WeakMap<object, number>();

function textHash(value: ConcreteValue): number {
  const compute = (): number => hashOfKey(formatValue(value));
  return typeof value === 'object' ? textHashes.getOrInsertComputed(value, compute) : compute();
}
