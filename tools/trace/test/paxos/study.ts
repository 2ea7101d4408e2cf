import { cpSync, mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { program } from '../../dist/program.js';

/** Creates a temporary project with one exported model, which has no TypeScript code and is in specs/study/. */
export function studyProject(): string {
  const project = mkdtempSync(join(realpathSync(tmpdir()), 'synod-study-'));
  cpSync(new URL('../../fixtures/study', import.meta.url), project, { recursive: true });
  return project;
}

/** Runs a command in this process. @returns the exit code, followed by the lines of stdout and stderr */
export async function runInProject(project: string, ...args: readonly string[]): Promise<readonly unknown[]> {
  const lines: unknown[] = [];
  let exitCode = -1;
  const capture = (text: unknown): void => void lines.push(...String(text).split('\n'));
  vi.spyOn(console, 'log').mockImplementation(capture);
  vi.spyOn(console, 'error').mockImplementation(capture);
  try {
    await program((code) => {
      exitCode = code;
    }).parseAsync(['--project', project, ...args], { from: 'user' });
  } finally {
    vi.restoreAllMocks();
  }
  return [exitCode, ...lines];
}
