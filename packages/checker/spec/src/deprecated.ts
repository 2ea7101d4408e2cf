// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `PredicateMemoizer`. */
  type PredicateMemoizer as Answering,
  /** @deprecated Renamed to `PurePredicate`. */
  type PurePredicate as Truth,
} from './memoized-operator.js';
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
