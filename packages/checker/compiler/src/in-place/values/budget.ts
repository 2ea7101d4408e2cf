// Nothing in this folder reports an error. It gives up, and the ordinary engine repeats the work.

/** There is only one, because capturing a stack takes longer than a step. */
export const gaveUp: Error = Object.freeze(new Error('in-place evaluation gave up'));

export function giveUp(reason: string): never {
  budget.reason = reason;
  throw gaveUp;
}

/** Undefined if the evaluation gives up. An exhausted budget stays so, and fails again at the next charge. */
export function attempt<T>(evaluate: () => T): T | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (error === gaveUp) return undefined;
    throw error;
  }
}

/** What one call into the engine may spend. No two calls share one. */
export class Budget {
  /** The work that may still be done, in elements of short collections. */
  credit: number;
  /** How much of it loops were granted to start with. */
  granted = 0;
  /** The depth of recursion. */
  depth = 0;
  /** Why the evaluation last gave up. */
  reason = '';

  constructor(credit: number) {
    this.credit = credit;
  }
}

/** That of the current call. Undefined outside of one. */
export let budget: Budget;

/** Returns the previous budget. */
export function enterBudget(next: Budget): Budget {
  const outer = budget;
  budget = next;
  return outer;
}

/** The ordinary engine may avoid a pass over a long collection, so each of its elements costs this much, and not 1. */
export const scanWeight = 32;
/** In elements. */
const maxShortPass = 64;
const grantedPasses = 20;

/** Cheaper work than visiting an element: how much of each kind costs one unit of credit. */
const perCredit = {
  /** Compared, copied or looked up, without evaluating anything. */
  plainElements: 4,
  typedItems: 2,
  versions: 8,
  characters: 16,
  searchedBucketEntries: 32,
  movedBucketEntries: 512,
} as const;

/** Charges for such work, rounded down. */
export const chargeFor = (kind: keyof typeof perCredit, count: number): void =>
  charge((count / perCredit[kind]) | 0);

export function charge(elements: number): void {
  budget.credit -= elements > maxShortPass ? scanWeight * elements : elements;
  if (budget.credit < 0) giveUp('too much work');
}

/** Pays for the first few passes over a set. A large constant is in no state, so nothing else would. */
export function grant(elements: number): void {
  const credit = grantedPasses * scanWeight * elements;
  budget.credit += credit;
  budget.granted += credit;
}

/** The ordinary engine does not overflow its stack at this depth. */
const maxDepth = 200;

/** Calls a recursive operator. The ordinary engine may cache the result, so this costs as much as a scanned element. */
export function recurse<T>(operator: (...operands: unknown[]) => T, ...operands: unknown[]): T {
  charge(scanWeight);
  if (budget.depth === maxDepth) giveUp('deep recursion');
  budget.depth += 1;
  try {
    return operator(...operands);
  } finally {
    budget.depth -= 1;
  }
}
