// What the evaluation of code reports besides its result.
import type { Origin, Term } from '../formula/term.js';
import type { FunctionValue, Value } from './value.js';

/** JavaScript that means its TLA+ namesake only for some values. */
export interface Caveat {
  /** What it does for other values, and what to write instead. */
  readonly text: string;
  readonly at: Origin;
  /** Whether it gets only other values. */
  readonly isWrong: boolean;
}

export interface Observer {
  readonly caveat: (caveat: Caveat) => void;
  /** Sees the result of an operator that can fail. */
  readonly partial: (result: Term) => void;
  /** Evaluates the call of a function that a file declares. */
  readonly call: (f: FunctionValue, args: readonly Value[], at: Origin) => Value;
  /** Sees the use of an order of values: that of `tlcOrder` with some names, or else that of `elements`. */
  readonly ordered: (names: readonly string[] | undefined, at: Origin) => void;
}

const ignore = (): void => undefined;

export const silent: Observer = {
  caveat: ignore,
  partial: ignore,
  call: (f, args, at) => f.call(args, at),
  ordered: ignore,
};

let current = silent;

export const observer = (): Observer => current;

/** Changes the observer during some synchronous work. */
export function observing<T>(changes: Partial<Observer>, work: () => T): T {
  const outer = current;
  current = { ...outer, ...changes };
  try {
    return work();
  } finally {
    current = outer;
  }
}
