import type { GraphStatistics } from '@synod/conformance';
import { thousands } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import { plainTable } from '../../terminal/table.js';

const levelsPerLine = 12;

/** Formats the statistics of a state graph as tables. */
export function statisticsText(statistics: GraphStatistics, colours: Colours): string {
  const { outDegree, inDegree, levels, actions, variables } = statistics;
  const rows: [string, string][] = [
    ['states', formatCount(statistics.states)],
    ['initial states', formatCount(statistics.initial)],
    ['distinct labelled transitions', formatCount(statistics.steps)],
    ['stuttering transitions', formatCount(statistics.selfLoops)],
    ['states without successors', formatCount(statistics.terminal)],
    ['depth', formatCount(statistics.depth)],
    ['strongly connected components', formatCount(statistics.components)],
    ['maximum out-degree', formatCount(outDegree && outDegree.max)],
    ['maximum in-degree', formatCount(inDegree && inDegree.max)],
    ['mean out-degree', outDegree === null ? '–' : outDegree.mean.toFixed(2)],
  ];
  if ((statistics.unreached ?? 0) > 0) rows.push(['unreachable states', formatCount(statistics.unreached)]);
  const parts = [plainTable(['graph', ''], rows, colours)];
  if (levels !== null) parts.push(levelsText(levels, colours));
  if (actions !== null && actions.length > 0) {
    const actionRows = actions.map(({ action, steps }) => [
      action === '' ? '(unnamed)' : action,
      formatCount(steps),
    ]);
    parts.push(plainTable(['action', 'transitions'], actionRows, colours));
  }
  const values = variables.map((variable) => [variable.variable, formatCount(variable.values)]);
  parts.push(plainTable(['variable', 'values'], values, colours));
  return parts.join('\n\n');
}

function levelsText(levels: readonly number[], colours: Colours): string {
  const lines: string[] = [];
  for (let start = 0; start < levels.length; start += levelsPerLine) {
    lines.push(
      `  ${levels
        .slice(start, start + levelsPerLine)
        .map(thousands)
        .join('  ')}`,
    );
  }
  return [colours.bold('states per depth, starting with the initial states'), ...lines].join('\n');
}

function formatCount(value: number | null): string {
  return value === null ? '–' : thousands(value);
}
