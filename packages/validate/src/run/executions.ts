import type { Deadline } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import { type Input, openInput, readText } from '@synod/tla/node/internal';
import {
  type BatchedStream,
  isSilentLog,
  joinParts,
  type ParameterOptions,
  readExecution,
  SilentLogError,
  silentLogWarning,
  type Trace,
  type TraceSource,
  UnrecognizedFormatError,
  unusedWarnings,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { nonTraceCodes, withDeadline } from '../find/inputs.js';
import { groupRotatedLogs, type RotatedLog } from '../find/rotated-logs.js';
import type { Settings } from '../options.js';

/** An execution to validate: its files and the trace read from them. */
export interface Execution {
  readonly files: readonly string[];
  readonly trace: Trace;
}

/** An execution, or the error from reading it. */
export type ReadResult = Execution | ReadFailure;

export interface ReadFailure {
  readonly files: readonly string[];
  readonly error: InputError;
  /** Set if the files were found in a directory and turned out not to be traces. */
  readonly isNonTrace?: boolean;
}

/** How to read traces: with or without a mapping, and separately or as one execution. */
export interface ReadOptions extends Pick<Settings, 'map' | 'together'>, ParameterOptions {
  /** Whether files may be joined although nothing orders them. The caller then interleaves their events. */
  readonly unordered?: boolean | undefined;
  /** The mapping in the file `map`, if it has been read already. A pipe can be read only once. */
  readonly mapping?: Mapping | undefined;
  /** Files with an ambiguous extension, which are skipped if their content is not a trace. */
  readonly ambiguousFiles?: ReadonlySet<string> | undefined;
  readonly expired?: Deadline;
  /** Returns the input of a path, if the caller has opened it already. */
  readonly open?: (path: string) => Input;
}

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
  {
    map,
    mapping: loaded,
    together,
    ambiguousFiles,
    expired,
    rawParameters,
    unordered,
    open = (path) => withDeadline(openInput(path), expired),
  }: ReadOptions,
): AsyncGenerator<ReadResult> {
  const mapping = loaded ?? (map === undefined ? undefined : await loadMapping(map));
  const isPart = together === true;
  // The per-process event counts carry over when a process's log continues in another file.
  const counts = new Map<string, number>();
  const usedRules = new Set<string>();
  const read = async (file: string, rotated?: RotatedLog): Promise<Trace> => {
    const inputs = (rotated?.files ?? [file]).map(open);
    try {
      return await readInputs(inputs, rotated);
    } finally {
      for (const input of inputs) input.close();
    }
  };
  const readInputs = async (inputs: readonly Input[], rotated?: RotatedLog): Promise<Trace> => {
    const source = { ...sourceOf(inputs.at(-1) as Input), part: isPart, rawParameters };
    if (mapping === undefined) return readExecution(source);
    const { readMappedLog } = await import('@synod/trace-validation/internal');
    if (rotated === undefined) return readMappedLog(mapping, source);
    const archives = inputs.slice(0, -1).map(sourceOf);
    const trace = await readMappedLog(mapping, { ...source, counts, usedRules, archives });
    return rotated.warning === undefined
      ? trace
      : { ...trace, warnings: [...trace.warnings, rotated.warning] };
  };
  if (isPart)
    return yield* readRun(files, (log) => read(log.files.at(-1) as string, log), {
      mapping,
      ambiguousFiles,
      unordered,
    });
  for (const file of files) {
    const result = await tryRead([file], () => read(file));
    yield 'error' in result ? explainFailure(result, ambiguousFiles) : result;
  }
}

/** Joins the logs of one run. Yields the files that are not traces, and then the execution. */
async function* readRun(
  files: readonly string[],
  read: (log: RotatedLog) => Promise<Trace>,
  options: ReadOptions,
): AsyncGenerator<ReadResult> {
  const skipped: ReadFailure[] = [];
  let traceFiles = files;
  const joined = await tryRead(files, async () => {
    const parts = await readParts(files, read, options, skipped);
    traceFiles = parts.files;
    return parts.withWarnings(joinParts(parts.traces, options.unordered === true));
  });
  yield* skipped;
  yield 'error' in joined ? withAdvice(joined) : { ...joined, files: traceFiles };
}

