// The workspace's packages and their entry points.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The entry points that the API reference covers. All others are low-level or internal, as docs/reference/api.md explains. */
export const recommendedEntryPoints = [
  'synod',
  'synod/explorer',
  'synod/prover',
  'synod/conformance',
  'synod/conformance/vitest',
  'synod/conformance/fast-check',
  'synod/schedules',
  'synod/validate',
  'synod/recorder',
  'synod/linearizable',
  'synod/services',
  'synod/log',
  'synod/consensus',
  'synod/voting',
  'synod/paxos',
];

/** The directories of all workspace packages, at any depth, relative to the root. */
export function packageDirs(root) {
  const find = (dir) =>
    existsSync(join(root, dir, 'package.json'))
      ? [dir]
      : readdirSync(join(root, dir), { withFileTypes: true })
          .filter((entry) => entry.isDirectory() && !['node_modules', 'dist'].includes(entry.name))
          .flatMap(({ name }) => find(`${dir}/${name}`));
  const dirs = ['packages', 'tools'].flatMap(find).toSorted();
  if (dirs.length === 0) throw new Error(`found no packages in ${root}`);
  return dirs;
}

/** The directory of the package `@synod/NAME`, relative to the root. */
export function packageDir(root, name) {
  const dir = packageDirs(root).find((candidate) => basename(candidate) === name);
  if (dir === undefined) throw new Error(`found no package named ${name} in ${root}`);
  return dir;
}

/** All packages, with their directories relative to the root. */
export const workspacePackages = (root) =>
  packageDirs(root).map((dir) => ({
    dir,
    manifest: JSON.parse(readFileSync(join(root, dir, 'package.json'), 'utf8')),
  }));

export const publishedPackages = (root) =>
  workspacePackages(root).filter(({ manifest }) => manifest.private !== true);

/** The entry points of all published packages, named as users of `synod` import them. File paths are relative to `dir`. */
export function entryPoints(root) {
  return publishedPackages(root).flatMap(({ dir, manifest }) =>
    Object.entries(manifest.exports)
      .filter(([subpath]) => subpath !== './package.json')
      .map(([subpath, { types, default: module }]) => ({
        name: manifest.name === '@synod/main' ? 'synod' : `synod/${basename(dir)}${subpath.slice(1)}`,
        dir,
        types,
        module,
      })),
  );
}

/** The recommended entry points, in the order of `recommendedEntryPoints`. */
export function recommendedEntries(root) {
  const all = entryPoints(root);
  return recommendedEntryPoints.flatMap((name) => all.filter((entry) => entry.name === name));
}

export const externalDependencies = (dependencies = {}) =>
  Object.fromEntries(Object.entries(dependencies).filter(([name]) => !name.startsWith('@synod/')));

/** The fields of the root package.json that are derived from the published packages, all of which `synod` bundles. */
export function rootManifest(root) {
  const manifests = publishedPackages(root).map(({ manifest }) => manifest);
  // The bundled packages import each other by relative paths.
  const exported = entryPoints(root)
    .filter(({ name }) => !name.endsWith('/internal'))
    .map(({ name, dir, types, module }) => {
      const inDist = (path) => `./dist/${basename(dir)}/${path.slice('./'.length)}`;
      return [name.replace('synod', '.'), { types: inDist(types), default: inDist(module) }];
    });
  const dependencies = manifests.flatMap((manifest) =>
    Object.entries(externalDependencies(manifest.dependencies)),
  );
  return {
    version: manifests[0].version,
    exports: { ...sorted(exported), './package.json': './package.json' },
    dependencies: sorted(dependencies),
  };
}

const sorted = (entries) => Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
