// `synod history` with timeouts, against the same workload without them, and against Porcupine.
import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { buildGoProgram } from '../cluster/go-program.js';
import { type RegisterWorkload, writeRegisterHistory } from '../inputs/register-history.js';
import { logProgress } from '../output/progress.js';
import type { BenchContext, Benchmark, Variant } from './row.js';
import { synodCommand } from './variants.js';

const lost = 0.02;

export function historyBenchmarks({ root, scratch }: BenchContext): readonly Benchmark[] {
  const file = join(scratch, 'timeouts.ndjson');
  const twinFile = join(scratch, 'no-timeouts.ndjson');
  const row = (id: string, workload: RegisterWorkload): Benchmark => {
    const { operations, hasCas = false, hasPhantom = false } = workload;
    const verdict = hasPhantom ? 'read.* -1 cannot be linearized' : ': linearizable';
    const variant = (name: string, history: string): Variant => ({
      name,
      command: {
        ...synodCommand(root, ['history', history, '--timeout', '600'], [verdict]),
        exitCode: hasPhantom ? 1 : 0,
      },
    });
    return {
      id: `history-${id}-${operations}`,
      group: 'history',
      task: `${thousands(operations)} operations${hasPhantom ? ', then a read of a value that nobody wrote' : ''}`,
      work: hasCas ? 'reads, writes and compare-and-sets of 5 values' : 'reads and writes of new values',
      prepare() {
        writeRegisterHistory(file, workload);
        writeRegisterHistory(twinFile, { ...workload, lost: 0 });
      },
      subject: variant('synod', file),
      baseline: variant('no timeouts', twinFile),
      ...(!hasPhantom && { goal: { type: 'cpu', max: 2 } }),
    };
  };
  const lengths = [20_000, 200_000];
  const porcupine = porcupineVariant(file);
  const againstPorcupine = (operations: number): readonly Benchmark[] => {
    if (porcupine === undefined) return [];
    const { goal: _, ...common } = row('porcupine', { operations, lost });
    const goal = { type: 'cpu', max: 0.5 } as const;
    return [{ ...common, baseline: porcupine, ...(operations === 200_000 && { goal }) }];
  };
  return [
    ...lengths.map((operations) => row('writes', { operations, lost })),
    ...lengths.map((operations) => row('cas', { operations, lost, hasCas: true })),
    row('phantom', { operations: 2000, lost, hasCas: true, hasPhantom: true }),
    ...lengths.flatMap(againstPorcupine),
  ];
}

function porcupineVariant(file: string): Variant | undefined {
  try {
    const command = buildGoProgram('porcupine', logProgress);
    const expectedOutput = /^linearizable: true/;
    return {
      name: 'Porcupine',
      command: { command, arguments: [file], cwd: '.', expectedOutput },
      maxRuns: 1,
    };
  } catch (error) {
    logProgress(`skipping Porcupine: ${(error as Error).message}`);
    return undefined;
  }
}
