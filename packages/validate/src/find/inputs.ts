// Looks at the start of each input, so that its engine can be chosen before it is read.

import { basename, extname } from 'node:path';
import { segmentName } from '@synod/monitors/internal';
import type { Deadline, TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { Input } from '@synod/tla/node/internal';
import { detectTraceFormat, streamBatches } from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { untilAborted } from './until-aborted.js';

interface Classification {
  /** Absent unless the input starts with a valid header in Synod's format, or has a mapping. */
  readonly header?: TraceHeader;
  /** Whether it has the name or the first line of a segment from `synod serve --trace`. */
  readonly isSegment?: boolean;
  /** Why it is not a trace at all. Absent for an invalid trace. */
  readonly nonTraceReason?: string;
  readonly isEmpty?: boolean;
  /** Whether it is in a model checker's format, which cannot be streamed. */
  readonly isDocument?: boolean;
}

export type ClassifiedInput = Input & Classification;

/** The error codes that mean that a file is not a trace at all. */
export const nonTraceCodes: ReadonlySet<string> = new Set([
  'unknown-format',
  'empty',
  'mapping-fits-nothing',
]);

/**
 * Consumes nothing, and throws no input error: the engine meets the error again, and reports it.
 *
 * @param isFollowed whether the input is still growing, so that nothing after its header may be waited for
 */
export async function classify(
  input: Input,
  mapping: Mapping | undefined,
  isFollowed = false,
): Promise<ClassifiedInput> {
  if (segmentName(input.path) !== undefined) return { ...input, isSegment: true };
  if (mapping !== undefined) return { ...input, header: mapping.header };
  try {
    return { ...input, ...(await classifyContent(input, isFollowed)) };
  } finally {
    // A directory may have more files than a process can keep open.
    if (input.canReopen) input.close();
  }
}

async function classifyContent(input: Input, isFollowed: boolean): Promise<Classification> {
  const file = input.name;
  try {
    const { kind, chunks } = isFollowed
      ? { kind: 'trace', chunks: input.peek() }
      : await detectTraceFormat(input.peek(), file);
    if (kind !== 'trace') return { isDocument: true };
    const { header } = await streamBatches({ chunks, file, part: true });
    return { header };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (nonTraceCodes.has(error.code))
      return { nonTraceReason: error.message, isEmpty: error.code === 'empty' };
    return { isSegment: /^\{\s*"segment"\s*:/.test(await peekStart(input)) };
  }
}

const unnumbered = (path: string): string => basename(path).replaceAll(/\d+/g, '0');

/**
 * An empty file belongs to a run if it is named like its traces: `c.log` beside `a.log`, but not beside `a.ndjson`. If
 * their names differ only in numbers, so must its own: `n3.log` beside `n1.log` and `n2.log`, but not `stderr.log`.
 */
export function withEmptyLogs(run: readonly ClassifiedInput[]): readonly ClassifiedInput[] {
  const traces = run.filter(({ header }) => header !== undefined).map(({ path }) => basename(path));
  const areNumbered = new Set(traces).size > 1 && new Set(traces.map(unnumbered)).size === 1;
  const patternOf = areNumbered ? unnumbered : extname;
  const patterns = new Set(traces.map((name) => patternOf(name)));
  return run.map((input) => {
    const { nonTraceReason: _, ...log } = input;
    return input.isEmpty === true && patterns.has(patternOf(input.path)) ? log : input;
  });
}

/** The first characters, as far as they can be read. */
export async function peekStart(input: Input): Promise<string> {
  const length = 1024;
  let start = '';
  try {
    for await (const chunk of input.peek()) {
      start += Buffer.from(chunk.subarray(0, length)).toString();
      if (start.length >= length || start.includes('\n')) break;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return start;
}

/** Makes reading throw the InputError `limit` at the deadline, even while no data arrives. */
export function withDeadline(input: Input, expired: Deadline | undefined): Input {
  async function* limited(chunks: AsyncGenerator<Uint8Array>): AsyncGenerator<Uint8Array> {
    const remainingMs = Math.ceil((expired?.at ?? Number.POSITIVE_INFINITY) - performance.now());
    // Timers cannot wait longer than this.
    if (remainingMs >= 2 ** 31) return yield* chunks;
    const signal = AbortSignal.timeout(Math.max(0, remainingMs));
    yield* untilAborted(chunks, signal);
    if (!signal.aborted) return;
    throw new InputError('limit', 'timed out while reading the trace. Increase --timeout.', {
      file: input.name,
    });
  }
  return {
    ...input,
    // The start of a file never has to be waited for.
    peek: input.canReopen ? input.peek : () => limited(input.peek()),
    chunks: (options) => limited(input.chunks(options)),
  };
}

/** Finds inputs by path, for code that groups files by their names. */
export function inputFinder(inputs: readonly Input[]): (path: string) => Input {
  const byPath = new Map(inputs.map((input) => [input.path, input]));
  return (path) => byPath.get(path) as Input;
}
