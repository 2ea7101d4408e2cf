import { appendFileSync, closeSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  isVectorClock,
  type RecordedEvent,
  type RecordedHeader,
  type Recorder,
  type VectorClock,
} from '@synod/recorder';
import { openRecorderWith } from '@synod/recorder/internal';
import {
  type Cluster,
  type LedgerRecord,
  missingActions,
  type NodeId,
  noTracedBallots,
  type TracedBallots,
} from '@synod/roles';
import { actionEvent, traceHeader } from '@synod/roles/internal';
import { RuntimeError } from '../error.js';
import type { LedgerEntry } from '../storage/ledger.js';
import { makeFolder } from '../storage/node-disk.js';
import { openPrivateFile } from '../storage/permissions.js';
import { byInstance } from './instances.js';

/** A node's traces, one per Paxos instance. */
export interface TraceStore {
  /** The names of the instances that have a trace. */
  instances(): readonly string[];
  /**
   * Opens the trace of an instance for appending.
   *
   * @param onEvent called with each event that is already in the trace
   * @throws RecorderError if the trace cannot be opened or is corrupt
   */
  open(instance: string, onEvent?: (event: RecordedEvent) => void): Recorder;
}

/**
 * Keeps the vector clocks of the steps that are appended to the WAL but not yet traced. Without it, a step
 * that is traced after a crash is not ordered after the message that caused it.
 */
interface PendingClocks {
  add(instance: string, clock: VectorClock): void;
  read(instance: string): readonly VectorClock[];
  clear(instance: string): void;
}

/** A named member could collide with one of a user's own store. */
const pendingClocks = Symbol('pendingClocks');

interface FileTraceStore extends TraceStore {
  readonly [pendingClocks]?: PendingClocks;
}

/**
 * Stores traces as `DIR/INSTANCE/NODE.ndjson`. The traces of an instance share a directory, because they are validated
 * together.
 *
 * @throws RuntimeError `trace-folder` if the directory cannot be created or read
 */
export function fileTraces(dir: string, id: NodeId, cluster: Cluster): TraceStore {
  const header: RecordedHeader = { ...traceHeader(cluster) };
  const file = (instance: string): string => join(dir, instance, `${id}.ndjson`);
  const clockFile = (instance: string): string => join(dir, instance, `.${id}.clocks`);
  withTraceErrors(dir, () => makeFolder(dir));
  const store: FileTraceStore = {
    instances: () =>
      withTraceErrors(dir, () =>
        readdirSync(dir).filter((name) => statSync(file(name), { throwIfNoEntry: false })?.isFile()),
      ),
    open(instance, onEvent) {
      withTraceErrors(dir, () => makeFolder(join(dir, instance)));
      const options = { process: id, header, ...(onEvent === undefined ? {} : { onEvent }) };
      return openRecorderWith(openPrivateFile, file(instance), options).recorder;
    },
    [pendingClocks]: {
      add: (instance, clock) => withTraceErrors(dir, () => appendClock(clockFile(instance), clock)),
      read: (instance) => withTraceErrors(dir, () => readClocks(clockFile(instance))),
      clear: (instance) => withTraceErrors(dir, () => rmSync(clockFile(instance), { force: true })),
    },
  };
  return store;
}

function appendClock(file: string, clock: VectorClock): void {
  // A file system without modes would cause a warning at every step, and the trace beside this file has one already.
  const descriptor = openPrivateFile(file, 'a', () => {});
  try {
    appendFileSync(descriptor, `\n${JSON.stringify(clock)}`);
  } finally {
    closeSync(descriptor);
  }
}

function readClocks(file: string): readonly VectorClock[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.flatMap((line) => {
    try {
      return [JSON.parse(line) as unknown].filter(isVectorClock);
    } catch {
      // The step of a torn line never reached the WAL.
      return [];
    }
  });
}

function withTraceErrors<T>(dir: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    const message = `cannot write traces to ${dir} (${(cause as Error).message}). Use another directory.`;
    throw new RuntimeError('trace-folder', message, { cause });
  }
}

/** An LRU cache of open recorders. */
export interface OpenTraces {
  /**
   * The recorder of an instance, which is reopened if it was evicted.
   *
   * @param onEvent called with each event that is already in the trace, if the trace has to be opened
   */
  recorderFor(instance: string, onEvent?: (event: RecordedEvent) => void): Recorder;
  /** This node's vector clock in an instance, or undefined if the instance has no trace yet. Never creates a trace. */
  clock(instance: string): VectorClock | undefined;
  readonly pendingClocks: PendingClocks | undefined;
  close(): void;
}

