import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ModelFiles } from '../inputs/paxos-model.js';
import type { BenchFolder, Side } from './row.js';

/** The figures that an exploration must find, as TLC counts them. */
export interface Figures {
  readonly distinct: number;
  readonly generated: number;
}

/** The arguments of Java for TLC, whose own files go into the folder. */
export function tlcArguments(
  { tlc, scratch }: Pick<BenchFolder, 'tlc' | 'scratch'>,
  states: string,
  workers: string,
  cfg: string,
): readonly string[] {
  const java = ['-XX:+UseParallelGC', `-Djava.io.tmpdir=${scratch}`, '-cp', tlc.jar, 'tlc2.TLC'];
  return [...java, '-workers', workers, '-metadir', join(scratch, states), '-config', cfg];
}

/** TLC with both cores, on a model. */
export function tlcSide(
  bench: BenchFolder,
  { folder, module }: ModelFiles,
  { distinct, generated }: Figures,
  mostRuns?: number,
): Side {
  const given = tlcArguments(bench, join('tlc', module), '2', `${module}.cfg`);
  const counted = `^${generated} states generated, ${distinct} distinct states found, 0 states left`;
  return {
    name: 'TLC',
    command: {
      command: bench.tlc.java,
      arguments: [...given, module],
      cwd: folder,
      shows: new RegExp(counted, 'm'),
    },
    ...(mostRuns === undefined ? {} : { mostRuns }),
  };
}

/** `synod explore` of a model. */
export function exploreSide(
  { root }: BenchFolder,
  { folder, module }: ModelFiles,
  { distinct, generated }: Figures,
): Side {
  const file = join(folder, `${module}.tla`);
  return {
    name: 'synod',
    command: synod(
      root,
      ['explore', file, '--json'],
      [`"distinct": ?${distinct},`, `"generated": ?${generated},`],
    ),
  };
}

/** A script of `sides/`, run by Node. */
export function scriptSide(name: string, script: string, given: readonly string[], shows: RegExp): Side {
  const file = fileURLToPath(new URL(`../sides/${script}.js`, import.meta.url));
  return {
    name,
    command: { command: process.execPath, arguments: [file, ...given], cwd: process.cwd(), shows },
  };
}

/** The specification in TypeScript, explored as it can be read. */
export function readableSide({ root }: BenchFolder, model: string, { distinct }: Figures): Side {
  const cfg = join(root, 'specs', `${model}.cfg`);
  return scriptSide('readable TypeScript', 'explore-readable', [cfg], new RegExp(`^${distinct} states`, 'm'));
}

/** A command of `synod`, which must print these one after the other. */
export function synod(root: string, given: readonly string[], shows: readonly string[]): Side['command'] {
  return {
    command: process.execPath,
    arguments: [join(root, 'tools/trace/dist/bundle/main.js'), ...given],
    cwd: root,
    shows: new RegExp(shows.join('[^]*')),
  };
}
