import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterOf, type NodeId } from '@synod/roles';
import { encodeEntry, encodeLedgerHeader } from '@synod/roles/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { NodeLogLine } from '../../src/node/logger.js';
import { type RunningNode, startNode } from '../../src/node/start.js';
import { memoryDisk } from '../../src/storage/memory-disk.js';
import { openLedger } from '../../src/storage/open-ledger.js';
import { memoryNetwork } from '../../src/transport/memory-network.js';
import { tcpTransport } from '../../src/transport/tcp/transport.js';
import { unboundAddresses } from '../transport/nodes.js';

const ids = ['a1', 'a2', 'a3'];
const cluster = clusterOf(ids, {
  timing: { retry: 20, tries: 3, backoff: { least: 5, most: 50 } },
});

interface Fixture {
  readonly dir: (id: NodeId) => string;
  readonly running: Map<NodeId, RunningNode>;
  readonly log: NodeLogLine[];
  readonly start: (...nodes: readonly NodeId[]) => Promise<void>;
  readonly stop: (...nodes: readonly NodeId[]) => Promise<void>;
  readonly propose: (node: NodeId, value: string, instance?: string) => Promise<unknown>;
}

/** Nodes over TCP, each with a real data directory. */
async function setup(): Promise<Fixture> {
  const root = await mkdtemp(join(tmpdir(), 'synod-lost-ledger-'));
  const addresses = unboundAddresses(ids);
  const running = new Map<NodeId, RunningNode>();
  const log: NodeLogLine[] = [];
  const dir = (id: NodeId): string => join(root, id);
  const stop = async (...nodes: readonly NodeId[]): Promise<void> => {
    await Promise.all(
      nodes.map(async (id) =>
        running
          .get(id)
          ?.stop()
          .catch(() => {}),
      ),
    );
  };
  onTestFinished(async () => {
    await stop(...ids);
    await rm(root, { recursive: true });
  });
  return {
    dir,
    running,
    log,
    stop,
    async start(...nodes) {
      for (const id of nodes) {
        const ledger = await openLedger(dir(id), { cluster: cluster.name, node: id });
        const limits = { backoff: { least: 1, most: 20 } };
        const transport = tcpTransport({ id, cluster, addresses, limits });
        const node = await startNode({ id, cluster, ledger, transport, log: (line) => log.push(line) });
        addresses[id] = transport.address;
        running.set(id, node);
      }
    },
    async propose(node, value, instance = 'law') {
      return running.get(node)?.ask({ type: 'propose', instance, value });
    },
  };
}

const oldValueChosen = { type: 'chosen', val: 'OLD' };

describe('an acceptor whose data directory was emptied', () => {
  it.each([[['a2', 'a3']], [['a3', 'a2']], [['a2', 'a1']], [['a3', 'a1', 'a2']]])(
    'never votes again, with the start order %j',
    async (order) => {
      const { start, stop, propose, dir, running } = await setup();
      await start(...ids);
      expect(await propose('a1', 'FIRST', 'bill')).toMatchObject({ val: 'FIRST' });
      await stop('a3');
      expect(await propose('a1', 'OLD')).toEqual(oldValueChosen);
      await stop('a1', 'a2');
      await rm(dir('a2'), { recursive: true });
      await start(...order);
      // If a2 participated, it could report that nothing was chosen and help choose another value.
      const intact = order.find((id) => id !== 'a2') as string;
      const response = running.get(intact)?.ask({ type: 'query', instance: 'law' });
      const answer = propose(intact, 'NEW');
      await expect(running.get('a2')?.stopped).rejects.toMatchObject({
        code: 'lost-ledger',
        message: expect.stringMatching(
          /^a2 has lost its write-ahead log: a[13] has recorded a different WAL identity .* Restore a2's/,
        ),
      });
      if (!order.includes('a1')) await start('a1');
      if (!order.includes('a3')) await start('a3');
      expect(await Promise.all([response, answer])).toEqual([oldValueChosen, oldValueChosen]);
    },
  );

  it('participates again when its original directory is restored', async () => {
    const { start, stop, propose, dir, running } = await setup();
    await start(...ids);
    expect(await propose('a1', 'OLD')).toEqual(oldValueChosen);
    await stop('a2');
    await cp(dir('a2'), dir('mounted'), { recursive: true });
    await rm(dir('a2'), { recursive: true });
    await start('a2');
    await expect(running.get('a2')?.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
    await rm(dir('a2'), { recursive: true });
    await cp(dir('mounted'), dir('a2'), { recursive: true });
    await start('a2');
    await stop('a3');
    expect(await propose('a2', 'NEW', 'bill')).toMatchObject({ val: 'NEW' });
  });

  it('is detected by its WAL position if a stale copy is restored', async () => {
    const { start, stop, propose, dir, running } = await setup();
    await start(...ids);
    await propose('a2', 'A', 'bill');
    await stop('a2');
    await cp(dir('a2'), dir('copy'), { recursive: true });
    await start('a2');
    expect(await propose('a2', 'OLD')).toEqual(oldValueChosen);
    // Restart all nodes, so that none has the value in memory.
    await stop(...ids);
    await rm(dir('a2'), { recursive: true });
    await cp(dir('copy'), dir('a2'), { recursive: true });
    await start('a1', 'a2');
    await expect(running.get('a2')?.stopped).rejects.toMatchObject({
      code: 'old-ledger',
      message: expect.stringMatching(
        /^a2's write-ahead log is a stale copy: it ends at record \d+, but a1 has seen record \d+/,
      ),
    });
  });
});

describe('a new cluster', () => {
  it('chooses nothing until all acceptors have completed the handshake, and reports which one is missing', async () => {
    const { start, stop, propose, running, log } = await setup();
    await start('a1', 'a2');
    const answer = propose('a1', 'OLD');
    await expect
      .poll(() => running.get('a1')?.ask({ type: 'status' }), { timeout: 60_000 })
      .toMatchObject({ status: { waitsFor: 'a3', waiting: 1 } });
    const warning = /^a1 is waiting for a3: .* initial handshake/;
    await expect
      .poll(() => log.some(({ message = '' }) => warning.test(message)), { timeout: 60_000 })
      .toBe(true);
    await start('a3');
    expect(await answer).toEqual(oldValueChosen);
    // From now on a majority is enough, in any start order.
    await stop(...ids);
    await start('a3', 'a1');
    expect(await propose('a3', 'B', 'bill')).toMatchObject({ val: 'B' });
  });
});

describe('nodes whose WALs predate WAL identities', () => {
  const ledger = (id: NodeId): Uint8Array =>
    Buffer.concat([
      encodeLedgerHeader('synod', id),
      encodeEntry({ instance: 'law', record: { type: 'vote', bal: 3, val: 'OLD' } }),
    ]);

  it('participate immediately, but a node with no WAL does not', async () => {
    const disk = memoryDisk({ files: ['a1', 'a2'].map((id) => [join(id, 'ledger'), ledger(id)]) });
    const network = memoryNetwork(ids);
    const start = async (id: NodeId): Promise<RunningNode> => {
      const opened = await openLedger(id, { cluster: 'synod', node: id, disk });
      return startNode({ id, cluster, ledger: opened, transport: network.transport(id) });
    };
    const nodes = await Promise.all(['a1', 'a2'].map(start));
    expect(await network.client('a1').propose('law', 'NEW')).toEqual(oldValueChosen);
    const lost = await start('a3');
    await expect(lost.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
    for (const node of nodes) await node.stop();
  });
});
