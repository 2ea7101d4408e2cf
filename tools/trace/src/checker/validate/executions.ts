import type {
  Mapping,
  ReportOptions,
  SearchOptions,
  Trace,
  TraceHeader,
  TraceSource,
  TraceStream,
} from '@synod/conformance/internal';
import { type Deadline, deadlineAt } from '@synod/conformance/internal';
import { graphBytes, joinTraces, readExecution, standardInput } from '@synod/conformance/judge';
import { configurationNumber } from '@synod/models/internal';
import { describeFileError, InputError } from '@synod/tla';
import { readText } from '@synod/tla/node';
import type { ValidateOptions } from './command.js';
import { groupRotatedLogs, type RotatedLog } from './rotated-logs.js';
import { untilAborted } from './until-aborted.js';

/** An execution to validate: its files and the trace read from them. */
export interface Execution {
  readonly files: readonly string[];
  readonly trace: Trace;
}

/** An execution, or the error from reading it. */
export type ReadResult = Execution | ReadFailure;

interface ReadFailure {
  readonly files: readonly string[];
  readonly error: InputError;
  /** Set if the files were found in a directory and turned out not to be traces. */
  readonly isNonTrace?: boolean;
}

/** How to read traces: with or without a mapping, and separately or as one execution. */
export interface ReadOptions extends Pick<ValidateOptions, 'map' | 'together'> {
  /** Files with an ambiguous extension, which are skipped if their content is not a trace. */
  readonly ambiguousFiles?: ReadonlySet<string>;
  readonly expired?: Deadline;
}

/** Returns the search limits. The timeout starts now. */
export function searchOptions({
  timeout,
  maxFrontier,
}: Pick<ValidateOptions, 'timeout' | 'maxFrontier'>): SearchOptions & { readonly expired: Deadline } {
  return {
    expired: deadlineAt(performance.now() + (timeout ?? Number.POSITIVE_INFINITY) * 1000),
    ...(maxFrontier === undefined ? {} : { maxFrontier }),
  };
}

/** Returns the options of `reportTrace`. */
export function reportOptions(
  { strict, invariants, suggestHidden, shrink }: ValidateOptions,
  search: SearchOptions,
): ReportOptions {
  return { ...search, strict, invariants, suggestHidden, shrink };
}

/** The error codes that mean that a file is not a trace at all. */
const nonTraceCodes: ReadonlySet<string> = new Set(['unknown-format', 'empty', 'mapping-fits-nothing']);

/** Reads traces, separately or as one execution. */
export async function readExecutions(
  files: readonly string[],
  options: ReadOptions,
): Promise<readonly ReadResult[]> {
  const results: ReadResult[] = [];
  for await (const result of eachExecution(files, options)) results.push(result);
  return results;
}

/** Reads executions lazily, one at a time. */
export async function* eachExecution(
  files: readonly string[],
  { map, together, ambiguousFiles, expired }: ReadOptions,
): AsyncGenerator<ReadResult> {
  const mapping = map === undefined ? undefined : await loadMapping(map);
  const isPart = together === true;
  // The per-process event counts carry over when a process's log continues in another file.
  const counts = new Map<string, number>();
  const usedRules = new Set<string>();
  const read = async (file: string, rotated?: RotatedLog): Promise<Trace> => {
    const source = {
      chunks: bytesUntil(expired, file),
      file: file === '-' ? standardInput : file,
      part: isPart,
    };
    if (mapping === undefined) return readExecution(source);
    const { readMappedLog } = await import('@synod/conformance');
    if (rotated === undefined) return readMappedLog(mapping, source);
    const archives = rotated.files
      .slice(0, -1)
      .map((name) => ({ chunks: bytesUntil(expired, name), file: name }));
    const trace = await readMappedLog(mapping, { ...source, counts, usedRules, archives });
    return rotated.warning === undefined
      ? trace
      : { ...trace, warnings: [...trace.warnings, rotated.warning] };
  };
  if (!isPart) {
    for (const file of files) {
      const result = await tryRead([file], () => read(file));
      yield isNonTrace(result, ambiguousFiles) ? { ...result, isNonTrace: true } : withAdvice(result, false);
    }
    return;
  }
  const skipped: ReadFailure[] = [];
  const parts: string[] = [];
  const joined = await tryRead(files, async () => {
    const traces: Trace[] = [];
    const logs = mapping === undefined ? files.map((file) => ({ files: [file] })) : groupRotatedLogs(files);
    for (const log of logs) {
      const result = await tryRead(log.files, () => read(log.files.at(-1) as string, log));
      if (isNonTrace(result, ambiguousFiles)) skipped.push({ ...result, isNonTrace: true });
      else if ('error' in result) throw result.error;
      else {
        traces.push(result.trace);
        parts.push(...log.files);
      }
    }
    if (traces.length === 0 && skipped[0] !== undefined) throw skipped[0].error;
    return withUnusedRules(joinTraces(traces), mapping, usedRules);
  });
  yield* skipped;
  yield 'error' in joined ? withAdvice(joined, files.length > 1) : { ...joined, files: parts };
}

