import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { evaluator, exploreEngine, type Modules, type PathState } from '@synod/compiler';
import { namedValues, openEngine, type StateValues } from '@synod/conformance/internal';
import { conjunctText } from '@synod/conformance/text/internal';
import { findAction, toFalseConditions } from '@synod/explorer/internal';
import {
  type Algorithm,
  type AlgorithmFailure,
  type AlgorithmProperty,
  algorithmProperties,
  checkAlgorithm,
  type Project,
  type StoryModel,
} from '@synod/models/internal';
import type { Label, StateGraph } from '@synod/spec';
import { difference, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';

/** The closing sentence for each kind of liveness failure. */
const closingSentences: { readonly [type in 'stuck' | 'endless']: string } = {
  stuck: 'No decision is reachable from this state, so every client waits forever.',
  endless:
    'The system is back in the state before these steps, so they can repeat forever without a decision (livelock).',
};

/** The properties in priority order: only the first violated one is narrated. */
const propertiesByPriority: readonly AlgorithmProperty[] = [
  'Agreement',
  'Validity',
  'AlwaysPossible',
  ...algorithmProperties,
];

/** Narrates the shortest counterexample for one of the algorithms that `synod study` compares. */
export async function narrateAlgorithm(algorithm: Algorithm, colours: Colours): Promise<string> {
  const { openedEngine, graph, failures } = await checkAlgorithm(algorithm);
  const property = propertiesByPriority.find((item) => failures[item] !== undefined);
  const heading = title(algorithm.alone ?? algorithm.title, colours);
  const introduction = wrap(moduleComment(openedEngine.spec));
  if (property === undefined)
    return [...heading, ...introduction, '', 'No counterexample was found.', ''].join('\n');
  const { type, start, steps, cycle } = failures[property] as AlgorithmFailure;
  const run = resolveSteps(graph, { start, steps: [...steps, ...cycle] });
  const end =
    type === 'false'
      ? violationLines(openedEngine, property, finalState(run), colours)
      : wrap(closingSentences[type]);
  return [
    ...heading,
    ...introduction,
    '',
    `Clients propose ${key(namedValues(graph.variables, graph.values(start))['proposed'] ?? '')}.`,
    '',
    ...markCycle(
      narrateRun({ modules: openedEngine.spec.modules, ...run }, colours),
      steps.length,
      cycle.length,
    ),
    '',
    ...end,
    '',
    ...(algorithm.repaired === undefined
      ? []
      : [`To see which step determines the outcome: synod valence ${algorithm.model}`, '']),
  ].join('\n');
}

/** Narrates the shortest counterexample to an invariant in a model's cfg file. */
export async function narrateModel({ specs }: Project, model: StoryModel, colours: Colours): Promise<string> {
  const openedEngine = await openEngine({ spec: join(specs, `${model.model}.tla`) });
  const { engine, spec } = openedEngine;
  const heading = [...title(model.title, colours), ...wrap(moduleComment(spec)), ''];
  // The search stops at the first violation, and may merge states that are equivalent under SYMMETRY.
  const { ending } = await exploreEngine(engine);
  if (ending.type !== 'invariant') return [...heading, 'No counterexample was found.', ''].join('\n');
  const { name, path } = ending;
  const states = path.map((state) => namedValues(engine.variables, state));
  const steps = path.slice(1).map(
    (state, index): RunStep => ({
      label: findAction(engine, path[index] as PathState, state) as Label,
      state: states[index + 1] as RunStep['state'],
    }),
  );
  const run = { initial: states[0] as RunStep['state'], steps };
  const lines = narrateRun({ modules: spec.modules, ...run }, colours);
  return [...heading, ...lines, '', ...violationLines(openedEngine, name, finalState(run), colours), ''].join(
    '\n',
  );
}

/** Inserts a heading before the steps of the cycle. */
function markCycle(lines: readonly string[], prefixLength: number, cycleLength: number): readonly string[] {
  if (cycleLength === 0) return lines;
  const first = lines.findIndex((line) => stripVTControlCharacters(line).startsWith(`${prefixLength + 1}. `));
  return [...lines.slice(0, first), '', 'The following steps form a cycle:', '', ...lines.slice(first)];
}

type OpenedEngine = Awaited<ReturnType<typeof openEngine>>;

interface GraphPath {
  readonly start: number;
  readonly steps: readonly number[];
}

function title(text: string, colours: Colours): readonly string[] {
  const upper = text.replace(/^./, (first) => first.toUpperCase());
  return [colours.bold(upper), '='.repeat(upper.length), ''];
}

/** Extracts the comment at the top of a module. */
function moduleComment({ modules, root }: OpenedEngine['spec']): string {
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

function finalState({ initial, steps }: ReturnType<typeof resolveSteps>): RunStep['state'] {
  return steps.at(-1)?.state ?? initial;
}

function resolveSteps(
  graph: StateGraph,
  { start, steps }: GraphPath,
): { readonly initial: RunStep['state']; readonly steps: readonly RunStep[] } {
  const valuesOf = (state: number): RunStep['state'] => namedValues(graph.variables, graph.values(state));
  return {
    initial: valuesOf(start),
    steps: steps.map((step) => ({
      label: graph.labels[graph.stepLabels[step] as number] as Label,
      state: valuesOf(graph.targets[step] as number),
    })),
  };
}

/** Formats a violated property with the conjuncts that make it false. */
function violationLines(
  { spec, config }: OpenedEngine,
  name: string,
  state: RunStep['state'],
  colours: Colours,
): readonly string[] {
  const specEvaluator = evaluator(spec.modules, spec.root, config.constants, config);
  const { description, location } = findDefinition(spec.modules, name);
  return [
    colours.red(
      `${name} is violated${location === '' ? '' : ` (${location})`}:${description === '' ? '' : ` ${description}`}`,
    ),
    ...toFalseConditions(specEvaluator.explainValue(name, state).conjuncts).map(
      (item) => `  ${conjunctText({ ...item, file: basename(item.file) })}`,
    ),
  ];
}

/** A step of a run. */
export interface RunStep {
  readonly label: Label;
  /** The state after the step. */
  readonly state: StateValues;
}

/** A run of a specification, with the specification's modules. */
interface SpecificationRun {
  readonly modules: Modules;
  readonly initial: StateValues;
  readonly steps: readonly RunStep[];
}

/** An operator definition in a module. */
interface DefinitionInfo {
  /** The comment above the definition. */
  readonly description: string;
  /** For example `OneLeader.tla:20`. */
  readonly location: string;
  readonly formals: readonly string[];
}

/** The width of a line that ends in a source location. */
const width = 78;

/** An action's description is printed at every occurrence if it is at most this long, and otherwise only once. */
const maxRepeatedLength = 75;

/**
 * Narrates a run step by step. The descriptions are the comments above the actions, so the narration cannot
 * contradict the specification. Each step shows its source location and the variables that it changes. A long description is
 * printed only once per action.
 */
export function narrateRun(
  { modules, initial, steps }: SpecificationRun,
  colours: Colours,
): readonly string[] {
  const described = new Set<string>();
  return steps.flatMap(({ label, state }, index) => {
    const { description, location } = describeAction(modules, label);
    const isRepeat = described.has(label.action) && description.length > maxRepeatedLength;
    described.add(label.action);
    const before = steps[index - 1]?.state ?? initial;
    const head = `${index + 1}. ${label.key}`;
    return [
      `${colours.bold(head)}${location.padStart(width - head.length)}`,
      ...(isRepeat ? [] : wrap(description).map((line) => `   ${line}`)),
      ...wrap(describeChanges(before, state).join(', ')).map((line) => `     ${line}`),
    ];
  });
}

/** Looks up an action's definition, and substitutes the step's arguments for the parameter names in its description. */
function describeAction(modules: Modules, { action, parameters }: Label): DefinitionInfo {
  const { description, location, formals } = findDefinition(modules, action);
  const values = new Map(formals.map((name, i) => [name, parameters[i]]));
  // Skip "a", "A" and "I", which are also English words.
  const substituted = description.replaceAll(/\b(?![aAI]\b)[a-zA-Z]\w*/g, (word) => {
    const value = values.get(word);
    return value === undefined ? word : key(value);
  });
  return { description: substituted, location, formals };
}

/** Finds an operator's source location and the comment above it. */
export function findDefinition(modules: Modules, name: string): DefinitionInfo {
  for (const { units, file } of modules.values()) {
    const unit = units.find((item) => item.type === 'definition' && item.name === name);
    if (unit?.type !== 'definition') continue;
    return {
      description: unit.documentation.replaceAll(/\s+/g, ' ').trim(),
      location: `${file.replace(/^.*[\\/]/, '')}:${unit.span.line}`,
      formals: unit.parameters.map((item) => item.name),
    };
  }
  return { description: '', location: '', formals: [] };
}

/** Describes the variables that changed. For a function, it lists only the changed entries. */
export function describeChanges(before: StateValues, after: StateValues): readonly string[] {
  return Object.entries(after).flatMap(([name, value]) => {
    const old = before[name];
    return old === undefined || key(old) === key(value) ? [] : describeChange(name, old, value);
  });
}

function describeChange(name: string, before: TlaValue, after: TlaValue): readonly string[] {
  if (before instanceof TlaSet && after instanceof TlaSet) {
    const [added, removed] = [difference(after, before), difference(before, after)];
    return [
      ...(added.size === 0 ? [] : [`${added.keys.join(', ')} added to ${name}`]),
      ...(removed.size === 0 ? [] : [`${removed.keys.join(', ')} removed from ${name}`]),
    ];
  }
  if (before instanceof TlaFunction && after instanceof TlaFunction) {
    return after.domain.flatMap((argument, i) => {
      const index = before.indexOf(argument);
      const value = after.valueAt(i);
      if (index >= 0 && key(before.valueAt(index)) === key(value)) return [];
      return [`${name}[${key(argument)}] becomes ${key(value)}`];
    });
  }
  return [`${name} becomes ${key(after)}`];
}

/** Wraps text, leaving room for indentation. */
export function wrap(text: string): readonly string[] {
  return text === '' ? [] : wrapToTerminal(text.replaceAll(/ +/g, ' ').trim(), width - 4).split('\n');
}
