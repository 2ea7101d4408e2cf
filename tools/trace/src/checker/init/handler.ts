import { lstatSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { config, program, run, specification, test, trace } from './example.js';
import { hasSynod, lacksGit, posix, sourceOf, topOf } from './repository.js';

/** A file to write, and what it is for. */
interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly purpose: string;
}

/**
 * `synod init`: writes an example into somebody's repository, all of its files or none.
 *
 * @param folder where they go, from the working directory
 * @param here the working directory
 * @returns the exit code
 * @throws InputError if one of the files exists, or cannot be written
 */
export function initCommand(folder: string, here: string = process.cwd()): number {
  const start = realpathSync(here);
  const top = topOf(start);
  const place = relative(top, resolve(start, folder));
  if (!/^\w[\w.+@-]*(?:[/\\]\w[\w.+@-]*)*$/.test(place)) {
    const message = `${folder} cannot be used: name a folder in this repository, with neither blanks nor quotes in its path`;
    throw new InputError('init', message);
  }
  const source = sourceOf(start, top);
  const files = exampleFiles(posix(place), source).map((file) => ({
    ...file,
    path: posix(relative(start, join(top, file.path))),
  }));
  write(files, start);
  console.log(report(files, source, hasSynod(join(top, place))));
  if (lacksGit(source, start, top))
    console.log(
      '\nnpm 12 and later install synod from git only if .npmrc says so: echo allow-git=root >>.npmrc',
    );
  return 0;
}

/** The files, by their paths from the top of the repository. */
function exampleFiles(folder: string, source: string): readonly NewFile[] {
  const file = (name: string, text: string, purpose: string): NewFile => ({
    path: `${folder}/${name}`,
    text,
    purpose,
  });
  return [
    file('Tickets.tla', specification, 'the specification: how seats are sold'),
    file('Tickets.cfg', config, 'the buyers and seats that are tried'),
    file('tickets.mjs', program, 'the program'),
    file('tickets-test.mjs', test, 'its test: every step of the specification'),
    file('run.mjs', run, 'runs it once, and writes trace.ndjson'),
    file('trace.ndjson', trace, 'what the program did, step by step'),
    {
      path: `.github/workflows/${basename(folder)}.yml`,
      text: workflow({ name: basename(folder), folder, source }),
      purpose: 'the same in GitHub Actions',
    },
  ];
}

function write(files: readonly NewFile[], here: string): void {
  const existing = files.find(({ path }) => exists(join(here, path)));
  if (existing !== undefined) {
    const message = `${existing.path} exists, and init overwrites nothing: no file was written. Name another folder: synod init FOLDER`;
    throw new InputError('init', message);
  }
  // The files and folders that this call has made. If it fails, they are removed again.
  const made: string[] = [];
  for (const { path, text } of files) {
    const file = join(here, path);
    try {
      const folder = mkdirSync(dirname(file), { recursive: true });
      if (folder !== undefined) made.push(folder);
      writeFileSync(file, text, { flag: 'wx' });
      made.push(file);
    } catch (cause) {
      for (const own of made) rmSync(own, { recursive: true, force: true });
      const message = `cannot be written, so no file was: ${(cause as Error).message}`;
      throw new InputError('init', message, { file: path }, { cause });
    }
  }
}

/** Whether there is a file of this name, be it a link to nothing. */
function exists(file: string): boolean {
  try {
    lstatSync(file);
    return true;
  } catch {
    // Other problems with the path are reported when the file is written.
    return false;
  }
}

function report(files: readonly NewFile[], source: string, installed: boolean): string {
  const width = Math.max(...files.map(({ path }) => path.length));
  const path = (name: string): string => files.find((file) => basename(file.path) === name)?.path ?? name;
  const yml = files.at(-1)?.path;
  return [
    ...files.map((file) => `${file.path.padEnd(width)}  ${file.purpose}`),
    '',
    ...(installed ? [] : ['First install synod here, from where you have it: npm install --save-dev …', '']),
    'Three commands, all green:',
    `  node --test ${path('tickets-test.mjs')}`,
    `  node ${path('run.mjs')}`,
    `  npx synod validate ${path('trace.ndjson')} --spec ${path('Tickets.tla')} --invariants`,
    '',
    `Now break the program: delete the line that ${path('tickets.mjs')} marks, and run them again.`,
    'A late payment then buys a seat that somebody else holds. The first and the last command say so.',
    ...(source === ''
      ? ['', `Before you push: say in ${yml}, in the line marked <-, where npm gets synod from.`]
      : []),
  ].join('\n');
}

/** Where the workflow that `synod init` writes finds things. */
interface WorkflowPlaces {
  readonly name: string;
  /** The folder with the specification and the program, from the top of the repository. */
  readonly folder: string;
  /** The argument for `npm install` that installs synod; empty if it is not known. */
  readonly source: string;
}

/**
 * A workflow of GitHub Actions that runs the test, runs the program, and judges its trace. It installs synod beside the
 * specification, so that it doesn't matter which package manager the repository uses, or whether it uses one at all.
 */
export function workflow({ name, folder, source }: WorkflowPlaces): string {
  return `# Does the program still do what its specification says? Written by "synod init".
name: ${name}

on: [push, pull_request]

permissions:
  contents: read

env:
  SYNOD: ${JSON.stringify(source)} # <- where npm gets synod from: a git URL, a tarball, or a name in a registry

jobs:
  synod:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24

      - name: Install synod
        run: npm install --prefix ${folder} --no-save --allow-git=root "\${SYNOD:?say in the line marked <- where npm gets synod from}"

      - name: Run the program, which logs what it does
        run: node ${folder}/run.mjs

      # GitHub shows a mistake at its line of the log. --strict: what could not be compared is not a pass.
      - name: Check the log against the specification
        run: >-
          ${folder}/node_modules/.bin/synod validate ${folder}/trace.ndjson --spec ${folder}/Tickets.tla
          --strict --invariants --junit ${folder}/report.xml --html ${folder}/report.html

      - name: Take the program through every step of its specification
        run: node --test ${folder}/tickets-test.mjs

      - name: Keep the report, and the page that shows what went wrong
        if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: ${name}-report
          path: ${folder}/report.*
          if-no-files-found: ignore
`;
}
