import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

/** The repository that a folder is in: GitHub looks for workflows at its top only. Without one, the folder itself. */
export function topOf(folder: string): string {
  return above(folder).find((place) => existsSync(join(place, '.git'))) ?? folder;
}

/** Whether a program in a folder can import synod, and `npx synod` runs it there. */
export function hasSynod(folder: string): boolean {
  return above(folder).some((place) => existsSync(join(place, 'node_modules', 'synod', 'package.json')));
}

/**
 * The argument for `npm install`, run at the top of the repository, that installs the synod that a project
 * depends on.
 *
 * @returns an empty text if no package.json names it, or only a place on this machine
 */
export function sourceOf(folder: string, top: string): string {
  for (const place of above(folder)) {
    const wanted = dependency(join(place, 'package.json'));
    if (wanted !== undefined) return installable(wanted, place, top);
    if (place === top) break;
  }
  return '';
}

function installable(wanted: string, place: string, top: string): string {
  if (wanted.startsWith('file:')) {
    const path = relative(top, resolve(place, wanted.slice('file:'.length)));
    return path.startsWith('..') ? '' : `./${posix(path)}`;
  }
  if (/^(?:git\+file|link|portal|workspace|catalog):/.test(wanted)) return '';
  // A URL, or owner/name at GitHub. All else is a version.
  return /[:/]/.test(wanted) && !wanted.startsWith('npm:') ? wanted : `synod@${wanted}`;
}

function dependency(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  try {
    const manifest = JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')) as Manifest | null;
    return manifest?.devDependencies?.['synod'] ?? manifest?.dependencies?.['synod'];
  } catch {
    // npm itself says what is wrong with it. Here it only means that nothing is known.
    return undefined;
  }
}

/** Whether npm must still be told that it may install this from git: npm 12 and later ask for a line in .npmrc. */
export function lacksGit(source: string, folder: string, top: string): boolean {
  if (!/^(?:git(?:\b|hub:|lab:)|bitbucket:|[\w-]+\/)|\.git(?:#|$)/.test(source)) return false;
  const within = above(folder).filter((place) => !relative(top, place).startsWith('..'));
  return !within.some((place) => /^allow-git\b/m.test(textOf(join(place, '.npmrc'))));
}

function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** A folder and all that it is in, the nearest first. */
function above(folder: string): readonly string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...above(parent)];
}

/** A path as it stands in workflows and URLs, on Windows too. */
export function posix(path: string): string {
  return path.split(sep).join('/');
}