/** Streams a file or standard input. @throws InputError `limit` at the deadline, even while no data arrives */
async function* bytesUntil(expired: Deadline | undefined, file: string): AsyncGenerator<Uint8Array> {
  const remainingMs = Math.ceil((expired?.at ?? Number.POSITIVE_INFINITY) - performance.now());
  // Timers cannot wait longer than this.
  if (remainingMs >= 2 ** 31) return yield* graphBytes(file);
  const signal = AbortSignal.timeout(Math.max(0, remainingMs));
  yield* untilAborted(graphBytes(file), signal);
  if (!signal.aborted) return;
  if (file === '-') process.stdin.destroy();
  throw new InputError('limit', 'timed out while reading the trace. Increase --timeout.', {
    file: file === '-' ? standardInput : file,
  });
}

/** Warns about mapping rules that match in none of the logs. A single process usually performs only some actions. */
function withUnusedRules(trace: Trace, mapping: Mapping | undefined, used: ReadonlySet<string>): Trace {
  const unused = mapping?.rules.filter(({ ignore, title }) => !ignore && !used.has(title)) ?? [];
  if (unused.length === 0) return trace;
  const warning = `${mapping?.file}: no line matches ${unused.map(({ title }) => title).join(', ')}`;
  return { ...trace, warnings: [...trace.warnings, warning] };
}

/** Appends command-line advice to the error for a file in which no events were recognized. */
function withAdvice(result: ReadResult, isOneOfSeveral: boolean): ReadResult {
  if (!('error' in result)) return result;
  const { code, message, place } = result.error;
  const advise = (advice: string): ReadResult => ({
    ...result,
    error: new InputError(code, `${message} ${advice}`, place, { cause: result.error }),
  });
  if (message.startsWith('unrecognized format')) return advise('For a log in another format, pass --map.');
  return code === 'mapping-fits-nothing' && isOneOfSeveral
    ? advise('If that process took no step, omit its file.')
    : result;
}

function isNonTrace(
  result: ReadResult,
  ambiguousFiles: ReadonlySet<string> | undefined,
): result is ReadFailure {
  return (
    'error' in result &&
    nonTraceCodes.has(result.error.code) &&
    ambiguousFiles?.has(result.files[0] ?? '') === true
  );
}

/** Streams a trace, or an application log converted by the mapping, while it is being written. */
export async function openTraceStream(map: string | undefined, source: TraceSource): Promise<TraceStream> {
  const { streamMappedLog, streamTrace } = await import('@synod/conformance/internal');
  if (map === undefined) return streamTrace(source);
  return streamMappedLog(await loadMapping(map), source);
}

async function tryRead(files: readonly string[], read: () => Promise<Trace>): Promise<ReadResult> {
  try {
    return { files, trace: await read() };
  } catch (error) {
    if (error instanceof InputError) return { files, error };
    throw error;
  }
}

/** Imports the mapping code lazily, because most traces do not need it. */
async function loadMapping(file: string): Promise<Mapping> {
  const { readMapping } = await import('@synod/conformance');
  return readMapping(await readOptionFile(file, 'mapping', 'cannot read the mapping'), file);
}

/**
 * Reads a file that an option names.
 *
 * @param failure the start of the error message, such as "cannot read the mapping"
 * @throws InputError with `code` if the file cannot be read
 */
export async function readOptionFile(file: string, code: string, failure: string): Promise<string> {
  return readText(file).catch((cause: unknown) => {
    if (cause instanceof InputError) throw cause;
    throw new InputError(code, `${failure}: ${describeFileError(cause)}`, { file }, { cause });
  });
}

/** A file in an input directory that was not validated. */
export interface SkippedFile {
  readonly file: string;
  /** Why it was skipped, such as `not a trace file name`. */
  readonly reason: string;
}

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
  options: ValidateOptions,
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
  const prefix = file === '-' ? '' : await readPrefix(file).catch(() => '');
  if (!/"spec"\s*:\s*"ReplicatedLog"/.test(prefix)) return undefined;
  const { TraceLineReader, splitLines } = await import('@synod/conformance/internal');
  const reader = new TraceLineReader({ file, part: true });
  try {
    for (const line of splitLines(file).push(prefix)) {
      if (reader.header === undefined) reader.line(line);
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  const { header } = reader;
  const isLog = header?.spec === 'ReplicatedLog' && header.model === undefined && header.order !== 'interval';
  return isLog ? header : undefined;
}

async function readPrefix(file: string): Promise<string> {
  for await (const bytes of graphBytes(file)) return new TextDecoder().decode(bytes.subarray(0, 65_536));
  return '';
}

async function nonTraceReason(file: string): Promise<string | undefined> {
  const { detectTraceFormat } = await import('@synod/conformance/internal');
  try {
    await detectTraceFormat(graphBytes(file), file);
    return undefined;
  } catch (error) {
    if (error instanceof InputError && nonTraceCodes.has(error.code)) return error.message;
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
