import { type Chunks, formatError, InputError } from '@synod/tla';
import { type Line, rotatingLines } from '../src/read/split-lines.js';
import type { TraceEvent } from '../src/trace.js';

/** Returns the one-line message of the InputError that a task throws, with its location, as the CLI prints it. */
export async function rejectionOf(task: () => unknown): Promise<string> {
  try {
    await task();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const text = formatError(error);
    if (text.includes('\n')) throw new Error(`not one line: ${text}`, { cause: error });
    return text;
  }
  throw new Error('expected an InputError, but nothing was thrown');
}

/** A file with these lines, each ending in a newline. */
export function fileOf(...lines: readonly string[]): Uint8Array {
  return new TextEncoder().encode(lines.map((line) => `${line}\n`).join(''));
}

/** Splits bytes into chunks of this size. */
export function inChunks(bytes: Uint8Array, size: number): Chunks {
  const chunks: Uint8Array[] = [];
  for (let offset = 0; offset < bytes.length; offset += size)
    chunks.push(bytes.subarray(offset, offset + size));
  return chunks;
}

/** The values of variables or parameters, as JSON. */
export function observedJson(values: TraceEvent['state']): unknown {
  return Object.fromEntries([...values].map(([name, { json }]) => [name, json]));
}

/** Yields the non-blank lines of a file as their newlines arrive. */
export async function* readLines(chunks: Chunks, file: string): AsyncGenerator<Line> {
  const lines = rotatingLines(file);
  for await (const chunk of chunks) yield* lines.push(chunk);
  yield* lines.end();
}
