import { type Evaluator, evaluator, loadModules, type Modules } from '@synod/compiler';
import type { CheckResult, Trace, ViolatedResult } from '@synod/explorer';
import { checkLoadedModel } from '@synod/explorer/internal';
import { type Config, difference, isSubset, key, parseConfig, TlaSet, type TlaValue } from '@synod/tla';
import { type Counterexample, type Files, type Grade, type ModelSource, Rejection } from './exercise.js';
import { describeError } from './grade.js';

export type State = { readonly [variable: string]: TlaValue };

export interface LoadedModel {
  readonly root: string;
  readonly modules: Modules;
  readonly config: Config;
}

/** Every model of the course is far smaller, unless an answer makes it grow without bound. */
const maxStates = 500_000;

export async function load({ root, files, cfg }: ModelSource): Promise<LoadedModel> {
  const modules = await loadModules(root, (name) => {
    const [file, text] = [`${name}.tla`, files[`${name}.tla`]];
    return Promise.resolve(text === undefined ? undefined : { text, file });
  });
  return { root, modules, config: parseConfig(cfg, `${root}.cfg`) };
}

export function evaluatorOf({ modules, root, config }: LoadedModel): Evaluator {
  return evaluator(modules, root, config.constants, config);
}

/** A model whose root is a generated module with these lines. */
export function wrapperModel(files: Files, lines: readonly string[], cfg: string): ModelSource {
  const text = ['---- MODULE Grading ----', ...lines, '===='].join('\n');
  return { root: 'Grading', files: { ...files, 'Grading.tla': text }, cfg: `${cfg}\nCHECK_DEADLOCK FALSE\n` };
}

/**
 * Runs the checker of `synod explore`, and returns the number of states.
 *
 * @param file the learner's file
 * @param explain describes a violation; its first line is the headline
 * @throws Rejection unless the verdict is `holds`
 */
export async function assertHolds(
  source: ModelSource,
  file: string,
  explain: (violated: ViolatedResult, model: LoadedModel) => string | Pick<Grade, 'message' | 'line'>,
): Promise<number> {
  const model = await load(source);
  const result = await check(source, model, file);
  if (result.verdict === 'holds') return result.stats.states;
  const explanation = explain(result, model);
  const { message, line } = typeof explanation === 'string' ? { message: explanation } : explanation;
  const { counterexample: trace } = result;
  throw new Rejection(`${message}\n${traceText(trace)}`, {
    line,
    counterexample: toCounterexample(source, trace, message),
  });
}

/** @throws Rejection if the check is inconclusive */
export async function check(
  source: ModelSource,
  model: LoadedModel,
  file: string,
): Promise<Exclude<CheckResult, { verdict: 'inconclusive' }>> {
  const { result, conclusion } = await checkLoadedModel({
    source: model,
    // The graders show that an answer is too weak by checking faulty models, and some of those have false theorems.
    options: {
      maxStates,
      allow: ['cannot-fail', 'no-abstract-step', 'initial-states-only'],
    },
    host: { optionName: (option) => option, aroundSearch: (search) => search(), checksOnlyCfg: true },
    processors: 1,
    startTime: performance.now(),
    deadline: undefined,
  });
  if (result.verdict !== 'inconclusive') return result;
  if (result.reason === 'no-initial-state') throw new Rejection('No state satisfies the initial predicate.');
  if (conclusion.unchecked.some(({ waiver }) => waiver === 'no-steps'))
    throw new Rejection('Your answer allows no step from an initial state. One of its guards is too strong.');
  if (result.error === undefined) throw new Rejection(result.message, { verdict: 'inconclusive' });
  const { message, line } = describeError(result.error, file);
  const trace = result.errorTrace;
  if (trace === undefined || trace.steps.length === 0) throw new Rejection(message, { line });
  throw new Rejection(`${message}\n${traceText(trace)}`, {
    line,
    counterexample: toCounterexample(source, trace, message),
  });
}

export function stateTexts(state: State): Files {
  return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)]));
}

/** Formats a state with one variable per line. With `before`, it shows only the variables that changed. */
export function stateText(state: State, before?: State): string {
  return Object.entries(state)
    .filter(([name, value]) => before?.[name] === undefined || key(before[name]) !== key(value))
    .map(([name, value]) => `  ${name}${before ? "'" : ''} = ${valueText(name, value, before?.[name])}`)
    .join('\n');
}

const maxValueWidth = 70;

/** Shows a long set as its additions if it has grown, and otherwise with one element per line. */
function valueText(name: string, value: TlaValue, before: TlaValue | undefined): string {
  if (!(value instanceof TlaSet) || key(value).length <= maxValueWidth) return key(value);
  if (before instanceof TlaSet && isSubset(before, value))
    return `${name} \\cup ${key(difference(value, before))}`;
  return `{${Array.from(value, (element) => key(element)).join(`,\n${' '.repeat(name.length + 6)}`)}}`;
}

/** Formats a behaviour as its labels and its last state. If the last step is at fault, it shows that step. */
function traceText({ steps, loop }: Trace): string {
  const labels = steps.slice(1).map(({ action }) => action ?? 'a step');
  const [before, last] = [steps.at(-2), steps.at(-1)];
  if (last === undefined) return '';
  if (before === undefined) return `In the first state:\n${stateText(last.state)}`;
  if (loop !== undefined) return `Run: ${labels.join(', ')}\nIt ends in:\n${stateText(last.state)}`;
  const step = labels.at(-1);
  return [
    `Run: ${labels.join(', ')}`,
    `Before the last step:\n${stateText(before.state)}`,
    `The last step, ${step}, sets:\n${stateText(last.state, before.state)}`,
  ].join('\n');
}

function toCounterexample(source: ModelSource, { steps, loop }: Trace, message: string): Counterexample {
  const [headline = '', ...reasons] = message.split('\n');
  return {
    source,
    path: steps.map(({ action = '' }) => action),
    states: steps.map(({ state }) => stateTexts(state)),
    violation: { headline, conditions: [], reasons, ...(loop && { loop }) },
  };
}