/** @param maxOpen the maximum number of open recorders */
export function openTraces(store: TraceStore, maxOpen: number): OpenTraces {
  // A Map preserves insertion order, so the first recorder is the least recently used.
  const open = new Map<string, Recorder>();
  // A reopened trace resumes from its last event, which lacks the clocks that were received since.
  const evicted = new Map<string, VectorClock | undefined>();
  return {
    pendingClocks: (store as FileTraceStore)[pendingClocks],
    recorderFor(instance, onEvent) {
      const recorder = open.get(instance) ?? store.open(instance, onEvent);
      if (evicted.has(instance)) recorder.receive(evicted.get(instance));
      evicted.delete(instance);
      open.delete(instance);
      open.set(instance, recorder);
      const [oldest] = open.keys();
      if (open.size > maxOpen && oldest !== undefined) {
        evicted.set(oldest, open.get(oldest)?.stamp());
        open.get(oldest)?.close();
        open.delete(oldest);
      }
      return recorder;
    },
    clock: (instance) => open.get(instance)?.stamp() ?? evicted.get(instance),
    close() {
      for (const recorder of open.values()) recorder.close();
      open.clear();
    },
  };
}

/**
 * Appends the actions that are in a node's WAL but not in its traces, because the node crashed between the two writes.
 * This must happen before the node sends anything.
 *
 * @param tracedInstances the instances that have a trace
 * @returns the number of events added
 * @throws RuntimeError `lost-data` if a trace has actions that the WAL lacks
 */
export function repairTraces(
  id: NodeId,
  entries: readonly LedgerEntry[],
  traces: OpenTraces,
  tracedInstances: readonly string[],
): number {
  const walRecords = byInstance(entries);
  const names = new Set([...walRecords.keys(), ...tracedInstances]);
  return [...names].reduce((sum, name) => sum + repair(id, name, walRecords.get(name) ?? [], traces), 0);
}

function repair(id: NodeId, instance: string, records: readonly LedgerRecord[], traces: OpenTraces): number {
  let trace = noTracedBallots;
  const recorder = traces.recorderFor(instance, (event) => {
    trace = updateHighestBallots(id, trace, event);
  });
  checkNoDataLoss(id, instance, records, trace);
  // A crash rarely drops both the promise and the vote of a ballot from the trace. If both are missing, assume that the
  // node ran with tracing off, so the trace has a gap where it received the proposal.
  if (records.some(({ type, bal }) => type === 'vote' && bal > trace.maxBal)) recorder.markGap?.();
  const missing = missingActions(id, records, trace);
  if (missing.length > 0)
    for (const clock of traces.pendingClocks?.read(instance) ?? []) recorder.receive(clock);
  for (const action of missing) recorder.record(actionEvent(action));
  recorder.flush();
  traces.pendingClocks?.clear(instance);
  return missing.length;
}

/**
 * Refuses to start a node whose trace has actions that its WAL lacks: the node has lost promises that other nodes rely
 * on.
 *
 * @throws RuntimeError `lost-data`
 */
function checkNoDataLoss(
  id: NodeId,
  instance: string,
  records: readonly LedgerRecord[],
  trace: TracedBallots,
): void {
  const lost = describeLoss(records, trace);
  if (lost === undefined) return;
  throw new RuntimeError(
    'lost-data',
    `data loss detected: ${id}'s trace contains ${lost} in instance ${instance}, ` +
      'but its write-ahead log does not, so it could break its promises. ' +
      'Start it with its original data directory, or keep it out of the cluster.',
  );
}

function describeLoss(records: readonly LedgerRecord[], trace: TracedBallots): string | undefined {
  const highest = (...types: readonly LedgerRecord['type'][]): number =>
    records.reduce((max, { type, bal }) => (types.includes(type) ? Math.max(max, bal) : max), -1);
  if (trace.maxVBal > highest('vote')) return `a vote in ballot ${trace.maxVBal}`;
  if (trace.maxBal > highest('promise', 'vote')) return `a promise for ballot ${trace.maxBal}`;
  if (trace.ballot > highest('ballot')) return `ballot ${trace.ballot}`;
  return undefined;
}

/** Updates a trace's highest ballots with one event. Events other than the actions of Paxos.tla are ignored. */
function updateHighestBallots(
  id: NodeId,
  summary: TracedBallots,
  { action, params, state }: RecordedEvent,
): TracedBallots {
  if (action === 'Phase1a') return { ...summary, ballot: Math.max(summary.ballot, numberField(params, 'b')) };
  if (action !== 'Phase1b' && action !== 'Phase2b') return summary;
  return {
    ...summary,
    maxBal: Math.max(summary.maxBal, numberField(field(state, 'maxBal'), id)),
    // A Phase1b event also reports the last vote.
    maxVBal: Math.max(summary.maxVBal, numberField(field(state, 'maxVBal'), id)),
  };
}

function numberField(object: unknown, name: string): number {
  const value = field(object, name);
  return typeof value === 'number' ? value : -1;
}

function field(object: unknown, name: string): unknown {
  return typeof object === 'object' && object !== null
    ? (object as Readonly<Record<string, unknown>>)[name]
    : undefined;
}
