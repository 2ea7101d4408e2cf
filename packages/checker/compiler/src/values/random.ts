import { randomNumbers } from '@synod/spec';
import { hashOfKey } from '@synod/tla';
import { formatValue } from './format.js';
import type { ConcreteValue } from './types.js';

/** The seed is fixed, so that results are reproducible. */
let random = randomNumbers(1);

export function randomBelow(end: number): number {
  return Math.floor(random() * end);
}

/** Runs a function with a separate generator, so that its random numbers do not depend on what was evaluated before. */
export function withSeed<Result>(seed: number, evaluate: () => Result): Result {
  const outer = random;
  random = randomNumbers(seed);
  try {
    return evaluate();
  } finally {
    random = outer;
  }
}

/** Wraps `compute` with a seed that is drawn now, so that the random numbers in each call depend only on the argument. */
export function seededByArgument<Result>(compute: (argument: ConcreteValue) => Result): typeof compute {
  const seed = randomBelow(2 ** 32);
  return (argument) => withSeed(seed ^ hashOfKey(formatValue(argument)), () => compute(argument));
}
