import { realpathSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { synodCommand } from '../../terminal/synod-command.js';
import { exists, writeAllOrNone } from '../../terminal/write-all.js';
import { findInstallSource, hasSynod, needsAllowGit, repositoryRoot, toPosixPath } from './repository.js';
import type { NewFile, Template } from './template.js';
import { tickets } from './tickets.js';

/**
 * `synod init`: writes an example into the user's repository. Either all files are written or none.
 *
 * @param dir the target directory, relative to `cwd`
 * @returns the exit code
 * @throws InputError if a file already exists or cannot be written
 */
export function initCommand(dir: string, cwd: string = process.cwd(), template: Template = tickets): number {
  const start = realpathSync(cwd);
  const root = repositoryRoot(start);
  const target = relative(root, resolve(start, dir));
  if (!/^\w[\w.+@-]*(?:[/\\]\w[\w.+@-]*)*$/.test(target)) {
    const message = `invalid directory ${dir}: expected a directory inside this repository, with no spaces or quotes in its path`;
    throw new InputError('init', message);
  }
  const source = findInstallSource(start, root);
  const files = filesOf(template, toPosixPath(target), source).map((file) => ({
    ...file,
    path: toPosixPath(relative(start, join(root, file.path))),
  }));
  writeNewFiles(files, start);
  console.log(formatInstructions(template, files, source, hasSynod(join(root, target)), synodCommand(start)));
  if (needsAllowGit(source, start, root))
    console.log(
      '\nnpm 12 and later install synod from git only if .npmrc allows it: echo allow-git=root >>.npmrc',
    );
  return 0;
}

/** Returns the files, with paths relative to the repository root. The workflow is the last. */
function filesOf({ files, workflow }: Template, dir: string, source: string): readonly NewFile[] {
  return [
    ...files.map((file) => ({ ...file, path: `${dir}/${file.path}` })),
    {
      path: `.github/workflows/${basename(dir)}.yml`,
      text: workflow({ name: basename(dir), dir, source }),
      purpose: 'GitHub Actions workflow for these checks',
    },
  ];
}

function writeNewFiles(files: readonly NewFile[], cwd: string): void {
  const existing = files.find(({ path }) => exists(join(cwd, path)));
  if (existing !== undefined) {
    const message = `${existing.path} already exists, so no files were written. Choose another directory: synod init DIR`;
    throw new InputError('init', message);
  }
  writeAllOrNone('init', files, cwd);
}

function formatInstructions(
  template: Template,
  files: readonly NewFile[],
  source: string,
  installed: boolean,
  synod: string,
): string {
  const width = Math.max(...files.map(({ path }) => path.length));
  const path = (name: string): string => files.find((file) => basename(file.path) === name)?.path ?? name;
  const yml = (files.at(-1) as NewFile).path;
  return [
    ...files.map((file) => `${file.path.padEnd(width)}  ${file.purpose}`),
    '',
    ...(installed ? [] : ['First, install synod in this project: npm install --save-dev …', '']),
    ...template.instructions(path, synod, yml),
    ...(source === ''
      ? ['', `Before you push, set SYNOD in ${yml} to the source that npm installs synod from.`]
      : []),
  ].join('\n');
}
