import { EvaluationError, InputError } from '@synod/tla';

/**
 * What becomes of the states that were found before the engine bailed out: the memoizing engine continues from them, or
 * they are dropped. After a `defect`, the user is warned too.
 */
export type Consequence = 'continue' | 'drop' | 'defect';

/** Ends a search with learned deltas. Generated code catches evaluation errors, but never this. */
export class Bailout extends Error {
  readonly consequence: Consequence;

  constructor(reason: string, consequence: Consequence = 'continue') {
    super(reason);
    this.consequence = consequence;
  }
}

/** An evaluation error counts only once the plain engine has raised it too. */
export function asBailout(error: unknown): Bailout {
  if (error instanceof Bailout) return error;
  const isExpected =
    error instanceof EvaluationError || error instanceof InputError || error instanceof RangeError;
  return new Bailout(String(error), isExpected ? 'continue' : 'defect');
}

export function orBailout<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw asBailout(error);
  }
}
