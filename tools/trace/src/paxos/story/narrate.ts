import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { evaluator, exploreEngine, type Modules, type PathState } from '@synod/compiler';
import { named, openEngine, type StateValues } from '@synod/conformance/internal';
import { conjunctText } from '@synod/conformance/text';
import { findAction, toFalseConditions } from '@synod/explorer/internal';
import type { Project } from '@synod/models/internal';
import type { Label, StateGraph } from '@synod/spec';
import { difference, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import type { Algorithm, StoryModel } from '../study/algorithms.js';
import { type Failure, judgeAlgorithm, type Question, questions } from '../study/check-algorithm.js';

/** The ends of runs that do not end in a false property. */
const endings: { readonly [type in 'stuck' | 'endless']: string } = {
  stuck: 'From here on, no steps lead to an answer: all who ask wait for ever.',
  endless: 'Now all is as it was before these steps. So this may go on for ever, and nobody gets an answer.',
};

/** The question whose failure tells most of an algorithm. */
const telling: readonly Question[] = ['Agreement', 'Validity', 'AlwaysPossible', ...questions];

/** Tells how an algorithm of the study fails, in the shortest run that a search has found. */
export async function tellAlgorithm(algorithm: Algorithm, colours: Colours): Promise<string> {
  const { opened, graph, failures } = await judgeAlgorithm(algorithm);
  const question = telling.find((one) => failures[one] !== undefined);
  const heading = title(algorithm.alone ?? algorithm.title, colours);
  const about = wrapped(documentationOf(opened.spec));
  if (question === undefined)
    return [...heading, ...about, '', 'No run was found in which it fails.', ''].join('\n');
  const { type, start, steps, cycle } = failures[question] as Failure;
  const told = toldSteps(graph, { start, steps: [...steps, ...cycle] });
  const end = type === 'false' ? falseText(opened, question, lastOf(told), colours) : wrapped(endings[type]);
  return [
    ...heading,
    ...about,
    '',
    `Clients propose ${key(named(graph.variables, graph.values(start))['proposed'] ?? '')}.`,
    '',
    ...withLoop(tellRun({ modules: opened.spec.modules, ...told }, colours), steps.length, cycle.length),
    '',
    ...end,
    '',
    ...(algorithm.repaired === undefined ? [] : [`Who decides here: synod valence ${algorithm.model}`, '']),
  ].join('\n');
}

/** Tells the shortest run to a state in which an invariant of a model's cfg file is false. */
export async function tellModel({ specs }: Project, model: StoryModel, colours: Colours): Promise<string> {
  const opened = await openEngine({ spec: join(specs, `${model.model}.tla`) });
  const { engine, spec } = opened;
  const heading = [...title(model.title, colours), ...wrapped(documentationOf(spec)), ''];
  // It ends with the first violation, and may take states for one that SYMMETRY makes alike.
  const { ending } = await exploreEngine(engine);
  if (ending.type !== 'invariant') return [...heading, 'No run was found in which it fails.', ''].join('\n');
  const { name, path } = ending;
  const states = path.map((state) => named(engine.variables, state));
  const steps = path.slice(1).map(
    (state, index): RunStep => ({
      label: findAction(engine, path[index] as PathState, state) as Label,
      state: states[index + 1] as RunStep['state'],
    }),
  );
  const run = { initial: states[0] as RunStep['state'], steps };
  const lines = tellRun({ modules: spec.modules, ...run }, colours);
  return [...heading, ...lines, '', ...falseText(opened, name, lastOf(run), colours), ''].join('\n');
}

/** The lines of a run, with a line before the steps that come again and again. */
function withLoop(lines: readonly string[], before: number, cycle: number): readonly string[] {
  if (cycle === 0) return lines;
  const first = lines.findIndex((line) => stripVTControlCharacters(line).startsWith(`${before + 1}. `));
  return [...lines.slice(0, first), '', 'These steps can be repeated:', '', ...lines.slice(first)];
}

type Opened = Awaited<ReturnType<typeof openEngine>>;

interface Run {
  readonly start: number;
  readonly steps: readonly number[];
}

function title(text: string, colours: Colours): readonly string[] {
  const upper = text.replace(/^./, (first) => first.toUpperCase());
  return [colours.bold(upper), '='.repeat(upper.length), ''];
}

/** The comment that a module begins with. */
function documentationOf({ modules, root }: Opened['spec']): string {
  const lines = modules.get(root)?.lines ?? [];
  const first = lines.findIndex((line) => line.startsWith('(*'));
  const end = lines.findIndex((line, i) => i >= first && !line.startsWith('(*'));
  const text = lines.slice(first, end).map((line) =>
    line
      .replaceAll(/^\(\*|\*\)$/g, '')
      .replaceAll('*', '')
      .trim(),
  );
  return first < 0 ? '' : text.join(' ').replaceAll(/\s+/g, ' ').trim();
}

/** The state in which a run ends. */
function lastOf({ initial, steps }: ReturnType<typeof toldSteps>): RunStep['state'] {
  return steps.at(-1)?.state ?? initial;
}

function toldSteps(
  graph: StateGraph,
  { start, steps }: Run,
): { readonly initial: RunStep['state']; readonly steps: readonly RunStep[] } {
  const valuesOf = (state: number): RunStep['state'] => named(graph.variables, graph.values(state));
  return {
    initial: valuesOf(start),
    steps: steps.map((step) => ({
      label: graph.labels[graph.stepLabels[step] as number] as Label,
      state: valuesOf(graph.targets[step] as number),
    })),
  };
}

/** The property that is false in a state, with the conjuncts that decide it. */
function falseText(
  { spec, config }: Opened,
  name: string,
  state: RunStep['state'],
  colours: Colours,
): readonly string[] {
  const text = evaluator(spec.modules, spec.root, config.constants, config);
  const { sentence, place } = definitionOf(spec.modules, name);
  return [
    colours.red(
      `${name} is false now${place === '' ? '' : ` (${place})`}:${sentence === '' ? '' : ` ${sentence}`}`,
    ),
    ...toFalseConditions(text.explainValue(name, state).conjuncts).map(
      (one) => `  ${conjunctText({ ...one, file: basename(one.file) })}`,
    ),
  ];
}

/** A step of a run. */
export interface RunStep {
  readonly label: Label;
  /** The state that it leads to. */
  readonly state: StateValues;
}

/** A run of a specification, and the modules that it is of. */
interface SpecificationRun {
  readonly modules: Modules;
  readonly initial: StateValues;
  readonly steps: readonly RunStep[];
}

/** A definition, as its module has it. */
interface FoundDefinition {
  /** The comment above it. */
  readonly sentence: string;
  /** `OneLeader.tla:20` */
  readonly place: string;
  readonly formals: readonly string[];
}

/** The width of a line with a place at its end. */
const width = 78;

/** Sentences up to this length are told each time. */
const short = 75;

/**
 * Tells a run step by step. The sentences are the comments above the actions, so that nothing is said that the specification does
 * not say: a step stands with its line there, and with what it changes. What an action does is told once.
 */
export function tellRun({ modules, initial, steps }: SpecificationRun, colours: Colours): readonly string[] {
  const told = new Set<string>();
  return steps.flatMap(({ label, state }, index) => {
    const { sentence, place } = actionOf(modules, label);
    const isKnown = told.has(label.action) && sentence.length > short;
    told.add(label.action);
    const before = steps[index - 1]?.state ?? initial;
    const head = `${index + 1}. ${label.key}`;
    return [
      `${colours.bold(head)}${place.padStart(width - head.length)}`,
      ...(isKnown ? [] : wrapped(sentence).map((line) => `   ${line}`)),
      ...wrapped(changes(before, state).join(', ')).map((line) => `     ${line}`),
    ];
  });
}

/** Where an action is defined, and what is written above it, with the step's parameters in the place of their names. */
function actionOf(modules: Modules, { action, parameters }: Label): FoundDefinition {
  const { sentence, place, formals } = definitionOf(modules, action);
  const values = new Map(formals.map((name, i) => [name, parameters[i]]));
  // "a" and "I" are words of English, too.
  const filled = sentence.replaceAll(/\b[b-zB-HJ-Z]\w*\b/g, (word) => {
    const value = values.get(word);
    return value === undefined ? word : key(value);
  });
  return { sentence: filled, place, formals };
}

/** Where something is defined, and what is written above it: a comment that its module has. */
export function definitionOf(modules: Modules, name: string): FoundDefinition {
  for (const { units, file } of modules.values()) {
    const unit = units.find((one) => one.type === 'definition' && one.name === name);
    if (unit?.type !== 'definition') continue;
    return {
      sentence: unit.documentation.replaceAll(/\s+/g, ' ').trim(),
      place: `${file.replace(/^.*[\\/]/, '')}:${unit.span.line}`,
      formals: unit.parameters.map((one) => one.name),
    };
  }
  return { sentence: '', place: '', formals: [] };
}

/** The variables that are not as they were. Of a function, the arguments whose value is another one. */
export function changes(before: StateValues, after: StateValues): readonly string[] {
  return Object.entries(after).flatMap(([name, value]) => {
    const old = before[name];
    return old === undefined || key(old) === key(value) ? [] : changed(name, old, value);
  });
}

function changed(name: string, before: TlaValue, after: TlaValue): readonly string[] {
  if (before instanceof TlaSet && after instanceof TlaSet) {
    const [added, removed] = [difference(after, before), difference(before, after)];
    return [
      ...(added.size === 0 ? [] : [`${name} has ${added.keys.join(', ')} now`]),
      ...(removed.size === 0 ? [] : [`${name} has ${removed.keys.join(', ')} no more`]),
    ];
  }
  if (before instanceof TlaFunction && after instanceof TlaFunction) {
    return after.domain.flatMap((argument, i) => {
      const place = before.indexOf(argument);
      const value = after.valueAt(i);
      if (place >= 0 && key(before.valueAt(place)) === key(value)) return [];
      return [`${name}[${key(argument)}] is ${key(value)} now`];
    });
  }
  return [`${name} is ${key(after)} now`];
}

/** Text in lines that leave room for their indentation. */
export function wrapped(text: string): readonly string[] {
  return text === '' ? [] : wrapToTerminal(text.replaceAll(/ +/g, ' ').trim(), width - 4).split('\n');
}
