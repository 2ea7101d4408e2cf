// Processes that never hear of each other each conform alone, so files that may be one run are checked as one too.
import { isDoubt } from '@synod/checklist/internal';
import { openInput } from '@synod/tla/node/internal';
import {
  concludeTrace,
  FileSpan,
  isJoinable,
  possibleRuns,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { headline } from '@synod/trace-validation/text/internal';
import { validateInputs } from '../choose/engines.js';
import type { EngineContext } from '../context.js';
import { type ClassifiedInput, classify } from '../find/inputs.js';
import { openTraceStream, sourceOf } from '../run/executions.js';
import { kitSpecs } from '../run/observed-runs.js';
import { asInputError } from '../run/run-stream.js';

type Inputs = readonly ClassifiedInput[];

/** Consumes nothing. */
export async function findPossibleRuns(
  inputs: Inputs,
  context: Pick<EngineContext, 'options' | 'mapping'>,
): Promise<readonly Inputs[]> {
  const { options, mapping } = context;
  const candidates = inputs.filter(({ header }) => header !== undefined && isJoinable(header));
  if (options.together === true || options.separately === true || candidates.length < 2) return [];
  const spans = new Map<FileSpan, ClassifiedInput>();
  for (const input of candidates) {
    try {
      const source = {
        ...sourceOf({ ...input, chunks: input.canReopen ? input.chunks : input.peek }),
        part: true,
      };
      const { header, batches } = await openTraceStream(mapping, {
        ...source,
        isLazy: true,
        rawParameters: true,
      });
      const span = new FileSpan(input.path, header);
      spans.set(span, input);
      for await (const batch of batches) span.add(batch);
      // A log that names no process is its own writer, but a kit has the names in its parameters.
      if (kitSpecs.has(header.spec ?? '')) span.writers.delete(input.name);
    } catch (error) {
      // The file's own validation meets the error again.
      asInputError(error);
    } finally {
      if (input.canReopen) input.close();
    }
  }
  return possibleRuns([...spans.keys()]).map((run) => {
    const members = new Set(run.map((span) => spans.get(span)));
    return candidates.filter((input) => members.has(input));
  });
}

/** For a command that reads its files itself, so pipes are left unread. */
export async function filesOfPossibleRuns(
  files: readonly string[],
  context: Pick<EngineContext, 'options' | 'mapping'>,
): Promise<readonly string[]> {
  const inputs: ClassifiedInput[] = [];
  for (const input of files.map(openInput))
    if (input.canReopen) inputs.push(await classify(input, context.mapping));
  return (await findPossibleRuns(inputs, context)).flat().map(({ path }) => path);
}

/** Validates the files of each run together, and reconciles that with their own reports. */
export async function withJointReadings(
  apart: readonly TraceReport[],
  runs: readonly Inputs[],
  context: EngineContext,
): Promise<readonly TraceReport[]> {
  const { options, search, host } = context;
  const joint: EngineContext = {
    ...context,
    options: { ...options, together: true, shrink: false, suggestHidden: false },
    host: { ...host, onSuspicion() {} },
  };
  const replaced = new Map<TraceReport, readonly TraceReport[]>();
  const byFile = Map.groupBy(apart, ({ files }) => files[0]);
  for (const run of runs) {
    const own = run.flatMap(({ path }) => byFile.get(path) ?? []);
    if (own.length === 0) continue;
    const together = worstOf((await validateInputs(run, joint)).executions);
    // Files that cannot be joined, as with contradictory initial states, have only one reading.
    if (together.verdict === 'could not tell' && together.events === 0 && !search.expired()) continue;
    for (const [index, report] of own.entries())
      if (worstOf(own).verdict !== together.verdict)
        replaced.set(report, index > 0 ? [] : [conflict(worstOf(own), together)]);
      else if (index === 0) replaced.set(report, [withDoubtsOf(together, report, own)]);
  }
  return apart.flatMap((report) => replaced.get(report) ?? report);
}

function worstOf(reports: readonly TraceReport[]): TraceReport {
  const failed = reports.find(({ verdict }) => verdict === 'diverges');
  return failed ?? reports.find(({ verdict }) => verdict !== 'conforms') ?? (reports[0] as TraceReport);
}

function conflict(apart: TraceReport, together: TraceReport): TraceReport {
  const { files, spec, against, cfg, engine, order, events, seconds } = together;
  const outcome = (report: TraceReport): string => {
    if (report.verdict === 'conforms') return 'they conform';
    const cause = (headline(report) ?? report.reason ?? '').replace(/\.$/, '');
    return `they ${report.verdict === 'diverges' ? 'diverge' : 'are inconclusive'} (${cause})`;
  };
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
