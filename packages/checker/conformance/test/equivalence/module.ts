import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { vi } from 'vitest';

/** Writes M.tla with its cfg file and other modules, and silences the list of what was not checked. */
export function writeModule(body: string, cfg = '', others: Record<string, string> = {}): string {
  const dir = temporaryDir();
  vi.spyOn(console, 'warn').mockReturnValue();
  for (const [name, text] of Object.entries({ M: body, ...others }))
    writeFileSync(
      join(dir, `${name}.tla`),
      `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, TLC\n${text}\n====\n`,
    );
  const formulas = cfg.includes('SPECIFICATION') ? '' : 'INIT Init NEXT Next';
  writeFileSync(join(dir, 'M.cfg'), `${formulas} CHECK_DEADLOCK FALSE ${cfg}`);
  return join(dir, 'M.tla');
}

/** The code and the message of the error, or `passed`. */
export function outcome(result: Promise<unknown>): Promise<string> {
  return result.then(
    () => 'passed',
    (error: unknown) => `${(error as { code?: string }).code}: ${(error as Error).message}`,
  );
}

export const counterModule = String.raw`VARIABLE n
Init == n = 0
Up == n < 3 /\ n' = n + 1
Down == n > 0 /\ n' = n - 1
Next == Up \/ Down`;

export function count<State extends { n: number }>(state: State, { type }: { type: string }): State {
  const n = state.n + (type === 'Up' ? 1 : -1);
  return n < 0 || n > 3 ? state : { ...state, n };
}
