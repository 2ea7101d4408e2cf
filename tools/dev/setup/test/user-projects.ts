// Projects that install `synod` as users do: in an empty directory, with an empty home directory.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type RunResult, run } from './run.js';

/** The projects in one directory share a home directory, and so the caches of the package managers. */
export function runWithEmptyHome(
  program: string,
  args: readonly string[],
  project: string,
): Promise<RunResult> {
  const home = join(project, '../home');
  mkdirSync(home, { recursive: true });
  return run(program, args, project, { HOME: home });
}

/** Creates an empty project and installs the package in it. It retries once, because a registry may fail or hang. */
export async function projectWith(
  project: string,
  program: string,
  args: readonly string[],
  files: Record<string, string> = {},
): Promise<string> {
  for (let attempt = 1; ; attempt += 1) {
    rmSync(project, { recursive: true, force: true });
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
    for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
    const { status, output } = await runWithEmptyHome(program, args, project);
    if (status === 0) return project;
    if (attempt === 2) throw new Error(output);
    console.warn(`${program} ${args.join(' ')} failed; retrying:\n${output}`);
  }
}

export const npmExec = (program: string, ...args: string[]): string[] => [
  'exec',
  '--yes',
  `--package=${program}`,
  '--',
  program.replace(/@.*/, ''),
  ...args,
];

export const countConforming = (output: string): number => output.match(/^MC.* conforms$/gm)?.length ?? 0;
