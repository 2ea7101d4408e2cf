import { formatError, InputError } from '@synod/tla';
import { type Mapping, readMapping } from '../src/mapping/compile.js';
import { type LogSource, mapLog } from '../src/mapping/map-log.js';
import { readMappedLog } from '../src/mapping/read-log.js';
import type { Trace } from '../src/trace.js';

/** The text of a mapping file with these fields. */
export function mappingText(fields: object): string {
  return JSON.stringify({ map: 1, spec: 'Spec', ...fields });
}

/** A mapping with these fields, named `m.json`. */
export function mapping(fields: object): Mapping {
  return readMapping(mappingText(fields), 'm.json');
}

/** A log named `log` with these lines. Strings are used verbatim, and other values are serialized as JSON. */
export function log(...lines: readonly unknown[]): LogSource {
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  return { chunks: [texts.map((line) => `${line}\n`).join('')], file: 'log' };
}

/** Maps a log to events, as JSON. */
export async function mapped(fields: object, ...lines: readonly unknown[]): Promise<readonly object[]> {
  const events: object[] = [];
  for await (const batch of mapLog(mapping(fields), log(...lines)).batches)
    for (const { json } of batch) events.push(json);
  return events;
}

/** Maps a log to a trace. */
export async function traced(fields: object, ...lines: readonly unknown[]): Promise<Trace> {
  return readMappedLog(mapping(fields), log(...lines));
}

/** Returns the one-line message of the InputError that a task throws, with its location. */
export async function rejectionOf(attempt: () => unknown): Promise<string> {
  try {
    await attempt();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const text = formatError(error);
    if (text.includes('\n')) throw new Error(`not one line: ${text}`, { cause: error });
    return text;
  }
  return 'not rejected';
}
