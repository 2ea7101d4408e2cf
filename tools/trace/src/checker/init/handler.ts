import { lstatSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { config, program, run, specification, test, trace } from './example.js';
import { findInstallSource, hasSynod, needsAllowGit, posix, repositoryRoot } from './repository.js';

interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly purpose: string;
}

/**
 * `synod init`: writes an example into the user's repository. Either all files are written or none.
 *
 * @param folder the target directory, relative to `cwd`
 * @returns the exit code
 * @throws InputError if a file already exists or cannot be written
 */
export function initCommand(folder: string, cwd: string = process.cwd()): number {
  const start = realpathSync(cwd);
  const root = repositoryRoot(start);
  const target = relative(root, resolve(start, folder));
  if (!/^\w[\w.+@-]*(?:[/\\]\w[\w.+@-]*)*$/.test(target)) {
    const message = `${folder} cannot be used: name a folder in this repository, with neither blanks nor quotes in its path`;
    throw new InputError('init', message);
  }
  const source = findInstallSource(start, root);
  const files = exampleFiles(posix(target), source).map((file) => ({
    ...file,
    path: posix(relative(start, join(root, file.path))),
  }));
  writeAllOrNone(files, start);
  console.log(formatInstructions(files, source, hasSynod(join(root, target))));
  if (needsAllowGit(source, start, root))
    console.log(
      '\nnpm 12 and later install synod from git only if .npmrc says so: echo allow-git=root >>.npmrc',
    );
  return 0;
}

/** Returns the example files, with paths relative to the repository root. */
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

function writeAllOrNone(files: readonly NewFile[], cwd: string): void {
  const existing = files.find(({ path }) => exists(join(cwd, path)));
  if (existing !== undefined) {
    const message = `${existing.path} exists, and init overwrites nothing: no file was written. Name another folder: synod init FOLDER`;
    throw new InputError('init', message);
  }
  // The files and directories created so far, to remove on failure.
  const created: string[] = [];
  for (const { path, text } of files) {
    const file = join(cwd, path);
    try {
      const folder = mkdirSync(dirname(file), { recursive: true });
      if (folder !== undefined) created.push(folder);
      writeFileSync(file, text, { flag: 'wx' });
      created.push(file);
    } catch (cause) {
      for (const createdPath of created) rmSync(createdPath, { recursive: true, force: true });
      const message = `cannot be written, so no file was: ${(cause as Error).message}`;
      throw new InputError('init', message, { file: path }, { cause });
    }
  }
}

/** Whether the path exists, even as a dangling symlink. */
function exists(file: string): boolean {
  try {
    lstatSync(file);
    return true;
  } catch {
    // Other problems with the path are reported when the file is written.
    return false;
  }
}

function formatInstructions(files: readonly NewFile[], source: string, installed: boolean): string {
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

interface WorkflowOptions {
  readonly name: string;
  /** The directory with the specification and the program, relative to the repository root. */
  readonly folder: string;
  /** The `npm install` argument that installs synod; empty if unknown. */
  readonly source: string;
}

/**
 * Returns a GitHub Actions workflow that runs the test, runs the program and validates its trace. It installs synod
 * next to the specification, so it works with any package manager or none.
 */
export function workflow({ name, folder, source }: WorkflowOptions): string {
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
