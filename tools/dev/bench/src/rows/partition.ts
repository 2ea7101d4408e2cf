import { join } from 'node:path';
import { writeOrderLog, writeOrderMapping, writeOrderSpec } from '../inputs/order-log.js';
import type { BenchContext, Benchmark, Variant } from './row.js';
import { synodCommand } from './variants.js';

const events = 1_000_000;

/** Benchmarks a log of many instances against the same number of events in one instance. */
export async function partitionBenchmarks({ root, scratch }: BenchContext): Promise<readonly Benchmark[]> {
  const spec = await writeOrderSpec(scratch);
  const logOf = (orders: number): string => join(scratch, `orders-${orders}.log`);
  for (const orders of [1, 100_000]) writeOrderLog(logOf(orders), events, orders);
  const variant = async (
    name: string,
    orders: number,
    partitionBy: boolean,
    final: boolean,
  ): Promise<Variant> => {
    const map = join(scratch, `orders-${partitionBy}-${final}.json`);
    await writeOrderMapping(map, { partitionBy, final });
    const args = ['validate', logOf(orders), '--map', map, '--spec', spec, '--json'];
    const expected = [
      '"verdict": ?"conforms"',
      `"matched": ?${events},`,
      ...(partitionBy ? [`"total": ?${orders},`] : []),
    ];
    return { name, command: synodCommand(root, args, expected) };
  };
  const common = {
    group: 'partition',
    work: '1,000,000 changes among under 100 distinct states',
    amount: { unit: 'events', count: events },
    goal: { type: 'slowdown', max: 2 },
  } as const;
  return [
    {
      ...common,
      id: 'partition-final',
      task: '1,000,000 events, 1,000 instances open at a time',
      subject: await variant('100,000 instances', 100_000, true, true),
      baseline: await variant('one instance', 1, true, true),
    },
    {
      ...common,
      id: 'partition-open',
      task: '1,000,000 events, no "final" rule',
      subject: await variant('100,000 instances', 100_000, true, false),
      baseline: await variant('one run, without "partitionBy"', 1, false, false),
    },
  ];
}
