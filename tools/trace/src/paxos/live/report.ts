import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import { stateValues } from '@synod/conformance/internal';
import { type Lasso, unroll } from '@synod/liveness';
import type { StateGraph } from '@synod/spec';
import { key } from '@synod/tla';
import { counted, thousands } from '@synod/tla/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import type { Colours } from '../../terminal/display.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { plainTable } from '../../terminal/table.js';
import { isAsExpected, type LiveResult, type LiveRow } from './result.js';
import type { TlcVerdict } from './tlc.js';

/** Formats the liveness results of each model: a table of verdicts, followed by the counterexamples (lassos). */
export function liveText(results: readonly LiveResult[], colours: Colours): string {
  return results
    .map((result) =>
      [
        heading(result, colours),
        [table(result, colours), ...uncheckedLines(result.conclusion.unchecked)].join('\n'),
        ...lassos(result, colours),
      ].join('\n\n'),
    )
    .join('\n\n\n');
}

function heading({ model, graph, seconds }: LiveResult, colours: Colours): string {
  const { LiveBallot, LiveQuorum } = model.parameters;
  const claim =
    LiveBallot === undefined || LiveQuorum === undefined
      ? 'LiveSpec => Success'
      : `LiveSpec(b, Q) => Success, for b = ${key(LiveBallot)} and Q = ${key(LiveQuorum)}`;
  const size = `${thousands(graph.size)} states and ${thousands(graph.targets.length)} transitions of Spec`;
  return `${colours.bold(model.entry.name)}: ${claim}\n${size}, checked in ${seconds.toFixed(1)} s`;
}

function table({ rows }: LiveResult, colours: Colours): string {
  const withTlc = rows.some(({ tlc }) => tlc !== undefined);
  const headers = ['dropped', 'formula', 'states', 'Synod', ...(withTlc ? ['TLC', 'TLC time'] : []), ''];
  const cells = rows.map((row) => [
    row.dropped?.name ?? 'nothing',
    row.dropped?.text ?? '',
    thousands(row.verdict.states),
    row.verdict.holds ? 'holds' : `violated, lasso of ${counted(lassoLength(row.verdict.lasso), 'state')}`,
    ...(row.tlc === undefined ? [] : [tlcText(row.tlc), `${row.tlc.seconds.toFixed(1)} s`]),
    isAsExpected(row) ? colours.green('as expected') : colours.red(mismatchText(row)),
  ]);
  return plainTable(headers, cells, colours);
}

function mismatchText({ dropped, expected, verdict, tlc }: LiveRow): string {
  if (tlc !== undefined && tlc.holds !== verdict.holds) return 'Synod and TLC disagree';
  if (!expected) return dropped === undefined ? 'Success does not follow' : 'this conjunct is not needed';
  return 'the state counts differ';
}

function tlcText(verdict: TlcVerdict): string {
  return verdict.holds
    ? `holds, ${counted(verdict.states, 'state')}`
    : `violated, lasso of ${counted(verdict.length, 'state')}`;
}

const lassoLength = (lasso: Lasso): number => 1 + lasso.prefix.length + Math.max(0, lasso.cycle.length - 1);

function lassos({ graph, rows }: LiveResult, colours: Colours): readonly string[] {
  return rows.flatMap(({ dropped, verdict }) => {
    if (verdict.holds) return [];
    const title =
      dropped === undefined
        ? 'Counterexample with all conjuncts (Success is never reached):'
        : `Counterexample without ${dropped.name} (Success is never reached):`;
    return [[colours.bold(title), ...lassoText(graph, verdict.lasso)].join('\n')];
  });
}

const stepLine = (label: { readonly key: string }, index: number): string => `    ${index + 1}. ${label.key}`;

/** Formats a lasso: the prefix, the state where the cycle starts, and the cycle. */
function lassoText(graph: StateGraph, lasso: Lasso): readonly string[] {
  const { states, labels, backTo, stutters } = unroll(graph, lasso);
  const values = stateJson(stateValues(graph, states[backTo] as number));
  return [
    ...labels.slice(0, backTo).map(stepLine),
    backTo === 0 ? '  in the initial state' : '  in the state',
    ...Object.entries(values).map(([variable, value]) => `    /\\ ${variable} = ${value}`),
    ...(stutters
      ? ['  the behaviour stutters forever']
      : [
          '  these steps repeat forever',
          ...labels.slice(backTo).map((label, i) => stepLine(label, backTo + i)),
        ]),
  ];
}

/** Formats the results as JSON. TLA+ values are in canonical text form. */
export function liveJson(results: readonly LiveResult[], overall: Conclusion): string {
  const models = results.map(({ model, graph, rows, seconds, conclusion }) => ({
    model: model.entry.name,
    module: model.entry.module,
    parameters: stateJson(model.parameters),
    states: graph.size,
    steps: graph.targets.length,
    seconds,
    unchecked: conclusion.unchecked,
    rows: rows.map((row) => ({
      dropped: row.dropped?.name ?? null,
      text: row.dropped?.text ?? null,
      explorer: {
        holds: row.verdict.holds,
        states: row.verdict.states,
        avoiding: row.verdict.avoiding,
        ...(row.verdict.holds ? {} : { lasso: lassoJson(graph, row.verdict.lasso) }),
      },
      ...(row.tlc === undefined ? {} : { tlc: row.tlc }),
      asClaimed: isAsExpected(row),
    })),
  }));
  return conclusionJson(overall, { models });
}

function lassoJson(graph: StateGraph, lasso: Lasso): unknown {
  const { states, labels, backTo, stutters } = unroll(graph, lasso);
  return {
    states: states.map((state) => stateJson(stateValues(graph, state))),
    steps: labels.map(({ key: label }) => label),
    backTo,
    stutters,
  };
}
