import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suiteScope, temporaryDir } from '@synod/testing';
import { type Run, type RunOptions, root, synod } from '../../synod.js';

/** A run takes about a second, and longer on a loaded machine. */
export const slow = { timeout: 60_000 } as const;

/** Runs `synod validate`, in the repository root by default. */
export function validate(args: readonly string[], options: RunOptions = {}): Promise<Run> {
  return synod(['validate', ...args], options);
}

/** Returns the path of a recorded execution. */
export function recorded(name: string): string {
  return `traces/executions/${name}`;
}

/** Returns the lines of a recorded execution. */
export function linesOf(name: string): readonly string[] {
  return readFileSync(join(root, recorded(name)), 'utf8')
    .trimEnd()
    .split('\n');
}

/** A temporary directory that is removed after the test file. */
export interface ValidateFixture {
  readonly dir: string;
  /** Writes a file and returns its name. An array is written as lines. */
  readonly write: (name: string, content: readonly string[] | string | Uint8Array) => string;
  readonly read: (name: string) => string;
  /** Runs `synod validate` in the directory. */
  readonly validate: (args: readonly string[], options?: RunOptions) => Promise<Run>;
}

export function createFixture(): ValidateFixture {
  const dir = temporaryDir(suiteScope());
  return {
    dir,
    write(name, content) {
      const isRawContent = typeof content === 'string' || content instanceof Uint8Array;
      writeFileSync(join(dir, name), isRawContent ? content : content.map((line) => `${line}\n`).join(''));
      return name;
    },
    read: (name) => readFileSync(join(dir, name), 'utf8'),
    validate: (args, options = {}) => validate(args, { cwd: dir, ...options }),
  };
}

/** Returns the rows of the result table, without timings. */
export function rows(stdout: string): readonly string[] {
  const table = stdout
    .slice(stdout.lastIndexOf('\n\ntrace ') + 1)
    .replace(/\n\n\d+ runs: .*/, '')
    .trim()
    .split('\n');
  return table
    .slice(1)
    .filter((line) => !/^(?:not checked|(?:allowed|doubt|warning) [a-z-]+): /.test(line))
    .map((line) => line.replace(/ +\d+\.\d s/, '').replaceAll(/ {2,}/g, ' '));
}
