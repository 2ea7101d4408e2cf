import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadSpecification, openConfig } from '@synod/compiler/node/internal';
import { specFile } from '@synod/tla/node/internal';
import type { ExploreFlags } from './flags.js';

/**
 * Records the version of each file that a model loads, or would load if it existed. A version is taken before its file
 * is read, so no save is missed.
 *
 * @returns a function that finds a file that has changed since
 */
export async function trackModelFiles(
  module: string,
  {
    config = module.replace(/\.tla$/i, '.cfg'),
    library: libraries = [],
  }: Pick<ExploreFlags, 'config' | 'library'>,
): Promise<() => string | undefined> {
  const versions = new Map([module, config, ...libraries].map((file) => [file, versionOf(file)]));
  const onLookUp = (name: string): void => {
    const files = [
      specFile(dirname(module), `${name}.tla`),
      ...libraries.map((dir) => join(dir, `${name}.tla`)),
    ];
    for (const file of files) if (!versions.has(file)) versions.set(file, versionOf(file));
  };
  // The check reports the error, whose cause is in the files that were looked up before it.
  await loadSpecification(module, {
    libraries,
    onLookUp,
    translate: true,
    cfgFile: openConfig(module, config),
  }).catch(() => undefined);
  return () => [...versions].find(([file, version]) => versionOf(file) !== version)?.[0];
}

function versionOf(file: string): string {
  try {
    const stats = statSync(file, { bigint: true });
    // A library's directory also changes with an editor's swap files.
    return stats.isDirectory() ? 'directory' : `${stats.ino} ${stats.size} ${stats.ctimeNs}`;
  } catch {
    return 'missing';
  }
}
