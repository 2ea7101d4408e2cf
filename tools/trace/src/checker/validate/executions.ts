import type {
  Mapping,
  SearchOptions,
  Trace,
  TraceHeader,
  TraceSource,
  TraceStream,
} from '@synod/conformance/internal';
import { graphBytes, joinTraces, readExecution, standardInput } from '@synod/conformance/judge';
import { configurationNumber } from '@synod/models/internal';
import { InputError, whyUnreadable } from '@synod/tla';
import { readText } from '@synod/tla/node';
import type { ValidateOptions } from './command.js';

/** An execution to be judged: its files, and what was read from them. */
export interface Execution {
  readonly files: readonly string[];
  readonly trace: Trace;
}

/** An execution, or why it could not be read. */
export type Reading = Execution | Unread;

interface Unread {
  readonly files: readonly string[];
  readonly error: InputError;
  /** Whether these are not executions at all, but other files that were found in a folder. */
  readonly isOther?: boolean;
}

/** How traces are read: by a mapping or as they are, each by itself or all as one execution. */
export interface ReadingOptions extends Pick<ValidateOptions, 'map' | 'together'> {
  /** Files that may be something else: what is in them decides. */
  readonly perhaps?: ReadonlySet<string>;
}

/** How far a search may go, and until when: the time begins now. */
export function searchOptions({
  timeout,
  maxFrontier,
}: Pick<ValidateOptions, 'timeout' | 'maxFrontier'>): SearchOptions & { readonly expired: () => boolean } {
  const started = performance.now();
  return {
    expired: () => timeout !== undefined && performance.now() - started > timeout * 1000,
    ...(maxFrontier === undefined ? {} : { maxFrontier }),
  };
}

/** The error for a file that is not an execution at all. */
const isNone: ReadonlySet<string> = new Set(['unknown-format', 'empty', 'mapping-fits-nothing']);

/** Reads traces, each by itself or all as one execution. */
export async function readExecutions(
  files: readonly string[],
  options: ReadingOptions,
): Promise<readonly Reading[]> {
  const readings: Reading[] = [];
  for await (const reading of eachExecution(files, options)) readings.push(reading);
  return readings;
}

/** Reads one execution after the other, each when it is asked for. */
export async function* eachExecution(
  files: readonly string[],
  { map, together, perhaps }: ReadingOptions,
): AsyncGenerator<Reading> {
  const mapping = map === undefined ? undefined : await mappingOf(map);
  const part = together === true;
  // A mapping that counts positions goes on counting where a process goes on in another file.
  const counts = new Map<string, number>();
  const read = async (file: string): Promise<Trace> => {
    const source = { chunks: graphBytes(file), file: file === '-' ? standardInput : file, part };
    if (mapping === undefined) return readExecution(source);
    const { readMappedLog } = await import('@synod/conformance');
    return readMappedLog(mapping, part ? { ...source, counts } : source);
  };
  if (!part) {
    for (const file of files) {
      const reading = await attempt([file], () => read(file));
      yield isOther(reading, perhaps) ? { ...reading, isOther: true } : reading;
    }
    return;
  }
  const others: Unread[] = [];
  const parts: string[] = [];
  const whole = await attempt(files, async () => {
    const traces: Trace[] = [];
    for (const file of files) {
      const reading = await attempt([file], () => read(file));
      if (isOther(reading, perhaps)) others.push({ ...reading, isOther: true });
      else if ('error' in reading) throw reading.error;
      else {
        traces.push(reading.trace);
        parts.push(file);
      }
    }
    if (traces.length === 0 && others[0] !== undefined) throw others[0].error;
    return joinTraces(traces);
  });
  yield* others;
  yield 'error' in whole ? whole : { ...whole, files: parts };
}

function isOther(reading: Reading, perhaps: ReadonlySet<string> | undefined): reading is Unread {
  return (
    'error' in reading && isNone.has(reading.error.code) && perhaps?.has(reading.files[0] ?? '') === true
  );
}

/** A trace, or with a mapping a log, as it is written. */
export async function streamWith(map: string | undefined, source: TraceSource): Promise<TraceStream> {
  const { streamMappedLog, streamTrace } = await import('@synod/conformance/internal');
  if (map === undefined) return streamTrace(source);
  return streamMappedLog(await mappingOf(map), source);
}

