import { lstatSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { config, program, runScript, specification, test, trace } from './example.js';
import { findInstallSource, hasSynod, needsAllowGit, repositoryRoot, toPosixPath } from './repository.js';

interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly purpose: string;
}

/**
 * `synod init`: writes an example into the user's repository. Either all files are written or none.
 *
 * @param dir the target directory, relative to `cwd`
 * @returns the exit code
 * @throws InputError if a file already exists or cannot be written
 */
export function initCommand(dir: string, cwd: string = process.cwd()): number {
  const start = realpathSync(cwd);
  const root = repositoryRoot(start);
  const target = relative(root, resolve(start, dir));
  if (!/^\w[\w.+@-]*(?:[/\\]\w[\w.+@-]*)*$/.test(target)) {
    const message = `invalid directory ${dir}: expected a directory inside this repository, with no spaces or quotes in its path`;
    throw new InputError('init', message);
  }
  const source = findInstallSource(start, root);
  const files = exampleFiles(toPosixPath(target), source).map((file) => ({
    ...file,
    path: toPosixPath(relative(start, join(root, file.path))),
  }));
  writeAllOrNone(files, start);
  console.log(formatInstructions(files, source, hasSynod(join(root, target))));
  if (needsAllowGit(source, start, root))
    console.log(
      '\nnpm 12 and later install synod from git only if .npmrc allows it: echo allow-git=root >>.npmrc',
    );
  return 0;
}

/** Returns the example files, with paths relative to the repository root. */
function exampleFiles(dir: string, source: string): readonly NewFile[] {
  const file = (name: string, text: string, purpose: string): NewFile => ({
    path: `${dir}/${name}`,
    text,
    purpose,
  });
  return [
    file('Tickets.tla', specification, 'specification of a ticket shop'),
    file('Tickets.cfg', config, 'model: two buyers and two seats'),
    file('tickets.mjs', program, 'implementation'),
    file('tickets-test.mjs', test, 'model-based test of every transition'),
    file('run.mjs', runScript, 'runs the program and writes trace.ndjson'),
    file('trace.ndjson', trace, 'trace of that run'),
    {
      path: `.github/workflows/${basename(dir)}.yml`,
      text: workflow({ name: basename(dir), dir, source }),
      purpose: 'GitHub Actions workflow for these checks',
    },
  ];
}

function writeAllOrNone(files: readonly NewFile[], cwd: string): void {
  const existing = files.find(({ path }) => exists(join(cwd, path)));
  if (existing !== undefined) {
    const message = `${existing.path} already exists, so no files were written. Choose another directory: synod init DIR`;
    throw new InputError('init', message);
  }
  // The files and directories created so far, to remove on failure.
  const created: string[] = [];
  for (const { path, text } of files) {
    const file = join(cwd, path);
    try {
      const dir = mkdirSync(dirname(file), { recursive: true });
      if (dir !== undefined) created.push(dir);
      writeFileSync(file, text, { flag: 'wx' });
      created.push(file);
    } catch (cause) {
      for (const createdPath of created) rmSync(createdPath, { recursive: true, force: true });
      const message = `cannot write this file, so no files were written: ${(cause as Error).message}`;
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
    ...(installed ? [] : ['First, install synod in this project: npm install --save-dev …', '']),
    'Run these three commands, which should all pass:',
    `  node --test ${path('tickets-test.mjs')}`,
    `  node ${path('run.mjs')}`,
    `  npx synod validate ${path('trace.ndjson')} --spec ${path('Tickets.tla')} --invariants`,
    '',
    `Then add a bug: delete the marked line in ${path('tickets.mjs')}, and run them again.`,
    'A late payment can now buy a seat that another buyer holds, so the first and last commands fail.',
    ...(source === ''
      ? ['', `Before you push, set SYNOD in ${yml} to the source that npm installs synod from.`]
      : []),
  ].join('\n');
}

interface WorkflowOptions {
  readonly name: string;
  /** The directory with the specification and the program, relative to the repository root. */
  readonly dir: string;
  /** The `npm install` argument that installs synod; empty if unknown. */
  readonly source: string;
}

/**
 * Returns a GitHub Actions workflow that runs the test, runs the program and validates its trace. It installs synod
 * next to the specification, so it works with any package manager or none.
 */
export function workflow({ name, dir, source }: WorkflowOptions): string {
  return `# Checks that the program conforms to its specification. Generated by "synod init".
name: ${name}

on: [push, pull_request]

permissions:
  contents: read

env:
  SYNOD: ${JSON.stringify(source)} # <- the source to install synod from: a git URL, a tarball or a package name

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
        run: npm install --prefix ${dir} --no-save --allow-git=root "\${SYNOD:?set SYNOD in this workflow to the source to install synod from}"

      - name: Run the program and record a trace
        run: node ${dir}/run.mjs

      # GitHub annotates the line at which the trace diverges. --strict also fails if anything could not be compared.
      - name: Validate the trace against the specification
        run: >-
          ${dir}/node_modules/.bin/synod validate ${dir}/trace.ndjson --spec ${dir}/Tickets.tla
          --strict --invariants --junit ${dir}/report.xml --html ${dir}/report.html

      - name: Run the model-based test
        run: node --test ${dir}/tickets-test.mjs

      - name: Upload the JUnit and HTML reports
        if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: ${name}-report
          path: ${dir}/report.*
          if-no-files-found: ignore
`;
}
