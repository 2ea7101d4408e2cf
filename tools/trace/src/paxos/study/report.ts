import { stateValues } from '@synod/conformance/internal';
import {
  type AlgorithmFailure,
  type AlgorithmProperty,
  algorithmProperties,
  type CheckedAlgorithm,
} from '@synod/models/internal';
import { thousands } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { resultJson } from '../../terminal/json-result.js';
import { plainList, plainTable } from '../../terminal/table.js';
import { type StudyResult, stepLabels } from './compare.js';

const headers: { readonly [property in AlgorithmProperty]: string } = {
  Agreement: 'agreement',
  Validity: 'validity',
  DecidesWhenNobodyFails: 'no crash',
  DecidesAlthoughOneFails: 'one crash',
  AlwaysPossible: 'can decide',
};

const legend = [
  ['agreement ', 'no two clients receive different values'],
  ['validity  ', 'only a proposed value is decided'],
  ['no crash  ', 'a value is eventually decided if no node crashes'],
  ['one crash ', 'a value is eventually decided even if one node crashes'],
  ['can decide', 'a decision is reachable from every state'],
  ['no, 4     ', 'violated; the shortest counterexample has 4 steps'],
  ['livelock  ', 'no deadlock, but a run can continue forever without a decision'],
];

/** Formats a table of the algorithms and the properties that each satisfies. */
export function studyText({ rows, exitCode }: StudyResult, paint: Colours): string {
  const cells = rows.flatMap(({ checked, differences }) => {
    const { algorithm, failures, stableLeaderFailures } = checked;
    const mark = differences.length === 0 ? '' : paint.red(' (differs)');
    const first = [`${algorithm.title}${mark}`, ...verdictCells(failures, paint)];
    return stableLeaderFailures === undefined
      ? [first]
      : [first, ['… with a stable leader', ...verdictCells(stableLeaderFailures, paint)]];
  });
  const states = rows.reduce((sum, { checked }) => sum + checked.graph.size, 0);
  const allDifferences = rows.flatMap(({ differences }) => differences);
  return [
    plainTable(['algorithm', ...algorithmProperties.map((property) => headers[property])], cells, paint),
    '',
    plainList(legend, paint),
    '',
    ...(exitCode === 0
      ? [
          `Explored ${thousands(states)} distinct states.`,
          'Each counterexample was reproduced in the implementation.',
          'Run "synod story" to list the narrated counterexamples.',
        ]
      : allDifferences),
  ].join('\n');
}

function verdictCells(failures: CheckedAlgorithm['failures'], paint: Colours): readonly string[] {
  return algorithmProperties.map((property) => {
    const failure = failures[property];
    if (failure === undefined) return paint.green('yes');
    return paint.red(failure.type === 'endless' ? 'livelock' : `no, ${failure.steps.length}`);
  });
}

/** Formats the results as JSON, including the counterexamples. */
export function studyJson({ rows, exitCode, seconds }: StudyResult): string {
  return resultJson(exitCode, {
    seconds,
    algorithms: rows.map(({ checked, differences }) => {
      const { algorithm, graph, depth, failures, stableLeaderFailures } = checked;
      return {
        model: algorithm.model,
        title: algorithm.title,
        distinct: graph.size,
        generated: graph.generated,
        depth,
        differs: differences,
        ...verdictsJson(graph, failures),
        // The verdicts under an eventually stable leader, if the algorithm has a leader.
        oneLeader: stableLeaderFailures && verdictsJson(graph, stableLeaderFailures),
      };
    }),
  });
}

function verdictsJson(graph: CheckedAlgorithm['graph'], failures: CheckedAlgorithm['failures']): object {
  const counterexample = ({ type, start, steps, cycle }: AlgorithmFailure): object => ({
    holds: false,
    failure: type,
    initial: stateJson(stateValues(graph, start)),
    steps: stepLabels(graph, steps).map((label) => label.key),
    loop: stepLabels(graph, cycle).map((label) => label.key),
  });
  const verdict = (failure: AlgorithmFailure | undefined): object =>
    failure === undefined ? { holds: true } : counterexample(failure);
  return Object.fromEntries(algorithmProperties.map((property) => [property, verdict(failures[property])]));
}
