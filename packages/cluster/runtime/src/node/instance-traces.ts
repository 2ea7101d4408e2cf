import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  openRecorder,
  type RecordedEvent,
  type RecordedHeader,
  type Recorder,
  type VectorClock,
} from '@synod/recorder';
import {
  actionEvent,
  type Cluster,
  type LedgerRecord,
  missingActions,
  type NodeId,
  nothingTraced,
  type Traced,
  traceHeader,
} from '@synod/roles';
import { RuntimeError } from '../runtime-error.js';
import type { LedgerEntry } from '../storage/ledger-records.js';
import { makeFolder } from '../storage/node-disk.js';
import { byInstance } from './node-instances.js';

/** The traces of a node, one for each instance. */
export interface TraceStore {
  /** The names of the instances that have a trace. */
  instances(): readonly string[];
  /**
   * Opens the trace of an instance and goes on writing it.
   *
   * @param onEvent is given each event that the trace already has
   * @throws RecorderError if the trace cannot be opened or is damaged
   */
  open(instance: string, onEvent?: (event: RecordedEvent) => void): Recorder;
}

/**
 * Keeps traces in files, `FOLDER/INSTANCE/NODE.ndjson`. All traces of an instance are in one folder, since
 * they are read together.
 *
 * @throws RuntimeError `trace-folder` if the folder cannot be made or read
 */
export function fileTraces(folder: string, id: NodeId, cluster: Cluster): TraceStore {
  const header: RecordedHeader = { ...traceHeader(cluster) };
  const file = (instance: string): string => join(folder, instance, `${id}.ndjson`);
  inFolder(folder, () => makeFolder(folder));
  return {
    instances: () =>
      inFolder(folder, () =>
        readdirSync(folder).filter((name) => statSync(file(name), { throwIfNoEntry: false })?.isFile()),
      ),
    open(instance, onEvent) {
      inFolder(folder, () => makeFolder(join(folder, instance)));
      const options = { process: id, header, ...(onEvent === undefined ? {} : { onEvent }) };
      return openRecorder(file(instance), options).recorder;
    },
  };
}

function inFolder<T>(folder: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    const message = `traces cannot be written to ${folder} (${(cause as Error).message}): give another folder.`;
    throw new RuntimeError('trace-folder', message, { cause });
  }
}

/** A limited number of open recorders. */
export interface OpenTraces {
  /**
   * The recorder of an instance. It is opened again if it was closed in between.
   *
   * @param onEvent is given each event that the trace already has, if it has to be opened
   */
  of(instance: string, onEvent?: (event: RecordedEvent) => void): Recorder;
  /**
   * This node's clock in an instance; undefined if the instance has no trace yet. This makes and opens no
   * file.
   */
  clock(instance: string): VectorClock | undefined;
  close(): void;
}

/** @param most the number of recorders that may be open at one time */
export function openTraces(store: TraceStore, most: number): OpenTraces {
  // A Map keeps the order of insertion, so the first recorder is the one used longest ago.
  const open = new Map<string, Recorder>();
  const begun = new Set<string>();
  const traces: OpenTraces = {
    of(instance, onEvent) {
      begun.add(instance);
      const recorder = open.get(instance) ?? store.open(instance, onEvent);
      open.delete(instance);
      open.set(instance, recorder);
      const [oldest] = open.keys();
      if (open.size > most && oldest !== undefined) {
        open.get(oldest)?.close();
        open.delete(oldest);
      }
      return recorder;
    },
    clock: (instance) => (begun.has(instance) ? traces.of(instance).stamp() : undefined),
    close() {
      for (const recorder of open.values()) recorder.close();
      open.clear();
    },
  };
  return traces;
}

/**
 * Writes the steps to a node's traces that its ledger has and they lack, because of a crash in between. This
 * must happen before the node sends anything.
 *
 * @param traced the instances that have a trace
 * @returns the number of events that were missing
 * @throws RuntimeError `lost-data` if the ledger lacks something
 */
export function repairTraces(
  id: NodeId,
  entries: readonly LedgerEntry[],
  traces: OpenTraces,
  traced: readonly string[],
): number {
  const ledger = byInstance(entries);
  const names = new Set([...ledger.keys(), ...traced]);
  return [...names].reduce((sum, name) => sum + repair(id, name, ledger.get(name) ?? [], traces), 0);
}

function repair(id: NodeId, instance: string, records: readonly LedgerRecord[], traces: OpenTraces): number {
  let trace = nothingTraced;
  const recorder = traces.of(instance, (event) => {
    trace = tracedEvent(id, trace, event);
  });
  refuseLoss(id, instance, records, trace);
  // A crash rarely loses both the promise and the vote of a ballot: the node ran untraced, and the proposal is missing.
  if (records.some(({ type, bal }) => type === 'vote' && bal > trace.maxBal)) recorder.markGap?.();
  const missing = missingActions(id, records, trace);
  for (const action of missing) recorder.record(actionEvent(action));
  recorder.flush();
  return missing.length;
}

/**
 * Refuses to start a node whose trace has steps that its ledger lacks: others rely on promises that it has
 * forgotten.
 *
 * @throws RuntimeError `lost-data`
 */
function refuseLoss(id: NodeId, instance: string, records: readonly LedgerRecord[], trace: Traced): void {
  const lost = lostOf(records, trace);
  if (lost === undefined) return;
  throw new RuntimeError(
    'lost-data',
    `the trace of ${id} has ${lost} in the instance ${instance}, and its ledger has not: data was lost, and ${id} could break what it promised. Give it back its data folder, or keep it out of the cluster.`,
  );
}

function lostOf(records: readonly LedgerRecord[], trace: Traced): string | undefined {
  const highest = (...types: readonly LedgerRecord['type'][]): number =>
    records.reduce((most, { type, bal }) => (types.includes(type) ? Math.max(most, bal) : most), -1);
  if (trace.maxVBal > highest('vote')) return `a vote in ballot ${trace.maxVBal}`;
  if (trace.maxBal > highest('promise', 'vote')) return `a promise for ballot ${trace.maxBal}`;
  if (trace.ballot > highest('ballot')) return `ballot ${trace.ballot}`;
  return undefined;
}

/** Adds an event to the summary of a trace. Only steps of Paxos.tla count. */
function tracedEvent(id: NodeId, before: Traced, { action, params, state }: RecordedEvent): Traced {
  if (action === 'Phase1a') return { ...before, ballot: Math.max(before.ballot, number(params, 'b')) };
  if (action !== 'Phase1b' && action !== 'Phase2b') return before;
  return {
    ...before,
    maxBal: Math.max(before.maxBal, number(field(state, 'maxBal'), id)),
    // The event of a promise reports the last vote too.
    maxVBal: Math.max(before.maxVBal, number(field(state, 'maxVBal'), id)),
  };
}

function number(object: unknown, name: string): number {
  const value = field(object, name);
  return typeof value === 'number' ? value : -1;
}

function field(object: unknown, name: string): unknown {
  return typeof object === 'object' && object !== null
    ? (object as Readonly<Record<string, unknown>>)[name]
    : undefined;
}
