import { expect, test } from 'vitest';
import { logGoals } from './log-command.js';
import { loadRow, outageText } from './log-table.js';
import type { LoadFigures } from './measure-load.js';
import type { LogRuns } from './run-log.js';

const runs = (name: 'synod' | 'etcd', commandsASecond: number, servers: number, outages = [0.5]): LogRuns => {
  const run = (more: number): LoadFigures => ({
    commandsASecond: commandsASecond + more,
    median: 1,
    late: 2,
    servers,
    clients: 5,
  });
  // One run in which the machine did something else, too.
  const all = [run(0), run(10), run(-400)];
  return { name, outages, loads: new Map([1, 16, 64, 256].map((clients) => [String(clients), all])) };
};

test('each number of clients has its own goal, and the processor time is one, too', () => {
  const met = (synod: LogRuns, etcd: LogRuns | undefined): unknown =>
    [1, 16, 64, 256].map((clients) => loadRow({ name: String(clients), clients }, logGoals, synod, etcd).met);
  const etcd = runs('etcd', 1000, 100);
  expect(met(runs('synod', 3000, 100), etcd)).toEqual([true, true, true, true]);
  expect(met(runs('synod', 2999, 100), etcd)).toEqual([true, true, false, false]);
  expect(met(runs('synod', 1999, 100), etcd)).toEqual([true, false, false, false]);
  expect(met(runs('synod', 899, 100), etcd)).toEqual([false, false, false, false]);
  expect(met(runs('synod', 3000, 101), etcd)).toEqual([false, false, false, false]);
  expect(met(runs('synod', 3000, 100), undefined)).toEqual(Array.from({ length: 4 }));
});

test('a row has the medians of all runs', () => {
  const work = { name: '1', clients: 1 };
  const row = loadRow(work, logGoals, runs('synod', 12_345, 80), runs('etcd', 5000, 100));
  expect(row.cells.slice(0, 4)).toEqual(['1', '12,345', '5,000', '2.47']);
});

test('the time without writes is to be under a second', () => {
  const etcd = runs('etcd', 1, 1, [1.2]);
  expect(outageText(runs('synod', 1, 1, [0.4, 0.5, 3]), etcd, logGoals)).toEqual({
    met: true,
    text: 'Without writes after the leader is killed: 0.50 s (0.40–3.00); of etcd, 1.20 s (1.20–1.20). Wanted: under 1 s, met.',
  });
  expect(outageText(runs('synod', 1, 1, [1]), undefined, logGoals).met).toBe(false);
});
