import { markdownTable } from '../output/tables.js';

const outcomes = ['Diverges', 'Error', 'Fails to load', 'Inconclusive', 'Timeout', 'Survives'] as const;

/** The result of Synod's check of a mutant. */
export type Outcome = (typeof outcomes)[number];

/** The result of comparing a mutant with the original. */
export type Behaviour = 'same' | 'differs' | 'undecided' | 'throws' | 'hangs';

export interface JudgedMutant {
  readonly description: string;
  readonly outcome: Outcome;
  readonly behaviour: Behaviour;
}

/** A survivor must behave like the original. Any other mutant must not, or the check has raised a false alarm. */
export function isConfirmed({ outcome, behaviour }: Omit<JudgedMutant, 'description'>): boolean {
  if (behaviour === 'undecided') return outcome === 'Inconclusive';
  if (behaviour === 'hangs') return outcome === 'Timeout';
  return (outcome === 'Survives') === (behaviour === 'same');
}

export function outcomeTable(byExample: ReadonlyMap<string, readonly JudgedMutant[]>): string {
  const all = [...byExample.values()].flat();
  const rows = [...byExample, ['Total', all] as const].map(([name, mutants]) => {
    const groups = outcomes.map((outcome) => mutants.filter((mutant) => mutant.outcome === outcome));
    const equivalent = mutants.filter(({ behaviour }) => behaviour === 'same');
    return [name, ...[mutants, ...groups, equivalent].map(({ length }) => `${length}`)];
  });
  return markdownTable(['Example', 'Mutants', ...outcomes, 'Equivalent'], rows);
}
