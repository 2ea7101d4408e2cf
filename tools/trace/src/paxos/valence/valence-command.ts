import { join } from 'node:path';
import { stateValues } from '@synod/conformance/internal';
import { findLasso, type Lasso, weakFairness } from '@synod/liveness';
import { folderOf, type Project } from '@synod/models/internal';
import { key, thousands } from '@synod/tla';
import { unknownModel } from '../../checker/explore/open-module.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { answered } from '../../terminal/json-frame.js';
import { type Colours, colours, fitted, terminalProgress } from '../../terminal/terminal.js';
import { changes, wrapped } from '../story/tell-failure.js';
import {
  type Bound,
  boundOf,
  boundText,
  firstSettled,
  type Repaired,
  repairedRun,
  type Settled,
} from './critical-state.js';
import {
  type FoundValence,
  findValence,
  type Move,
  type Run,
  runWithTwo,
  type ValenceNames,
} from './find-valence.js';

export interface ValenceOptions extends ValenceNames {
  readonly config?: string | undefined;
  readonly json?: boolean;
  readonly color: boolean;
}

/**
 * `synod valence MODEL|FILE.tla`: how long the outcome of an algorithm stays open, and whose next step settles it.
 *
 * @returns the exit code: 0, for it answers a question
 * @throws InputError if there is no such model, or it does not say what is decided
 */
export async function valenceCommand(
  openProject: () => Promise<Project>,
  what: string,
  options: ValenceOptions,
): Promise<0> {
  const project = what.endsWith('.tla') ? undefined : await openProject();
  const entry = project?.models.find(({ name }) => name === what);
  if (project !== undefined && entry === undefined) await unknownModel(project, what);
  const file =
    project === undefined || entry === undefined ? what : join(folderOf(project, entry), `${what}.tla`);
  const progress = terminalProgress();
  try {
    const found = await findValence(file, options.config, options, (states) =>
      progress(`${thousands(states)} states`),
    );
    const settled = firstSettled(found);
    const result = {
      found,
      settled,
      bound: settled === undefined ? undefined : boundOf(found),
      twice: found.valence.answered.length === 0 ? undefined : runWithTwo(found),
      loop: fairLoop(found),
      repaired:
        project === undefined || entry === undefined || settled === undefined
          ? undefined
          : await repairedRun(project, entry, found, settled),
    };
    progress.done();
    console.log(options.json === true ? valenceJson(result) : valenceText(result, colours(options.color)));
  } finally {
    progress.done();
  }
  return 0;
}

/**
 * A run in which the outcome stays open for ever, although no step waits for ever that could be taken all the time. A loop alone
 * says little: it may be a clock that ticks while a vote is on its way.
 */
function fairLoop({ explored, valence, isCrash }: FoundValence): Lasso | undefined {
  if (valence.loop === undefined) return undefined;
  const { graph } = explored;
  const open = new Set(valence.open);
  const crashes = graph.labels.map(isCrash);
  const fairness = graph.labels
    .filter((_, label) => crashes[label] === false)
    .map((label) => weakFairness(graph, label.key, (other) => other === label));
  const verdict = findLasso({
    graph,
    fairness,
    allowed: (step) => crashes[graph.stepLabels[step] as number] === false,
    goal: { type: 'eventually', holds: (state) => !open.has(state) },
  });
  return verdict.holds || verdict.lasso.cycle.length === 0 ? undefined : verdict.lasso;
}

/** All that `synod valence` has found. */
interface ValenceResult {
  readonly found: FoundValence;
  readonly settled: Settled | undefined;
  readonly bound: Bound | undefined;
  readonly repaired: Repaired | undefined;
  /** The shortest run with two answers, if there is one. */
  readonly twice: Run | undefined;
  /** A run that stays open for ever. */
  readonly loop: Lasso | undefined;
}

/** The things that can become of an algorithm: in words for programs, and for people. */
const outcomes = {
  'two-answers': 'two answers are possible',
  undecided: 'it can stay undecided for ever',
  'last-ballot': 'it stays open as long as ballots go on',
  critical: 'the next step of one process can settle the outcome',
  unfair: 'it decides, unless a step waits for ever',
  settled: 'the outcome is settled from the start',
  none: 'no decision can ever be made',
} as const;

function outcomeOf({ found, bound, twice, loop }: ValenceResult): keyof typeof outcomes {
  const { valence, explored } = found;
  if (twice !== undefined) return 'two-answers';
  if (loop !== undefined) return 'undecided';
  if (valence.critical.length > 0) return bound?.withOneMore === 0 ? 'last-ballot' : 'critical';
  if (valence.open.length > 0) return 'unfair';
  return explored.graph.initial.some((state) => valence.possible[state] !== 0) ? 'settled' : 'none';
}

/** Tells people whether the outcome is open, and who settles it. */
function valenceText(result: ValenceResult, paint: Colours): string {
  const { found, settled, bound, repaired, twice, loop } = result;
  const { valence, opened, hasCrashes, explored } = found;
  const { states, open, critical, answered: early } = valence;
  const isCut = Array.from({ length: explored.graph.size }, (_, state) => state).some(explored.isCut);
  const text = [
    paint.bold(`${opened.engine.name}: ${outcomes[outcomeOf(result)]}`),
    '',
    figure('states', states, hasCrashes ? 'reached without a crash' : 'reached; no action is a crash'),
    figure('open', open.length, 'of them can still lead to different decisions'),
    figure('critical', critical.length, 'of these are settled by the next step, whichever it is'),
    ...(early.length === 0
      ? []
      : [figure('answered', early.length, 'have a decision, and can get another one')]),
    ...(isCut
      ? ['', 'The constraints of the cfg file cut off steps. What lies behind them is not seen.']
      : []),
    ...(twice === undefined ? [] : twiceText(found, twice, paint)),
    ...(loop === undefined || twice !== undefined ? [] : loopText(found, loop, paint)),
    ...(settled === undefined || twice !== undefined ? [] : ['', ...settledText(found, settled, paint)]),
    ...(bound === undefined ? [] : ['', ...wrapped(boundText(bound, critical.length))]),
    ...(repaired === undefined || settled === undefined
      ? []
      : ['', ...repairedText(repaired, settled, paint)]),
  ].join('\n');
  return fitted(text);
}

