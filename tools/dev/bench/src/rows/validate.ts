import { join } from 'node:path';
import { thousands } from '@synod/tla';
import { writeBankSpec, writeBankTrace } from '../inputs/bank-trace.js';
import type { BenchContext, Benchmark, Variant } from './row.js';
import { scriptVariant, synodCommand } from './variants.js';

/** Benchmarks the validation of traces in which every event leads to a new state. */
export function validateBenchmarks({ root, scratch }: BenchContext): readonly Benchmark[] {
  const spec = writeBankSpec(scratch);
  return [100, 5000, 100_000].map((events): Benchmark => {
    const file = join(scratch, `bank-${events}.ndjson`);
    writeBankTrace(file, events);
    const validation = (engine: string): Variant => ({
      name: `--engine ${engine}`,
      command: synodCommand(
        root,
        ['validate', file, '--spec', spec, '--engine', engine, '--strict', '--json'],
        ['"verdict": ?"conforms"', `"matched": ?${events},`],
      ),
    });
    const parsing = scriptVariant('JSON.parse of the lines', 'parse-json-lines', [file], /^\d+ lines/m);
    return {
      id: `validate-${events}`,
      group: 'validate',
      task: `${thousands(events)} events`,
      work: `${thousands(events + 1)} distinct states`,
      subject: validation('spec'),
      baseline: events <= 5000 ? validation('tlc') : parsing,
      amount: { unit: 'events', count: events },
    };
  });
}
