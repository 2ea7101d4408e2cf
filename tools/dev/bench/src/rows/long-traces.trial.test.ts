import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { measure } from '../measure/process.js';
import { concurrentBenchmarks } from './concurrent-runs.js';
import { longTraceBenchmarks } from './long-traces.js';
import { lengthBenchmarks } from './paired-traces.js';
import { raftKitBenchmarks } from './raft-kit.js';
import { type Benchmark, summarizeBenchmark } from './row.js';

const scratch = mkdtempSync(join(tmpdir(), 'synod-bench-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const bench = { root: resolve(import.meta.dirname, '../../../../..'), scratch, tlc: { jar: '', java: '' } };
const rows = [
  ...longTraceBenchmarks({ ...bench, scale: 0.0005 }),
  ...concurrentBenchmarks({ ...bench, scale: 0.002 }),
  ...raftKitBenchmarks({ ...bench, scale: 0.01 }),
];

const paired = lengthBenchmarks({ ...bench, releaseDir: bench.root });

it.each([
  ...rows.filter(({ id }) => /long|bad|module/.test(id)),
  ...paired.filter(({ id }) => id.endsWith('1000-bad')),
])('$id gets its verdict', async ({ prepare, subject }) => {
  prepare?.();
  const { cpuSeconds = 1 } = await measure(subject.command);
  expect(cpuSeconds).toBeGreaterThan(0);
});

it.each([
  ['bank-bad', 5, 100e6, true],
  ['bank-bad', 6, 100e6, false],
  ['bank-bad', 5, 300e6, false],
  ['store10000-long', 15, 100e6, true],
  ['store10000-long', 16, 100e6, false],
  ['bank-huge', 50, 100e6, true],
  ['bank-huge', 50, 120e6, false],
  ['oplog-long', 1, 100e6, undefined],
])('%s with %d CPU seconds and %d bytes meets its goal: %s', (name, cpu, bytes, met) => {
  const row = (wanted: string) => rows.find(({ id }) => id === wanted) as Benchmark;
  const parsing = { seconds: 1, cpuSeconds: 1, peakBytes: 100e6, output: '' };
  const bank = summarizeBenchmark(row('bank-long'), [{ ...parsing, cpuSeconds: 5 }], [parsing]);
  const run = { ...parsing, cpuSeconds: cpu, peakBytes: bytes };
  expect(summarizeBenchmark(row(name), [run], [parsing], [bank]).met).toBe(met);
});

it.each([
  [1, 100e6, true],
  [1.2, 100e6, false],
  [1, 120e6, false],
])('a trace with %d times the CPU of a longer one and %d bytes meets its goal: %s', (cpu, bytes, met) => {
  const row = (wanted: string) => paired.find(({ id }) => id === wanted) as Benchmark;
  const run = { seconds: 1, cpuSeconds: 1, peakBytes: 100e6, output: '' };
  const release = [{ ...run, cpuSeconds: 10 }];
  const longer = summarizeBenchmark(row('ids-12000'), [run], release);
  const shorter = [{ ...run, cpuSeconds: cpu, peakBytes: bytes }];
  expect(summarizeBenchmark(row('ids-9000'), shorter, release, [longer]).met).toBe(met);
});
