import { thousands } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import { plainTable } from '../../terminal/table.js';
import type { Result } from './model.js';

const headers = [
  'model',
  'states',
  'transitions',
  'operators',
  'invariants',
  'steps refine',
  'time',
  'verdict',
];

/** Formats one row per model: how much of the TypeScript specification was compared with TLC, the duration and the verdict. */
export function resultTable(results: readonly Result[], colours: Colours): string {
  const rows = results.map((result) => [
    ...countCells(result),
    `${result.seconds.toFixed(1)} s`,
    verdictText(result, colours),
  ]);
  return plainTable(headers, rows, colours);
}

function countCells({ model, compared, conclusion }: Result): readonly string[] {
  if (compared === undefined) return [model, '–', '–', '–', '–', '–'];
  const { states, steps, operators, refinements, invariants } = compared;
  // The cell states a result, so it has no module after a divergence, nor one in which every step stutters.
  const established =
    conclusion.verdict === 'passed' ? refinements.filter(({ changing }) => changing > 0) : [];
  return [
    model,
    thousands(states),
    thousands(steps),
    `${operators.count}`,
    `${invariants.length}`,
    [...new Set(established.map(({ above }) => above))].join(', ') || '–',
  ];
}

function verdictText({ conclusion: { verdict } }: Result, colours: Colours): string {
  if (verdict === 'inconclusive') return colours.yellow('inconclusive');
  return verdict === 'passed' ? colours.green('conforms') : colours.red('diverges');
}
