// The one place that decides which engine validates an input.

import type { TraceReport } from '@synod/trace-validation/internal';
import { withSeparateProcesses } from '../conclude/separate-processes.js';
import type { EngineContext, Findings, Following } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { followLogRun, validateLogRuns } from '../run/log-runs.js';
import { followObservedRun, observedSpecs, validateObservedRuns } from '../run/observed-runs.js';
import { logsToStream, validatePartitionedLogs } from '../run/partitioned-logs.js';
import { rejectFollowedSegment, validateSegmentFiles } from '../run/segments.js';
import { searchExecutions } from '../run/validate-executions.js';
import { chooseModule, withPassedOverModule } from './choose-module.js';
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

type Inputs = readonly ClassifiedInput[];

interface TraceEngine {
  /** Chooses among the inputs that no earlier engine has taken. */
  readonly select: (inputs: Inputs, context: EngineContext) => Inputs;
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
    select: runsWith((input) => hasUnboundedSpec(input, 'ObservedPaxos')),
    options: paxosPolicy,
    validate: async (inputs, context) =>
      (await import('../paxos/engine.js')).validatePaxosRuns(inputs, context),
    follow: async (input, context) => (await import('../paxos/engine.js')).followPaxosRun(input, context),
  },
  {
    select: runsWith((input) => hasUnboundedSpec(input, ...observedSpecs)),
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
    select: runsWith(
      (input, { options }) =>
        options.engine === 'window' ||
        (hasUnboundedSpec(input, 'ReplicatedLog') && input.header?.order !== 'interval'),
    ),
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

/** Whether the header names one of the specifications, and no bounded model of it. */
function hasUnboundedSpec({ header }: ClassifiedInput, ...specs: readonly string[]): boolean {
  return header?.model === undefined && specs.includes(header?.spec ?? '');
}

/** Selects the accepted inputs. With `together` it adds the rest of their run, so that a damaged part is not left out. */
function runsWith(
  accepts: (input: ClassifiedInput, context: EngineContext) => boolean,
): TraceEngine['select'] {
  return (inputs, context) => {
    const accepted = inputs.filter((input) => accepts(input, context));
    if (accepted.length === 0 || context.options.together !== true) return accepted;
    return inputs.filter(({ isSegment }) => isSegment !== true);
  };
}

/** @throws InputError `options` if a chosen engine rejects an option */
async function chooseEngines(
  inputs: Inputs,
  context: EngineContext,
): Promise<ReadonlyMap<TraceEngine, Inputs>> {
  const withOwnModule = new Set<ClassifiedInput>();
  for (const input of inputs)
    if (input.header && (await chooseModule(input.header, context)).wins === true) withOwnModule.add(input);
  const needsSpec = (input: ClassifiedInput): boolean =>
    context.options.together === true ? withOwnModule.size > 0 : withOwnModule.has(input);
  const remaining = new Set(inputs);
  const chosen = new Map<TraceEngine, Inputs>();
  for (const engine of engines) {
    if (givenOptions(engine.options, 'decline', context.options).length > 0) continue;
    const offered = [...remaining].filter((input) => engine.options.spec !== 'decline' || !needsSpec(input));
    const selected = engine.select(offered, context);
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
  for (const [engine, selected] of await chooseEngines([...kept], context)) {
    const found = await engine.validate(selected, context);
    assertAccountedFor(selected, found);
    for (const report of found.executions) {
      const header = report.files.map((file) => headers.get(file)).find(Boolean);
      const listed = await withPassedOverModule(report, header, context);
      executions.push(withIgnoredOptions(listed, engine.options, context.options));
    }
    for (const skipped of found.skippedFiles) skippedFiles.push(skipped);
  }
  return { executions: await withSeparateProcesses(executions, inputs, context), skippedFiles };
}

/** Validates a growing input with the engine that it would get if it were complete. */
export async function followInput(
  input: ClassifiedInput,
  context: EngineContext,
  following: Following,
): Promise<TraceReport> {
  const [engine] = (await chooseEngines([input], context)).keys();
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