async function attempt(files: readonly string[], read: () => Promise<Trace>): Promise<Reading> {
  try {
    return { files, trace: await read() };
  } catch (error) {
    if (error instanceof InputError) return { files, error };
    throw error;
  }
}

/** Loads the code for mappings only for logs that need one. */
async function mappingOf(file: string): Promise<Mapping> {
  const { readMapping } = await import('@synod/conformance');
  return readMapping(await readNamed(file, 'mapping', 'the mapping'), file);
}

/** The text of a file that an option names. @throws InputError with this code, if it cannot be read */
export async function readNamed(file: string, code: string, what: string): Promise<string> {
  return readText(file).catch((cause: unknown) => {
    if (cause instanceof InputError) throw cause;
    throw new InputError(code, `${what} cannot be read: ${whyUnreadable(cause)}`, { file }, { cause });
  });
}

/** A file in a folder that was given, of which no verdict speaks. */
export interface OtherFile {
  readonly file: string;
  /** Why it was left out: `its name is not that of a trace`. */
  readonly reason: string;
}

/** Traces by who judges them. */
export interface Separated {
  /** Runs of the replicated log, each with its files. Each configuration of members is one, in the order of their numbers. */
  readonly runs: readonly (readonly string[])[];
  /** All others. */
  readonly files: readonly string[];
  /** Files of a folder that turned out to be no traces. */
  readonly others: readonly OtherFile[];
}

/**
 * Finds the runs of the replicated log, which need no model: the window of slots judges them, unless the options name
 * something else. Only the beginning of each file is read.
 *
 * @param perhaps files that may be something else
 */
export async function separateLogs(
  files: readonly string[],
  options: ValidateOptions,
  perhaps: ReadonlySet<string>,
): Promise<Separated> {
  const { engine, model, graph, spec, map, follow, ballots, together } = options;
  const isOpen = (engine ?? model ?? graph ?? spec ?? map ?? ballots) === undefined && follow !== true;
  if (engine !== 'window' && !isOpen) return { runs: [], files, others: [] };
  const logs = new Map<string, number | undefined>();
  for (const file of files) {
    const header = await logHeader(file);
    if (engine === 'window' || header !== undefined) logs.set(file, header && configurationNumber(header));
  }
  if (together !== true) {
    return {
      runs: [...logs.keys()].map((file) => [file]),
      files: files.filter((file) => !logs.has(file)),
      others: [],
    };
  }
  if (logs.size === 0) return { runs: [], files, others: [] };
  const others: OtherFile[] = [];
  for (const file of files) {
    const reason = perhaps.has(file) ? await whyNone(file) : undefined;
    if (reason !== undefined) others.push({ file, reason });
  }
  const left = new Set(others.map(({ file }) => file));
  const all = files.filter((file) => !left.has(file));
  const numbers = all.map((file) => logs.get(file));
  // Without a number in each file, the judge of the run says what is wrong.
  const apart = numbers.every((number) => number !== undefined) ? [...new Set(numbers)] : [];
  const runs = apart
    .toSorted((one, other) => one - other)
    .map((number) => all.filter((file) => logs.get(file) === number));
  return { runs: runs.length === 0 ? [all] : runs, files: [], others };
}

/** The header of a file whose first lines say that it is a trace of the replicated log, and for no model. */
async function logHeader(file: string): Promise<TraceHeader | undefined> {
  const begins = file === '-' ? '' : await beginning(file).catch(() => '');
  if (!/"spec"\s*:\s*"ReplicatedLog"/.test(begins)) return undefined;
  const { TraceLineReader, splitLines } = await import('@synod/conformance/internal');
  const reader = new TraceLineReader({ file, part: true });
  try {
    for (const line of splitLines(file).push(begins)) {
      if (reader.header === undefined) reader.line(line);
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  const { header } = reader;
  const isLog = header?.spec === 'ReplicatedLog' && header.model === undefined && header.order !== 'interval';
  return isLog ? header : undefined;
}

async function beginning(file: string): Promise<string> {
  for await (const bytes of graphBytes(file)) return new TextDecoder().decode(bytes.subarray(0, 65_536));
  return '';
}

async function whyNone(file: string): Promise<string | undefined> {
  const { recogniseExecution } = await import('@synod/conformance/internal');
  try {
    await recogniseExecution(graphBytes(file), file);
    return undefined;
  } catch (error) {
    if (error instanceof InputError && isNone.has(error.code)) return error.message;
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
