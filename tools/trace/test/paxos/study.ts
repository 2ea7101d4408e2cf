import { cpSync, mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { program } from '../../dist/program.js';

/** A project of its own. Its one model has no TypeScript, and lies in a subfolder; TLC has exported it. */
export function studyProject(): string {
  const project = mkdtempSync(join(realpathSync(tmpdir()), 'synod-study-'));
  cpSync(new URL('../../fixtures/study', import.meta.url), project, { recursive: true });
  return project;
}

/** Runs a command in this process. @returns the exit code, and the lines of both outputs */
export async function commanded(project: string, ...args: readonly string[]): Promise<readonly unknown[]> {
  const said: unknown[] = [];
  let exitCode = -1;
  const hear = (text: unknown): void => void said.push(...String(text).split('\n'));
  vi.spyOn(console, 'log').mockImplementation(hear);
  vi.spyOn(console, 'error').mockImplementation(hear);
  try {
    await program((code) => {
      exitCode = code;
    }).parseAsync(['--project', project, ...args], { from: 'user' });
  } finally {
    vi.restoreAllMocks();
  }
  return [exitCode, ...said];
}
