import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import type { TraceReport } from '@synod/validate';
import { expect } from 'vitest';

export const bench = resolve(import.meta.dirname, '..');
export const main = resolve(bench, '../../trace/dist/bundle/main.js');

/** Runs a program that prints the result of a validation. The timeout only catches a hang. */
export function reportOf(heapMb: number, args: readonly string[], input?: Buffer): TraceReport | undefined {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    // A young generation that is large for the heap makes V8 collect the whole heap more often.
    [`--max-old-space-size=${heapMb}`, '--max-semi-space-size=4', ...args],
    {
      cwd: bench,
      input,
      encoding: 'utf8',
      maxBuffer: 1e8,
      timeout: 240_000,
      killSignal: 'SIGKILL',
    },
  );
  expect(status, stderr).toBeOneOf([0, 1]);
  return JSON.parse(stdout).executions[0];
}

export const validate = (heapMb: number, args: readonly string[], input?: Buffer) =>
  reportOf(heapMb, [main, 'validate', ...args, '--json'], input);

export const conforming = (events: number) => ({ verdict: 'conforms', events, matched: events });
