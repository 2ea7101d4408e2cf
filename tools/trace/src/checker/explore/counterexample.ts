import {
  type CompiledModel,
  type Conjunct,
  compileModel,
  type Engine,
  type Evaluator,
  evaluator,
  type PathState,
  type Property,
} from '@synod/compiler';
import type { Conjunct as ToldConjunct } from '@synod/conformance';
import type { Label } from '@synod/spec';
import {
  describe,
  EvaluationError,
  InputError,
  key,
  SynodError,
  TlaFunction,
  type TlaValue,
} from '@synod/tla';
import type { LivenessEnding, ToldEnding } from './liveness.js';
import type { Opened } from './open-module.js';

/** A step of a path: the action that it is of, if it could be found, and the state that it leads to. */
export interface PathStep {
  readonly label: string | undefined;
  readonly state: NamedState;
}

export type NamedState = { readonly [variable: string]: PathState[number] };

/** A path with the actions of its steps; the first state has none. */
export function labelledPath(
  { root, modules, config }: Opened,
  model: CompiledModel,
  path: readonly PathState[],
): readonly PathStep[] {
  // Exploring needs no labels, and is faster without.
  const { engine } = compileModel({ modules, root, config, labels: true });
  return plainPath(model, path).map(({ state }, index) => {
    const [before, here] = [path[index - 1], path[index] as PathState];
    return { label: before === undefined ? undefined : labelOf(engine, before, here)?.key, state };
  });
}

/** The states of a loop and the way there, with the actions of their steps, and the action of the step that closes it. */
export function labelledLoop(
  opened: Opened,
  model: CompiledModel,
  { path, backTo }: LivenessEnding,
): { readonly steps: readonly PathStep[]; readonly closing: string | undefined } {
  const back = backTo === undefined ? [] : path.slice(backTo, backTo + 1);
  const steps = labelledPath(opened, model, [...path, ...back]);
  return { steps: steps.slice(0, path.length), closing: steps[path.length]?.label };
}

/** A path without the names of actions, which take time to find. */
export function plainPath(model: CompiledModel, path: readonly PathState[]): readonly PathStep[] {
  return path.map((state) => ({ label: undefined, state: namedState(model, state) }));
}

export function namedState({ engine: { variables } }: CompiledModel, state: PathState): NamedState {
  return Object.fromEntries(variables.map((name, i) => [name, state[i] as PathState[number]]));
}

/** The first action that leads from one state to another. Steps behind that one may break a rule of TLA+. */
export function labelOf(engine: Engine, from: PathState, to: PathState): Label | undefined {
  if (!engine.encode(to)) return undefined;
  const wanted = engine.successor.slice();
  if (!engine.encode(from)) return undefined;
  let label: Label | undefined;
  try {
    engine.next(engine.successor.slice(), 0, (number) => {
      if (label !== undefined || number < 0) return;
      if (engine.successor.every((word, index) => word === wanted[index])) label = engine.label(number);
    });
  } catch (error) {
    // An action that reads `TLCGet("level")` cannot be evaluated after the search. The counterexample is shown without its label.
    const isUnsupported = error instanceof InputError && error.code === 'tla-unsupported';
    if (!(isUnsupported || error instanceof EvaluationError || error instanceof RangeError)) throw error;
  }
  return label;
}

/** A state as ALIAS shows it: the fields of its record. */
export interface Alias {
  readonly shown: NamedState;
  /** Why it cannot be evaluated in that state, which is shown as it is then. */
  readonly error?: string;
}

/** The states of a path as ALIAS shows them: each with the next one, the last with itself. Undefined where there is no ALIAS. */
export function aliasesOf(
  { modules, root, config }: Opened,
  steps: readonly PathStep[],
): readonly Alias[] | undefined {
  const { alias } = config;
  if (alias === undefined) return undefined;
  const text = evaluator(modules, root, config.constants, config);
  return steps.map(({ state }, index) => aliasOf(text, alias, state, (steps[index + 1] ?? { state }).state));
}

