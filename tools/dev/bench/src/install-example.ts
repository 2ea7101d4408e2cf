import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/** Copies an example to a directory, and installs its dependencies and Synod's tarball there. */
export function installExample(example: string, project: string, npmArguments: readonly string[]): void {
  cpSync(join(root, 'examples', example), project, {
    recursive: true,
    filter: (file) => !/(?:node_modules|package-lock\.json)$/.test(file),
  });
  installSynod(root, project, npmArguments);
}

/** Installs the tarball of a clone. */
export function installSynod(clone: string, project: string, npmArguments: readonly string[] = []): void {
  const tarball = execFileSync(process.execPath, [join(clone, 'tools/dev/setup/tarball.mjs')], {
    encoding: 'utf8',
  });
  // npm exports its configuration to scripts, which would change the behaviour of a nested npm.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  const options = ['--no-audit', '--no-fund', '--prefer-offline', '--ignore-scripts', '--save-dev'];
  execFileSync('npm', ['install', ...options, tarball.trim(), ...npmArguments], { cwd: project, env });
}
