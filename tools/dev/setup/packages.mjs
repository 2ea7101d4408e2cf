// The workspace's packages and their entry points.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The entry points that the API reference covers. All others are low-level or internal, as docs/api.md explains. */
export const recommendedEntryPoints = [
  'synod/explorer',
  'synod/prover',
  'synod/conformance',
  'synod/conformance/vitest',
  'synod/conformance/fast-check',
  'synod/recorder',
  'synod/linearizable',
  'synod/services',
  'synod/log',
  'synod/consensus',
  'synod/voting',
  'synod/paxos',
];

/** The directories of all workspace packages, at any depth, relative to the root. */
export function packageFolders(root) {
  const find = (folder) =>
    existsSync(join(root, folder, 'package.json'))
      ? [folder]
      : readdirSync(join(root, folder), { withFileTypes: true })
          .filter((entry) => entry.isDirectory() && !['node_modules', 'dist'].includes(entry.name))
          .flatMap(({ name }) => find(`${folder}/${name}`));
  const folders = ['packages', 'tools'].flatMap(find).toSorted();
  if (folders.length === 0) throw new Error(`found no packages in ${root}`);
  return folders;
}

/** The directory of the package `@synod/NAME`, relative to the root. */
export function packageFolder(root, name) {
  const folder = packageFolders(root).find((candidate) => basename(candidate) === name);
  if (folder === undefined) throw new Error(`found no package named ${name} in ${root}`);
  return folder;
}

/** The packages that are not private, with their directories relative to the root. */
export function publishedPackages(root) {
  return packageFolders(root)
    .map((folder) => ({
      folder,
      manifest: JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')),
    }))
    .filter(({ manifest }) => manifest.private !== true);
}

/** The entry points of all published packages, named as users of `synod` import them. File paths are relative to `folder`. */
export function entryPoints(root) {
  return publishedPackages(root).flatMap(({ folder, manifest }) =>
    Object.entries(manifest.exports)
      .filter(([subpath]) => subpath !== './package.json')
      .map(([subpath, { types, default: module }]) => ({
        name: `synod/${basename(folder)}${subpath.slice(1)}`,
        folder,
        types,
        module,
      })),
  );
}

export const externalDependencies = (dependencies = {}) =>
  Object.fromEntries(Object.entries(dependencies).filter(([name]) => !name.startsWith('@synod/')));

/** The fields of the root package.json that are derived from the published packages, all of which `synod` bundles. */
export function rootManifest(root) {
  const manifests = publishedPackages(root).map(({ manifest }) => manifest);
  const exported = entryPoints(root).map(({ name, folder, types, module }) => {
    const inDist = (path) => `./dist/${basename(folder)}/${path.slice('./'.length)}`;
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
