import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The folder with a small model for each construct of TLA+ and TLC: `NAME.cfg` holds, `NAME.wrong.cfg` does not. */
export const folder: string = fileURLToPath(new URL('constructs/', import.meta.url));

/** The models: the names of the cfg files, without their ending. */
export const constructs: readonly string[] = readdirSync(folder)
  .filter((file) => file.endsWith('.cfg'))
  .map((file) => file.replace('.cfg', ''))
  .toSorted();

/** The end of a run of TLC with one worker. */
export interface Outcome {
  readonly exitCode: number;
  /** The name of the invariant or property that does not hold. */
  readonly violated?: string;
  /** How many states the way to a violation has that one state or step shows. */
  readonly path?: number;
  /** Of a model of which all holds. */
  readonly distinct?: number;
  readonly generated?: number;
  readonly depth?: number;
}

export const moduleOf = (name: string): string => name.replace('.wrong', '');

export const textOf = (file: string): string => readFileSync(`${folder}${file}`, 'utf8');

/** The outcomes that are written down. */
export function writtenOutcomes(): Readonly<Record<string, Outcome>> {
  return JSON.parse(textOf('outcomes.json')) as Record<string, Outcome>;
}
