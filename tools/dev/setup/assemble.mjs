// Assembles all published packages into the single package `synod`. dist/NAME/ contains what @synod/NAME publishes and
// imports its siblings by relative path, so it needs none of them from a registry and works with every package manager.
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeApiPages } from './api-pages.mjs';
import { bundlePackage } from './bundle-library.mjs';
import { externalDependencies, publishedPackages, recommendedEntries } from './packages.mjs';
import { isAssembled, markAssembled } from './stamps.mjs';

/** Writes dist/ from the build output, unless it is up to date. */
export async function assemble(root) {
  if (isAssembled(root)) return;
  // Conformance reports cite source lines of the TypeScript specifications, so those packages keep their modules and source maps.
  const registry = pathToFileURL(join(root, 'packages/models/dist/transcriptions.js')).href;
  const packagesWithMaps = new Set((await import(registry)).transcribedPackages);
  const packages = publishedPackages(root);
  const manifests = new Map(packages.map(({ manifest }) => [manifest.name, manifest]));
  // Write to a staging directory first, because another process may be packing dist/.
  const staged = join(root, `node_modules/.synod/dist-${process.pid}`);
  for (const { dir, manifest } of packages) {
    const name = basename(dir);
    const hasSourceMaps = packagesWithMaps.has(name);
    const types = reachableDeclarations(join(root, dir), manifest);
    // No package imports the CLI, so it needs only its own bundle.
    const isCli = name === 'trace';
    const files = publishedFiles(join(root, dir, 'dist'), hasSourceMaps).filter(
      (file) => !isCli || file.startsWith('bundle/'),
    );
    const modules = hasSourceMaps || isCli ? [] : files.filter((file) => file.endsWith('.js'));
    const bundled = new Map(await bundlePackage(root, { dir, manifest }, modules));
    for (const file of [...files.filter((path) => !modules.includes(path)), ...bundled.keys()]) {
      if (file.endsWith('.d.ts') && !types.has(join(root, dir, 'dist', file))) continue;
      const from = join(root, dir, 'dist', file);
      const to = join(staged, name, 'dist', file);
      mkdirSync(dirname(to), { recursive: true });
      if (/\.(?:[cm]?js|d\.ts|map)$/.test(file)) {
        const text = bundled.get(file) ?? readFileSync(from, 'utf8');
        writeFileSync(to, relocate(text, { file, dir, manifests, hasSourceMaps }));
      } else copyFileSync(from, to);
    }
    const library = join(root, dir, 'library');
    if (existsSync(library)) cpSync(library, join(staged, name, 'library'), { recursive: true });
    writeFileSync(join(staged, name, 'package.json'), innerManifest(manifest));
  }
  const entries = recommendedEntries(root).map(({ name, dir, types }) => ({
    name,
    file: join(staged, basename(dir), types),
  }));
  writeApiPages(join(staged, 'api-docs'), entries);
  replace(join(root, 'dist'), staged);
  markAssembled(root);
}

/**
 * Replaces a directory without exposing a partial one. If another process does the same concurrently, its copy may win.
 */
function replace(dir, staged) {
  const old = `${staged}-old`;
  for (const [from, to] of [
    [dir, old],
    [staged, dir],
  ]) {
    try {
      renameSync(from, to);
    } catch (error) {
      if (!['ENOENT', 'ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error;
    }
  }
  for (const leftover of [old, staged]) rmSync(leftover, { recursive: true, force: true });
}

function publishedFiles(dir, hasSourceMaps) {
  if (!existsSync(dir)) throw new Error(`${dir} has not been built`);
  const excluded = hasSourceMaps ? /\.tsbuildinfo$|\.d\.ts\.map$/ : /\.tsbuildinfo$|\.map$/;
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !excluded.test(entry.name))
    .map((entry) => relative(dir, join(entry.parentPath, entry.name)).replaceAll('\\', '/'));
}

/** The declaration files reachable from a package's entry points. The rest (about two thirds) cannot be imported. */
function reachableDeclarations(dir, { exports }) {
  const reachable = new Set(Object.values(exports).flatMap(({ types }) => (types ? [join(dir, types)] : [])));
  // Iterating a set also visits the elements added meanwhile.
  for (const file of reachable) {
    for (const [, name] of readFileSync(file, 'utf8').matchAll(/['"](\.\.?\/[^'"]+)\.js['"]/g)) {
      const imported = join(dirname(file), `${name}.d.ts`);
      if (existsSync(imported)) reachable.add(imported);
    }
  }
  return reachable;
}

/** The fields that Node and bundlers read in the package.json nearest to a file. */
function innerManifest({ version, type, sideEffects, imports, dependencies = {} }) {
  const inner = { version, type, sideEffects, imports, dependencies: externalDependencies(dependencies) };
  return `${JSON.stringify(inner, undefined, 2)}\n`;
}

/** Rewrites a compiled file or its source map for its place in `synod`. */
function relocate(text, { file, dir, manifests, hasSourceMaps }) {
  /** The relative path from the file to the directory that contains all packages. */
  const up = '../'.repeat(file.split('/').length + 1);
  if (file.endsWith('.map')) return text.replace(/"(?:\.\.\/)+src\//g, `"${up}../${dir}/src/`);
  const moved = rewriteImports(text, up, manifests);
  return hasSourceMaps && !file.endsWith('.d.ts')
    ? moved
    : moved.replace(/\n\/\/# sourceMappingURL=.*\n?$/, '\n');
}

/** Makes imports of sibling packages relative, and renames other mentions to `synod/…`. */
function rewriteImports(text, up, manifests) {
  const imported = /(\bfrom\s*|\bimport\s*\(?\s*|\bresolve\(\s*)(["'`])(@synod\/[^/"'`]+)(\/[^"'`]+)?\2/g;
  return text
    .replace(imported, (_, before, quote, name, subpath = '') => {
      const file = resolveExport(manifests.get(name), subpath);
      return `${before}${quote}${up}${name.slice('@synod/'.length)}/${file}${quote}`;
    })
    .replaceAll('@synod/', 'synod/');
}

/**
 * Resolves an import to a file of the package. A package name computed at run time resolves to the main entry point.
 */
function resolveExport(manifest, subpath) {
  if (subpath === '/package.json') return 'package.json';
  const target =
    manifest === undefined && subpath === '' ? './dist/index.js' : manifest?.exports[`.${subpath}`]?.default;
  if (target === undefined) throw new Error(`no package exports ${subpath}`);
  return target.slice('./'.length);
}
