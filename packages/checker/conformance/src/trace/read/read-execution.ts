import { type Chunks, InputError, type Place } from '@synod/tla';
import type { Trace } from '../trace.js';
import { readTrace } from './bytes/trace-bytes.js';
import { members } from './scan-json.js';
import type { TraceSource } from './stream-trace.js';

/**
 * Reads an execution, whatever it is written in: a trace in its own format, one in the Informal Trace Format, or an
 * error trace that TLC wrote with `-dumpTrace json`. What it is shows in its content.
 *
 * @throws InputError with file and, where there are lines, the line, for what is none of these or wrong
 */
export async function readExecution(source: TraceSource): Promise<Trace> {
  const { file } = source;
  const { kind, chunks } = await recogniseExecution(source.chunks, file);
  if (kind === 'trace') return readTrace({ ...source, chunks });
  const text = await wholeText(chunks, file);
  // Readers of the other formats are loaded only on demand: most executions are traces.
  const { readItf, readTlcTrace } = await import('./checker-traces.js');
  return kind === 'itf' ? readItf(text, file) : readTlcTrace(text, file);
}

/** The longest file that is read in one piece, in bytes. Traces of checkers are far shorter. */
const longest = 64 * 1024 * 1024;

/**
 * The text of a file that must be read in one piece.
 *
 * @throws InputError if it is too long or no UTF-8
 */
async function wholeText(chunks: Chunks, file: string): Promise<string> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const parts: string[] = [];
  let length = 0;
  const decode = (bytes?: Uint8Array): string => {
    try {
      return bytes === undefined ? decoder.decode() : decoder.decode(bytes, { stream: true });
    } catch (cause) {
      throw new InputError('encoding', 'this is not UTF-8 text.', { file }, { cause });
    }
  };
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > longest) {
      const message = `this file is longer than ${longest / 1024 / 1024} MiB, and is not a trace with one event a line: only such a trace may be as long.`;
      throw new InputError('too-long', message, { file });
    }
    parts.push(typeof chunk === 'string' ? chunk : decode(chunk));
  }
  parts.push(decode());
  return parts.join('').replace(/^\ufeff/, '');
}

/** The formats in which an execution may be written. */
export type ExecutionKind =
  /** This project's own format: a header, then an event a line. */
  | 'trace'
  /** The Informal Trace Format. */
  | 'itf'
  /** An error trace that TLC wrote with `-dumpTrace json`. */
  | 'tlc';

/** A file, and what it is; nothing of the content is lost. */
export interface RecognisedExecution {
  readonly kind: ExecutionKind;
  readonly chunks: AsyncGenerator<Uint8Array | string>;
}

/**
 * Tells by its first fields what an execution is written in.
 *
 * @throws InputError `empty`, or `unknown-format` if it is none of these
 */
export async function recogniseExecution(chunks: Chunks, file: string): Promise<RecognisedExecution> {
  const { head, whole } = await lookAhead(chunks);
  return { kind: kindOf(head, { file }), chunks: whole };
}

/** How many bytes of a file are looked at. */
export const glance = 65_536;

/** Reads the beginning of a file, as text. All of it is still to be read. */
export async function lookAhead(
  chunks: Chunks,
): Promise<{ readonly head: string; readonly whole: AsyncGenerator<Uint8Array | string> }> {
  const iterator = pieces(chunks);
  const seen: (Uint8Array | string)[] = [];
  const decoder = new TextDecoder();
  let head = '';
  while (head.length < glance) {
    const next = await iterator.next();
    if (next.done === true) break;
    seen.push(next.value);
    // Of a chunk that is a whole file, the beginning is enough.
    if (typeof next.value === 'string') head += next.value.slice(0, glance);
    else head += decoder.decode(next.value.subarray(0, glance), { stream: next.value.length <= glance });
  }
  async function* again(): AsyncGenerator<Uint8Array | string> {
    yield* seen.splice(0);
    yield* iterator;
  }
  return { head, whole: again() };
}

async function* pieces(chunks: Chunks): AsyncGenerator<Uint8Array | string> {
  yield* chunks;
}

/** Fields that the first line of a trace has, or an event if the header was forgotten. */
const ofTraces = ['trace', 'spec', 'action', 'params', 'state', 'derived', 'process', 'seq', 'clock'];

/** A field that only the header of a trace has, wherever it stands: a prefix may have brackets of its own, `{req=7} {"trace":1,…}`. */
const header = /"trace"\s*:\s*\d+\s*[,}]/;

/** Tells the format from the beginning of a file; see {@link recogniseExecution}. */
export function kindOf(head: string, place: Place): ExecutionKind {
  if (head.trim() === '')
    throw new InputError('empty', 'the file is empty: expected is an execution.', place);
  const fields = members(head.replace(/^\ufeff/, ''));
  const has = (...names: readonly string[]): boolean => fields.some(({ name }) => names.includes(name));
  const isArray = (name: string): boolean => fields.some((f) => f.name === name && head[f.at] === '[');
  if (has('trace')) return 'trace';
  const isGraph = has('graph', 'header');
  if (!isGraph && (has('counterexample') || isArray('action') || isArray('state'))) return 'tlc';
  if (has('#meta', 'vars', 'states') && !isGraph) return 'itf';
  if (has(...ofTraces)) return 'trace';
  // Lines behind a prefix, an array of them, or other lines before them: whoever reads them says what is wrong.
  const first = fields.length > 0 ? -1 : head.indexOf('{');
  if (first > 0 && members(head.slice(first)).some(({ name }) => ofTraces.includes(name))) return 'trace';
  if (!isGraph && header.test(head)) return 'trace';
  const found = isGraph ? 'this is a state graph, not an execution' : 'this is not an execution';
  const message = `${found}: expected is a trace, whose first line is {"trace": 1, …}, a trace in the Informal Trace Format, or an error trace that TLC wrote with -dumpTrace json.`;
  throw new InputError('unknown-format', message, place);
}
