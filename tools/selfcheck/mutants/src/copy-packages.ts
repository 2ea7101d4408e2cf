import { copyFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { packageDir } from './compiled-source.js';

/**
 * Copies compiled packages to a new directory, and links their dependencies to the originals.
 *
 * @returns the directory, and its `node_modules/@synod` subdirectory that contains the copies
 */
export async function copyPackages(
  names: readonly string[],
  scratch: string = tmpdir(),
): Promise<{ readonly dir: string; readonly scope: string }> {
  const dir = await mkdtemp(join(scratch, 'synod-mutant-'));
  // Test runners do not transform files in `node_modules`.
  const modules = join(dir, 'node_modules');
  const scope = join(modules, '@synod');
  for (const name of names) {
    const from = packageDir(name);
    copyCompiledFiles(join(from, 'dist'), join(scope, name, 'dist'));
    const manifest = await readFile(join(from, 'package.json'), 'utf8');
    await writeFile(join(scope, name, 'package.json'), manifest);
    const { dependencies = {} } = JSON.parse(manifest) as { readonly dependencies?: object };
    for (const dependency of Object.keys(dependencies)) {
      const link = join(modules, dependency);
      if (names.some((copied) => dependency === `@synod/${copied}`) || existsSync(link)) continue;
      await mkdir(dirname(link), { recursive: true });
      await symlink(resolvePackageDir(dependency, from), link, 'junction');
    }
  }
  return { dir, scope };
}

/** Keeps the source maps, which give the TypeScript line of a failed guard. `fs.cp` takes several times as long. */
function copyCompiledFiles(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    if (/\.d\.ts(?:\.map)?$|\.tsbuildinfo$/.test(entry.name)) continue;
    const copy = entry.isDirectory() ? copyCompiledFiles : copyFileSync;
    copy(join(from, entry.name), join(to, entry.name));
  }
}

/** Resolves a package's directory as Node would from `from`. */
function resolvePackageDir(name: string, from: string): string {
  const dir = join(from, 'node_modules', name);
  return existsSync(dir) || dirname(from) === from ? dir : resolvePackageDir(name, dirname(from));
}
