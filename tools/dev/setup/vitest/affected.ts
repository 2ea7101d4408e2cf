// Vitest's module graph ends at `dist`, so watch mode and `vitest related` follow the dependencies between packages.
import { workspacePackages } from '../packages.mjs';
import { findTestFiles } from './test-files.js';

/** The tests of the packages that contain or depend on these absolute paths. A file outside a package affects all. */
export function affectedTests(root: string, edited: readonly string[]): string[] {
  const packages = workspacePackages(root);
  const affected = new Set(
    edited.flatMap((path) => packages.find(({ dir }) => path.startsWith(`${root}/${dir}/`)) ?? packages),
  );
  const dependents = (name: string, field: 'dependencies' | 'devDependencies') =>
    packages.filter(({ manifest }) => manifest[field]?.[name] !== undefined);
  for (const { manifest } of affected)
    for (const dependent of dependents(manifest.name, 'dependencies')) affected.add(dependent);
  const tested = [...affected].flatMap((one) => [one, ...dependents(one.manifest.name, 'devDependencies')]);
  return findTestFiles(root).filter((test) => tested.some(({ dir }) => test.startsWith(`${dir}/`)));
}
