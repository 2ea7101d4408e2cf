// Reads runs of ObservedPaxos, complete or growing.

import { InputError } from '@synod/tla';
import type { TraceReport } from '@synod/trace-validation/internal';
import { type EngineContext, type Findings, type ValidationContext, withGrace } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { groupRotatedLogs } from '../find/rotated-logs.js';
import { separateNonTraces } from '../find/trace-files.js';
import { openTraceStream, type ReadFailure, sourceOf } from '../run/executions.js';
import { readOrValidate } from '../run/read-runs.js';
import { asInputError, type RunStream } from '../run/run-stream.js';
import { unreadableReport } from '../run/validate-executions.js';
import { checkRun, type PaxosOptions } from './check-run.js';
import { acceptorCapacity, LineMatcher } from './matcher.js';
import { RunLines } from './run-lines.js';
import { loadObservedPaxos, type ModelLoader } from './slot-model.js';
import type { Claim } from './tlc/confirm.js';
import { paxosView } from './view.js';

/** After any other error, the files are read again in memory, which may avoid it. */
const kitErrors: ReadonlySet<string> = new Set([
  'constants',
  'parameters',
  'trace-field',
  'trace-value',
  'unknown-action',
]);

/** With `perDirectory`, the engine is called once for each run, with the same host. */
const loaded = new WeakMap<ValidationContext['host'], ModelLoader>();

async function paxosOptions({ options, search, host }: ValidationContext): Promise<PaxosOptions> {
  const loadModel = loaded.get(host) ?? (await loadObservedPaxos(await host.openProject()));
  loaded.set(host, loadModel);
  const onChecked: PaxosOptions['onChecked'] = (report, run) => host.onPaxosRun?.(report, paxosView(run));
  return { loadModel, search, onChecked, together: options.together };
}

export async function validatePaxosRuns(
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<Findings> {
  const { options, mapping, progress } = context;
  const runs = options.together === true ? [inputs] : inputs.map((input) => [input]);
  if (options.engine === 'graph')
    return { executions: runs.map((run) => noGraphReport(run, context)), skippedFiles: [] };
  const settings = await paxosOptions(context);
  const logsOf = (files: readonly string[]): RunLines['logs'] =>
    mapping !== undefined && options.together === true
      ? groupRotatedLogs(files, mapping).map((log) => log.files)
      : files.map((file) => [file]);
  const validate = ({ files, log, batches }: RunStream): Promise<TraceReport> =>
    checkStream(log, logsOf(files), settings, async (lines) => {
      for await (const batch of batches) {
        for (const event of batch) lines.push(event);
        progress(`${batch[0]?.place.file}: ${lines.length} events`);
      }
    }).catch((error: unknown) => {
      if (!kitErrors.has(asInputError(error).code)) throw error;
      return unreadableReport({ files }, asInputError(error), 'spec');
    });
  const tlc = options.engine === 'tlc' ? await import('./tlc/confirm.js') : undefined;
  const results: (ReadFailure | TraceReport | Claim)[] = [];
  for (const run of runs) {
    for (const result of await readOrValidate(run, context, validate, {
      rawParameters: true,
      unordered: true,
    })) {
      if ('trace' in result) {
        progress(`${result.files.join(', ')}: ${result.trace.events.length} events`);
        const read = { trace: result.trace, logs: logsOf(result.files) };
        results.push(tlc?.claimOf(read, settings, context) ?? checkRun(read, settings));
      } else results.push(result);
    }
  }
  const { executions, skipped } = separateNonTraces<TraceReport | Claim>(results);
  const claims = executions.filter((result) => 'report' in result);
  const confirmed = tlc === undefined ? [] : [...(await context.batched(tlc.confirmWithTlc, claims))];
  const reports = executions.map((result) => {
    if ('error' in result)
      return unreadableReport({ files: result.files }, result.error, tlc ? 'tlc' : 'spec');
    return 'report' in result ? (confirmed.shift() as TraceReport) : result;
  });
  return { executions: reports, skippedFiles: skipped };
}

export async function followPaxosRun(input: ClassifiedInput, context: EngineContext): Promise<TraceReport> {
  if (context.options.engine === 'graph') return noGraphReport([input], context);
  const settings = { ...(await paxosOptions(context)), search: withGrace(context.search) };
  const stream = await openTraceStream(context.mapping, { ...sourceOf(input), rawParameters: true });
  return checkStream(stream, [[input.path]], settings, async (lines) => {
    // In a partial order, the lines of a lagging node may still enable a step.
    const accepts = stream.header.order === 'total' ? createFollower(lines, settings) : undefined;
    for await (const event of stream.events) {
      lines.push(event);
      if (accepts?.() === false) break;
      context.progress(`${input.name}: ${lines.length} events so far; waiting for more`);
    }
  });
}

function noGraphReport(run: readonly ClassifiedInput[], { options }: ValidationContext): TraceReport {
  const onTlc = options.follow === true ? '' : 'with --engine tlc, which needs Java, or ';
  const message = `the Paxos kit has no exported states. Run the same command ${onTlc}without --engine.`;
  const known = { files: run.map(({ path }) => path), spec: 'ObservedPaxos' };
  return unreadableReport(known, new InputError('options', message, { file: run[0]?.name }), 'graph');
}

async function checkStream(
  log: RunStream['log'],
  logs: RunLines['logs'],
  settings: PaxosOptions,
  read: (lines: RunLines) => Promise<void>,
): Promise<TraceReport> {
  const started = performance.now();
  const lines = new RunLines(log.header, logs, settings.together);
  try {
    await read(lines);
    const { header, warnings, leftOut, records } = log;
    const trace = { header, events: lines.events, warnings, leftOut, records };
    return { ...checkRun({ trace, logs }, settings, lines), seconds: (performance.now() - started) / 1000 };
  } finally {
    lines.close();
  }
}

/** Decides only when to stop reading. The verdict is that on the events read, as if they were a complete trace. */
function createFollower(lines: RunLines, settings: PaxosOptions): () => boolean {
  let matcher: LineMatcher | undefined;
  let model = '';
  let matched = 0;
  return () => {
    // Each of these applies to the earlier lines too.
    const needed = [
      lines.actions.has('Request'),
      lines.actions.has('Configure'),
      lines.reports.logged > 0,
      acceptorCapacity(lines),
    ].join();
    if (matcher === undefined || model !== needed) {
      matcher = new LineMatcher(lines, { ...settings, isGrowing: true });
      model = needed;
      matched = 0;
    }
    while (matched < lines.length && matcher.take(lines.at(matched))) matched += 1;
    return matched === lines.length;
  };
}