/** The logs of one run, before they are joined. */
interface Parts<Part> {
  /** The logs that were read without an error. */
  readonly active: readonly Part[];
  /** Those, and the silent logs that have a header. */
  readonly traces: readonly Trace[];
  readonly files: readonly string[];
  /** Adds the warnings about the whole run. */
  readonly withWarnings: <Log extends Omit<Trace, 'events'>>(joined: Log) => Log;
}

/**
 * @param skipped receives the files that are not traces
 * @throws InputError if a log is invalid, or none has events
 */
export async function readParts<Part extends Trace>(
  files: readonly string[],
  read: (log: RotatedLog) => Promise<Part>,
  { mapping, ambiguousFiles }: ReadOptions,
  skipped: ReadFailure[],
): Promise<Parts<Part>> {
  const active: Part[] = [];
  const silent: ReadFailure[] = [];
  const warnings: string[] = [];
  const logs =
    mapping === undefined ? files.map((file) => ({ files: [file] })) : groupRotatedLogs(files, mapping);
  for (const log of logs) {
    const result = await tryRead(log.files, () => read(log));
    if ('error' in result ? isSilentLog(result.error) : result.trace.events.length === 0)
      warnings.push(silentLogWarning(log.files.at(-1) as string));
    if (!('error' in result)) active.push(result.trace as Part);
    else if (isSilentLog(result.error)) silent.push(result);
    else if (isNonTrace(result, ambiguousFiles)) skipped.push({ ...result, isNonTrace: true });
    else throw result.error;
  }
  const unread = [...skipped, ...silent].map(({ error }) => error);
  // A file with lines explains best why the run has no events.
  const cause = unread.find(({ code }) => code !== 'empty') ?? unread[0];
  if (active.length === 0 && cause !== undefined) throw cause;
  const others = new Set(skipped.flatMap((result) => result.files));
  return {
    active,
    traces: [
      ...active,
      ...silent.flatMap(({ error }) => (error instanceof SilentLogError ? error.trace : [])),
    ],
    files: logs.flatMap((log) => log.files).filter((file) => !others.has(file)),
    withWarnings: (joined) => ({
      ...joined,
      warnings: [...joined.warnings, ...warnings, ...unusedRules(joined, mapping)],
    }),
  };
}

export function sourceOf({ name, chunks }: Input): TraceSource {
  return { file: name, chunks: chunks() };
}

/** Warns about mapping rules that match in none of the logs. A single process usually performs only some actions. */
function unusedRules({ records }: Pick<Trace, 'records'>, mapping: Mapping | undefined): readonly string[] {
  return records === undefined
    ? []
    : unusedWarnings(records).map((warning) => `${mapping?.file}: ${warning}`);
}

/** Marks a single file that is not a trace, or adds advice to its error. */
export function explainFailure(failure: ReadFailure, ambiguousFiles?: ReadonlySet<string>): ReadResult {
  return isNonTrace(failure, ambiguousFiles) ? { ...failure, isNonTrace: true } : withAdvice(failure);
}

/** Appends command-line advice to the error for a file in which no events were recognized. */
function withAdvice(result: ReadResult): ReadResult {
  if (!('error' in result) || !(result.error instanceof UnrecognizedFormatError)) return result;
  const { code, message, place } = result.error;
  const advised = `${message} For a log in another format, pass --map.`;
  return { ...result, error: new InputError(code, advised, place, { cause: result.error }) };
}

function isNonTrace(result: ReadFailure, ambiguousFiles: ReadonlySet<string> | undefined): boolean {
  return nonTraceCodes.has(result.error.code) && ambiguousFiles?.has(result.files[0] ?? '') === true;
}

/** Streams a trace, or an application log converted by the mapping, while it is being written. */
export async function openTraceStream(
  mapping: Mapping | undefined,
  source: TraceSource & ParameterOptions,
): Promise<BatchedStream> {
  const { streamBatches, streamMappedBatches } = await import('@synod/trace-validation/internal');
  return mapping === undefined ? streamBatches(source) : streamMappedBatches(mapping, source);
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
export async function loadMapping(file: string): Promise<Mapping> {
  const { readMapping } = await import('@synod/trace-validation/schemas/internal');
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
