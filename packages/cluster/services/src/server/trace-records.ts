import type { LogOptions } from '@synod/log';
import { ApplicationRecords } from '@synod/log/internal';

/** Writes records to the member's trace (docs/production-traces.md). */
export type TraceRecords = ApplicationRecords;

/** The classes of record that every member of a replicated state machine writes. */
const memberClasses: readonly string[] = [];

/**
 * @param applicationClasses the classes that only this application writes
 * @returns undefined if tracing is off
 */
export function createTraceRecords(
  { rotatingTrace }: Pick<LogOptions, 'rotatingTrace'>,
  applicationClasses: readonly string[] = [],
): TraceRecords | undefined {
  return rotatingTrace && new ApplicationRecords([...memberClasses, ...applicationClasses]);
}
