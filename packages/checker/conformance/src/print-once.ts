import { type Unchecked, uncheckedLines } from '@synod/checklist/internal';

const printed = new Set<string>();

/**
 * Tells the user what a passing assertion did not check. Each line is printed once per process and model, so that many
 * assertions do not flood a test run.
 */
export function printUnchecked(unchecked: readonly Unchecked[], model: string): void {
  const lines = uncheckedLines(unchecked)
    .map((line) => `synod: ${model}: ${line}`)
    .filter((line) => !printed.has(line));
  if (lines.length === 0) return;
  for (const line of lines) printed.add(line);
  // A cfg file asks for the deadlock check by default, so that alone is no cause for a warning.
  console[unchecked.every(({ kind }) => kind === 'deadlock') ? 'info' : 'warn'](lines.join('\n'));
}
