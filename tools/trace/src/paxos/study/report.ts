import { stateValues } from '@synod/conformance/internal';
import { thousands } from '@synod/tla';
import type { Colours } from '../../terminal/display.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { resultJson } from '../../terminal/json-frame.js';
import { plainList, plainTable } from '../../terminal/table.js';
import { type Failure, type JudgedAlgorithm, type Question, questions } from './check-algorithm.js';
import { labelsOf, type StudyResult } from './compare.js';

const heads: { readonly [question in Question]: string } = {
  Agreement: 'agreement',
  Validity: 'validity',
  DecidesWhenNobodyFails: 'nobody fails',
  DecidesAlthoughOneFails: 'one fails',
  AlwaysPossible: 'possible',
};

const legend = [
  ['agreement   ', 'two clients never get different answers'],
  ['validity    ', 'nobody gets a value that no client has proposed'],
  ['nobody fails', 'somebody gets an answer in the end, if no node crashes'],
  ['one fails   ', 'the same, although one node crashes'],
  ['possible    ', 'whatever has happened, an answer can still be reached'],
  ['no, 4       ', 'it fails after four steps at the earliest'],
  ['endless     ', 'nobody is stuck, but a run may go on for ever without an answer'],
];

/** The algorithms one below the other, with what holds of each. */
export function studyText({ rows, exitCode }: StudyResult, paint: Colours): string {
  const cells = rows.flatMap(({ judged, differs }) => {
    const { algorithm, failures, calm } = judged;
    const mark = differs.length === 0 ? '' : paint.red(' (differs)');
    const first = [`${algorithm.title}${mark}`, ...answers(failures, paint)];
    return calm === undefined
      ? [first]
      : [first, ['… once one leader is left undisturbed', ...answers(calm, paint)]];
  });
  const states = rows.reduce((sum, { judged }) => sum + judged.graph.size, 0);
  const wrong = rows.flatMap(({ differs }) => differs);
  return [
    plainTable(['algorithm', ...questions.map((question) => heads[question])], cells, paint),
    '',
    plainList(legend, paint),
    '',
    ...(exitCode === 0
      ? [
          `Found by searching ${thousands(states)} states.`,
          'Each failing run fails in the program, too.',
          '"synod story" lists the stories that tell these runs.',
        ]
      : wrong),
  ].join('\n');
}

function answers(failures: JudgedAlgorithm['failures'], paint: Colours): readonly string[] {
  return questions.map((question) => {
    const failure = failures[question];
    if (failure === undefined) return paint.green('yes');
    return paint.red(failure.type === 'endless' ? 'endless' : `no, ${failure.steps.length}`);
  });
}

/** The same for programs, with the runs. */
export function studyJson({ rows, exitCode, seconds }: StudyResult): string {
  return resultJson(exitCode, {
    seconds,
    algorithms: rows.map(({ judged, differs }) => {
      const { algorithm, graph, depth, failures, calm } = judged;
      return {
        model: algorithm.model,
        title: algorithm.title,
        distinct: graph.size,
        generated: graph.generated,
        depth,
        differs,
        ...answersJson(graph, failures),
        oneLeader: calm && answersJson(graph, calm),
      };
    }),
  });
}

function answersJson(graph: JudgedAlgorithm['graph'], failures: JudgedAlgorithm['failures']): object {
  const run = ({ type, start, steps, cycle }: Failure): object => ({
    holds: false,
    failure: type,
    initial: stateJson(stateValues(graph, start)),
    steps: labelsOf(graph, steps).map((label) => label.key),
    loop: labelsOf(graph, cycle).map((label) => label.key),
  });
  const answer = (failure: Failure | undefined): object =>
    failure === undefined ? { holds: true } : run(failure);
  return Object.fromEntries(questions.map((question) => [question, answer(failures[question])]));
}
