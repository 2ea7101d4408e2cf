import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import type { ExploreFlags } from '../../src/checker/explore/flags.js';
import { exploreCommand } from '../../src/checker/explore/handler.js';
import { exitCodeOf } from '../../src/terminal/conclusion.js';
import type { Run } from '../synod.js';

/** Runs `synod explore` in this process on a module with the variable x and the given definitions. */
export async function explore(
  definitions: string,
  cfg: string,
  options: Partial<ExploreFlags> = {},
): Promise<Run> {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-explore-'));
  const file = join(dir, 'M.tla');
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\nVARIABLE x\n${definitions}\n====\n`;
  writeFileSync(file, text);
  writeFileSync(join(dir, 'M.cfg'), cfg);
  const out: string[] = [];
  const errors: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((line: string) => void out.push(line));
  const error = vi.spyOn(console, 'error').mockImplementation((line: string) => void errors.push(line));
  try {
    const check = { invariants: true, refinement: true };
    const conclusion = await exploreCommand(() => Promise.reject(new Error('no project')), file, {
      check,
      color: false,
      ...options,
    });
    return { status: exitCodeOf(conclusion), stdout: out.join('\n'), stderr: errors.join('\n') };
  } finally {
    log.mockRestore();
    error.mockRestore();
    rmSync(dir, { recursive: true, force: true });
  }
}
