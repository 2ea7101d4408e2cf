// Puts all published packages into the one package `synod`: dist/NAME/ has what @synod/NAME publishes, and imports the others from
// beside it. So it needs nothing of theirs from a registry, and works under every package manager.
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
import { fromOthers, publishedPackages } from './packages.mjs';
import { isAssembled, rememberAssembled } from './stamps.mjs';

/** Writes dist/ from what has been built, unless it is there already. */
export async function assemble(root) {
  if (isAssembled(root)) return;
  // The program names lines of the transcribed specifications to its users: their source maps come along, and lead to
  // packages/NAME/src.
  const table = pathToFileURL(join(root, 'packages/models/dist/transcriptions.js')).href;
  const withMaps = new Set((await import(table)).transcribedPackages);
  const packages = publishedPackages(root);
  const manifests = new Map(packages.map(({ manifest }) => [manifest.name, manifest]));
  // It becomes dist/ when it is complete: somebody may be packing that.
  const made = join(root, `node_modules/.synod/dist-${process.pid}`);
  for (const { folder, manifest } of packages) {
    const name = basename(folder);
    const mapped = withMaps.has(name);
    const types = typesOf(join(root, folder), manifest);
    for (const file of filesOf(join(root, folder, 'dist'), mapped)) {
      if (file.endsWith('.d.ts') && !types.has(join(root, folder, 'dist', file))) continue;
      const from = join(root, folder, 'dist', file);
      const to = join(made, name, 'dist', file);
      mkdirSync(dirname(to), { recursive: true });
      const isText = /\.(?:[cm]?js|d\.ts|map)$/.test(file);
      if (isText)
        writeFileSync(to, movedText(readFileSync(from, 'utf8'), { file, folder, manifests, mapped }));
      else copyFileSync(from, to);
    }
    const library = join(root, folder, 'library');
    if (existsSync(library)) cpSync(library, join(made, name, 'library'), { recursive: true });
    writeFileSync(join(made, name, 'package.json'), innerManifest(manifest));
  }
  replace(join(root, 'dist'), made);
  rememberAssembled(root);
}

/** Puts a folder in the place of another, which is whole at any time. Others may be doing the same, and then theirs may stay. */
function replace(folder, made) {
  const old = `${made}-old`;
  for (const [from, to] of [
    [folder, old],
    [made, folder],
  ]) {
    try {
      renameSync(from, to);
    } catch (error) {
      if (!['ENOENT', 'ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error;
    }
  }
  for (const left of [old, made]) rmSync(left, { recursive: true, force: true });
}

function filesOf(folder, maps) {
  if (!existsSync(folder)) throw new Error(`${folder} has not been built`);
  const needless = maps ? /\.tsbuildinfo$|\.d\.ts\.map$/ : /\.tsbuildinfo$|\.map$/;
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !needless.test(entry.name))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'));
}

/** The declarations that the entry points of a package lead to. Two thirds are of inner files, and nobody can import these. */
function typesOf(folder, { exports }) {
  const found = new Set(Object.values(exports).flatMap(({ types }) => (types ? [join(folder, types)] : [])));
  // What is added while it goes on is visited too.
  for (const file of found) {
    for (const [, name] of readFileSync(file, 'utf8').matchAll(/['"](\.\.?\/[^'"]+)\.js['"]/g)) {
      const inner = join(dirname(file), `${name}.d.ts`);
      if (existsSync(inner)) found.add(inner);
    }
  }
  return found;
}

/** The fields that Node and bundlers read in the package.json nearest to a file. */
function innerManifest({ version, type, sideEffects, imports, dependencies = {} }) {
  const inner = { version, type, sideEffects, imports, dependencies: fromOthers(dependencies) };
  return `${JSON.stringify(inner, undefined, 2)}\n`;
}

/** The text of a compiled file or of its map, as it must be in the one package. */
function movedText(text, { file, folder, manifests, mapped }) {
  /** The way from the file to the folder of all packages. */
  const up = '../'.repeat(file.split('/').length + 1);
  if (file.endsWith('.map')) return text.replace(/"(?:\.\.\/)+src\//g, `"${up}../${folder}/src/`);
  const moved = withSiblings(text, up, manifests);
  return mapped && !file.endsWith('.d.ts') ? moved : moved.replace(/\n\/\/# sourceMappingURL=.*\n?$/, '\n');
}

/** Has a file import its siblings by relative paths, and call them `synod/…` where it speaks of them. */
function withSiblings(text, up, manifests) {
  const imported = /(\bfrom\s*|\bimport\s*\(?\s*|\bresolve\(\s*)(["'`])(@synod\/[^/"'`]+)(\/[^"'`]+)?\2/g;
  return text
    .replace(imported, (_, before, quote, name, inner = '') => {
      const file = targetOf(manifests.get(name), inner);
      return `${before}${quote}${up}${name.slice('@synod/'.length)}/${file}${quote}`;
    })
    .replaceAll('@synod/', 'synod/');
}

/** The file of a package that an import of it means. Where the package's name is made at run time, it is the entry point. */
function targetOf(manifest, inner) {
  if (inner === '/package.json') return 'package.json';
  const target =
    manifest === undefined && inner === '' ? './dist/index.js' : manifest?.exports[`.${inner}`]?.default;
  if (target === undefined) throw new Error(`no package exports ${inner}`);
  return target.slice('./'.length);
}
