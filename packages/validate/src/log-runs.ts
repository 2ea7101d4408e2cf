import { configurationNumber } from '@synod/monitors/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import type { Settings } from './options.js';
import { nonTraceReason, peekHeader } from './peek.js';
import type { SkippedFile } from './result.js';

/** Trace files, partitioned by the engine that validates them. */
export interface PartitionedTraces {
  /** The files of each replicated log run. There is one run per membership configuration, in ascending order. */
  readonly runs: readonly (readonly string[])[];
  /** All other traces. */
  readonly files: readonly string[];
  /** Files found in a directory that turned out not to be traces. */
  readonly skipped: readonly SkippedFile[];
}

/**
 * Separates the traces of the replicated log from all others. Replicated log traces need no bounded model, because the
 * sliding-window validator (`--engine window`) checks them unless the options select another engine or specification.
 * Only the start of each file is read.
 *
 * @param ambiguousFiles files that might not be traces
 */
export async function separateReplicatedLogRuns(
  files: readonly string[],
  options: Settings,
  ambiguousFiles: ReadonlySet<string>,
): Promise<PartitionedTraces> {
  const { engine, model, graph, spec, map, follow, ballots, together } = options;
  const isAutomatic = (engine ?? model ?? graph ?? spec ?? map ?? ballots) === undefined && follow !== true;
  if (engine !== 'window' && !isAutomatic) return { runs: [], files, skipped: [] };
  const logs = new Map<string, number | undefined>();
  for (const file of files) {
    const header = await readReplicatedLogHeader(file);
    if (engine === 'window' || header !== undefined) logs.set(file, header && configurationNumber(header));
  }
  if (together !== true) {
    return {
      runs: [...logs.keys()].map((file) => [file]),
      files: files.filter((file) => !logs.has(file)),
      skipped: [],
    };
  }
  if (logs.size === 0) return { runs: [], files, skipped: [] };
  const skipped: SkippedFile[] = [];
  for (const file of files) {
    const reason = ambiguousFiles.has(file) ? await nonTraceReason(file) : undefined;
    if (reason !== undefined) skipped.push({ file, reason });
  }
  const skippedFiles = new Set(skipped.map(({ file }) => file));
  const all = files.filter((file) => !skippedFiles.has(file));
  const numbers = all.map((file) => logs.get(file));
  // If a file has no configuration number, pass all files as one run and let its validation report the problem.
  const configurations = numbers.every((number) => number !== undefined) ? [...new Set(numbers)] : [];
  const runs = configurations
    .toSorted((a, b) => a - b)
    .map((number) => all.filter((file) => logs.get(file) === number));
  return { runs: runs.length === 0 ? [all] : runs, files: [], skipped };
}

/** Returns the header of a file if it is a ReplicatedLog trace that names no model. */
async function readReplicatedLogHeader(file: string): Promise<TraceHeader | undefined> {
  const header = await peekHeader(file, ['ReplicatedLog']);
  const isLog = header?.spec === 'ReplicatedLog' && header.model === undefined && header.order !== 'interval';
  return isLog ? header : undefined;
}
