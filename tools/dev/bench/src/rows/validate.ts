import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { writeBankSpec, writeBankTrace } from '../inputs/bank-trace.js';
import type { BenchContext, Benchmark, Variant } from './row.js';
import { synodCommand } from './variants.js';

/** Benchmarks the validation of short traces in which every event leads to a new state. */
export function validateBenchmarks({ root, scratch }: BenchContext): readonly Benchmark[] {
  const spec = writeBankSpec(scratch);
  return [100, 5000].map((events): Benchmark => {
    const file = join(scratch, `bank-${events}.ndjson`);
    writeBankTrace(file, events);
    const validation = (engine: string): Variant => ({
      name: `--engine ${engine}`,
      command: synodCommand(
        root,
        ['validate', file, '--spec', spec, '--engine', engine, '--json'],
        ['"verdict": ?"conforms"', `"matched": ?${events},`],
      ),
    });
    return {
      id: `validate-${events}`,
      group: 'validate',
      task: `${thousands(events)} events`,
      work: `${thousands(events + 1)} distinct states`,
      subject: validation('spec'),
      baseline: validation('tlc'),
      amount: { unit: 'events', count: events },
    };
  });
}
