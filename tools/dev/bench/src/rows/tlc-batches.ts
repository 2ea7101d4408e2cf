import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { acceptors, multiPaxos, paxos } from '../inputs/event-streams.js';
import type { BenchContext, Benchmark, Variant } from './row.js';
import { synodCommand } from './variants.js';

const runs = 200;
const length = 40;

const workloads = [
  { spec: 'ObservedPaxos', Acceptor: acceptors, generate: multiPaxos },
  { spec: 'Paxos', Acceptor: ['a1', 'a2', 'a3', 'a4', 'a5'], generate: paxos },
];

/** Benchmarks many short runs in one command of the TLC engine, against a command for one of them. */
export function tlcBatchBenchmarks({ root, scratch }: BenchContext): readonly Benchmark[] {
  const check = (name: string, path: string): Variant => ({
    name,
    command: synodCommand(root, ['check', path, '--engine', 'tlc'], ['conforms']),
  });
  return workloads.map(({ spec, Acceptor, generate }): Benchmark => {
    const dir = join(scratch, `runs-${spec}`);
    const prepare = (): void => {
      mkdirSync(dir, { recursive: true });
      const random = randomNumbers(1);
      for (let run = 0; run < runs; run++) {
        const events = generate((bound) => Math.floor(random() * bound));
        const lines = [
          { trace: 1, spec, constants: { Acceptor } },
          ...Array.from({ length }, (): unknown => events.next().value),
        ];
        writeFileSync(join(dir, `${run}.ndjson`), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
      }
    };
    return {
      id: `tlc-${spec}`,
      group: 'validate',
      task: `tlc-${spec}: ${runs} runs of ${length} events`,
      work: `${Acceptor.length} acceptors`,
      prepare,
      subject: check('all runs', dir),
      baseline: check('one run', join(dir, '0.ndjson')),
      amount: { unit: 'events', count: runs * length },
      goal: { type: 'cpu', max: runs / 10 },
    };
  });
}
