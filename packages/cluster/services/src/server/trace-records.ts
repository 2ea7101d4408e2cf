import type { LogOptions } from '@synod/log';
import { ApplicationRecords } from '@synod/log/internal';
import type { LiveDigest } from '../state/live-digest.js';
import type { SessionStateMachine } from '../state/machine.js';

/** Writes records to the member's trace (docs/internals/segment-format.md). */
export type TraceRecords = ApplicationRecords & { readonly digestState?: DigestState | undefined };

/** Starts a digest of the application's live state. */
export type DigestState = (machine: SessionStateMachine) => LiveDigest;

/** The classes of record that every member of a replicated state machine writes. */
const memberClasses: readonly string[] = ['reads', 'retries', 'leases'];

/**
 * @param applicationClasses the classes that only this application writes
 * @param digestState enables the class `restores`. A snapshot cannot replace it: its code is under test, and equal
 * states need not have equal snapshots
 * @returns undefined if tracing is off
 */
export function createTraceRecords(
  { rotatingTrace }: Pick<LogOptions, 'rotatingTrace'>,
  applicationClasses: readonly string[] = [],
  digestState?: DigestState,
): TraceRecords | undefined {
  const classes = [
    ...memberClasses,
    ...(digestState === undefined ? [] : ['restores']),
    ...applicationClasses,
  ];
  return rotatingTrace && Object.assign(new ApplicationRecords(classes), { digestState });
}
