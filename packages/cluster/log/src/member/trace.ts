import { join } from 'node:path';
import { noRecorder, type RecordedHeader, type Recorder } from '@synod/recorder';
import { openRecorderWith } from '@synod/recorder/internal';
import {
  createTraceSummary,
  type LogAction,
  type LogEffect,
  type LogRecord,
  untracedActions,
  updateTraceSummary,
} from '@synod/replica';
import type { Cluster } from '@synod/roles';
import { traceHeader } from '@synod/roles/internal';
import { RuntimeError } from '@synod/runtime';
import { makeFolder, openPrivateFile } from '@synod/runtime/internal';
import type { LogStore } from '../store.js';
import type { MemberTrace } from '../trace/rotating-trace.js';

interface TraceOptions {
  readonly id: string;
  readonly cluster: Cluster;
  readonly configuration: number;
  /** The number of commands in earlier configurations, if this member has executed the previous configuration's log. */
  readonly priorCommands?: number | undefined;
  readonly recovered: LogStore['recovered'];
}

function logTraceHeader(cluster: Cluster, { configuration, priorCommands }: TraceOptions): RecordedHeader {
  const { trace, constants } = traceHeader(cluster);
  return {
    trace,
    spec: 'ReplicatedLog',
    constants: { ...constants, Noop: 'noop' },
    meta: {
      cluster: cluster.name,
      configuration,
      ...(priorCommands !== undefined && { before: priorCommands }),
    },
  };
}

/** A member's open trace, and the progress that it recorded before the last restart. */
export interface OpenedTrace {
  readonly recorder: MemberTrace;
  /** The last executed slot and the last compacted slot in the trace. */
  readonly traced?: number;
  readonly tracedBase?: number;
}

/**
 * Opens a member's trace, `DIR/ID.ndjson`, for appending. Actions that are in the WAL but not in the trace, because of
 * a crash between the two writes, are appended first, before the member sends anything.
 *
 * @throws RuntimeError `lost-data` if the trace has a ballot that the WAL lacks
 */
export function openTrace(dir: string, options: TraceOptions): OpenedTrace {
  const { id, cluster, recovered } = options;
  makeFolder(dir);
  const summary = createTraceSummary();
  const { recorder } = openRecorderWith(openPrivateFile, join(dir, `${id}.ndjson`), {
    process: id,
    header: logTraceHeader(cluster, options),
    onEvent: ({ action, params }) => updateTraceSummary(summary, { action, params } as LogAction),
  });
  checkNoDataLoss(id, summary.maxBal, recovered.records);
  if (ranWithoutTracing(summary, recovered)) recorder.markGap?.();
  for (const { action, params } of untracedActions(summary, recovered.records, id, cluster))
    recorder.record({ action, params });
  recorder.flush();
  return { recorder: toMemberTrace(recorder), traced: summary.executed, tracedBase: summary.base };
}

/**
 * Whether the member ran with tracing off: it voted or executed slots in a higher ballot than any in its trace. A crash
 * alone rarely has that effect, because a promise is traced before it is sent. The trace then has a gap, because the
 * proposals of the higher ballot cannot be reconstructed from the WAL.
 */
function ranWithoutTracing(
  { maxBal, executed }: ReturnType<typeof createTraceSummary>,
  { records, snapshot }: LogStore['recovered'],
): boolean {
  const isSnapshotAhead = (snapshot?.slot ?? 0) > executed;
  return records.some(
    (record) =>
      record.type !== 'learned' && record.bal > maxBal && (record.type === 'vote' || isSnapshotAhead),
  );
}

/** Refuses to start a member that has lost state that other members rely on. */
function checkNoDataLoss(id: string, tracedBallot: number, records: readonly LogRecord[]): void {
  const storedBallot = records.reduce(
    (max, record) => (record.type === 'learned' ? max : Math.max(max, record.bal)),
    -1,
  );
  if (tracedBallot <= storedBallot) return;
  throw new RuntimeError(
    'lost-data',
    `data loss detected: ${id}'s trace contains ballot ${tracedBallot}, ` +
      `but the highest ballot on its disk is ${storedBallot}, so it could break its promises. ` +
      'Start it with its original data directory, or keep it out of the cluster.',
  );
}

export const noTrace: MemberTrace = { ...toMemberTrace(noRecorder), observe() {} };

export function toMemberTrace(recorder: Recorder): MemberTrace {
  return {
    observe(effect, next) {
      if (effect.type !== 'action') return;
      const { action, params } = effect;
      recorder.record({ action, params, meta: action === 'Execute' ? stopMetadata(next) : undefined });
    },
    receive: (_, clock) => (clock === undefined ? recorder.markGap?.() : recorder.receive(clock)),
    stamp: () => recorder.stamp(),
    flush: () => recorder.flush(),
    close: () => recorder.close(),
  };
}

/** Trace metadata for the execution of a stop command, which ends a configuration: its position in the log, and the next configuration. */
function stopMetadata(effect: LogEffect | undefined): unknown {
  if (effect?.type !== 'end') return undefined;
  const { index, next } = effect;
  return { ends: { index, next: JSON.parse(new TextDecoder().decode(next)) as unknown } };
}
