import { clusterOf, type NodeId } from '@synod/roles';
import {
  type Ledger,
  type LedgerEntry,
  type MemoryDisk,
  memoryDisk,
  memoryNetwork,
  openLedger,
  type RunningNode,
  startNode,
  type Transport,
  tcpTransport,
} from '@synod/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { unboundAddresses } from '../transport/nodes.js';

// Tests custom `Ledger` (WAL) and `Transport` implementations written for early releases, which had no WAL identities
// and no identity handshake.

const ids = ['a1', 'a2', 'a3'];
const cluster = clusterOf(ids, { timing: { retry: 20, tries: 3, backoff: { least: 5, most: 50 } } });

/** Keeps the records in a list, as an application might keep them in its database. */
function listLedger(durable: LedgerEntry[]): Ledger {
  let unsynced: LedgerEntry[] = [];
  return {
    entries: [...durable],
    append: (entry) => void unsynced.push(entry),
    async sync() {
      durable.push(...unsynced);
      unsynced = [];
    },
    close: async () => {},
  };
}

/** Wraps a WAL, exposing only the properties that early releases had. */
function wrappedLedger(ledger: Ledger): Ledger {
  return {
    entries: ledger.entries,
    append: (entry) => ledger.append(entry),
    sync: () => ledger.sync(),
    close: () => ledger.close(),
  };
}

/** Wraps a transport, exposing only the properties that early releases had. */
function wrappedTransport(inner: Transport): Transport {
  return {
    send: (to, envelope) => inner.send(to, envelope),
    set onReceive(receive: Transport['onReceive']) {
      inner.onReceive = receive;
    },
    set onRequest(answer: Transport['onRequest']) {
      inner.onRequest = answer;
    },
    set onFailure(fail: Transport['onFailure']) {
      inner.onFailure = fail;
    },
    start: () => inner.start(),
    stop: () => inner.stop(),
    statistics: inner.statistics,
  };
}

interface Customization {
  readonly ledger?: (ledger: Ledger) => Ledger;
  readonly transport?: (transport: Transport) => Transport;
  readonly disk?: MemoryDisk;
}

interface Fixture {
  readonly start: (id: NodeId, custom?: Customization) => Promise<RunningNode>;
}

function inMemory(): Fixture {
  const network = memoryNetwork(ids);
  return setup((id) => network.transport(id));
}

function overTcp(): Fixture {
  const addresses = unboundAddresses(ids);
  const limits = { backoff: { least: 1, most: 20 } };
  return setup(
    (id) => tcpTransport({ id, cluster, addresses, limits }),
    (id, { address }) => {
      addresses[id] = address;
    },
  );
}

const identity = <T>(value: T): T => value;

/** @param ready called when a node is reachable */
function setup<T extends Transport>(
  transportOf: (id: NodeId) => T,
  ready: (id: NodeId, transport: T) => void = () => {},
): Fixture {
  const defaultDisk = memoryDisk();
  return {
    async start(id, custom = {}) {
      const { ledger = identity<Ledger>, transport = identity<Transport>, disk = defaultDisk } = custom;
      const opened = ledger(await openLedger(id, { cluster: cluster.name, node: id, disk }));
      const inner = transportOf(id);
      const node = await startNode({ id, cluster, ledger: opened, transport: transport(inner) });
      ready(id, inner);
      onTestFinished(() => node.stop().catch(() => {}));
      return node;
    },
  };
}

const propose = (node: RunningNode | undefined, instance: string, value: string) =>
  node?.ask({ type: 'propose', instance, value });

test.each([
  ['a custom WAL, in memory', inMemory, { ledger: () => listLedger([]) }],
  ['a custom WAL, over TCP', overTcp, { ledger: () => listLedger([]) }],
  ['a WAL that wraps another', inMemory, { ledger: wrappedLedger }],
  ['a transport that wraps another, in memory', inMemory, { transport: wrappedTransport }],
  ['a transport that wraps another, over TCP', overTcp, { transport: wrappedTransport }],
])('a new cluster chooses a value although one node has %s', async (_, createFixture, custom) => {
  const { start } = createFixture();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3', custom)]);
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
});

test('a node may switch to another WAL implementation with the same records', async () => {
  const { start } = inMemory();
  const [a1, a2, a3] = await Promise.all(ids.map((id) => start(id)));
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
  await a3?.stop();
  const restarted = await start('a3', { ledger: wrappedLedger });
  await a2?.stop();
  expect(await propose(a1, 'bill', 'cheese')).toEqual({ type: 'chosen', val: 'cheese' });
  await restarted.stop();
  await start('a3');
  expect(await propose(a1, 'decree', 'bread')).toEqual({ type: 'chosen', val: 'bread' });
});

test('a node that has lost its WAL is still detected by its peers', async () => {
  const { start } = inMemory();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3', { ledger: wrappedLedger })]);
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
  await a1?.stop();
  const lost = await start('a1', { disk: memoryDisk() });
  await expect(lost.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
});
