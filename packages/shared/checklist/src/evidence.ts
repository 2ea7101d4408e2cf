import type { CheckKind } from './check.js';
import type { Remark } from './remarks.js';

interface Units extends Record<CheckKind, string> {
  assumption: 'evaluations';
  translation: 'algorithms';
  invariant: 'states';
  /** States or events for a safety property, fair behaviours for a temporal one, and abstract steps for a refinement. */
  property: 'states' | 'events' | 'fair behaviours' | 'abstract steps';
  deadlock: 'states';
  postcondition: 'states';
  cfg: 'states';
  search: 'states' | 'runs';
  'always-possible': 'states';
  reachability: 'states';
  trace: 'events' | 'runs';
  transitions: 'requested steps' | 'runs';
  threshold: 'runs' | 'states';
  comparison: 'states' | 'transitions' | 'exercises';
  formula: 'definitions';
  decisions: 'events';
  action: 'requested steps';
  operator: 'states';
  refinement: 'abstract steps';
  history: 'compared results';
  theorem: 'proofs';
  replay: 'requested steps' | 'runs';
}

/** What a check was seen to hold for. Each kind of check accepts only the units that can show it. */
export interface Evidence<Kind extends CheckKind = CheckKind> {
  readonly unit: Units[Kind];
  /** Zero is no evidence. */
  readonly count: number;
  /** How many the input has, if it defines that. The checklist lists a count that falls short of it. */
  readonly total?: number;
  /** The remark for such a shortfall, and its cause. Without it, a shortfall leaves the check undecided. */
  readonly shortfall?: { readonly remark: Remark; readonly cause: string };
}
