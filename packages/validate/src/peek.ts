// Looks at the start of a file, to choose its engine before it is read.

import { statSync } from 'node:fs';
import type { TraceHeader } from '@synod/state-space/internal';
import { graphBytes } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { nonTraceCodes } from './executions.js';

/**
 * Returns the header of a trace that may be of one of the given specifications. A pipe has none, because reading it would
 * consume its start.
 *
 * @param mapped the header of the mapping, if the file is a log
 */
export async function peekHeader(
  file: string,
  specs: readonly string[],
  mapped?: TraceHeader,
): Promise<TraceHeader | undefined> {
  if (!isRegularFile(file)) return undefined;
  if (mapped !== undefined) return mapped;
  const prefix = await readPrefix(file).catch(() => '');
  if (!specs.some((spec) => prefix.includes(`"${spec}"`))) return undefined;
  const { TraceLineReader, splitLines } = await import('@synod/trace-validation/internal');
  const reader = new TraceLineReader({ file, part: true });
  try {
    for (const line of splitLines(file).push(prefix)) {
      if (reader.header === undefined) reader.line(line);
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return reader.header;
}

function isRegularFile(file: string): boolean {
  try {
    return file !== '-' && statSync(file).isFile();
  } catch {
    // The error is reported when the file is read.
    return false;
  }
}

async function readPrefix(file: string): Promise<string> {
  for await (const bytes of graphBytes(file)) return new TextDecoder().decode(bytes.subarray(0, 65_536));
  return '';
}

/** Why a file is not a trace at all. Undefined if it is one, even an invalid one. */
export async function nonTraceReason(file: string): Promise<string | undefined> {
  const { detectTraceFormat } = await import('@synod/trace-validation/internal');
  try {
    await detectTraceFormat(graphBytes(file), file);
    return undefined;
  } catch (error) {
    if (error instanceof InputError && nonTraceCodes.has(error.code)) return error.message;
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
