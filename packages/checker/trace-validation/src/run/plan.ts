// The one place that decides how a run is read.
import {
  constraintNames,
  type ExtendedSpace,
  isCompiledModel,
  isolatesRuns,
  type Model,
  onDemandOf,
  type TraceHeader,
  type Vocabulary,
} from '@synod/state-space/internal';
import { sharesStates } from '../stream/shared-states.js';
import { maxKeptEvents, maxWholeEvents } from '../stream/sizes.js';
import type { TraceValidator } from './report-run.js';

interface RunPlan {
  readonly mode: 'whole' | 'stream';
  readonly reason: string;
}

interface PlanOptions {
  /** The number of events, if it is known. */
  readonly events?: number;
  readonly needsStates?: boolean | undefined;
}

export function planRun(
  header: TraceHeader,
  model: Model<Vocabulary> | TraceValidator,
  options: PlanOptions,
): RunPlan {
  const { events = Infinity, needsStates = false } = options;
  if (header.partition !== undefined) return { mode: 'whole', reason: 'each instance has its own plan' };
  if (events <= maxWholeEvents(header)) return { mode: 'whole', reason: 'the run is short' };
  if (needsStates) return { mode: 'whole', reason: 'the caller needs every state' };
  if (!canStream(model)) return { mode: 'whole', reason: 'the model cannot continue from a checkpoint' };
  if (events <= maxKeptEvents && sharesStates(model))
    return { mode: 'whole', reason: 'it shares states with earlier runs' };
  return { mode: 'stream', reason: 'the run is long' };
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
