// Checks whether the installation, the build and the assembled package are up to date. It uses stamp files, because
// running pnpm and the build would add seconds to every start of `./synod`.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packageDirs } from './packages.mjs';

/**
 * `cli` covers the `synod` command, its dependencies and `schedules`. `workspace` adds the other packages and the development tools.
 *
 * @typedef {'cli' | 'workspace'} Scope
 */

export function isInstalled(root, scope) {
  // `npm install` in the clone removes the links to the tools, but not pnpm's metadata.
  if (!existsSync(join(root, 'node_modules', scope === 'cli' ? 'typescript' : 'turbo'))) return false;
  // The first document of the lockfile pins pnpm itself.
  const lockfile = read(join(root, 'pnpm-lock.yaml'))
    .split(/^---\r?\n/m)
    .at(-1);
  // pnpm keeps a copy of the lockfile that lists the installed packages, regardless of how pnpm was invoked.
  if (read(join(root, 'node_modules/.pnpm/lock.yaml')) === lockfile) return true;
  return scope === 'cli' && read(stampFile(root, 'installed')) === installFingerprint(root);
}

export const markInstalled = (root) => writeStamp(root, 'installed', installFingerprint(root));

export function isBuilt(root, scope) {
  const fingerprint = buildFingerprint(root);
  return [`${fingerprint} workspace`, `${fingerprint} ${scope}`].includes(read(stampFile(root, 'built')));
}

/** Returns the function to call when the build has succeeded. A source that is edited during the build does not count as built. */
export function beginBuild(root, scope) {
  const sources = sourceFingerprint(root);
  const packages = packageDirs(root).map((dir) => [dir, inputsOf(root, dir)]);
  rmSync(stampFile(root, 'built'), { force: true });
  return () => {
    const lines = packages.map(([dir, inputs]) => `${inputs} ${outputsOf(root, dir)}`);
    writeStamp(root, 'packages', lines.join('\n'));
    writeStamp(root, 'built', `${sources} ${outputFingerprint(root)} ${scope}`);
  };
}

/** The packages that were edited since the last successful build began, or that something else has compiled since. */
export function changedPackages(root) {
  const built = read(stampFile(root, 'packages')).split('\n');
  return packageDirs(root).filter((dir) => !built.includes(`${inputsOf(root, dir)} ${outputsOf(root, dir)}`));
}

export const isAssembled = (root) =>
  existsSync(join(root, 'dist')) && read(stampFile(root, 'assembled')) === buildFingerprint(root);

export const markAssembled = (root) => writeStamp(root, 'assembled', buildFingerprint(root));

/** Hashes everything that `npm pack` includes: the sources of the built files, and the `files` of package.json. */
export function tarballFingerprint(root) {
  const { files } = JSON.parse(read(join(root, 'package.json')));
  const readmes = ['.', ...packageDirs(root)].map((dir) => join(dir, 'README.md'));
  const listed = files.filter((path) => path !== 'dist' && !/[*!]/.test(path));
  const packed = ['LICENSE', ...readmes, ...listed].flatMap((path) =>
    filesUnder(join(root, path), /\.tgz$|^__pycache__$/),
  );
  return digest([sourceFingerprint(root), ...packed.flatMap((file) => [file, readFileSync(file)])]);
}

const stampFile = (root, name) => join(root, 'node_modules/.synod', name);

function writeStamp(root, name, text) {
  mkdirSync(dirname(stampFile(root, name)), { recursive: true });
  writeFileSync(stampFile(root, name), text);
}

const installFingerprint = (root) =>
  digest(['pnpm-lock.yaml', 'node_modules/.pnpm/lock.yaml'].map((file) => read(join(root, file))));

const buildFingerprint = (root) => `${sourceFingerprint(root)} ${outputFingerprint(root)}`;

/** The entries of a package's directory that no build reads: outputs, caches, tests and pages. */
const nonInputs = /^(?:node_modules|dist|\.turbo|\.cache|test|fixtures|api|LICENSE)$|\.(?:md|tgz|log)$/;

/**
 * Hashes every file of every package, except known non-inputs, and the other inputs that Turborepo is told of. The rest of
 * the clone is left out, because users write traces and data there.
 */
function sourceFingerprint(root) {
  const dirs = packageDirs(root);
  const manifests = ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', 'tsconfig.json', 'turbo.json'];
  const declared = ['.', ...dirs].flatMap((dir) => declaredInputs(join(root, dir, 'turbo.json')));
  const shared = sourceDigest(root, [...new Set([...manifests, ...declared])]);
  return digest([shared, ...dirs.map((dir) => inputsOf(root, dir))]);
}

function inputsOf(root, dir) {
  const names = readdirSync(join(root, dir)).filter((name) => !nonInputs.test(name));
  return sourceDigest(root, ['tsconfig.base.json', ...names.map((name) => join(dir, name))]);
}

function sourceDigest(root, paths) {
  const existing = paths.map((path) => join(root, path)).filter((path) => existsSync(path));
  return statDigest(existing.flatMap((path) => filesUnder(path, /\.test\.ts$/)));
}

/** The files and directories that a turbo.json names from the root. A glob stands for the whole directory that it starts in. */
function declaredInputs(file) {
  const { globalDependencies = [], tasks } = JSON.parse(read(file) || '{}');
  const inputs = tasks?.build?.inputs ?? [];
  const fromRoot = inputs.flatMap((input) => /^\$TURBO_ROOT\$\/(.*)/.exec(input)?.[1] ?? []);
  return [...globalDependencies, ...fromRoot]
    .filter((glob) => !/^(?:packages|tools)\/.*\/src\//.test(glob)) // The packages' sources are hashed anyway.
    .map((glob) => glob.replace(/\/[^/]*[*?{[].*/, ''));
}

/** Changes when `dist` is deleted, or when `pnpm build` or `tsc` rebuilds it from other sources. */
function outputFingerprint(root) {
  const bundle = statDigest([join(root, 'tools/trace/dist/bundle/main.cjs')]);
  return digest([bundle, ...packageDirs(root).map((dir) => outputsOf(root, dir))]);
}

/** `tla` compiles `src/node` as a second project. */
const outputsOf = (root, dir) =>
  statDigest(['dist', 'dist/node'].map((out) => join(root, dir, out, '.tsbuildinfo')));

/** Uses ctime, because restoring an old file can preserve its mtime. */
function statDigest(files) {
  return digest(
    files.map((file) => {
      const stats = statSync(file, { throwIfNoEntry: false });
      return `${file} ${stats?.size} ${stats?.ctimeMs}`;
    }),
  );
}

function digest(parts) {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part).update('\n');
  return hash.digest('hex').slice(0, 32);
}

const read = (file) => (existsSync(file) ? readFileSync(file, 'utf8') : '');

function filesUnder(path, excluded) {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !excluded.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesUnder(join(path, entry.name), excluded) : [join(path, entry.name)],
    );
}
