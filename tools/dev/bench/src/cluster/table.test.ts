import { expect, test } from 'vitest';
import { logGoals } from '../log/command.js';
import type { LoadStats } from './measure-load.js';
import type { TargetResults } from './measure-targets.js';
import { loadRow, outageResult } from './table.js';

const runs = (
  name: 'synod' | 'etcd',
  opsPerSecond: number,
  serverCpuUs: number,
  outageSeconds = [0.5],
): TargetResults => {
  const run = (offset: number): LoadStats => ({
    opsPerSecond: opsPerSecond + offset,
    p50Ms: 1,
    p99Ms: 2,
    serverCpuUs,
    clientCpuUs: 5,
  });
  // One run is an outlier, as on a busy machine.
  const all = [run(0), run(10), run(-400)];
  return { name, outageSeconds, loads: new Map([1, 16, 64, 256].map((clients) => [String(clients), all])) };
};

test('applies the throughput goal for each client count, and the CPU goal', () => {
  const met = (synod: TargetResults, etcd: TargetResults | undefined): unknown =>
    [1, 16, 64, 256].map((clients) => loadRow({ name: String(clients), clients }, logGoals, synod, etcd).met);
  const etcd = runs('etcd', 1000, 100);
  expect(met(runs('synod', 3000, 100), etcd)).toEqual([true, true, true, true]);
  expect(met(runs('synod', 2999, 100), etcd)).toEqual([true, true, false, false]);
  expect(met(runs('synod', 1999, 100), etcd)).toEqual([true, false, false, false]);
  expect(met(runs('synod', 899, 100), etcd)).toEqual([false, false, false, false]);
  expect(met(runs('synod', 3000, 101), etcd)).toEqual([false, false, false, false]);
  expect(met(runs('synod', 3000, 100), undefined)).toEqual(Array.from({ length: 4 }));
});

test('reports the medians of all runs', () => {
  const workload = { name: '1', clients: 1 };
  const row = loadRow(workload, logGoals, runs('synod', 12_345, 80), runs('etcd', 5000, 100));
  expect(row.cells.slice(0, 4)).toEqual(['1', '12,345', '5,000', '2.47']);
});

test('requires a failover time below one second', () => {
  const etcd = runs('etcd', 1, 1, [1.2]);
  expect(outageResult(runs('synod', 1, 1, [0.4, 0.5, 3]), etcd, logGoals)).toEqual({
    met: true,
    text: 'Failover time: 0.50 s (0.40–3.00) for Synod, and 1.20 s (1.20–1.20) for etcd. Goal: under 1 s, met.',
  });
  expect(outageResult(runs('synod', 1, 1, [1]), undefined, logGoals).met).toBe(false);
});
