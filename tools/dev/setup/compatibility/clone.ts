// Access to a built clone, either this one or that of a release, through its public entry points only.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageFolder } from '../packages.mjs';

export const thisClone: string = resolve(import.meta.dirname, '../../../..');

/** Imports the main entry point of `@synod/NAME`. */
export function importPackage<Module>(root: string, name: string): Promise<Module> {
  const folder = join(root, packageFolder(root, name));
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return import(pathToFileURL(join(folder, exports['.'].default)).href);
}
