import { describe, expect, it } from 'vitest';
import type { Measurement } from '../measure/process.js';
import type { Benchmark, Goal, Variant } from './row.js';
import { summarizeBenchmark } from './row.js';

const variant = (name: string): Variant => ({
  name,
  command: { command: name, arguments: [], cwd: '.', expectedOutput: /./ },
});
const runs = (...seconds: readonly number[]): Measurement[] =>
  seconds.map((duration) => ({ seconds: duration, peakBytes: duration * 1000, output: '' }));
const benchmark = (goal?: Goal): Benchmark => ({
  id: 'benchmark',
  work: 'some states',
  group: 'explore',
  task: 'example',
  subject: variant('synod'),
  baseline: variant('TLC'),
  amount: { unit: 'states', count: 100 },
  ...(goal === undefined ? {} : { goal }),
});
const met = (goal: Goal): boolean | undefined =>
  summarizeBenchmark(benchmark(goal), runs(2, 1, 3), runs(20, 10)).met;

describe('summarizeBenchmark', () => {
  it('compares medians and keeps the highest peak memory', () => {
    const { ratio, subject, baseline, met } = summarizeBenchmark(benchmark(), runs(2, 1, 3), runs(20, 10));
    expect([ratio, subject.seconds.median, baseline?.seconds.median]).toEqual([7.5, 2, 15]);
    expect([subject.peakBytes, met]).toEqual([3000, undefined]);
  });

  it('checks each kind of goal', () => {
    expect(met({ type: 'speedup', min: 7.5 })).toBe(true);
    expect(met({ type: 'speedup', min: 7.6 })).toBe(false);
    expect(met({ type: 'speedup', min: 1, maxPeakBytes: 3001 })).toBe(true);
    expect(met({ type: 'speedup', min: 1, maxPeakBytes: 3000 })).toBe(false);
    const unmeasured = runs(2).map((run) => ({ ...run, peakBytes: undefined }));
    const bounded = benchmark({ type: 'speedup', min: 1, maxPeakBytes: 3000 });
    expect(summarizeBenchmark(bounded, unmeasured, runs(20)).met).toBe(false);
    expect(met({ type: 'slowdown', max: 0.14 })).toBe(true);
    expect(met({ type: 'slowdown', max: 0.13 })).toBe(false);
    expect(met({ type: 'duration', maxSeconds: 2.1 })).toBe(true);
    expect(met({ type: 'duration', maxSeconds: 2 })).toBe(false);
    expect(met({ type: 'throughput', min: 50 })).toBe(true);
    expect(met({ type: 'throughput', min: 51 })).toBe(false);
  });
});
