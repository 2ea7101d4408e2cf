// `assertEquivalent` against TLC, which checks only the model.
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import type { BenchContext, Benchmark } from './row.js';
import { scriptVariant, tlcVariant } from './variants.js';

const participants = ['p1', 'p2', 'p3', 'p4', 'p5', 'p6'];
const counts = { distinct: 121_810, generated: 533_077 };

const cfg = `CONSTANT Participant = {${participants.join(', ')}}
SPECIFICATION Spec
INVARIANTS TypeOK Consistent Unanimous
CHECK_DEADLOCK FALSE
`;

export function reducerBenchmark(bench: BenchContext): Benchmark {
  const dir = join(bench.scratch, 'reducer');
  const file = join(dir, 'TwoPhase.tla');
  mkdirSync(dir);
  copyFileSync(join(bench.root, 'examples/two-phase-commit/TwoPhase.tla'), file);
  writeFileSync(join(dir, 'TwoPhase.cfg'), cfg);
  const expected = new RegExp(`^${counts.distinct} states, ${counts.distinct} of the program`, 'm');
  return {
    id: 'reducer',
    group: 'reducer',
    task: 'Two-phase commit, 3 invariants',
    work: `${thousands(counts.distinct)} distinct states`,
    subject: scriptVariant('assertEquivalent', 'two-phase-reducer', [file, ...participants], expected),
    baseline: tlcVariant(bench, { dir, module: 'TwoPhase' }, counts),
    amount: { unit: 'states', count: counts.distinct },
    goal: { type: 'speedup', min: 1 },
  };
}
