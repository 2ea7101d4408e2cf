// Remembers the last installation and build, by a fingerprint of the files that they were made from.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packageFolders } from './packages.mjs';

/**
 * How much has been installed, or built.
 *
 * @typedef {'program' | 'all'} Extent
 */

export const isInstalled = (root, extent) => matches(root, 'installed', installFingerprint(root), extent);
export const isBuilt = (root, extent) => matches(root, 'built', buildFingerprint(root), extent);
export const isAssembled = (root) =>
  existsSync(join(root, 'dist')) && matches(root, 'assembled', buildFingerprint(root), 'all');
export const rememberAssembled = (root) => remember(root, 'assembled', buildFingerprint(root), 'all');
export const rememberInstalled = (root, extent) =>
  remember(root, 'installed', installFingerprint(root), extent);

/**
 * To be called before a build; what it returns, after it. A file that is edited while the build runs is then not taken for built,
 * and what a build has written that failed is not taken for that of the one before.
 */
export function beginBuild(root, extent) {
  const sources = sourceFingerprint(root);
  rmSync(stamp(root, 'built'), { force: true });
  return () => remember(root, 'built', `${sources} ${outputs(root)}`, extent);
}

const stamp = (root, what) => join(root, 'node_modules/.synod', what);

function matches(root, what, fingerprint, extent) {
  const path = stamp(root, what);
  if (!existsSync(path)) return false;
  const found = readFileSync(path, 'utf8');
  return found === `${fingerprint} all` || found === `${fingerprint} ${extent}`;
}

function remember(root, what, fingerprint, extent) {
  mkdirSync(dirname(stamp(root, what)), { recursive: true });
  writeFileSync(stamp(root, what), `${fingerprint} ${extent}`);
}

function installFingerprint(root) {
  // Not the version of Node: nothing that is installed is built for it.
  const hash = createHash('sha256');
  const own = packageFolders(root).map((name) => join(name, 'package.json'));
  for (const file of ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', ...own]) {
    hash.update(`${file}\n`).update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

function buildFingerprint(root) {
  return `${sourceFingerprint(root)} ${outputs(root)}`;
}

/** Which packages have been built: somebody may have deleted a folder. */
function outputs(root) {
  const places = [
    'tools/trace/dist/bundle/main.js',
    ...packageFolders(root).map((name) => join(name, 'dist')),
  ];
  return places.map((place) => (existsSync(join(root, place)) ? 1 : 0)).join('');
}

/** Content, not times: a file that is changed and changed back needs no build, one restored with an old time does. */
function sourceFingerprint(root) {
  const hash = createHash('sha256').update(installFingerprint(root));
  hash.update(readFileSync(join(root, 'tsconfig.base.json')));
  // The page has them in it.
  for (const file of files(join(root, 'specs'), (name) => /\.(?:tla|cfg)$/.test(name)))
    hash.update(`${file}\n`).update(readFileSync(file));
  for (const name of packageFolders(root)) {
    hash.update(`${name}\n`);
    const sources = ['src', 'library'].flatMap((folder) => files(join(root, name, folder), isSource));
    for (const file of [...settings(join(root, name)), ...sources])
      hash.update(`${file}\n`).update(readFileSync(file));
  }
  return hash.digest('hex');
}

/** The files beside the sources that decide how a package is built. */
function settings(folder) {
  return readdirSync(folder)
    .filter((name) => /^tsconfig.*\.json$|\.[cm]js$/.test(name))
    .toSorted()
    .map((name) => join(folder, name));
}

const isSource = (name) => !name.endsWith('.test.ts');

function files(folder, isWanted) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((name) => statSync(name).isFile() && isWanted(name))
    .toSorted();
}

/** Of the files that `npm pack` takes: those that are built, by their sources, and those that `files` in package.json names. */
export function tarballFingerprint(root) {
  const hash = createHash('sha256').update(sourceFingerprint(root));
  const { files: named } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const pages = ['.', ...packageFolders(root)].map((name) => join(name, 'README.md'));
  for (const path of [
    'LICENSE',
    ...pages,
    ...named.filter((name) => name !== 'dist' && !/[*!]/.test(name)),
  ]) {
    const place = join(root, path);
    for (const file of statSync(place).isFile() ? [place] : files(place, (name) => !name.endsWith('.tgz')))
      hash.update(`${file}\n`).update(readFileSync(file));
  }
  return hash.digest('hex').slice(0, 32);
}
