// The one place that decides how a run is read.
import {
  constraintNames,
  type ExtendedSpace,
  interruptible,
  isCompiledModel,
  isolatesRuns,
  type Model,
  onDemandOf,
  type TraceHeader,
  type Vocabulary,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { InvariantOptions } from '../safety/invariants.js';
import { sharesStates } from '../stream/shared-states.js';
import { maxKeptEvents, maxWholeEvents } from '../stream/sizes.js';
import type { TraceValidator } from './report-run.js';

interface RunPlan {
  /** `stream-twice`: first for the verdict, and then for the invariants. */
  readonly mode: 'whole' | 'stream' | 'stream-twice';
  readonly reason: string;
}

interface PlanOptions extends Pick<InvariantOptions, 'invariants' | 'expired'> {
  /** The number of events, if it is known. */
  readonly events?: number;
  readonly needsStates?: boolean | undefined;
  readonly canReread?: boolean;
}

export function planRun(
  header: TraceHeader,
  model: Model<Vocabulary> | TraceValidator,
  options: PlanOptions,
): RunPlan {
  const { events = Infinity, needsStates = false, canReread = false } = options;
  if (header.partition !== undefined) return { mode: 'whole', reason: 'each instance has its own plan' };
  if (events <= maxWholeEvents(header)) return { mode: 'whole', reason: 'the run is short' };
  if (needsStates) return { mode: 'whole', reason: 'the caller needs every state' };
  if (!canStream(model)) return { mode: 'whole', reason: 'the model cannot continue from a checkpoint' };
  if (events <= maxKeptEvents && sharesStates(model))
    return { mode: 'whole', reason: 'it shares states with earlier runs' };
  if (!defersInvariants(model, options)) return { mode: 'stream', reason: 'the run is long' };
  return { mode: canReread ? 'stream-twice' : 'whole', reason: 'the invariants wait for the verdict' };
}

/** Invariants that are not enforced cannot change the verdict, so they must not use up its time limit. */
export function defersInvariants(
  model: Model<Vocabulary> | TraceValidator,
  { invariants, expired }: InvariantOptions,
): boolean {
  const hasTimeLimit = expired !== undefined && !('at' in expired && expired.at === Infinity);
  if (invariants !== undefined || !hasTimeLimit) return false;
  try {
    return interruptible(expired, () => invariantNames(model).length > 0);
  } catch (error) {
    // The validation meets the error again, and reports it.
    if (error instanceof InputError) return false;
    throw error;
  }
}

export function invariantNames(model: Model<Vocabulary> | TraceValidator): readonly string[] {
  if ('judge' in model) return [];
  return (onDemandOf(model) ?? model).space.invariants?.map(({ name }) => name) ?? [];
}

/**
 * Whether a model's verdict can continue from a checkpoint. It cannot if the model is derived from the whole trace, has
 * `TLCSet` registers, or is a graph that leaves out actions or states, which a second search must make up for.
 */
export function canStream<V extends Vocabulary>(model: Model<V> | TraceValidator): model is Model<V> {
  if ('judge' in model || isolatesRuns(model)) return false;
  if (isCompiledModel(model) && onDemandOf(model) !== undefined) return true;
  const { coarse, exportedUnder, checks }: ExtendedSpace = model.space;
  return coarse === undefined && (exportedUnder ?? constraintNames(checks?.config)).length === 0;
}
