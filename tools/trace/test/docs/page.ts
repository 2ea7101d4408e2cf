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

/** A folder to work in, and what somebody has on their PATH there. */
export interface Desk {
  readonly folder: string;
  /** Runs a command line as a shell would; both outputs in one. */
  readonly run: (
    command: string,
    env?: NodeJS.ProcessEnv,
  ) => { readonly status: number; readonly output: string };
  /** Removes the folder. */
  readonly clear: () => void;
}

/** A scratch copy of a folder, if one is named, with `synod` and `npx` at hand, and all packages installed. */
function desk(from?: string): Desk {
  const place = mkdtempSync(join(realpathSync(tmpdir()), 'synod-page-'));
  const folder = join(place, from === undefined ? 'project' : basename(from));
  const bin = join(place, 'bin');
  if (from !== undefined) {
    cpSync(from, folder, { recursive: true, filter: (file) => !/node_modules|__pycache__/.test(file) });
  }
  for (const made of [folder, bin]) mkdirSync(made, { recursive: true });
  symlinkSync(installed(), join(place, 'node_modules'), 'dir');
  const program = (name: string, line: string): void => {
    writeFileSync(join(bin, name), `#!/bin/sh\n${line}\n`);
    chmodSync(join(bin, name), 0o755);
  };
  program('synod', `exec "${process.execPath}" "${join(root, 'tools/trace/dist/bundle/main.js')}" "$@"`);
  program('npx', 'exec "$@"');
  program('npm', 'exit 0');
  const tools = join(root, 'node_modules', '.bin');
  // Files of the repository are named as they would be from the folder itself.
  const [seen, meant] = [relative(folder, root), from === undefined ? root : relative(from, root)];
  const { GITHUB_ACTIONS: _, CI: __, ...inherited } = process.env;
  const path = [bin, tools, process.env['PATH']].join(delimiter);
  return {
    folder,
    run(command, env = {}) {
      const { status, stdout } = spawnSync('sh', ['-c', `exec 2>&1\n${command}`], {
        cwd: folder,
        encoding: 'utf8',
        env: { ...inherited, PATH: path, NO_COLOR: '1', PYTHONDONTWRITEBYTECODE: '1', ...env },
      });
      return { status: status ?? -1, output: stdout.replaceAll(`${seen}/`, `${meant}/`) };
    },
    clear: () => rmSync(place, { recursive: true, force: true }),
  };
}

let modules: string | undefined;

/**
 * The folder `node_modules` that `npm install` would make, one for all desks: the packages that the repository uses as links, and `synod`
 * copied. Vitest transforms each file of a package that lies elsewhere, which takes several times as long as the tests.
 */
function installed(): string {
  if (modules !== undefined) return modules;
  modules = join(mkdtempSync(join(realpathSync(tmpdir()), 'synod-installed-')), 'node_modules');
  const there = join(root, 'node_modules');
  mkdirSync(join(modules, 'synod'), { recursive: true });
  for (const name of readdirSync(there)) {
    if (!name.startsWith('.') && name !== '@synod')
      symlinkSync(join(there, name), join(modules, name), 'dir');
  }
  const assembled = spawnSync(process.execPath, [join(root, 'tools/dev/setup/run.cjs'), 'whole'], {
    encoding: 'utf8',
  });
  if (assembled.status !== 0) throw new Error(assembled.stderr);
  for (const part of ['dist', 'package.json']) {
    cpSync(join(root, part), join(modules, 'synod', part), { recursive: true });
  }
  return modules;
}

/** Writes the files that a page shows, for one that goes on in the same folder. */
function writeFilesOf(file: string, { folder }: Desk): void {
  for (const [, name = '', content = ''] of readFileSync(file, 'utf8').matchAll(
    /^```(?!diff)\w+ (\S+)\n(.*?)^```$/gms,
  ))
    writeFileSync(join(folder, name), content);
}

/** Times differ from run to run, and the width of their column with them. */
const timeless = (text: string): string =>
  text
    .replaceAll(/ +\d+\.\d s\b/g, ' T')
    .replaceAll(/ +time\b/g, ' time')
    // Of vitest: when and how long it ran, and which tests were slow.
    .replaceAll(/^(?: *(?:RUN|Start at|Duration) | {3,}✓ ).*\n/gm, '')
    .replaceAll(/ \d+ms$/gm, ' T')
    .replaceAll(/\n{2,}/g, '\n')
    .trim();

/**
 * A page as it reads when it is worked through: its files are written, its changes made, its commands run. What it shows
 * of their output is replaced by what they print, unless only times differ.
 *
 * A block ` ```tla Lock.tla ` is a file, ` ```diff lock.mjs ` a change of one; in ` ```console `, lines that begin with `$ `
 * are commands.
 */
function workedThrough(file: string, { run, folder }: Desk): string {
  let status = 0;
  const answered = (command: string, shown: string): string => {
    if (command === 'echo $?') return timeless(shown) === `${status}` ? shown : `${status}\n`;
    const ran = run(command);
    status = ran.status;
    return timeless(ran.output) === timeless(shown) ? shown : ran.output;
  };
  return readFileSync(file, 'utf8').replaceAll(
    /^```(\w+)(?: (\S+))?\n(.*?)^```$/gms,
    (block: string, language: string, name: string | undefined, content: string) => {
      if (name !== undefined) {
        const target = join(folder, name);
        writeFileSync(target, language === 'diff' ? changed(readFileSync(target, 'utf8'), content) : content);
        return block;
      }
      if (language !== 'console') return block;
      const lines = Array.from(content.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm));
      const answers = lines.map(
        ([, command = '', shown = '']) => `$ ${command}\n${answered(command, shown)}`,
      );
      return `\`\`\`console\n${answers.join('')}\`\`\``;
    },
  );
}

/** A text after a change, of which a page shows every line. */
function changed(text: string, change: string): string {
  const side = (gone: string): string =>
    change
      .split('\n')
      .filter((line) => !line.startsWith(gone))
      .map((line) => line.slice(1))
      .join('\n');
  const [before, after] = [side('+'), side('-')];
  if (!text.includes(before)) throw new Error(`there is nothing to change:\n${before}`);
  return text.replace(before, () => after);
}

/** A page, the folder that its commands are for, the need for TLC or python3, and the page that it goes on from. */
export type Page = readonly [
  page: string,
  folder?: string | undefined,
  needs?: 'TLC' | 'python3' | undefined,
  before?: string,
];

const tlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);
const has = { TLC: tlc, python3: spawnSync('python3', ['--version']).status === 0 };

/** Works through pages, each in a test of its own. */
export function testPages(pages: readonly Page[]): void {
  describe('a page shows what its commands print (after a change, vitest -u writes it anew)', () => {
    afterAll(() => {
      if (modules !== undefined) rmSync(dirname(modules), { recursive: true, force: true });
      // The next file of tests may be in the same process.
      modules = undefined;
    });
    for (const [page, from, needs, before] of pages) {
      const skipped = needs !== undefined && !has[needs];
      const why = skipped ? ` (skipped: ${needs} cannot be had here)` : '';
      it.skipIf(skipped)(`${page}${why}`, { timeout: 600_000 }, async () => {
        const place = desk(from === undefined ? undefined : join(root, from));
        try {
          if (before !== undefined) writeFilesOf(join(root, before), place);
          const text = workedThrough(join(root, page), place);
          expect(text).toContain('```console\n$ ');
          await expect(text).toMatchFileSnapshot(join(root, page));
        } finally {
          place.clear();
        }
      });
    }
  });
}
