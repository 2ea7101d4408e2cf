import { expect, test } from 'vitest';
import type { LoadStats } from '../cluster/measure-load.js';
import { etcdApiRow, loadRow } from '../cluster/table.js';
import { serviceGoals } from './command.js';
import { failoverText, maxLatencyAt } from './failover.js';
import { maxLatenciesBetween, snapshotText } from './snapshot.js';

test('has separate goals for puts, gets and latency during a snapshot', () => {
  const runs = (opsPerSecond: number): readonly LoadStats[] => [
    { opsPerSecond, p50Ms: 1, p99Ms: 2, serverCpuUs: 9, clientCpuUs: 5 },
  ];
  const isMet = (operation: 'put' | 'get', clients: number, throughput: number): unknown => {
    const resultsOf = (name: 'synod' | 'etcd', count: number) =>
      ({ name, outageSeconds: [], loads: new Map([['x', runs(count)]]) }) as const;
    return loadRow(
      { name: 'x', clients, operation },
      serviceGoals,
      resultsOf('synod', throughput),
      resultsOf('etcd', 100),
    ).met;
  };
  expect([isMet('put', 1, 80), isMet('put', 1, 79)]).toEqual([true, false]);
  expect([isMet('put', 16, 150), isMet('put', 16, 149)]).toEqual([true, false]);
  expect([isMet('put', 256, 200), isMet('put', 64, 199)]).toEqual([true, false]);
  expect([isMet('get', 1, 200), isMet('get', 256, 199)]).toEqual([true, false]);
  const before = { get: 30, put: 40, stall: 60, stallCpu: 60, clientStall: 70 };
  const met = (during: Partial<typeof before>): boolean =>
    snapshotText({ keys: 1000, seconds: 2, before, during: { ...before, ...during } }).met;
  expect([met({ get: 50, put: 50 }), met({ get: 51 }), met({ put: 51 })]).toEqual([true, false, false]);
});

test('requires etcd-level throughput through the etcd API with 16 or more clients, at any CPU cost', () => {
  const resultsOf = (opsPerSecond: number, serverCpuUs: number) => {
    const loads = new Map([['x', [{ opsPerSecond, p50Ms: 1, p99Ms: 2, serverCpuUs, clientCpuUs: 5 }]]]);
    return { name: 'etcd', outageSeconds: [], loads } as const;
  };
  const row = (clients: number, throughput: number) =>
    etcdApiRow({ name: 'x', clients }, resultsOf(throughput, 20), resultsOf(100, 10));
  expect([row(16, 100).met, row(16, 99).met, row(1, 50).met]).toEqual([true, false, undefined]);
  expect(row(16, 100).cells.slice(0, 4)).toEqual(['x, etcd v3 API', '100', '100', '1.00']);
  expect(row(16, 100).goal).toBe('ratio ≥ 1');
});

test('reports stalls and their CPU time separately, within the time window', () => {
  const sample = (kind: string, startedAt: number, durationMs: number, cpuMs = 0) =>
    ({ kind, startedAt, durationMs, cpuMs }) as const;
  const requests = [sample('get', 1, 5), sample('get', 9, 99), sample('put', 2, 7), sample('stall', 3, 8, 8)];
  const stalls = [sample('stall', 1, 40, 2), sample('stall', 2, 12, 9), sample('stall', 9, 99, 99)];
  expect(maxLatenciesBetween(requests, stalls, 1, 9)).toEqual({
    get: 5,
    put: 7,
    stall: 40,
    stallCpu: 9,
    clientStall: 8,
  });
});

test('counts writes that were pending when the leader stopped, or started soon after', () => {
  const sample = (startedAt: number, acknowledgedAt: number) => ({ startedAt, acknowledgedAt });
  const writes = [sample(0, 999), sample(990, 1020), sample(1400, 1440), sample(1500, 1999)];
  expect(maxLatencyAt(1000, writes)).toBe(40);
  expect(failoverText({ stopped: [20, 40, 300], paused: [600] })).toEqual({
    met: true,
    text: 'Slowest write: 40 ms (20–300) during a graceful leader shutdown, and 600 ms (600–600) during a leader pause. Goal: under 100 ms and under 1000 ms, met.',
  });
  expect(failoverText({ stopped: [100], paused: [600] }).met).toBe(false);
  expect(failoverText({ stopped: [99], paused: [1000] }).met).toBe(false);
});
