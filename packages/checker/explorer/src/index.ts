/**
 * Model-checks a TLA+ specification from a program or a test, as `synod explore` does. Start with `checkModel`.
 *
 * @packageDocumentation
 */

export type { MemoryLimit } from '@synod/compiler/explore/internal';
export { checkModel } from './check-model.js';
export type { CheckModelOptions, Progress } from './options.js';
export type {
  ActionCoverage,
  AlwaysPossibleResult,
  Check,
  CheckResult,
  ConditionsResult,
  FoundViolation,
  HoldsResult,
  IncompleteCheck,
  InconclusiveReason,
  InconclusiveResult,
  SearchBesideWalks,
  Stats,
  UnfairLoop,
  Unguided,
  UntestedCondition,
  ViolatedResult,
  Violation,
} from './result.js';
export type * from './trace.js';
