import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { didYouMean, stateValues } from '@synod/conformance/internal';
import type { Project } from '@synod/models/internal';
import { InputError, isComplete, SynodError, thousands } from '@synod/tla';
import { readText } from '@synod/tla/node';
import { exitMeaning, findTlc, type Tlc } from '@synod/tlc';
import { checkWithTlc, withScratch } from '@synod/tlc/internal';
import { stateJson } from '../../terminal/divergence-json.js';
import { framed } from '../../terminal/json-frame.js';
import { type Colours, colours, terminalProgress } from '../../terminal/terminal.js';
import { plainList, plainTable } from '../../terminal/text-table.js';
import { compareWithKnown, labelsOf, type StudyResult, type StudyRow } from './compare-study.js';
import {
  type Failure,
  type JudgedAlgorithm,
  judgeAlgorithm,
  type Question,
  questions,
} from './judge-algorithm.js';
import { type Algorithm, readAlgorithms } from './study-algorithms.js';

export interface StudyOptions {
  readonly tlc?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}

/**
 * `synod study [MODEL…]`: searches the algorithms of the study for runs in which they fail, and prints them as one table.
 *
 * @returns the exit code
 * @throws InputError if there is no such algorithm, or TLC is asked for and cannot be had
 */
export async function studyCommand(
  project: Project,
  models: readonly string[],
  options: StudyOptions,
): Promise<number> {
  const started = performance.now();
  const tlc =
    options.tlc === true ? await findTlc({ log: (text) => console.error(`synod: ${text}`) }) : undefined;
  const progress = terminalProgress();
  const rows: StudyRow[] = [];
  try {
    for (const algorithm of chosen(await readAlgorithms(project), models)) {
      progress(`exploring ${algorithm.model}`);
      const entry = project.models.find(({ name }) => name === algorithm.model);
      const judged = await judgeAlgorithm(algorithm);
      const row = compareWithKnown(judged, entry);
      if (tlc !== undefined) progress(`running TLC on ${algorithm.model}`);
      const others = tlc === undefined ? [] : await otherVerdicts(judged, tlc);
      rows.push({ judged, differs: [...row.differs, ...others] });
    }
  } finally {
    progress.done();
  }
  const exitCode = rows.every(({ differs }) => differs.length === 0) ? 0 : 1;
  const result = { rows, exitCode, seconds: (performance.now() - started) / 1000 } as const;
  console.log(options.json === true ? studyJson(result) : studyText(result, colours(options.color)));
  return exitCode;
}

/** The algorithms with these names, or all. */
function chosen(all: readonly Algorithm[], names: readonly string[]): readonly Algorithm[] {
  const known = all.map(({ model }) => model);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const message = `the study has no algorithm ${unknown}${didYouMean(unknown, known)}: there are ${known.join(', ')}`;
    throw new InputError('unknown-model', message);
  }
  return names.length === 0 ? all : all.filter(({ model }) => names.includes(model));
}

/** The questions that are formulas of TLA+. */
const formulas = questions.filter((question) => question !== 'AlwaysPossible');

const isInvariant = (question: Question): boolean => question === 'Agreement' || question === 'Validity';

/**
 * Has TLC judge an algorithm: all that holds in one run, and all that fails in a run each.
 *
 * @returns a sentence for each verdict that is another one; TLC counts the same states, too
 */
async function otherVerdicts(judged: JudgedAlgorithm, tlc: Tlc): Promise<readonly string[]> {
  const { failures, calm, graph, algorithm } = judged;
  const { model } = algorithm;
  const differs: string[] = [];
  const holding = formulas.filter((question) => failures[question] === undefined);
  const held = await judgedByTlc(judged, tlc, holding, 'Spec');
  const counted = `${graph.size} states, ${graph.generated} generated`;
  if (held.fails) differs.push(`${model}: TLC says that one of ${holding.join(', ')} fails`);
  else if (held.counted !== counted)
    differs.push(`${model}: TLC counts ${held.counted}, and the search ${counted}`);
  for (const question of formulas) {
    const failure = failures[question];
    if (failure === undefined) continue;
    const verdict = await judgedByTlc(judged, tlc, [question], 'Spec');
    if (!verdict.fails) differs.push(`${model}: TLC says that ${question} holds`);
    else if (isInvariant(question) && verdict.length !== statesOf(failure))
      differs.push(
        `${model}: TLC needs ${verdict.length} states to ${question}, the search ${statesOf(failure)}`,
      );
  }
  if (calm !== undefined) {
    const sure = formulas.filter((question) => !isInvariant(question) && calm[question] === undefined);
    const verdict = await judgedByTlc(judged, tlc, sure, 'CalmSpec');
    if (verdict.fails) differs.push(`${model}: TLC says that one of ${sure.join(', ')} fails with CalmSpec`);
  }
  return differs;
}

const statesOf = ({ steps }: Failure): number => steps.length + 1;

interface TlcVerdict {
  readonly fails: boolean;
  /** The states of its counterexample. */
  readonly length: number;
  readonly counted: string;
}

/** Runs TLC on copies of the modules, so that all of them lie in one folder. */
async function judgedByTlc(
  { opened, algorithm }: JudgedAlgorithm,
  tlc: Tlc,
  asked: readonly Question[],
  specification: string,
): Promise<TlcVerdict> {
  const { modules, root } = opened.spec;
  return withScratch(async (folder, signal) => {
    for (const [name, { lines }] of modules) await writeFile(join(folder, `${name}.tla`), lines.join('\n'));
    const cfg = cfgFor(await readText(algorithm.file.replace(/\.tla$/, '.cfg')), asked, specification);
    await writeFile(join(folder, `${root}.cfg`), cfg);
    const outcome = await checkWithTlc(tlc, root, { cwd: folder, signal });
    const { exitCode, counts, trace } = outcome;
    const fails = exitCode === 12 || exitCode === 13;
    if (!fails && !isComplete(outcome, exitCode))
      throw new SynodError('tlc-failed', `TLC could not check ${root}: ${exitMeaning(exitCode)}`);
    const counted = `${counts?.distinct} states, ${counts?.generated} generated`;
    return { fails, length: trace.length, counted };
  });
}

/** The model's cfg file, where these properties stand in the place of its own. */
function cfgFor(text: string, asked: readonly Question[], specification: string): string {
  const bare = text.replaceAll(/^(?:INVARIANTS?|PROPERT(?:Y|IES)|SPECIFICATION)\b.*\n/gm, '');
  const lines = asked.map((question) => `${isInvariant(question) ? 'INVARIANT' : 'PROPERTY'} ${question}`);
  return [`SPECIFICATION ${specification}`, ...lines, bare].join('\n');
}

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
  return framed(exitCode, {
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
