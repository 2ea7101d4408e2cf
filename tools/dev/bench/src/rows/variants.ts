import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ModelFiles } from '../inputs/paxos-model.js';
import type { BenchContext, Variant } from './row.js';

/** The state counts that an exploration must report, as TLC counts them. */
export interface StateCounts {
  readonly distinct: number;
  readonly generated: number;
}

/** The Java arguments that run TLC with its temporary files in the scratch directory. */
export function tlcArguments(
  { tlc, scratch }: Pick<BenchContext, 'tlc' | 'scratch'>,
  metadir: string,
  workers: string,
  cfg: string,
): readonly string[] {
  const java = ['-XX:+UseParallelGC', `-Djava.io.tmpdir=${scratch}`, '-cp', tlc.jar, 'tlc2.TLC'];
  return [...java, '-workers', workers, '-metadir', join(scratch, metadir), '-config', cfg];
}

/** Runs TLC on a model with two workers. */
export function tlcVariant(
  bench: BenchContext,
  { dir, module }: ModelFiles,
  { distinct, generated }: StateCounts,
  maxRuns?: number,
): Variant {
  const args = tlcArguments(bench, join('tlc', module), '2', `${module}.cfg`);
  const countsPattern = `^${generated} states generated, ${distinct} distinct states found, 0 states left`;
  return {
    name: 'TLC',
    command: {
      command: bench.tlc.java,
      arguments: [...args, module],
      cwd: dir,
      expectedOutput: new RegExp(countsPattern, 'm'),
    },
    ...(maxRuns === undefined ? {} : { maxRuns }),
  };
}

/** Runs `synod explore` on a model. */
export function exploreVariant(
  { root }: BenchContext,
  { dir, module }: ModelFiles,
  { distinct, generated }: StateCounts,
  ...options: readonly string[]
): Variant {
  const file = join(dir, `${module}.tla`);
  return {
    name: 'synod',
    command: synodCommand(
      root,
      ['explore', file, '--json', ...options],
      [`"distinct": ?${distinct},`, `"generated": ?${generated},`],
    ),
  };
}

/** Runs a script in `programs/` with Node. */
export function scriptVariant(
  name: string,
  script: string,
  args: readonly string[],
  expectedOutput: RegExp,
): Variant {
  const file = fileURLToPath(new URL(`../programs/${script}.js`, import.meta.url));
  return {
    name,
    command: { command: process.execPath, arguments: [file, ...args], cwd: process.cwd(), expectedOutput },
  };
}

/** Explores the TypeScript transcription of the specification directly, without the TLA+ compiler. */
export function transcriptionVariant(
  { root }: BenchContext,
  model: string,
  { distinct }: StateCounts,
): Variant {
  const cfg = join(root, 'specs', `${model}.cfg`);
  return scriptVariant(
    'transcription',
    'explore-transcription',
    [cfg],
    new RegExp(`^${distinct} states`, 'm'),
  );
}

/** A `synod` command whose output must match these patterns in order. */
export function synodCommand(
  root: string,
  args: readonly string[],
  expectedOutput: readonly string[],
): Variant['command'] {
  return {
    command: process.execPath,
    arguments: [join(root, 'tools/trace/dist/bundle/main.js'), ...args],
    cwd: root,
    expectedOutput: new RegExp(expectedOutput.join('[^]*')),
  };
}
