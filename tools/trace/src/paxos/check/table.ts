import { thousands } from '@synod/tla';
import type { Colours } from '../../terminal/display.js';
import { plainTable } from '../../terminal/table.js';
import type { Result } from './model.js';

const heads = ['model', 'states', 'steps', 'operators', 'refinement steps', 'invariants', 'time', 'verdict'];

/** One row a model: what was compared, how long it took, and what came of it. */
export function resultTable(results: readonly Result[], colours: Colours): string {
  const rows = results.map((result) => [
    ...counts(result),
    `${result.seconds.toFixed(1)} s`,
    verdictText(result, colours),
  ]);
  return plainTable(heads, rows, colours);
}

function counts({ model, compared }: Result): readonly string[] {
  if (compared === undefined) return [model, '–', '–', '–', '–', '–'];
  const { states, steps, operators, refinements, invariants } = compared;
  const refined = refinements.map((refinement) => `${refinement.name} ${thousands(refinement.steps)}`);
  return [
    model,
    thousands(states),
    thousands(steps),
    `${operators.count} in ${thousands(operators.values)} values`,
    refined.join(', ') || 'none above',
    `${invariants.length}`,
  ];
}

function verdictText({ verdict }: Result, colours: Colours): string {
  const shade = { conforms: colours.green, diverges: colours.red, 'could not tell': colours.yellow }[verdict];
  return shade(verdict);
}
