import { relative } from 'node:path';
import { changesText, stateText } from '@synod/conformance/text/internal';
import type { Counterexample, TheoremResult } from '@synod/prover';
import type { Place } from '@synod/tla';
import { type Colours, terminalColumns, wrapToTerminal } from '../../terminal/display.js';

const partlyProved = 'proved (safety part)';
const timeWidth = 7;

/** Formats a theorem's result, followed by the dependencies of its proof or the reason why it was not proved. */
export function theoremRowText(row: TheoremResult, paint: Colours): string {
  const { outcome, name, statement, using, assuming, skipped = [] } = row;
  const label = outcome === 'proved' && row.hasLiveness ? partlyProved : outcome;
  const colour = {
    proved: paint.green,
    failed: paint.red,
    unknown: paint.yellow,
    'not attempted': paint.dim,
  };
  const time = outcome === 'not attempted' ? '' : `${row.seconds.toFixed(1)} s`;
  const columns = `${label.padEnd(partlyProved.length)} ${time.padStart(timeWidth)}  `;
  // Rows are printed as they arrive, so the name, whose width is not known in advance, comes last.
  const maxTitleWidth = Math.max(name.length, terminalColumns() - columns.length - 2);
  const title = statement.endsWith(`[]${name}`) ? statement : `${name}: ${statement}`;
  const shown = title.length <= maxTitleWidth ? title : name;
  const details = [
    ...(using.length === 0 ? [] : [`using ${using.join(', ')}`]),
    ...(assuming.length === 0 ? [] : [`assuming ${assuming.join(', ')}`]),
    ...skipped.map(({ formula, place }) => `skipped ${formula} at ${placeText(place)}`),
    ...(outcome === 'failed'
      ? []
      : [...sentences(row.reason), ...(row.at ? [`at ${placeText(row.at)}`] : [])]),
  ];
  return [
    `  ${colour[outcome](label)}${columns.slice(label.length)}${shown}`,
    ...details.map((line) => wrapToTerminal(`      ${line}`)),
  ].join('\n');
}

/** Formats a module's counterexamples and inferred invariants, which are printed after the theorem results. */
export function findingsText(rows: readonly TheoremResult[], paint: Colours): readonly string[] {
  const inferred = rows.filter((row) => row.outcome === 'proved' && (row.inferred?.length ?? 0) > 0);
  return [
    ...rows.flatMap((row) =>
      row.counterexample ? [counterexampleLines(row, row.counterexample, paint)] : [],
    ),
    ...inferred.map((row, index) => inferredLines(row, `InferredInv${index === 0 ? '' : index + 1}`, paint)),
  ].map((lines) => lines.join('\n'));
}

function counterexampleLines(
  row: TheoremResult,
  counterexample: Counterexample,
  paint: Colours,
): readonly string[] {
  const { kind, constants, states, violated, error } = counterexample;
  const [headline, ...advice] = sentences(row.reason);
  const start = {
    reachable: 'initial state',
    induction: 'a state that may be unreachable',
    state: 'state',
  }[kind];
  const location = row.at === undefined ? '' : `  at ${placeText(row.at)}`;
  return [
    paint.bold(wrapToTerminal(`${row.name}: ${headline}`)),
    ...(Object.keys(constants).length === 0 ? [] : ['  constants', ...stateText(constants)]),
    ...states.flatMap(({ action = 'next state', values }, index) => {
      const previous = states[index - 1];
      return previous === undefined
        ? [`  1. ${start}`, ...stateText(values)]
        : [`  ${index + 1}. ${action}`, ...changesText(previous.values, values)];
    }),
    error === undefined
      ? `  ${paint.bold('false:')} ${violated}${location}`
      : `  ${paint.bold('error:')} ${error}${location}`,
    ...advice.map((line) => wrapToTerminal(line)),
  ];
}

/**
 * Formats an inferred invariant as a definition to paste into the module. It needs no theorem, because the prover
 * automatically tries definitions whose names end in `Inv`.
 */
function inferredLines(
  { name, statement, inferred = [] }: TheoremResult,
  definition: string,
  paint: Colours,
): readonly string[] {
  const goal = /^[^[]*=> ?\[\] ?([\w!]+)$/.exec(statement)?.[1];
  const advice =
    goal === undefined
      ? `To prove ${name} without --infer, add this definition to the module, and conjoin any invariant that the theorem states:`
      : `To prove ${name} without --infer, add this definition to the module:`;
  const conjuncts = goal === undefined ? inferred : [goal, ...inferred];
  return [
    paint.bold(wrapToTerminal(advice)),
    '',
    `${definition} ==`,
    ...conjuncts.map((text) => `  /\\ ${text}`),
  ];
}

const sentences = (text: string | undefined): readonly string[] => text?.split(/(?<=\.) (?=[A-Z])/) ?? [];

function placeText({ file = '', line }: Place): string {
  const relativePath = relative('.', file);
  return [relativePath.startsWith('..') ? file : relativePath, line]
    .filter((part) => part !== undefined)
    .join(':');
}
