import { dirname, extname, join } from 'node:path';
import { openInput } from '@synod/tla/node/internal';
import { classify, peekStart } from './inputs.js';
import { hasTraceExtension, mayBeTrace } from './trace-files.js';
import { tryStat } from './walk-files.js';

const kindOf = (file: string): string => join(dirname(file), `*${extname(file)}`);

/** A `headless` or `damaged` file has events, and is otherwise like an `other` or `unreadable` one. */
type Content = 'trace' | 'empty' | 'unreadable' | 'document' | 'headless' | 'damaged' | 'other';

/**
 * Finds the traces among a repository's files: those with Synod's header. An empty file counts too if it has the extension
 * of traces, and so does an empty or unreadable one with that of a trace beside it.
 * `ignored` are the other files with events, and `neighbours` those that could be logs only by their place and extension.
 */
export async function selectTraces(
  files: readonly string[],
): Promise<Record<'traces' | 'ignored' | 'neighbours', readonly string[]>> {
  const contents = new Map<string, Content>();
  for (const file of files) if (mayBeTrace(file)) contents.set(file, await inspect(file));
  const intact = files.filter((file) => contents.get(file) === 'trace');
  const kinds = new Set(intact.map(kindOf));
  const dirs = new Set(intact.map((file) => dirname(file)));
  const traces: string[] = [];
  const ignored: string[] = [];
  const neighbours: string[] = [];
  for (const file of files) {
    const isBesideTrace = dirs.has(dirname(file));
    const mayBeRotated = isBesideTrace && (tryStat(file)?.isFile() ?? true);
    const content = contents.get(file) ?? (mayBeRotated ? await inspect(file) : undefined);
    const isTrace = kinds.has(kindOf(file))
      ? (content !== 'other' && content !== 'headless') || hasTraceExtension(file)
      : content === 'trace' || (content === 'empty' && hasTraceExtension(file));
    if (isTrace) traces.push(file);
    else if (
      content === 'document' ||
      content === 'headless' ||
      content === 'damaged' ||
      hasTraceExtension(file)
    )
      ignored.push(file);
    else if (isBesideTrace && mayBeTrace(file)) neighbours.push(file);
  }
  return { traces, ignored, neighbours };
}

async function inspect(file: string): Promise<Content> {
  const input = openInput(file);
  const { header, isSegment, isDocument, isEmpty, nonTraceReason } = await classify(input, undefined);
  if (header !== undefined || isSegment === true) return 'trace';
  if (isDocument === true) return 'document';
  if (isEmpty === true) return 'empty';
  // A header that is torn or invalid still shows what the file is.
  const start = await peekStart(input).finally(() => input.close());
  const hasVersion = /^\s*\{(?:\s*|.*"spec".*)"trace"\s*:\s*"?\d/.test(start);
  // A file of settings may start in the same way, but no record follows.
  const isMisspelt =
    /^\s*\{\s*"\w+"\s*:\s*"?1"?\s*,\s*"spec"\s*:\s*"/.test(start) &&
    (hasTraceExtension(file) || /\}\s*\n\s*\{/.test(start));
  if (hasVersion || isMisspelt || (hasTraceExtension(file) && /^\s*\{\s*"trace"/.test(start))) return 'trace';
  const hasEvent = /^\s*\{.*"action"\s*:/m.test(start);
  if (nonTraceReason === undefined) return hasEvent ? 'damaged' : 'unreadable';
  return hasEvent ? 'headless' : 'other';
}
