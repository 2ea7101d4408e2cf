// @module-tag linux
import { describe, expect, it } from 'vitest';
import type { Benchmark, Variant } from '../rows/row.js';
import { runInterleaved } from '../rows/row.js';
import { type MeasuredCommand, measure } from './process.js';
import { summarize } from './summary.js';

const node = (script: string, rest: Partial<MeasuredCommand> = {}): MeasuredCommand => ({
  command: process.execPath,
  arguments: ['-e', script],
  cwd: process.cwd(),
  expectedOutput: /done/,
  ...rest,
});

describe('measuring a process', () => {
  it.runIf(process.platform === 'linux')('returns its time, output and peak memory', async () => {
    const { seconds, peakBytes, output } = await measure(
      node(
        'const buffer = Buffer.alloc(200e6, 1); setTimeout(() => console.log("done", buffer.length), 100)',
      ),
    );
    expect(seconds).toBeGreaterThan(0.1);
    expect(output).toBe('done 200000000\n');
    expect(peakBytes).toBeGreaterThan(200e6);
  });

  it('rejects unexpected output or an unexpected exit code', async () => {
    await expect(measure(node('console.log("other")'))).rejects.toThrow(/does not match \/done\/.*\nother/s);
    await expect(measure(node('console.log("done"); process.exitCode = 3'))).rejects.toThrow(
      'expected exit code 0, got 3',
    );
    const expected = await measure(node('console.log("done"); process.exitCode = 3', { exitCode: 3 }));
    expect(expected.output).toBe('done\n');
  });

  it('alternates between the two variants', async () => {
    const variant = (name: string, maxRuns?: number): Variant => ({
      name,
      command: node('console.log("done")'),
      ...(maxRuns === undefined ? {} : { maxRuns }),
    });
    const benchmark: Benchmark = {
      id: 'r',
      work: 'nothing',
      group: 'check',
      task: 't',
      subject: variant('subject'),
      baseline: variant('baseline', 1),
    };
    const order: string[] = [];
    const { runs, baselineRuns } = await runInterleaved(benchmark, 2, (name, run) =>
      order.push(`${name} ${run}`),
    );
    expect(order).toEqual(['baseline 1', 'subject 1', 'subject 2']);
    expect([runs.length, baselineRuns.length]).toEqual([2, 1]);
  });
});

it('summarizes unsorted values by median, minimum and maximum', () => {
  expect(summarize([3, 1, 2])).toEqual({ median: 2, min: 1, max: 3, runs: 3 });
  expect(summarize([4, 1, 2, 10])).toEqual({ median: 3, min: 1, max: 10, runs: 4 });
  expect(summarize([5])).toEqual({ median: 5, min: 5, max: 5, runs: 1 });
  expect(() => summarize([])).toThrow('nothing was measured');
});
