import type { DoubtName } from './doubts.js';
import type { WarningName } from './warnings.js';

/** What a check is about. */
export type CheckKind =
  // Listed by a model: its ASSUMEs, its PlusCal translations and the entries of its cfg file.
  | 'assumption'
  | 'translation'
  | 'invariant'
  | 'property'
  | 'deadlock'
  | 'postcondition'
  | 'cfg'
  // Added by a front end for its own job.
  | 'search'
  | 'always-possible'
  | 'reachability'
  | 'trace'
  | 'transitions'
  | 'threshold'
  | 'comparison'
  | 'formula'
  | 'decisions'
  | 'action'
  | 'operator'
  | 'refinement'
  | 'history'
  | 'theorem'
  | 'replay';

/** One thing that a run was asked to check. Kind and name together identify it. */
export interface Check {
  readonly kind: CheckKind;
  readonly name: string;
}

/** A check that neither passed nor failed. */
export interface Unchecked extends Check {
  /** An `undecided` check makes the run inconclusive. A `waived` one does not. */
  readonly status: 'undecided' | 'waived';
  /** The name of the doubt or the warning. A waived check without one is outside the scope of the run. */
  readonly waiver?: DoubtName | WarningName;
  /** For a waived doubt: the allowance that accepts it. */
  readonly allowedBy?: string;
  /** The same name, if the option `deny` rejects it. */
  readonly deniedWaiver?: DoubtName | WarningName;
  /** A human-readable explanation. Its wording may change. */
  readonly reason: string;
}
