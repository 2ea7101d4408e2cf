import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { readTextSync } from '@synod/tla/node/internal';

/**
 * Returns the repository root, the only place where GitHub looks for workflows. Outside a repository, returns `dir`.
 */
export function repositoryRoot(dir: string): string {
  return selfAndAncestors(dir).find((directory) => existsSync(join(directory, '.git'))) ?? dir;
}

/** Whether synod is installed for a directory, so that imports work there. */
export function hasSynod(dir: string): boolean {
  return selfAndAncestors(dir).some((directory) =>
    existsSync(join(directory, 'node_modules', 'synod', 'package.json')),
  );
}

/**
 * Returns the `npm install` argument that installs a project's synod dependency when run at the repository root.
 *
 * @returns '' if no package.json lists synod, or the dependency is a version range or a path that exists only on
 * this machine
 */
export function findInstallSource(dir: string, root: string): string {
  for (const directory of selfAndAncestors(dir)) {
    const specifier = readSynodDependency(join(directory, 'package.json'));
    if (specifier !== undefined) return toInstallArgument(specifier, directory, root);
    if (directory === root) break;
  }
  return '';
}

function toInstallArgument(specifier: string, directory: string, root: string): string {
  if (specifier.startsWith('file:')) {
    const path = relative(root, resolve(directory, specifier.slice('file:'.length)));
    return path.startsWith('..') ? '' : `./${toPosixPath(path)}`;
  }
  if (/^(?:git\+file|link|portal|workspace|catalog):/.test(specifier)) return '';
  // An alias names a package that the user chose, such as a copy in a private registry.
  if (/^npm:(?!synod(?:@|$))/.test(specifier)) return `synod@${specifier}`;
  // A URL or a GitHub owner/name is used as is. Anything else is a version range, which the workflow would look up in
  // the public registry, where the project does not own the name.
  return /[:/]/.test(specifier) && !specifier.startsWith('npm:') ? specifier : '';
}

function readSynodDependency(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  try {
    const manifest = JSON.parse(readTextSync(file)) as Manifest | null;
    return manifest?.devDependencies?.['synod'] ?? manifest?.dependencies?.['synod'];
  } catch {
    // npm reports an invalid manifest itself. Here it only means that the source is unknown.
    return undefined;
  }
}

/** Whether `source` is a git dependency that no .npmrc allows yet. npm 12 and later require `allow-git`. */
export function needsAllowGit(source: string, dir: string, root: string): boolean {
  if (!/^(?:git(?:\b|hub:|lab:)|bitbucket:|[\w-]+\/)|\.git(?:#|$)/.test(source)) return false;
  const inRepository = selfAndAncestors(dir).filter(
    (directory) => !relative(root, directory).startsWith('..'),
  );
  return !inRepository.some((directory) => /^allow-git\b/m.test(readIfExists(join(directory, '.npmrc'))));
}

function readIfExists(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** Returns a directory and its ancestors, nearest first. */
function selfAndAncestors(dir: string): readonly string[] {
  const parent = dirname(dir);
  return parent === dir ? [dir] : [dir, ...selfAndAncestors(parent)];
}

/** Converts a path to forward slashes, which workflows and URLs require even on Windows. */
export function toPosixPath(path: string): string {
  return path.split(sep).join('/');
}
