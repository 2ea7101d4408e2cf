// The packages of the workspace, which of them are published, and what the one package `synod` has of them all.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The folders of all workspace packages, at any depth, relative to the root. */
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

/** The folder of the package `@synod/NAME`, relative to the root. */
export function packageFolder(root, name) {
  const folder = packageFolders(root).find((candidate) => basename(candidate) === name);
  if (folder === undefined) throw new Error(`found no package named ${name} in ${root}`);
  return folder;
}

/** The packages that are not private: their folder, relative to the root, and their package.json. */
export function publishedPackages(root) {
  return packageFolders(root)
    .map((folder) => ({
      folder,
      manifest: JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')),
    }))
    .filter(({ manifest }) => manifest.private !== true);
}

/** The dependencies that are not packages of this workspace. */
export const fromOthers = (dependencies = {}) =>
  Object.fromEntries(Object.entries(dependencies).filter(([name]) => !name.startsWith('@synod/')));

/** The `exports` and `dependencies` that the top-level package.json needs, so that `synod` does what all packages do. */
export function wholeManifest(root) {
  const packages = publishedPackages(root);
  const exported = packages.flatMap(({ folder, manifest }) => {
    const name = basename(folder);
    const place = (path) => `./dist/${name}/${path.slice('./'.length)}`;
    return Object.entries(manifest.exports)
      .filter(([entry]) => entry !== './package.json')
      .map(([entry, { types, default: file }]) => [
        `./${name}${entry.slice(1)}`,
        { types: place(types), default: place(file) },
      ]);
  });
  const dependencies = packages.flatMap(({ manifest }) => Object.entries(fromOthers(manifest.dependencies)));
  return {
    exports: { ...sorted(exported), './package.json': './package.json' },
    dependencies: sorted(dependencies),
  };
}

const sorted = (entries) => Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
