import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join, relative } from 'node:path';
import { findTlc } from '@synod/tlc';
import { afterAll, describe, expect, it } from 'vitest';
import { root } from '../synod.js';

/** A temporary working directory with the commands that a reader would have on their PATH. */
export interface Sandbox {
  readonly dir: string;
  /** Runs a shell command, merging standard error into standard output. */
  readonly run: (
    command: string,
    env?: NodeJS.ProcessEnv,
  ) => { readonly status: number; readonly output: string };
  /** Removes the directory. */
  readonly remove: () => void;
}

/** Creates a sandbox, optionally as a copy of a directory, with `synod`, `npx` and all packages available. */
function createSandbox(from?: string): Sandbox {
  const scratch = mkdtempSync(join(realpathSync(tmpdir()), 'synod-page-'));
  const dir = join(scratch, from === undefined ? 'project' : basename(from));
  const bin = join(scratch, 'bin');
  if (from !== undefined) {
    cpSync(from, dir, { recursive: true, filter: (file) => !/node_modules|__pycache__/.test(file) });
  }
  for (const directory of [dir, bin]) mkdirSync(directory, { recursive: true });
  symlinkSync(sharedNodeModules(), join(scratch, 'node_modules'), 'dir');
  const writeScript = (name: string, line: string): void => {
    writeFileSync(join(bin, name), `#!/bin/sh\n${line}\n`);
    chmodSync(join(bin, name), 0o755);
  };
  writeScript('synod', `exec "${process.execPath}" "${join(root, 'tools/trace/dist/bundle/main.js')}" "$@"`);
  writeScript('npx', 'exec "$@"');
  writeScript('npm', 'exit 0');
  const tools = join(root, 'node_modules', '.bin');
  // Rewrite repository paths in the output as they would appear from the original directory.
  const [actualRoot, expectedRoot] = [
    relative(dir, root),
    from === undefined ? 'node_modules/synod' : relative(from, root),
  ];
  const { GITHUB_ACTIONS: _, CI: __, ...inherited } = process.env;
  const path = [bin, tools, process.env['PATH']].join(delimiter);
  return {
    dir,
    run(command, env = {}) {
      const { status, stdout } = spawnSync('sh', ['-c', `exec 2>&1\n${command}`], {
        cwd: dir,
        encoding: 'utf8',
        env: { ...inherited, PATH: path, NO_COLOR: '1', PYTHONDONTWRITEBYTECODE: '1', ...env },
      });
      const output = stdout.replaceAll(relative(dir, sharedNodeModules()), 'node_modules');
      return { status: status ?? -1, output: output.replaceAll(`${actualRoot}/`, `${expectedRoot}/`) };
    },
    remove: () => rmSync(scratch, { recursive: true, force: true }),
  };
}

let modules: string | undefined;

/**
 * Builds a `node_modules` directory shared by all sandboxes, with links to the repository's dependencies and a copy of
 * `synod`. It must be a copy, because vitest transforms every file of a linked package, which takes several times as
 * long as the tests.
 */
function sharedNodeModules(): string {
  if (modules !== undefined) return modules;
  modules = join(mkdtempSync(join(realpathSync(tmpdir()), 'synod-installed-')), 'node_modules');
  const rootModules = join(root, 'node_modules');
  mkdirSync(join(modules, 'synod'), { recursive: true });
  for (const name of readdirSync(rootModules)) {
    if (!name.startsWith('.') && name !== '@synod')
      symlinkSync(join(rootModules, name), join(modules, name), 'dir');
  }
  const assembled = spawnSync(process.execPath, [join(root, 'tools/dev/setup/run.cjs'), 'assemble'], {
    encoding: 'utf8',
  });
  if (assembled.status !== 0) throw new Error(assembled.stderr);
  for (const part of ['dist', 'package.json']) {
    cpSync(join(root, part), join(modules, 'synod', part), { recursive: true });
  }
  return modules;
}

/** Writes the files that a page shows, for a later page that continues in the same directory. */
function writeFilesOf(file: string, { dir }: Sandbox): void {
  for (const [, name = '', content = ''] of readFileSync(file, 'utf8').matchAll(
    /^```(?!diff)\w+ (\S+)\n(.*?)^```$/gms,
  ))
    writeFileSync(join(dir, name), content);
}

