// Hands each input to the engine of its route.

import type { TraceReport } from '@synod/trace-validation/internal';
import type { EngineContext, Findings, Following } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { followLogRun, validateLogRuns } from '../run/log-runs.js';
import { followObservedRun, validateObservedRuns } from '../run/observed-runs.js';
import { logsToStream, validatePartitionedLogs } from '../run/partitioned-logs.js';
import { rejectFollowedSegment, validateSegmentFiles } from '../run/segments.js';
import { searchExecutions } from '../run/validate-executions.js';
import {
  assertSupported,
  givenOptions,
  logPolicy,
  type OptionPolicy,
  observedPolicy,
  paxosPolicy,
  searchPolicy,
  storePolicy,
  withIgnoredOptions,
} from './option-policies.js';
import { chooseRoute, type Monitor, type Routing, withPassedOverModule } from './route.js';

type Inputs = readonly ClassifiedInput[];

/** An input without a readable header has none. */
type Routes = ReadonlyMap<ClassifiedInput, Routing>;

interface TraceEngine {
  /** Chooses among the inputs that no earlier engine has taken. */
  readonly select: (inputs: Inputs, context: EngineContext, routes: Routes) => Inputs;
  readonly options: OptionPolicy;
  readonly validate: (inputs: Inputs, context: EngineContext) => Promise<Findings>;
  readonly follow: (
    input: ClassifiedInput,
    context: EngineContext,
    following: Following,
  ) => Promise<TraceReport>;
}

const followWithSearch: TraceEngine['follow'] = async (input, context, following) => {
  const { followSearch } = await import('../run/follow/follow-search.js');
  return followSearch(input, context, following);
};

/** In order of precedence, which is also the order of the reports. */
const engines: readonly TraceEngine[] = [
  {
    select: runsOf('paxos-kit'),
    options: paxosPolicy,
    validate: async (inputs, context) =>
      (await import('../paxos/engine.js')).validatePaxosRuns(inputs, context),
    follow: async (input, context) => (await import('../paxos/engine.js')).followPaxosRun(input, context),
  },
  {
    select: runsOf('raft-kit'),
    options: observedPolicy,
    validate: validateObservedRuns,
    follow: followObservedRun,
  },
  {
    select: (inputs) => inputs.filter(({ isSegment }) => isSegment === true),
    options: storePolicy,
    validate: validateSegmentFiles,
    follow: rejectFollowedSegment,
  },
  {
    select: runsOf('log'),
    options: logPolicy,
    validate: validateLogRuns,
    follow: followLogRun,
  },
  {
    select: (inputs, context) => (logsToStream(inputs, context).length > 0 ? inputs : []),
    options: searchPolicy,
    validate: validatePartitionedLogs,
    follow: followWithSearch,
  },
  {
    select: (inputs) => inputs,
    options: searchPolicy,
    validate: searchExecutions,
    follow: followWithSearch,
  },
];

/** Selects a monitor's inputs. With `together` it adds the rest of their run, so that a damaged part is not left out. */
function runsOf(monitor: Monitor): TraceEngine['select'] {
  return (inputs, context, routes) => {
    // With this option, the log's engine says why any other input does not fit it.
    const takesAll = monitor === 'log' && context.options.engine === 'window';
    const accepted = inputs.filter((input) => takesAll || routes.get(input)?.route.type === monitor);
    if (accepted.length === 0 || context.options.together !== true) return accepted;
    return inputs.filter(({ isSegment }) => isSegment !== true);
  };
}

/** @throws InputError `options` if a chosen engine rejects an option */
async function groupByEngine(
  inputs: Inputs,
  context: EngineContext,
): Promise<ReadonlyMap<TraceEngine, Inputs>> {
  const routes = new Map<ClassifiedInput, Routing>();
  for (const input of inputs)
    if (input.header) routes.set(input, await chooseRoute({ header: input.header, events: [] }, context));
  // One file with a module of the user's keeps its whole run from the monitors.
  if (context.options.together === true && routes.values().some(({ isOwn }) => isOwn)) routes.clear();
  const remaining = new Set(inputs);
  const chosen = new Map<TraceEngine, Inputs>();
  for (const engine of engines) {
    if (givenOptions(engine.options, 'decline', context.options).length > 0) continue;
    const selected = engine.select([...remaining], context, routes);
    if (selected.length === 0) continue;
    assertSupported(engine.options, context.options);
    chosen.set(engine, selected);
    for (const input of selected) remaining.delete(input);
  }
  return chosen;
}

/** Validates complete inputs. Each of them ends in a report or is listed as skipped. */
export async function validateInputs(inputs: Inputs, context: EngineContext): Promise<Findings> {
  const traces = inputs.filter(
    ({ path, nonTraceReason }) => nonTraceReason === undefined || !context.ambiguousFiles.has(path),
  );
  // If no file is a trace, their reports say why.
  const kept = new Set(traces.length > 0 ? traces : inputs);
  const skippedFiles = inputs
    .filter((input) => !kept.has(input))
    .map(({ path, nonTraceReason = '' }) => ({ file: path, reason: nonTraceReason }));
  const executions: TraceReport[] = [];
  const headers = new Map(inputs.map(({ path, header }) => [path, header]));
  for (const [engine, selected] of await groupByEngine([...kept], context)) {
    const found = await engine.validate(selected, context);
    assertAccountedFor(selected, found);
    for (const report of found.executions) {
      const header = report.files.map((file) => headers.get(file)).find(Boolean);
      const listed = await withPassedOverModule(report, header, context);
      executions.push(withIgnoredOptions(listed, engine.options, context.options));
    }
    for (const skipped of found.skippedFiles) skippedFiles.push(skipped);
  }
  return { executions, skippedFiles };
}

/** Validates a growing input with the engine that it would get if it were complete. */
export async function followInput(
  input: ClassifiedInput,
  context: EngineContext,
  following: Following,
): Promise<TraceReport> {
  const [engine] = (await groupByEngine([input], context)).keys();
  if (engine === undefined) throw new Error('expected the last engine to take every input');
  const report = await engine.follow(input, context, following);
  return withIgnoredOptions(
    await withPassedOverModule(report, input.header, context),
    engine.options,
    context.options,
  );
}

function assertAccountedFor(inputs: Inputs, { executions, skippedFiles }: Findings): void {
  const listed = new Set([
    ...executions.flatMap(({ files }) => files),
    ...skippedFiles.map(({ file }) => file),
  ]);
  // A store's report names only its first segments, and gives the covered range instead.
  const lost = inputs.find(({ path, isSegment }) =>
    isSegment === true ? executions.length === 0 : !listed.has(path),
  );
  if (lost !== undefined) throw new Error(`expected ${lost.name} to have a report or to be skipped`);
}
