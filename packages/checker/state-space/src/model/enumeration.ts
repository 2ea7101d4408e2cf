// Decides whether a model's `space` is its complete state graph, or is explored on demand.
import type { StateGraph } from '@synod/spec';
import { InputError } from '@synod/tla';
import { limitOf, thousands } from '@synod/tla/internal';
import { once } from '../memoize.js';
import { findGrowth } from '../space/growth.js';
import type { ExtendedSpace, StateSpace } from '../space/state-space.js';

/** A complete state graph, and its state space. */
export interface Enumerated {
  readonly graph: StateGraph;
  readonly space: ExtendedSpace;
}

/** The two ways to explore a specification. */
export interface Explorable {
  /** The model's name in messages. */
  readonly name: string;
  readonly limit: number;
  /** Returns undefined if there are more than `limit` states. */
  enumerate(limit: number): Enumerated | undefined;
  /** Creates a state space that is explored on demand. */
  onDemand(): StateSpace;
  /** The actions that label steps. */
  actions(): readonly string[];
  /** The largest number that the specification and its constants mention. */
  largestNumber(): number;
}

/** A model is searched for growth only if it has more than `smallModel` states. */
const smallModel = 2000;

/** An integer may seem to grow without bound although a computed bound stops it, so this many states are tried anyway. */
const mediumModel = 50_000;

/**
 * Returns a model's state space and graph, both computed on first use. They have the same state IDs, so `graph` throws
 * once the space has generated states on demand.
 */
export function explorationOf(source: Explorable): {
  readonly space: () => ExtendedSpace;
  readonly graph: () => StateGraph;
} {
  const { name, limit } = source;
  let complete: Enumerated | undefined;
  let hasOwnIds = false;
  const enumerateAll = once(() => source.enumerate(limit));
  const fitsIn = (states: number): boolean => {
    complete = states >= limit ? enumerateAll() : source.enumerate(states);
    return complete !== undefined;
  };
  const whyUnbounded = (): string | undefined => {
    if (fitsIn(smallModel)) return undefined;
    const growth = limit > smallModel ? findGrowth(source.onDemand(), source.largestNumber()) : undefined;
    if (growth === undefined)
      return fitsIn(limit) ? undefined : `it has more than ${thousands(limit)} states`;
    return !growth.hasGrowingCollection && fitsIn(mediumModel)
      ? undefined
      : `${growth.variable} keeps growing`;
  };
  const chosen = once((): ExtendedSpace => {
    const reason = catchInfinity(whyUnbounded);
    if (reason === undefined) return (complete as Enumerated).space;
    const space = source.onDemand();
    return {
      ...space,
      unbounded: { reason, actions: once(() => source.actions()) },
      steps(state, query) {
        hasOwnIds = true;
        return space.steps(state, query);
      },
    };
  });
  return {
    space: () => complete?.space ?? chosen(),
    graph() {
      if (hasOwnIds)
        throw new InputError('limit', `${name} has no complete state graph: ${chosen().unbounded?.reason}.`);
      complete ??= enumerateAll();
      if (complete === undefined) throw stateLimitError(name, limit);
      return complete.graph;
    },
  };
}

function catchInfinity(work: () => string | undefined): string | undefined {
  try {
    return work();
  } catch (error) {
    const reason = infinityIn(error);
    if (reason === undefined) throw error;
    return reason;
  }
}

/** If an error is due to a set that cannot be enumerated, or to an integer that outgrew 32 bits, describes the cause. */
export function infinityIn(error: unknown): string | undefined {
  const limit = error instanceof InputError ? limitOf(error) : undefined;
  return limit?.kind === 'enumeration' || limit?.kind === 'integer' ? limit.problem : undefined;
}

export function stateLimitError(name: string, limit: number): InputError {
  const message = `${name} has more than ${limit} states with these constants. Use smaller constants, or raise the limit.`;
  return new InputError('limit', message);
}
