import { type RecordedEvent, resumeTrace } from '@synod/recorder';
import { batchingRecorder } from '@synod/recorder/internal';
import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { traceHeader } from '@synod/roles/internal';
import type { Timers } from '../../src/node/options.js';
import type { TraceStore } from '../../src/node/traces.js';
import type { Ledger, LedgerEntry } from '../../src/storage/ledger.js';
import { newCounters } from '../../src/transport/statistics.js';
import type { Envelope, Transport } from '../../src/transport/transport.js';

export const threeNodes: Cluster = clusterOf(['a1', 'a2', 'a3']);

/** A disk that survives a crash of its node. */
export interface FakeDisk {
  durable: LedgerEntry[];
  /** If set, a sync waits for this promise. */
  gate: Promise<void> | undefined;
  /** The error of the next sync. */
  failure: Error | undefined;
  readonly traces: Map<string, string>;
}

export function fakeDisk(): FakeDisk {
  return { durable: [], gate: undefined, failure: undefined, traces: new Map() };
}

/** A write-ahead log on a fake disk. It reports every operation to `record`. */
export function ledgerOn(storage: FakeDisk, record: (event: string) => void = () => {}): Ledger {
  let appended: LedgerEntry[] = [];
  return {
    entries: [...storage.durable],
    append(entry) {
      record(`append ${entry.record.type}`);
      appended.push(entry);
    },
    async sync() {
      const batch = appended;
      appended = [];
      await storage.gate;
      if (storage.failure !== undefined) throw storage.failure;
      record(`sync ${batch.length}`);
      storage.durable.push(...batch);
    },
    close: async () => record('ledger closed'),
  };
}

/** A trace store that keeps the flushed lines on a fake disk. */
export function tracesOn(
  storage: FakeDisk,
  process: NodeId,
  record: (event: string) => void = () => {},
): TraceStore & { opened: number } {
  const store = {
    opened: 0,
    instances: () => [...storage.traces.keys()],
    open(instance: string, onEvent: (event: RecordedEvent) => void = () => {}) {
      store.opened += 1;
      const before = storage.traces.get(instance);
      const resume = before === undefined ? undefined : resumeTrace(Buffer.from(before), { process });
      for (const event of resume?.events ?? []) onEvent(event);
      const sink = {
        write(lines: string) {
          for (const [, action] of lines.matchAll(/"action":"(\w+)"/g)) record(`trace ${action}`);
          if (lines.includes('"chosen"')) record('trace chosen');
          storage.traces.set(instance, (storage.traces.get(instance) ?? '') + lines);
        },
        close: () => {},
      };
      return batchingRecorder({
        process,
        header: { ...traceHeader(threeNodes) },
        sink,
        ...(resume && { resume }),
      });
    },
  };
  return store;
}

/** A transport that records what is sent, and delivers what the test injects. */
export interface FakeTransport extends Transport {
  readonly sent: { readonly to: NodeId; readonly envelope: Envelope }[];
  stopped: boolean;
}

export function fakeTransport(record: (event: string) => void = () => {}): FakeTransport {
  const sent: FakeTransport['sent'] = [];
  const transport: FakeTransport = {
    sent,
    stopped: false,
    send(to, envelope) {
      record(`send ${envelope.message.type} to ${to}`);
      sent.push({ to, envelope });
    },
    onReceive: () => {},
    onRequest: () => Promise.reject(new Error('not set')),
    onFailure: () => undefined,
    start: async () => {},
    async stop() {
      transport.stopped = true;
    },
    statistics: newCounters(),
  };
  return transport;
}

/** Timers that the test fires manually. */
export interface ManualTimers extends Timers {
  /** The pending timers, in the order in which they are due. */
  readonly set: { readonly delay: number; readonly fire: () => void }[];
}

export function manualTimers(): ManualTimers {
  const set: ManualTimers['set'] = [];
  return {
    set,
    after(delay, fire) {
      const timer = { delay, fire };
      set.push(timer);
      set.sort((a, b) => a.delay - b.delay);
      return () => {
        const index = set.indexOf(timer);
        if (index >= 0) set.splice(index, 1);
      };
    },
  };
}

/** Resolves when all pending microtasks have run. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
