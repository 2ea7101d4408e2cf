// Bundles each package for the tarball, because loading a thousand modules takes longer than a test. Entry points keep
// their paths and share the package's chunks, and other packages stay imports, so each module exists once.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';

/** A file that a module locates by its path, such as a worker or the `library` directory. */
const located = /(?<=new URL\(['`])[^'`$]+(?=[^'`]*['`], import\.meta\.url\))/g;
/** Stands for the package's `dist` until it is known which file a module went to. */
const distMarker = 'synod-dist:';

const relativeUrl = (from, to) => relative(from, to).replaceAll('\\', '/');

/**
 * @param files the package's compiled modules, relative to its `dist`
 * @returns the path and the code of each file that replaces them
 */
export async function bundlePackage(root, { dir, manifest }, files) {
  // Only the CLI's dependencies may be installed.
  const { build } = createRequire(join(root, 'tools/trace/package.json'))('esbuild');
  const dist = join(root, dir, 'dist');
  const modules = files.map((file) => join(dist, file));
  const named = [manifest.exports, manifest.imports ?? {}]
    .flatMap(Object.values)
    .flatMap(Object.values)
    .map((path) => join(root, dir, path));
  const started = modules.flatMap((module) =>
    Array.from(readFileSync(module, 'utf8').matchAll(located), ([path]) => resolve(dirname(module), path)),
  );
  const entries = new Set([...named, ...started]);
  const markUrls = ({ path: module }) => ({
    contents: readFileSync(module, 'utf8').replace(
      located,
      (path) =>
        distMarker + relativeUrl(dist, resolve(dirname(module), path)) + (path.endsWith('/') ? '/' : ''),
    ),
  });
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: modules.filter((module) => entries.has(module)),
    outbase: dist,
    outdir: dist,
    write: false,
    allowOverwrite: true,
    bundle: true,
    splitting: true,
    // The user's bundler or Node chooses what an import such as `#library` means.
    external: ['#*'],
    packages: 'external',
    format: 'esm',
    platform: 'node',
    logLevel: 'warning',
    plugins: [{ name: 'urls', setup: ({ onLoad }) => onLoad({ filter: /\.js$/ }, markUrls) }],
  });
  return outputFiles.map(({ path, text }) => [
    relativeUrl(dist, path),
    withClassNames(text).replaceAll(distMarker, `${relativeUrl(dirname(path), dist) || '.'}/`),
  ]);
}

/** esbuild renames a class that refers to itself, and the name shows wherever an instance is printed. */
function withClassNames(code) {
  const names = Array.from(code.matchAll(/(?<=\b(\w+) = class )_\1\b/g), ([, name]) => name);
  return names.reduce((text, name) => text.replaceAll(new RegExp(`\\b_${name}\\b`, 'g'), name), code);
}
