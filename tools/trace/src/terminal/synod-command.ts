import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/**
 * The command to print for running synod again in `dir`: the path of the project's own copy, which works in a shell
 * whose PATH lacks it, or else the plain name. It never involves a package runner, which would download whichever
 * package has the name in a registry.
 */
export function synodCommand(dir: string): string {
  for (let up = ''; ; up += '../') {
    const command = `${up}node_modules/.bin/synod`;
    if (existsSync(join(dir, command))) return command;
    if (resolve(dir, up) === resolve(dir, up, '..')) return 'synod';
  }
}
