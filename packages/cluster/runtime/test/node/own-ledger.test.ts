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
import { nowhere } from '../transport/nodes.js';

// Programs that were written for commit 661145b, when ledgers had no identity and transports no greetings.

const ids = ['a1', 'a2', 'a3'];
const cluster = clusterOf(ids, { timing: { retry: 20, tries: 3, backoff: { least: 5, most: 50 } } });

/** Keeps the records in a list, as a program might keep them in its database. */
function listed(durable: LedgerEntry[]): Ledger {
  let waiting: LedgerEntry[] = [];
  return {
    entries: [...durable],
    append: (entry) => void waiting.push(entry),
    async sync() {
      durable.push(...waiting);
      waiting = [];
    },
    close: async () => {},
  };
}

/** Counts what is written to another ledger, and hands on what ledgers had at that time. */
function counted(ledger: Ledger): Ledger {
  return {
    entries: ledger.entries,
    append: (entry) => ledger.append(entry),
    sync: () => ledger.sync(),
    close: () => ledger.close(),
  };
}

/** Hands on what transports had at that time. */
function wrapped(inner: Transport): Transport {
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

interface Own {
  readonly ledger?: (ledger: Ledger) => Ledger;
  readonly transport?: (transport: Transport) => Transport;
  readonly disk?: MemoryDisk;
}

interface Place {
  readonly start: (id: NodeId, own?: Own) => Promise<RunningNode>;
}

function inMemory(): Place {
  const network = memoryNetwork(ids);
  return place((id) => network.transport(id));
}

function overTcp(): Place {
  const addresses = nowhere(ids);
  const limits = { backoff: { least: 1, most: 20 } };
  return place(
    (id) => tcpTransport({ id, cluster, addresses, limits }),
    (id, { address }) => {
      addresses[id] = address;
    },
  );
}

const same = <T>(one: T): T => one;

/** @param ready called when a node can be reached */
function place<T extends Transport>(
  transportOf: (id: NodeId) => T,
  ready: (id: NodeId, transport: T) => void = () => {},
): Place {
  const usual = memoryDisk();
  return {
    async start(id, own = {}) {
      const { ledger = same<Ledger>, transport = same<Transport>, disk = usual } = own;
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
  ['a ledger of its own, in memory', inMemory, { ledger: () => listed([]) }],
  ['a ledger of its own, over TCP', overTcp, { ledger: () => listed([]) }],
  ['a ledger that wraps another', inMemory, { ledger: counted }],
  ['a transport that wraps another, in memory', inMemory, { transport: wrapped }],
  ['a transport that wraps another, over TCP', overTcp, { transport: wrapped }],
])('a new cluster chooses, although a node has %s', async (_, where, own) => {
  const { start } = where();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3', own)]);
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
});

test('a node may have another kind of ledger from one start to the next, if that has the same records', async () => {
  const { start } = inMemory();
  const [a1, a2, a3] = await Promise.all(ids.map((id) => start(id)));
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
  await a3?.stop();
  const again = await start('a3', { ledger: counted });
  await a2?.stop();
  expect(await propose(a1, 'bill', 'cheese')).toEqual({ type: 'chosen', val: 'cheese' });
  await again.stop();
  await start('a3');
  expect(await propose(a1, 'decree', 'bread')).toEqual({ type: 'chosen', val: 'bread' });
});

test('a node that has lost its ledger is found out by the others', async () => {
  const { start } = inMemory();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3', { ledger: counted })]);
  expect(await propose(a1, 'law', 'olives')).toEqual({ type: 'chosen', val: 'olives' });
  await a1?.stop();
  const lost = await start('a1', { disk: memoryDisk() });
  await expect(lost.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
});
