// Prints events and other values of a program in JavaScript syntax.
import { inspect } from 'node:util';
import { counted } from '@synod/tla/internal';
import type { NativeEvent } from '../value-layout.js';

export function inOneLine(value: unknown): string {
  return inspect(value, { depth: 12, breakLength: Infinity, compact: true, maxArrayLength: 30 });
}

const maxEventLines = 100;

export function eventLines(events: readonly NativeEvent[]): readonly string[] {
  if (events.length === 0) return [];
  const omitted = Math.max(0, events.length - maxEventLines);
  return [
    '',
    'events:',
    ...(omitted === 0 ? [] : [`  … ${counted(omitted, 'earlier event')}`]),
    ...events.slice(omitted).map((event, i) => `  ${omitted + i + 1}. ${inOneLine(event)}`),
  ];
}
