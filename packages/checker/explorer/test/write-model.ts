import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';

/** Writes modules and a cfg file to a directory that lasts until the test ends. Returns the path of the root module. */
export function writeModel(root: string, modules: Readonly<Record<string, string>>, cfg: string): string {
  const directory = temporaryDir();
  for (const [name, text] of Object.entries(modules)) writeFileSync(join(directory, `${name}.tla`), text);
  writeFileSync(join(directory, `${root}.cfg`), cfg);
  return join(directory, `${root}.tla`);
}
