// Traces for specifications that others have published. ../../README.md has their sources and authors.
import { etcdRaft } from './etcd-raft-events.js';
import type { Event, Random } from './event-streams.js';
import type { Workload } from './long-traces.js';

/** Its paths are relative to a directory of clones. */
export interface PublicWorkload extends Workload {
  readonly spec: string;
  readonly cfg: string;
}

const pick = <T>(items: readonly T[], below: Random): T => items[below(items.length)] as T;

const write = (map: Map<string, string>, k: string, v: string | undefined): unknown =>
  v === undefined ? map.delete(k) : map.set(k, v);

/** Transactions under snapshot isolation. One that has missed a write to a key of its own is rolled back. */
function* keyValueStore(below: Random): Generator<Event> {
  type Transaction = { snapshot: Map<string, string>; written: Set<string>; missed: Set<string> };
  const store = new Map<string, string>();
  const open = new Map<string, Transaction>();
  for (;;) {
    const t = pick(['t1', 't2', 't3'], below);
    const transaction = open.get(t);
    if (transaction === undefined) {
      open.set(t, { snapshot: new Map(store), written: new Set(), missed: new Set() });
      yield { action: 'OpenTx', params: { t } };
      continue;
    }
    const { snapshot, written, missed } = transaction;
    if (below(3) > 0) {
      const [k, v] = [pick(['k1', 'k2', 'k3'], below), pick(['v1', 'v2'], below)];
      const old = snapshot.get(k);
      written.add(k);
      write(snapshot, k, old === v ? undefined : v);
      if (old === v) yield { action: 'Remove', params: { t, k } };
      else yield { action: old === undefined ? 'Add' : 'Update', params: { t, k, v } };
      continue;
    }
    open.delete(t);
    const commits = ![...written].some((k) => missed.has(k));
    for (const k of commits ? written : []) {
      write(store, k, snapshot.get(k));
      for (const other of open.values()) other.missed.add(k);
    }
    yield {
      action: commits ? 'CloseTx' : 'RollbackTx',
      params: { t },
      state: { tx: { '#set': [...open.keys()] } },
    };
  }
}

const ringSize = 4;
const onRing = <T>(value: T): Record<number, T> =>
  Object.fromEntries(Array.from({ length: ringSize }, (_, i) => [i, value]));

const exchange = (from: number, to: number): readonly Event[] => [
  { action: 'SendMsg', params: { i: from }, state: { pending: { [to]: 1 } } },
  { action: 'RecvMsg', params: { i: to } },
];

/** Node 0 stays active and exchanges messages with the others, so the token never detects termination. */
function* ewd998(below: Random): Generator<Event> {
  for (;;) {
    yield { action: 'InitiateProbe', params: {} };
    for (let i = ringSize - 1; i > 0; i--) {
      // The last exchange blackens node 0, which lets it start the next probe.
      for (let left = below(3) + Number(i === 1); left > 0; left--) {
        const peer = 1 + below(ringSize - 1);
        yield* [...exchange(0, peer), ...exchange(peer, 0), { action: 'Deactivate', params: { i: peer } }];
      }
      yield { action: 'PassToken', params: { i }, state: { token: { pos: i - 1 } } };
    }
  }
}

/** Three actors that queue for a lock. */
function* readersWriters(below: Random): Generator<Event> {
  const holders = { read: new Set<number>(), write: new Set<number>() };
  const waiting: (readonly ['read' | 'write', number])[] = [];
  for (;;) {
    const actor = 1 + below(3);
    const [mode, first] = waiting[0] ?? [];
    const isFree = holders.write.size === 0 && (mode === 'read' || holders.read.size === 0);
    if (mode !== undefined && isFree && below(2) === 0) {
      waiting.shift();
      holders[mode].add(first as number);
      yield { action: 'ReadOrWrite', params: {}, state: { waiting } };
    } else if (holders.read.delete(actor) || holders.write.delete(actor)) {
      const state = { readers: { '#set': [...holders.read] }, writers: { '#set': [...holders.write] } };
      yield { action: 'StopActivity', params: { actor }, state };
    } else if (!waiting.some(([, queued]) => queued === actor)) {
      const reads = below(3) > 0;
      waiting.push([reads ? 'read' : 'write', actor]);
      yield { action: reads ? 'TryRead' : 'TryWrite', params: { actor } };
    }
  }
}

const examples = 'Examples/specifications';

export const publicWorkloads: Readonly<Record<'etcd' | 'kvs' | 'ewd998' | 'lock', PublicWorkload>> = {
  etcd: {
    description: "etcd's Raft",
    spec: 'raft/tla/etcdraft.tla',
    cfg: 'raft/tla/etcdraft.cfg',
    header: { spec: 'etcdraft' },
    events: etcdRaft,
  },
  kvs: {
    description: 'KeyValueStore',
    spec: `${examples}/KeyValueStore/MCKVS.tla`,
    cfg: `${examples}/KeyValueStore/MCKVSSafetyLarge.cfg`,
    header: { spec: 'MCKVS' },
    events: keyValueStore,
  },
  ewd998: {
    description: 'EWD998',
    spec: `${examples}/ewd998/EWD998.tla`,
    cfg: `${examples}/ewd998/EWD998.cfg`,
    header: {
      spec: 'EWD998',
      init: { active: { ...onRing(false), 0: true }, color: onRing('white'), token: { pos: 0 } },
    },
    events: ewd998,
  },
  lock: {
    description: 'ReadersWriters',
    spec: `${examples}/ReadersWriters/MC.tla`,
    cfg: `${examples}/ReadersWriters/MC.cfg`,
    header: { spec: 'MC' },
    events: readersWriters,
  },
};
