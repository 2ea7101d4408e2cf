// Processes that never hear of each other each conform alone, so a split brain passes unless their files are joined.
import { remarkOn } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { EngineContext } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { openTraceStream, sourceOf } from '../run/executions.js';
import { asInputError } from '../run/run-stream.js';

/** Bounds the second reading of a file. */
const maxExaminedEvents = 1000;

/** Lists the first two files that could be joined, and hold one process each, but were validated as a run each. */
export async function withSeparateProcesses(
  reports: readonly TraceReport[],
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<readonly TraceReport[]> {
  const passed = new Set(reports.flatMap(({ verdict, files }) => (verdict === 'conforms' ? files : [])));
  if (context.options.together === true || passed.size < 2) return reports;
  const firsts = new Map<string, { readonly file: string; readonly process: string }>();
  for (const input of inputs) {
    const { header, path: file, canReopen } = input;
    if (header === undefined || !canReopen || !passed.has(file)) continue;
    if (header.order !== 'clock' && header.order !== 'causal') continue;
    const process = await onlyProcess(input, context);
    if (process === undefined) continue;
    const first = firsts.getOrInsertComputed(JSON.stringify([header.spec, header.order]), () => ({
      file,
      process,
    }));
    if (first.process === process) continue;
    const check = remarkOn(
      { kind: 'comparison', name: `the order between ${first.file} and ${file}` },
      'unordered-processes',
      'they hold one process each, but were checked separately. If they belong to one run, pass --together, or --per-directory for a run per directory',
    );
    return reports.map((report) =>
      report.files[0] === file ? { ...report, unchecked: [...(report.unchecked ?? []), check] } : report,
    );
  }
  return reports;
}

async function onlyProcess(input: ClassifiedInput, { mapping }: EngineContext): Promise<string | undefined> {
  const names = new Set<string | undefined>();
  let count = 0;
  try {
    for await (const batch of (await openTraceStream(mapping, sourceOf(input))).batches) {
      for (const { process } of batch) names.add(process);
      count += batch.length;
      if (names.size > 1 || count >= maxExaminedEvents) break;
    }
  } catch (error) {
    // The time is up, or the file has changed. Its verdict stands.
    asInputError(error);
  } finally {
    input.close();
  }
  return names.size === 1 ? [...names][0] : undefined;
}
