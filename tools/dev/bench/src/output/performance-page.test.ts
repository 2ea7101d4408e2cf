import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { TargetResults } from '../cluster/measure-targets.js';
import { etcdApiRow, eventTable, loadHeadings, loadRow, outageSentence } from '../cluster/table.js';
import { summarizeBenchmark } from '../rows/row.js';
import { serviceGoals } from '../services/command.js';
import { failoverRows } from '../services/failover.js';
import { snapshotTable } from '../services/snapshot.js';
import { markdownTable, resultMarkdown, resultTable } from './tables.js';

/** Masks the measurements, which change with every run of the benchmarks. A single run has no range. */
const layoutOf = (text: string): readonly string[] =>
  text
    .replaceAll(/\d+(?:[,.]\d+)*/g, '#')
    .replaceAll(' (#–#)', '')
    .split('\n');

const page = layoutOf(
  readFileSync(new URL('../../../../../tools/dev/bench/results.md', import.meta.url), 'utf8'),
);

const linesNotInPage = (markdown: string): readonly string[] =>
  layoutOf(markdown).filter((line) => !page.includes(line));

test('writes the checker table in the layout of tools/dev/bench/results.md, and shows goals only in the terminal', () => {
  const command = { command: 'node', arguments: [], cwd: '.', expectedOutput: /./ };
  const runs = [1, 2].map((seconds) => ({ seconds, peakBytes: 1e8, output: '' }));
  const benchmark = {
    id: 'small-unchecked',
    group: 'explore',
    task: '3 ballots, no properties',
    work: '100 distinct states',
    subject: { name: 'synod', command },
    baseline: { name: 'TLC', command },
    amount: { unit: 'states', count: 100 },
    goal: { type: 'speedup', min: 15 },
  } as const;
  const results = [summarizeBenchmark(benchmark, runs, runs)];
  expect(linesNotInPage(resultMarkdown(results))).toEqual([]);
  expect(resultTable(results)).toMatch(/1\.00 +15 times faster +NOT MET$/);
});

test('writes the cluster results in the layout of tools/dev/bench/results.md', () => {
  const workload = { name: '16, put', clients: 16 };
  const target = (name: TargetResults['name']): TargetResults => ({
    name,
    outageSeconds: [0.5],
    loads: new Map([
      [workload.name, [{ opsPerSecond: 100, p50Ms: 1, p99Ms: 2, serverCpuUs: 9, clientCpuUs: 5 }]],
    ]),
  });
  const [synod, etcd, viaEtcdApi] = [target('synod'), target('etcd'), target('synod-etcd')];
  const rows = [loadRow(workload, serviceGoals, synod, etcd), etcdApiRow(workload, viaEtcdApi, etcd)];
  const latencies = { get: 1, put: 2, stall: 3, stallCpu: 4, clientStall: 5 };
  const sections = [
    markdownTable(
      ['Clients, operation', ...loadHeadings],
      rows.map(({ cells }) => cells),
    ),
    outageSentence(synod, etcd),
    eventTable([etcd, viaEtcdApi, synod], failoverRows({ stopped: [30], paused: [1200] })),
    snapshotTable({ keys: 1000, seconds: 2, before: latencies, during: latencies }),
  ];
  expect(sections.flatMap(linesNotInPage)).toEqual([]);
});
