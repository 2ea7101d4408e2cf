import { readFileSync, statSync } from 'node:fs';
import { type ValidatedTrace, withLoggedLine } from '@synod/page';
import { InputError } from '@synod/tla';
import { decodeText } from '@synod/tla/internal';

/** The size limit for rereading a log to show its diverging line. */
const maxLogBytes = 100_000_000;

/** For application logs read with `--map`, adds the original text of the diverging line to the HTML report's results. */
export function withOriginalLogLines(results: readonly ValidatedTrace[]): readonly ValidatedTrace[] {
  return results.map((result) => withLoggedLine(result, readLog));
}

/** Returns undefined for input that cannot be read again as text, such as a pipe or a compressed file. */
function readLog(file: string): string | undefined {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile() !== true || stats.size > maxLogBytes || file.endsWith('.gz')) return undefined;
  try {
    return decodeText(readFileSync(file), { file });
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
