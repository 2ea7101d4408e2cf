import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * The directory with a small model for each construct of TLA+ and TLC: `NAME.cfg` passes, and `NAME.wrong.cfg` fails.
 */
export const dir: string = fileURLToPath(new URL('constructs/', import.meta.url));

/** The names of the cfg files, without the extension. */
export const constructs: readonly string[] = readdirSync(dir)
  .filter((file) => file.endsWith('.cfg'))
  .map((file) => file.replace('.cfg', ''))
  .toSorted();

/** The outcome of a TLC run with one worker. */
export interface Outcome {
  readonly exitCode: number;
  /** The name of the violated invariant or property. */
  readonly violated?: string;
  /** The number of states in the counterexample of a safety violation. */
  readonly path?: number;
  /** The counts, if there is no violation. */
  readonly distinct?: number;
  readonly generated?: number;
  readonly depth?: number;
}

export const moduleOf = (name: string): string => name.replace('.wrong', '');

export const textOf = (file: string): string => readFileSync(`${dir}${file}`, 'utf8');

/** TLC's recorded outcomes. */
export function recordedOutcomes(): Readonly<Record<string, Outcome>> {
  return JSON.parse(textOf('outcomes.json')) as Record<string, Outcome>;
}