function figure(name: string, count: number, what: string): string {
  return `  ${name.padEnd(9)}${thousands(count).padStart(9)}  ${what}`;
}

function twiceText(found: FoundValence, { start, way }: Run, paint: Colours): readonly string[] {
  const title = paint.bold('The shortest run with two answers:');
  return ['', title, ...startText(found, start), ...runText(found, start, way)];
}

function loopText({ explored }: FoundValence, { prefix, cycle }: Lasso, paint: Colours): readonly string[] {
  const { graph } = explored;
  const keysOf = (steps: readonly number[]): string =>
    steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key).join(', ');
  return [
    '',
    paint.bold('A run that never decides, though no step waits for ever:'),
    ...wrapped(`first ${keysOf(prefix) || 'nothing'};`).map((line) => `  ${line}`),
    ...wrapped(`then again and again ${keysOf(cycle)}`).map((line) => `  ${line}`),
  ];
}

function settledText(
  found: FoundValence,
  { start, way, by, steps, others }: Settled,
  paint: Colours,
): readonly string[] {
  const [first] = by;
  const whose = by.length === 0 ? 'This next step settles' : `The next step of ${by.join(' or ')} settles`;
  const width = Math.max(...steps.map(({ move }) => move.label.key.length));
  return [
    paint.bold('The nearest critical state:'),
    ...startText(found, start),
    ...runText(found, start, way),
    '',
    paint.bold(`${whose} the outcome:`),
    ...steps.map(
      ({ move, outcome }) => `  ${move.label.key.padEnd(width)}  then only ${outcome ?? 'no answer'}`,
    ),
    '',
    ...(first === undefined
      ? ['The specification does not say whose step this is: name the processes with --process.']
      : others === undefined
        ? [paint.bold(`Without ${first}, the others wait for ever: nobody can get an answer.`)]
        : [
            paint.bold(`Without ${first}, the others can still answer ${others.outcome.join(' or ')}:`),
            ...runText(found, others.from, others.way),
          ]),
  ];
}

function repairedText(
  { algorithm, found, start, common, without, after }: Repaired,
  { by }: Settled,
  paint: Colours,
): readonly string[] {
  const [slow = ''] = by;
  const at = without.at(-1)?.to ?? start;
  return [
    paint.bold(`${algorithm.model} does not wait for ${slow}. It answers after the same steps:`),
    ...runText(found, start, [...common, ...without]),
    paint.bold(`But ${slow} was only slow, and goes on. Now there are two answers:`),
    ...runText(found, at, after, common.length + without.length),
  ];
}

function startText({ explored }: FoundValence, start: number): readonly string[] {
  const { proposed } = stateValues(explored.graph, start);
  return proposed === undefined ? [] : [`     clients propose ${key(proposed)}`];
}

/** Steps one below the other, with what each changes. */
function runText(
  { explored }: FoundValence,
  start: number,
  way: readonly Move[],
  before: number = 0,
): readonly string[] {
  const { graph } = explored;
  if (way.length === 0 && before === 0) return ['     nothing has happened yet'];
  const width = Math.max(0, ...way.map(({ label }) => label.key.length));
  return way.map(({ label, to }, index) => {
    const from = way[index - 1]?.to ?? start;
    const changed = changes(stateValues(graph, from), stateValues(graph, to)).join(', ');
    return `  ${`${before + index + 1}.`.padStart(3)} ${label.key.padEnd(width)}  ${changed}`;
  });
}

function labels(way: readonly Move[]): readonly string[] {
  return way.map(({ label }) => label.key);
}

/** The same for programs. */
function valenceJson(result: ValenceResult): string {
  const { found, settled, bound, repaired, twice, loop } = result;
  const { valence, decisions, explored, opened, decided } = found;
  const { graph } = explored;
  const keys = (steps: readonly number[]): readonly (string | undefined)[] =>
    steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key);
  const textsOf = (state: number): object => stateJson(stateValues(graph, state));
  return answered({
    model: opened.engine.name,
    outcome: outcomeOf(result),
    decided,
    decisions,
    states: valence.states,
    open: valence.open.length,
    critical: valence.critical.length,
    answered: valence.answered.length,
    settled: settled && {
      initial: textsOf(settled.start),
      steps: labels(settled.way),
      state: textsOf(settled.state),
      by: settled.by,
      next: settled.steps.map(({ move, outcome }) => ({ step: move.label.key, outcome })),
      others: settled.others === undefined ? null : labels(settled.others.way),
    },
    twice: twice && { initial: textsOf(twice.start), steps: labels(twice.way) },
    loop: loop && { initial: textsOf(loop.start), steps: keys(loop.prefix), cycle: keys(loop.cycle) },
    bound: bound && { ...bound, withOneMore: bound.withOneMore ?? null },
    repaired: repaired && {
      model: repaired.algorithm.model,
      steps: labels([...repaired.common, ...repaired.without]),
      after: labels(repaired.after),
    },
  });
}