function aliasOf(text: Evaluator, alias: string, state: NamedState, next: NamedState): Alias {
  try {
    // An alias that is not a record adds nothing to the state.
    return { shown: fieldsOf(text.evaluate(alias, state, [], next)) ?? state };
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError)
      return { shown: state, error: describe(error) };
    throw error;
  }
}

function fieldsOf(value: TlaValue): NamedState | undefined {
  if (value instanceof TlaFunction) {
    const names = value.domain.filter((name): name is string => typeof name === 'string');
    if (names.length < value.domain.length) return undefined;
    return Object.fromEntries(names.map((name, index) => [name, value.valueAt(index)]));
  }
  const isRecord =
    typeof value === 'object' && !Array.isArray(value) && Object.getPrototypeOf(value) === Object.prototype;
  return isRecord ? (value as NamedState) : undefined;
}

/** More conjuncts than this would hide the one that matters. */
const most = 4;

/** The conjuncts that are false at the end of a path; none where the module's text cannot be evaluated. */
export function falseConjuncts(
  { modules, root, config }: Opened,
  { lowered }: CompiledModel,
  ending: ToldEnding,
  steps: readonly PathStep[],
): readonly ToldConjunct[] {
  if (ending.type === 'error' && ending.assertion !== undefined) {
    const { file = '', line = 1 } = ending.error.place;
    return [{ text: 'Assert', file, line, bindings: {} }];
  }
  const [before, last] = [steps.at(-2)?.state, steps.at(-1)?.state];
  if (last === undefined) return [];
  try {
    const text = evaluator(modules, root, config.constants, config);
    if (ending.type === 'invariant') return toldConjuncts(whyFalse(text, ending.name, last));
    if (ending.type !== 'property' || ending.part === 'behaviour') return [];
    const property = lowered.properties.find(({ name }) => name === ending.name);
    return property === undefined ? [] : toldConjuncts(ofProperty(text, property, ending.part, before, last));
  } catch (error) {
    if (error instanceof SynodError) return [];
    throw error;
  }
}

/** Empty if the definition is TRUE, since its conjuncts are then the true ones. */
function whyFalse(text: Evaluator, name: string, state: NamedState): readonly Conjunct[] {
  const { holds, conjuncts } = text.explainValue(name, state);
  return holds ? [] : conjuncts;
}

/** The false parts of a property. Its formulas have the places of their definitions. */
function ofProperty(
  text: Evaluator,
  { initial, always, steps }: Property,
  part: 'initial' | 'always' | 'step',
  before: NamedState | undefined,
  last: NamedState,
): readonly Conjunct[] {
  if (part !== 'step') {
    return namesOf(part === 'initial' ? initial : always).flatMap((name) => whyFalse(text, name, last));
  }
  if (before === undefined) return [];
  return namesOf(steps.map(({ action }) => action)).flatMap((name) => {
    const result = text.explainStep(name, [], before, last);
    return result.holds ? [] : result.conjuncts;
  });
}

function namesOf(formulas: Property['initial']): readonly string[] {
  return formulas.flatMap((formula) =>
    formula.op === 'call' && formula.arguments.length === 0
      ? [formula.definition.name.replace(/'$/, '')]
      : [],
  );
}

/** The conjuncts that decide in the end. */
function leavesOf(conjuncts: readonly Conjunct[]): readonly Conjunct[] {
  return conjuncts.flatMap((conjunct) =>
    conjunct.because.length === 0 ? [conjunct] : leavesOf(conjunct.because),
  );
}

/** The conjuncts that decide in the end, each once. */
export function toldConjuncts(conjuncts: readonly Conjunct[]): readonly ToldConjunct[] {
  const all = leavesOf(conjuncts).map(
    ({ text, place, bindings, note }): ToldConjunct => ({
      text,
      file: place.file ?? '',
      line: place.line ?? 1,
      ...(note === undefined ? {} : { note }),
      bindings: Object.fromEntries(Object.entries(bindings).map(([name, value]) => [name, key(value)])),
    }),
  );
  return [...new Map(all.map((conjunct) => [JSON.stringify(conjunct), conjunct])).values()].slice(0, most);
}
