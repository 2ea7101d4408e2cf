import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { type Cluster, clusterOf } from '@synod/roles';
import { traceHeader } from '@synod/roles/internal';
import {
  fileTraces,
  type LedgerEntry,
  memoryNetwork,
  type NodeOptions,
  startNode,
  type Transport,
} from '@synod/runtime';
import { allFaults, productionProtocol, simulate, traceOf } from '@synod/simulator';
import { writeFiles } from '@synod/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { synod } from '../synod.js';

const acceptors = ['a1', 'a2', 'a3'];
const tiny = clusterOf(acceptors, { proposers: ['p0', 'p1'], learners: ['p0', 'p1'], lastBallot: 1 });
const tooSmall: Cluster = { ...tiny, quorums: { type: 'explicit', quorums: acceptors.map((id) => [id]) } };
const values = ['v1', 'v2'];
const engines = ['spec', 'graph'];

async function validate(traces: readonly string[], ...options: readonly string[]) {
  const dir = writeFiles(Object.fromEntries(traces.map((text, i) => [`${i}.ndjson`, text])));
  const result = await synod(['validate', dir, '--model', 'MCPaxosTiny', ...options]);
  return { ...result, diverging: result.stdout.match(/ diverges$/gm)?.length ?? 0 };
}

describe('simulated runs with loss, duplication and restarts', () => {
  const runs = (cluster: Cluster, order: 'clock' | 'causal', length = 20): readonly string[] =>
    Array.from({ length }, (_, seed) => {
      const protocol = { ...productionProtocol, node: (id: string) => productionProtocol.node(id, cluster) };
      const run = simulate(seed, { cluster: tiny, values, faults: allFaults, protocol });
      return `${traceOf({ ...run, header: traceHeader(tiny, values) }, { order }).join('\n')}\n`;
    });

  it.each(engines)('conform as "causal" on the %s engine', async (engine) => {
    expect(await validate(runs(tiny, 'causal'), '--engine', engine)).toMatchObject({ status: 0 });
  });

  it('do not depend on the order as "clock"', async () => {
    expect(await validate(runs(tiny, 'clock'), '--deny', 'order-dependent')).toMatchObject({ status: 0 });
  });

  it.each(engines)('diverge with a quorum that is one too small on the %s engine', async (engine) => {
    // The other runs end before a proposer has its quorum.
    const proposing = runs(tooSmall, 'causal', 7).filter((trace) => trace.includes('Phase2a'));
    expect(proposing).toHaveLength(5);
    expect(await validate(proposing, '--engine', engine)).toMatchObject({ status: 1, diverging: 5 });
  });
});

/** Real nodes with trace files. No timer fires, and the test delivers the messages. */
async function startNodes(cluster: Cluster, overrides: Readonly<Record<string, Partial<NodeOptions>>> = {}) {
  const dir = writeFiles({});
  const deliveries: (() => void)[] = [];
  const transports = new Map<string, Transport>();
  const wals = new Map<string, LedgerEntry[]>();
  const start = async (id: string, options: Partial<NodeOptions> = {}) => {
    const wal = wals.get(id) ?? [];
    const transport = memoryNetwork([id]).transport(id);
    transport.send = (to, envelope) =>
      void deliveries.push(() => transports.get(to)?.onReceive(id, envelope));
    wals.set(id, wal);
    transports.set(id, transport);
    const node = await startNode({
      id,
      cluster,
      transport,
      ledger: {
        entries: [...wal],
        append: (entry) => void wal.push(entry),
        async sync() {},
        async close() {},
      },
      traces: fileTraces(dir, id, tiny),
      timers: { after: () => () => {} },
      random: () => 0,
      ...options,
    });
    node.stopped.catch(() => {});
    onTestFinished(() => node.stop().catch(() => {}));
    return node;
  };
  for (const id of acceptors) await start(id, overrides[id]);
  const proposer = await start('p0', overrides['p0']);
  return {
    start,
    async decide(...instances: readonly string[]): Promise<void> {
      const answers = instances.map((instance) => proposer.ask({ type: 'propose', instance, value: 'v1' }));
      for (await setImmediate(); deliveries.length > 0; await setImmediate())
        for (const deliver of deliveries.splice(0)) deliver();
      await Promise.all(answers);
    },
    traces: (order = 'causal'): readonly string[] =>
      readdirSync(join(dir, 'law')).map((name) =>
        readFileSync(join(dir, 'law', name), 'utf8').replace('"order":"clock"', `"order":"${order}"`),
      ),
  };
}

describe('real nodes', () => {
  it.each(engines)('conform as "causal" on the %s engine', async (engine) => {
    const nodes = await startNodes(tiny);
    await nodes.decide('law');
    expect(await validate(nodes.traces(), '--together', '--engine', engine)).toMatchObject({ status: 0 });
  });

  it.each(engines)('diverge with a quorum that is one too small on the %s engine', async (engine) => {
    const nodes = await startNodes(tooSmall);
    await nodes.decide('law');
    const options = ['--together', '--engine', engine];
    const causal = await validate(nodes.traces(), ...options);
    expect(causal).toMatchObject({ status: 1, stdout: expect.stringContaining('not allow Phase2a') });
    expect(await validate(nodes.traces('clock'), ...options)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('order-dependent'),
    });
  });

  it.each([
    ['Phase1b', 1],
    ['Phase2b', 2],
  ])('keep the clock of a %s that a crash left only in the WAL', async (action, fatalSync) => {
    let syncs = 0;
    const reached = (point: string): void => {
      if (point === 'ledger' && ++syncs === fatalSync) throw new Error('crash');
    };
    const nodes = await startNodes(tiny, { a1: { reached } });
    await nodes.decide('law');
    const step = `"action":"${action}","params":{"a":"a1"}`;
    expect(nodes.traces().join('')).not.toContain(step);
    await nodes.start('a1');
    expect(nodes.traces().join('')).toContain(step);
    expect(nodes.traces()).toHaveLength(4);
    expect(await validate(nodes.traces(), '--together')).toMatchObject({ status: 0 });
  });

  it('keep a received clock while its trace is closed', async () => {
    const nodes = await startNodes(tiny, { a1: { limits: { openTraces: 1 } } });
    await nodes.decide('law', 'bill');
    expect(await validate(nodes.traces(), '--together')).toMatchObject({ status: 0 });
  });
});
