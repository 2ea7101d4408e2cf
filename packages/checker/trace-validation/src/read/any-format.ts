import { lookAhead } from '@synod/state-space/core/internal';
import { type Chunks, InputError, type Place } from '@synod/tla';
import { concatBytes, decodeText, encodeText, validText } from '@synod/tla/internal';
import type { Trace } from '../trace.js';
import { readTrace } from './parser.js';
import { members } from './scan-json.js';
import { checkTraceSource } from './source-options.js';
import type { TraceSource } from './stream.js';

/**
 * Reads a trace in any supported format: Synod's trace format, the Informal Trace Format, an error trace from TLC's
 * `-dumpTrace json`, or the output of `synod explore --json`. The format is detected from the content.
 *
 * @throws InputError if the format is unknown or the content is invalid. It includes the file name and, where
 * available, the line number
 */
export async function readExecution(source: TraceSource): Promise<Trace> {
  checkTraceSource(source, 'readExecution');
  const { file } = source;
  const { kind, chunks } = await detectTraceFormat(source.chunks, file);
  if (kind === 'trace') return readTrace({ ...source, chunks });
  const text = await readAllText(chunks, file);
  if (kind === 'explore') return (await import('./counterexample.js')).readExploreResult(text, file);
  // Readers for the other formats are loaded on demand, because most traces are in Synod's format.
  const { readItf, readTlcTrace } = await import('./checker-traces.js');
  return kind === 'itf' ? readItf(text, file) : readTlcTrace(text, file);
}

/** The size limit for formats that are read into memory in full. Model checkers' traces are far smaller. */
const maxDocumentBytes = 64 * 1024 * 1024;

/**
 * Reads an entire file as text.
 *
 * @throws InputError if it is too long, or has invalid bytes
 */
async function readAllText(chunks: Chunks, file: string): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > maxDocumentBytes) {
      const message = `the file is larger than ${maxDocumentBytes / 1024 / 1024} MiB, which is supported only for traces with one event per line.`;
      throw new InputError('too-long', message, { file });
    }
    parts.push(typeof chunk === 'string' ? encodeText(chunk) : chunk);
  }
  return validText(decodeText(concatBytes(parts), { file }), { file });
}

/** The supported trace formats. */
export type TraceFormat =
  /** Synod's trace format: a header, then one event per line. */
  | 'trace'
  /** The Informal Trace Format. */
  | 'itf'
  /** An error trace that TLC wrote with `-dumpTrace json`. */
  | 'tlc'
  /** The output of `synod explore --json`. */
  | 'explore';

/** A file's detected format, and its complete content. */
export interface DetectedTrace {
  readonly kind: TraceFormat;
  readonly chunks: AsyncGenerator<Uint8Array | string>;
}

/**
 * Detects the format of a trace from its first fields.
 *
 * @throws InputError `empty` or `unknown-format`
 */
export async function detectTraceFormat(chunks: Chunks, file: string): Promise<DetectedTrace> {
  const { head, allChunks } = await lookAhead(chunks, file);
  return { kind: detectFormat(head, { file }), chunks: allChunks };
}

/** Fields of a trace header, or of an event if the header is missing. */
const traceFields = ['trace', 'spec', 'action', 'params', 'state', 'derived', 'process', 'seq', 'clock'];

/** Matches the header's version field anywhere, because a line prefix may contain braces: `{req=7} {"trace":1,…}`. */
const headerPattern = /"trace"\s*:\s*\d+\s*[,}]/;

/** Detects the format from the start of a file; see {@link detectTraceFormat}. */
export function detectFormat(head: string, place: Place): TraceFormat {
  if (head.trim() === '') throw new InputError('empty', 'the file is empty; expected a trace.', place);
  const fields = members(head);
  const has = (...names: readonly string[]): boolean => fields.some(({ name }) => names.includes(name));
  const isArray = (name: string): boolean => fields.some((f) => f.name === name && head[f.offset] === '[');
  if (has('trace')) return 'trace';
  if (has('exitCode') && has('outcome') && has('says')) {
    if (!/"exitCode":\s*0/.test(head) || has('until')) return 'explore';
    throw new InputError('unknown-format', 'this result of "synod explore" has no counterexample.', place);
  }
  const isGraph = has('graph', 'header');
  if (!isGraph && (has('counterexample') || isArray('action') || isArray('state'))) return 'tlc';
  if (has('#meta', 'vars', 'states') && !isGraph) return 'itf';
  if (has(...traceFields)) return 'trace';
  // The JSON may follow a line prefix or other lines, or be inside an array. The trace reader reports any errors.
  const first = fields.length > 0 ? -1 : head.indexOf('{');
  if (first > 0 && members(head.slice(first)).some(({ name }) => traceFields.includes(name))) return 'trace';
  if (!isGraph && headerPattern.test(head)) return 'trace';
  const problem = isGraph ? 'this is a state graph, not a trace' : 'unrecognized format';
  const message = `${problem}; expected a trace that starts with {"trace": 1, …}, a trace in the Informal Trace Format, or an error trace written by TLC with -dumpTrace json.`;
  throw new (isGraph ? InputError : UnrecognizedFormatError)('unknown-format', message, place);
}

/** A file has none of the known formats, so it may be a log that needs a mapping. */
export class UnrecognizedFormatError extends InputError {}
