// The cells of an event in a list, which replaces the lanes when they do not fit.

import type { Json } from '@synod/tla';
import type { EventReport } from '../report/report.js';

/** The names of the events' files, without the directory that they share. It is empty if there is only one file. */
export function shortFileNames(
  events: readonly Pick<EventReport, 'file'>[],
): ReadonlyMap<string | undefined, string> {
  const files = [...new Set(events.flatMap(({ file }) => file ?? []))];
  const [first = ''] = files;
  const directories = [...first.matchAll(/[\\/]/g)].map(({ index }) => first.slice(0, index + 1));
  const shared = directories.findLast((start) => files.every((file) => file.startsWith(start))) ?? '';
  return new Map(files.length < 2 ? [] : files.map((file) => [file, file.slice(shared.length)]));
}

/** The state that an event logged, such as `maxBal: 3`. Of a function, only the entry of its own process is usually logged. */
export function loggedStateText({ state, derived, process = '' }: EventReport): string {
  const ownEntry = (value: Json): unknown => {
    const entries = typeof value === 'object' ? Object.entries(value ?? {}) : [];
    return entries.length === 1 && entries[0]?.[0] === process && !Array.isArray(value)
      ? entries[0][1]
      : value;
  };
  return Object.entries({ ...state, ...derived })
    .map(([name, value]) => `${name}: ${JSON.stringify(ownEntry(value))}`)
    .join(', ');
}