/** Normalizes timings and the width of their column, which differ between runs. */
const withoutTimings = (text: string): string =>
  text
    // The lines of `synod explore` that depend on the machine.
    .replaceAll(/^ {2}(time|engine|memory) {2,}.*/gm, '$1')
    .replaceAll(/ +\d+\.\d s\b/g, ' T')
    .replaceAll(/ +time\b/g, ' time')
    // vitest's start time, duration and list of slow tests.
    .replaceAll(/^(?: *(?:RUN|Start at|Duration) | {3,}✓ ).*\n/gm, '')
    .replaceAll(/ \d+ms$/gm, ' T')
    .replaceAll(/\n{2,}/g, '\n')
    .trim();

/**
 * Executes a page and returns its updated text: writes its files, applies its diffs and runs its commands. The output
 * shown is replaced by the actual output, unless only timings differ.
 *
 * A ` ```tla Lock.tla ` block is a file, and a ` ```diff lock.mjs ` block is a change to one. In a ` ```console
 * ` block, lines that start with `$ ` are commands.
 */
function executePage(file: string, { run, dir }: Sandbox): string {
  let status = 0;
  const outputFor = (command: string, shown: string): string => {
    if (command === 'echo $?') return withoutTimings(shown) === `${status}` ? shown : `${status}\n`;
    const result = run(command);
    status = result.status;
    return withoutTimings(result.output) === withoutTimings(shown) ? shown : result.output;
  };
  return readFileSync(file, 'utf8').replaceAll(
    /^```(\w+)(?: (\S+))?\n(.*?)^```$/gms,
    (block: string, language: string, name: string | undefined, content: string) => {
      if (name !== undefined) {
        const target = join(dir, name);
        mkdirSync(dirname(target), { recursive: true });
        writeFileSync(
          target,
          language === 'diff' ? applyDiff(readFileSync(target, 'utf8'), content) : content,
        );
        return block;
      }
      if (language !== 'console') return block;
      const lines = Array.from(content.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm));
      const outputs = lines.map(
        ([, command = '', shown = '']) => `$ ${command}\n${outputFor(command, shown)}`,
      );
      return `\`\`\`console\n${outputs.join('')}\`\`\``;
    },
  );
}

/** Applies a diff block from a page: one hunk without a header, located by its text. */
function applyDiff(text: string, change: string): string {
  const side = (omittedPrefix: string): string =>
    change
      .split('\n')
      .filter((line) => !line.startsWith(omittedPrefix))
      .map((line) => line.slice(1))
      .join('\n');
  const [before, after] = [side('+'), side('-')];
  if (!text.includes(before)) throw new Error(`the diff does not apply:\n${before}`);
  return text.replace(before, () => after);
}

/** A page, the directory its commands run in, the tool it requires, and the page that it continues. */
export type Page = readonly [
  page: string,
  dir?: string | undefined,
  requires?: 'TLC' | 'python3' | undefined,
  before?: string,
];

const tlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);
const isAvailable = { TLC: tlc, python3: spawnSync('python3', ['--version']).status === 0 };

/** Defines one test per page. */
export function testPages(pages: readonly Page[]): void {
  describe('a page shows the actual output of its commands (update it with vitest -u)', () => {
    afterAll(() => {
      if (modules !== undefined) rmSync(dirname(modules), { recursive: true, force: true });
      // The next test file may run in the same process.
      modules = undefined;
    });
    for (const [page, from, requiredTool, before] of pages) {
      const skipped = requiredTool !== undefined && !isAvailable[requiredTool];
      const skipNote = skipped ? ` (skipped: ${requiredTool} is not available)` : '';
      it.skipIf(skipped)(`${page}${skipNote}`, { timeout: 600_000 }, async () => {
        const sandbox = createSandbox(from === undefined ? undefined : join(root, from));
        try {
          if (before !== undefined) writeFilesOf(join(root, before), sandbox);
          const text = executePage(join(root, page), sandbox);
          expect(text).toContain('```console\n$ ');
          await expect(text).toMatchFileSnapshot(join(root, page));
        } finally {
          sandbox.remove();
        }
      });
    }
  });
}
