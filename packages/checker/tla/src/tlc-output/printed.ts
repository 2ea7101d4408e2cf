import type { Place } from '../error.js';
import { parseValue } from '../parse/value.js';
import { byteBlocks, type Chunks, eachLine, emptyFile, type ReadOptions } from '../text/chunks.js';
import type { TlaValue } from '../values/value.js';

/** Callbacks of {@link readPrinted}. Both are optional. */
export interface PrintedHandler {
  /** Receives the unparsed line. For large files, use this with `tupleReader` or `splitTuple`. */
  text?(text: string, place: Place): void;
  /** Receives the parsed line. */
  value?(value: TlaValue, place: Place): void;
}

/**
 * Reads the `PrintT` output that TLC writes with `-userFile FILE`: one value per line. Skips empty lines.
 *
 * @returns the number of values
 * @throws InputError if the file is empty, or if there is a `value` callback and a line is not a value
 */
export async function readPrinted(
  chunks: Chunks,
  handler: PrintedHandler,
  options: ReadOptions = {},
): Promise<number> {
  const { file } = options;
  let count = 0;
  await eachLine(chunks, file, (block, start, end, line) => {
    if (start === end) return;
    count += 1;
    const text = block.slice(start, end);
    const place = { file, line };
    handler.text?.(text, place);
    if (handler.value) handler.value(parseValue(text, place), place);
  });
  return count;
}

/**
 * Like {@link readPrinted}, but passes bytes. Use it with `PrintedColumn` for large files with similar lines.
 *
 * @param visit receives each line as a range of a block that is valid only during the call; lines count from 1
 * @returns the number of non-empty lines
 * @throws InputError if the file is empty
 */
export async function readPrintedBytes(
  chunks: Chunks,
  visit: (block: Uint8Array, start: number, end: number, line: number) => void,
  { file }: ReadOptions = {},
): Promise<number> {
  let line = 0;
  let count = 0;
  for await (const block of byteBlocks(chunks, file)) {
    for (let start = 0; start < block.length;) {
      const newlineIndex = block.indexOf(10, start);
      const next = newlineIndex < 0 ? block.length : newlineIndex;
      // On Windows, TLC ends lines with CRLF.
      const end = next > start && block[next - 1] === 13 ? next - 1 : next;
      line += 1;
      if (start < end) {
        count += 1;
        visit(block, start, end, line);
      }
      start = next + 1;
    }
  }
  if (line === 0) throw emptyFile(file);
  return count;
}
