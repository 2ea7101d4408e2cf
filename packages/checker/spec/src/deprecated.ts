// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Synod memoizes no predicates; call them directly. */
  answer,
  /** @deprecated Use the predicate itself: Synod does not memoize it. */
  operator,
  /** @deprecated Synod memoizes no predicates; call them directly. */
  type PredicateMemoizer,
  /** @deprecated Synod memoizes no predicates; call them directly. */
  type PredicateMemoizer as Answering,
  /** @deprecated Write the type of the predicate. */
  type PurePredicate,
  /** @deprecated Write the type of the predicate. */
  type PurePredicate as Truth,
} from './legacy/memoized-operator.js';
export {
  /** @deprecated Renamed to `createSccFinder`. */
  createSccFinder as splitter,
  /** @deprecated Renamed to `SccFinder`. */
  type SccFinder as Splitter,
} from './scc.js';
export {
  /** @deprecated Renamed to `withoutProperties`. */
  withoutProperties as onlySteps,
} from './specification.js';
export {
  /** @deprecated Renamed to `StateFilter`. */
  type StateFilter as PickStates,
  /** @deprecated Renamed to `withInitialPredicate`. */
  withInitialPredicate as startWhere,
} from './transition-system.js';
export {
  /** @deprecated Renamed to `ensureCapacity`. */
  ensureCapacity as withRoom,
} from './tuple-table.js';
