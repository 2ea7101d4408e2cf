import type { Deadline } from '@synod/state-space/internal';
import { describeFileError, InputError } from '@synod/tla';
import { readText } from '@synod/tla/node';
import { type Input, openInput } from '@synod/tla/node/internal';
import {
  joinTraces,
  readExecution,
  type Trace,
  type TraceSource,
  type TraceStream,
  unusedWarnings,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { nonTraceCodes, withDeadline } from './inputs.js';
import type { Settings } from './options.js';
import { groupRotatedLogs, type RotatedLog } from './rotated-logs.js';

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
export interface ReadOptions extends Pick<Settings, 'map' | 'together'> {
  /** The mapping in the file `map`, if it has been read already. A pipe can be read only once. */
  readonly mapping?: Mapping | undefined;
  /** Files with an ambiguous extension, which are skipped if their content is not a trace. */
  readonly ambiguousFiles?: ReadonlySet<string>;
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
    const source = { ...sourceOf(inputs.at(-1) as Input), part: isPart };
    if (mapping === undefined) return readExecution(source);
    const { readMappedLog } = await import('@synod/trace-validation/internal');
    if (rotated === undefined) return readMappedLog(mapping, source);
    const archives = inputs.slice(0, -1).map(sourceOf);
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
    const logs =
      mapping === undefined ? files.map((file) => ({ files: [file] })) : groupRotatedLogs(files, mapping);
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
    return withUnusedRules(joinTraces(traces), mapping);
  });
  yield* skipped;
  yield 'error' in joined ? withAdvice(joined, files.length > 1) : { ...joined, files: parts };
}

export function sourceOf({ name, chunks }: Input): TraceSource {
  return { file: name, chunks: chunks() };
}

/** Warns about mapping rules that match in none of the logs. A single process usually performs only some actions. */
function withUnusedRules(trace: Trace, mapping: Mapping | undefined): Trace {
  if (trace.records === undefined) return trace;
  const unused = unusedWarnings(trace.records).map((warning) => `${mapping?.file}: ${warning}`);
  return { ...trace, warnings: [...trace.warnings, ...unused] };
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
export async function openTraceStream(
  mapping: Mapping | undefined,
  source: TraceSource,
): Promise<TraceStream> {
  const { streamMappedLog, streamTrace } = await import('@synod/trace-validation/internal');
  return mapping === undefined ? streamTrace(source) : streamMappedLog(mapping, source);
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
