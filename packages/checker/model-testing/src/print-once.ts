import { type Unchecked, uncheckedLines } from '@synod/checklist/internal';

const printed = new Set<string>();

/**
 * Tells the user what a passing assertion did not check. Each line is printed once per process and model, so that many
 * assertions do not flood a test run.
 */
export function printUnchecked(unchecked: readonly Unchecked[], model: string): void {
  const lines = uncheckedLines(unchecked).map((line) => `${model}: ${line}`);
  // CHECK_DEADLOCK TRUE only spells out a default, so that alone is no cause for a warning.
  printOnce(lines, unchecked.every(({ kind }) => kind === 'deadlock') ? 'info' : 'warn');
}

/** Prints the lines that this process has not printed yet. */
export function printOnce(lines: readonly string[], level: 'info' | 'warn' = 'warn'): void {
  const fresh = lines.filter((line) => !printed.has(line));
  for (const line of fresh) printed.add(line);
  if (fresh.length > 0) console[level](fresh.map((line) => `synod: ${line}`).join('\n'));
}
