// Processes that never hear of each other each conform alone, so files that may be one run are checked as one too.
import { isDoubt, remarkOn } from '@synod/checklist/internal';
import { limitError } from '@synod/state-space/internal';
import { openInput } from '@synod/tla/node/internal';
import {
  concludeTrace,
  FileSpan,
  isJoinable,
  possibleRuns,
  type TraceReport,
  unjoinedParts,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { headline } from '@synod/trace-validation/text/internal';
import { validateInputs } from '../choose/engines.js';
import type { EngineContext, Findings } from '../context.js';
import { type ClassifiedInput, classify } from '../find/inputs.js';
import { openTraceStream, sourceOf } from '../run/executions.js';
import { kitSpecs } from '../run/observed-runs.js';
import { asInputError } from '../run/run-stream.js';

type Inputs = readonly ClassifiedInput[];

/** With more files, the first few are tried first. If they are independent runs, that is much cheaper to find. */
const maxJoinedAtOnce = 16;

/** Independent runs have very many interleavings, and none may fit. */
const maxJointFrontier = 20_000;

const mayBePart = ({ header }: ClassifiedInput): boolean => header !== undefined && isJoinable(header);

/** @param own the files to report on. The others belong to other shards, but perhaps to the same runs */
export async function validateBothWays(
  all: Inputs,
  own: ReadonlySet<string>,
  context: EngineContext,
): Promise<Findings> {
  const { together, separately } = context.options;
  const isOwn = ({ path }: ClassifiedInput): boolean => own.has(path);
  if (together === true || separately === true || all.filter(mayBePart).length < 2)
    return validateInputs(all.filter(isOwn), context);
  // A pipe that may be read twice stays in memory, until the caller closes it.
  const inputs = all.map((input) =>
    input.canReopen || !mayBePart(input) ? input : { ...input, chunks: input.peek, close() {} },
  );
  const spans = new Map<string, FileSpan>();
  const onRead: EngineContext['onRead'] = ([file = ''], { header, events }) => {
    if (isJoinable(header)) spans.getOrInsertComputed(file, () => new FileSpan(file, header)).add(events);
  };
  const found = await validateInputs(inputs.filter(isOwn), { ...context, onRead });
  const runs = await findPossibleRuns(inputs, context.mapping, spans);
  if (context.search.expired()) {
    if (found.executions.some(({ verdict }) => verdict !== 'conforms')) return found;
    throw limitError(
      'timed out before the files were compared. Increase --timeout, or pass --separately.',
      undefined,
    );
  }
  const joined = new Set(runs.flat().map(({ path }) => path));
  const unjoined = new Set(unjoinedParts([...spans.values()], joined).map(({ file }) => file));
  const scope = remarkOn({ kind: 'comparison', name: 'the files as one run' }, 'unjoined-files');
  const apart = found.executions.map((report) =>
    report.verdict === 'conforms' && unjoined.has(report.files[0] ?? '')
      ? { ...report, unchecked: [...(report.unchecked ?? []), scope] }
      : report,
  );
  return { ...found, executions: await withJointReadings(apart, runs, context) };
}

/** For a command that reads its files itself, so pipes are left unread. */
export async function filesOfPossibleRuns(
  files: readonly string[],
  mapping: Mapping | undefined,
): Promise<readonly string[]> {
  const inputs: ClassifiedInput[] = [];
  for (const input of files.map(openInput)) if (input.canReopen) inputs.push(await classify(input, mapping));
  return (await findPossibleRuns(inputs, mapping, new Map())).flat().map(({ path }) => path);
}

/** @param spans those of the files that have been read already */
async function findPossibleRuns(
  inputs: Inputs,
  mapping: Mapping | undefined,
  spans: Map<string, FileSpan>,
): Promise<readonly Inputs[]> {
  for (const input of inputs.filter((one) => mayBePart(one) && !spans.has(one.path))) {
    try {
      const { header, batches } = await openTraceStream(mapping, {
        ...sourceOf(input),
        part: true,
        rawParameters: true,
      });
      const span = spans.getOrInsert(input.path, new FileSpan(input.path, header));
      for await (const batch of batches) span.add(batch);
      // A log that names no process is its own writer, but a kit has the names in its parameters.
      if (kitSpecs.has(header.spec ?? '')) span.writers.delete(input.name);
    } catch (error) {
      // The file's own report has the error.
      asInputError(error);
    } finally {
      input.close();
    }
  }
  const byPath = new Map(inputs.map((input) => [input.path, input]));
  // A log may have further timestamps after its last event.
  for (const span of spans.values()) span.add([]);
  return possibleRuns([...spans.values()]).map((run) => run.flatMap(({ file }) => byPath.get(file) ?? []));
}

/** Validates the files of each run together, and reconciles that with their own reports. */
async function withJointReadings(
  apart: readonly TraceReport[],
  runs: readonly Inputs[],
  context: EngineContext,
): Promise<readonly TraceReport[]> {
  const replaced = new Map<TraceReport, readonly TraceReport[]>();
  const byFile = Map.groupBy(apart, ({ files }) => files[0]);
  for (const run of runs) {
    const own = run.flatMap(({ path }) => byFile.get(path) ?? []);
    if (own.length === 0) continue;
    const worst = worstOf(own);
    const together = await validateTogether(run, context);
    if (worst.verdict === together.verdict) replaced.set(worst, [withDoubtsOf(together, worst, own)]);
    else
      for (const report of own)
        replaced.set(report, report === worst ? [conflict(worst, together, run)] : []);
  }
  return apart.flatMap((report) => replaced.get(report) ?? report);
}

async function validateTogether(run: Inputs, context: EngineContext): Promise<TraceReport> {
  const joint: EngineContext = {
    ...context,
    options: { ...context.options, together: true, shrink: false, suggestHidden: false, onWarning() {} },
    search: { maxFrontier: maxJointFrontier, ...context.search },
    host: { ...context.host, onSuspicion() {} },
  };
  const validate = async (inputs: Inputs): Promise<TraceReport> =>
    worstOf((await validateInputs(inputs, joint)).executions);
  for (const count of run.length > maxJoinedAtOnce ? [2, 8] : []) {
    const report = await validate(run.slice(0, count));
    if (report.verdict === 'diverges') return report;
  }
  return validate(run);
}

function worstOf(reports: readonly TraceReport[]): TraceReport {
  const failed = reports.find(({ verdict }) => verdict === 'diverges');
  return failed ?? reports.find(({ verdict }) => verdict !== 'conforms') ?? (reports[0] as TraceReport);
}

function outcome(report: TraceReport): string {
  if (report.verdict === 'conforms') return 'they conform';
  const cause = (headline(report) ?? report.reason ?? '').replace(/\.$/, '');
  return `they ${report.verdict === 'diverges' ? 'diverge' : 'are inconclusive'} (${cause})`;
}

function conflict(apart: TraceReport, together: TraceReport, run: Inputs): TraceReport {
  const files = run.map(({ path }) => path);
  const { spec, against, cfg, engine, order, events, seconds } = together;
  const reason = `these files may be one run. Separately, ${outcome(apart)}. Together, ${outcome(together)}. Pass --together if they are one run, --per-directory if each directory is, or else --separately.`;
  const known = { files, spec, against, ...(cfg && { cfg }), engine, order, events, seconds };
  return concludeTrace({ ...known, matched: 0, warnings: [], verdict: 'could not tell', reason });
}

/** A doubt that only the joint reading raises is evidence against the pass too. */
function withDoubtsOf(
  { unchecked = [] }: TraceReport,
  report: TraceReport,
  apart: readonly TraceReport[],
): TraceReport {
  const known = new Set(apart.flatMap((own) => own.unchecked ?? []).map(({ waiver }) => waiver));
  const added = unchecked
    .filter(({ waiver }) => isDoubt(waiver) && !known.has(waiver))
    .map((check) => ({
      ...check,
      reason: `unless the files are separate runs (--separately), ${check.reason}`,
    }));
  return { ...report, unchecked: [...(report.unchecked ?? []), ...added] };
}
