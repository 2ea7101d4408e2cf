import { dirname, extname, join } from 'node:path';
import { openInput } from '@synod/tla/node/internal';
import { classify } from './inputs.js';
import { hasTraceExtension, mayBeTrace } from './trace-files.js';
import { tryStat } from './walk-files.js';

const kindOf = (file: string): string => join(dirname(file), `*${extname(file)}`);

/**
 * Finds the traces among a repository's files: those with Synod's header. Beside one, a file with its extension counts
 * too if it is empty or damaged. `ignored` are the other files that might have been meant as traces.
 */
export async function selectTraces(
  files: readonly string[],
): Promise<Record<'traces' | 'ignored', readonly string[]>> {
  const kinds = new Set<string>();
  for (const file of files)
    if (!kinds.has(kindOf(file)) && mayBeTrace(file) && (await inspect(file)) === 'trace')
      kinds.add(kindOf(file));
  const dirs = new Set(Array.from(kinds, (kind) => dirname(kind)));
  const traces: string[] = [];
  const ignored: string[] = [];
  for (const file of files) {
    const content =
      dirs.has(dirname(file)) && (tryStat(file)?.isFile() ?? true) ? await inspect(file) : undefined;
    if (
      content === 'trace' ||
      (kinds.has(kindOf(file)) && (content === 'damaged' || hasTraceExtension(file)))
    )
      traces.push(file);
    else if (content === undefined ? hasTraceExtension(file) : mayBeTrace(file)) ignored.push(file);
  }
  return { traces, ignored };
}

async function inspect(file: string): Promise<'trace' | 'damaged' | 'other'> {
  const { header, isSegment, isEmpty, nonTraceReason } = await classify(openInput(file), undefined);
  if (header !== undefined || isSegment === true) return 'trace';
  return isEmpty === true || nonTraceReason === undefined ? 'damaged' : 'other';
}
