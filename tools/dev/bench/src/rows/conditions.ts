// `--conditions` against the same search without it.
import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import type { BenchContext, Benchmark } from './row.js';
import { synodCommand } from './variants.js';

const distinct = 175_642;

export function conditionsBenchmark({ root }: BenchContext): Benchmark {
  const args = ['explore', join(root, 'specs', 'MCRaftThree.tla'), '--json', '--workers', '1'];
  const states = `"distinct": ?${distinct},`;
  return {
    id: 'conditions',
    group: 'conditions',
    task: 'Raft with --conditions, one thread',
    work: `${thousands(distinct)} distinct states`,
    subject: {
      name: 'synod',
      command: synodCommand(root, [...args, '--conditions'], [states, '"undecided": ?0']),
    },
    baseline: { name: 'plain search', command: synodCommand(root, args, [states]) },
    amount: { unit: 'states', count: distinct },
    goal: { type: 'cpu', max: 5 },
  };
}
