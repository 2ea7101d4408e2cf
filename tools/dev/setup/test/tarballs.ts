import { copyFileSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { publishedPackages } from '../packages.mjs';
import { type RunResult, root, run } from './run.js';

export interface Tarball {
  readonly name: string;
  readonly file: string;
}

/** The tarballs that {@link packAll} writes to `dir`, one per published package. */
export function tarballs(dir: string): readonly Tarball[] {
  return publishedPackages(root).map(({ manifest: { name, version } }) => ({
    name,
    file: join(dir, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`),
  }));
}

/** Packs all published packages with pnpm, which resolves `workspace:*`. */
export function packAll(dir: string): Promise<RunResult> {
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    packageManager: string;
  };
  const filters = publishedPackages(root).flatMap(({ manifest }) => ['--filter', manifest.name]);
  const pnpm = ['exec', '--yes', `--package=${packageManager}`, '--', 'pnpm'];
  return run('npm', [...pnpm, '-r', ...filters, 'pack', '--pack-destination', dir]);
}

/** Copies the cached tarball of `synod` into a directory, and returns its path. */
export async function packRootPackage(dir: string): Promise<string> {
  const { status, output } = await run(process.execPath, [join(root, 'tools/dev/setup/tarball.mjs')]);
  const cached = /^.*\.tgz$/m.exec(output)?.[0];
  if (status !== 0 || cached === undefined) throw new Error(output);
  const file = join(dir, basename(cached));
  copyFileSync(cached, file);
  return file;
}
