import { InputError, type Place } from '../error.js';
import { type Chunks, eachLine, type ReadOptions } from '../text/chunks.js';

/** Callbacks of {@link readDump}. */
export interface DumpHandler {
  /** Called for each state, numbered from 1. Pass `text` to `stateReader` or `parseState`. */
  state(text: string, number: number, place: Place): void;
}

const heading = /^State (\d+):$/;

/**
 * Reads the file that TLC writes with `-dump FILE`. It lists the distinct states, initial states first, and has no
 * transitions.
 *
 * @returns the number of states
 * @throws InputError if the file is empty, is not a dump, skips a state, or is truncated within a state
 */
export async function readDump(
  chunks: Chunks,
  handler: DumpHandler,
  options: ReadOptions = {},
): Promise<number> {
  const { file } = options;
  let count = 0;
  let lines: string[] | undefined;
  let firstLine = 0;
  /** The number of the line without a trailing newline, which indicates truncation; 0 if there is none. */
  let unterminatedLine = 0;
  const fail = (message: string, line: number): never => {
    throw new InputError('dump', message, { file, line });
  };
  const last = await eachLine(chunks, file, (block, start, end, line) => {
    const text = block.slice(start, end);
    if (block.indexOf('\n', end) < 0) unterminatedLine = line;
    if (lines === undefined) {
      if (text === '') return;
      const number = Number(heading.exec(text)?.[1]);
      if (Number.isNaN(number)) fail('Expected "State N:", as written by TLC with -dump FILE.', line);
      count += 1;
      if (number !== count)
        fail(`Expected state ${count}, got state ${number}: the dump is incomplete.`, line);
      lines = [];
      firstLine = line + 1;
    } else if (text === '') {
      handler.state(lines.join('\n'), count, { file, line: firstLine });
      lines = undefined;
    } else lines.push(text);
  });
  // Some editors remove the final blank line.
  if (lines !== undefined && lines.length > 0 && unterminatedLine === 0) {
    handler.state(lines.join('\n'), count, { file, line: firstLine });
  } else if (lines !== undefined)
    fail(
      `The dump ends in the middle of state ${count}: TLC was interrupted, or the file is truncated.`,
      last,
    );
  return count;
}
