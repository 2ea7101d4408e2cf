// A test loads every package from `src`, or every package from `dist`. With both, a class or a cache would exist twice.
import { posix } from 'node:path';
import type { Plugin } from 'vitest/config';
import { workspacePackages } from '../packages.mjs';

/** Redirects the packages' entry points to `src`. Node cannot resolve them, because `dist` may not exist. */
export function loadFromSource(root: string): Plugin {
  const sources = new Map<string, string>();
  for (const { dir, manifest } of workspacePackages(root)) {
    for (const [subpath, target] of Object.entries({ ...manifest.exports, ...manifest.imports })) {
      if (typeof target === 'string') continue;
      const source = target.default.replace('/dist/', '/src/').replace(/\.js$/, '.ts');
      sources.set(subpath.replace(/^\./, manifest.name), posix.join(root, dir, source));
    }
  }
  return {
    name: 'synod:load-from-source',
    enforce: 'pre',
    resolveId: (specifier) => sources.get(specifier),
    load(id) {
      if (/^(?:(?:packages|tools)\/(?:[^/]+\/){1,2})?dist\//.test(posix.relative(root, id)))
        throw new Error(`${id} may be out of date. To use the build, name the test NAME.dist.test.ts.`);
    },
  };
}

const builtSource =
  /^(?!packages\/shared\/testing\/)(?:packages|tools)\/(?:[^/]+\/){1,2}src\/.*(?<!\.test)\.ts$/;

/** Redirects the imports of `src` to `dist`, which is where Node finds the packages. */
export function loadFromBuild(root: string): Plugin {
  return {
    name: 'synod:load-from-build',
    enforce: 'pre',
    async resolveId(specifier, importer) {
      const resolved = await this.resolve(specifier, importer);
      const file = resolved && posix.relative(root, resolved.id);
      if (!file || !builtSource.test(file)) return resolved;
      return posix.join(root, file.replace('/src/', '/dist/').replace(/\.ts$/, '.js'));
    },
  };
}
