import { dirname } from 'node:path';
import { openInput } from '@synod/tla/node/internal';
import { classify } from './inputs.js';
import { hasTraceExtension, mayBeTrace } from './trace-files.js';

/**
 * Finds the traces among a repository's files: those with Synod's header. A file that is named like a trace and lies
 * beside one counts too, because it may be one that is empty or damaged.
 */
export async function selectTraces(files: readonly string[]): Promise<readonly string[]> {
  const traces = new Set<string>();
  for (const file of files.filter((name) => mayBeTrace(name))) {
    const { nonTraceReason, isDocument } = await classify(openInput(file), undefined);
    if (nonTraceReason === undefined && isDocument !== true) traces.add(file);
  }
  const dirs = new Set(Array.from(traces, (file) => dirname(file)));
  return files.filter((file) => traces.has(file) || (hasTraceExtension(file) && dirs.has(dirname(file))));
}
