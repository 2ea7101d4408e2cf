import { type AskedSteps, askFor, type Engine, type KnownValue, type StepNotes } from '@synod/compiler';
import type { Label } from '@synod/spec';
import { EvaluationError, InputError, key, mapping, product, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../divergence.js';
import { type EngineStates, engineStates, satisfiesConstraints } from '../engine/step-graph.js';
import { madeOnce } from '../once.js';
import { answersTo } from './bind.js';
import { interpretations } from './empty-objects.js';
import { looseKey, matches, meanings, type Pattern } from './pattern.js';
import type { SpaceStep, StateInvariant, StateSpace, StepQuestion, Unfound } from './space.js';

/** How many steps a space may hold before it gives up: about a gigabyte. */
const mostSteps = 20_000_000;

/** Facts about a compiled specification that its engine does not tell. */
export interface EngineSpaceOptions {
  /** The operators without arguments, for suggestions. */
  readonly operators: readonly string[];
  /** The model value or string that a string in a trace stands for. */
  readonly modelValue: ModelValue;
  /** Whether the engine can be asked for single steps. */
  readonly asked?: boolean | undefined;
}

/**
 * The states and steps of a compiled specification, found as they are asked for: a trace can be followed where all of
 * a model could not be explored. States that constraints leave out are none, as in TLC's graph.
 */
export function engineSpace(
  engine: Engine,
  { operators, modelValue, asked = false }: EngineSpaceOptions,
): StateSpace {
  const states = engineStates(engine);
  const initial = initialStates(engine, states);
  const numbers = new Map(engine.actions.map(({ name }, index) => [name, index]));
  const stepsOf = stepFinder(engine, states, (question) => {
    const action = question.action === undefined ? undefined : numbers.get(question.action);
    return askedSteps(question, action, modelValue);
  });
  const answers = new WeakMap<StepQuestion, Map<number, readonly SpaceStep[]>>();
  const formals = new Map(engine.actions.map((action) => [action.name, action.formals]));
  // Parameters of one name are of one kind, in whatever action.
  const met = (formal: string): readonly TlaValue[] => {
    const values = new Map<string, TlaValue>();
    for (const { action, parameters } of stepsOf.labels()) {
      formals.get(action)?.forEach((name, i) => {
        const value = parameters[i];
        if (name === formal && value !== undefined) values.set(key(value), value);
      });
    }
    return [...values.values()];
  };
  return {
    name: engine.name,
    variables: engine.variables,
    actions: new Map(
      engine.actions.map(({ name, formals: names }) => [name, { formals: names, arity: names.length }]),
    ),
    initial,
    values: (state) => states.values(state),
    steps(state, question) {
      const known = madeOnce(answers, question, () => new Map<number, readonly SpaceStep[]>());
      return madeOnce(known, state, () =>
        stepsOf(state, asked ? question : undefined).filter(({ label }) => answersTo(label, question)),
      );
    },
    range: asked ? rangeFinder(stepsOf, states) : undefined,
    unfound: asked ? (state, question) => unfound(stepsOf, state, question) : undefined,
    parameters({ action, parameters }) {
      const names = action === undefined ? undefined : formals.get(action);
      if (names === undefined) return [];
      const domains = names.map((name, i) => {
        const pattern = parameters[i];
        const values = met(name);
        if (pattern === undefined) return values;
        const fitting = values.filter((value) => matches(pattern, value));
        // Where no step that was met has it, it is as the trace has it: a name is rather a model value.
        return fitting.length > 0 ? fitting : (valuesOf(pattern, modelValue)?.slice(-1) ?? []);
      });
      return product(domains);
    },
    operator(name) {
      const operator = engine.operator(name);
      if (operator === undefined || operator.formals.length > 0) return undefined;
      return (state) => evaluated(`derived.${name}`, () => operator.value(states.words(state), 0, []));
    },
    operators,
    invariants: engineInvariants(engine, states),
  };
}

/** The invariants of a compiled specification, evaluated in numbered states. */
export function engineInvariants(engine: Engine, states: EngineStates): readonly StateInvariant[] {
  return engine.invariants.map(({ name, holds }) => ({
    name,
    holds: (state) => holds(states.words(state), 0),
  }));
}

function initialStates(engine: Engine, states: EngineStates): readonly number[] {
  const found = new Set<number>();
  evaluated('the initial states', () =>
    engine.init(() => {
      if (satisfiesConstraints(engine, engine.successor)) found.add(states.add());
    }),
  );
  return [...found];
}

/** So many elements of sets are gone through to have all steps of an action at once. */
const mostRemembered = 1000;

interface StepFinder {
  /** The steps from a state, each once: all, which are remembered, or those that a question asks for. */
  (state: number, question: StepQuestion | undefined, more?: Partial<AskedSteps>): readonly SpaceStep[];
  /** The labels met so far. */
  labels(): readonly Label[];
}

function stepFinder(
  engine: Engine,
  states: EngineStates,
  asking: (question: StepQuestion) => AskedSteps,
): StepFinder {
  const { successor, actionConstraints } = engine;
  const known: (readonly SpaceStep[] | undefined)[] = [];
  const labels = new Map<number, Label>();
  const from = new Int32Array(engine.width);
  let count = 0;
  const labelOf = (number: number): Label => madeOnce(labels, number, () => engine.label(number));
  const find = (state: number): readonly SpaceStep[] => {
    const steps: SpaceStep[] = [];
    const seen = new Set<string>();
    from.set(states.words(state));
    evaluated(`the steps of ${engine.name}`, () =>
      engine.next(from, 0, (number) => {
        const isAllowed = actionConstraints.every(({ holds }) => holds(from, 0, successor, 0));
        if (!isAllowed || !satisfiesConstraints(engine, successor)) return;
        const to = states.add();
        const id = `${number} ${to}`;
        if (seen.has(id)) return;
        seen.add(id);
        steps.push({ label: labelOf(number), to });
      }),
    );
    count += steps.length;
    if (count > mostSteps) {
      const message = `following the trace takes more memory than there is: ${states.size} states of ${engine.name} are possible. Log more of what happens, or give a smaller --max-frontier.`;
      throw new InputError('limit', message);
    }
    return steps;
  };
  const questions = new WeakMap<StepQuestion, AskedSteps>();
  const ask = (state: number, question: StepQuestion, more?: Partial<AskedSteps>): readonly SpaceStep[] => {
    const steps = madeOnce(questions, question, () => asking(question));
    return askFor({ ...steps, ...more }, () => find(state));
  };
  const allOf = remembered(ask);
  return Object.assign(
    (state: number, question: StepQuestion | undefined, more?: Partial<AskedSteps>) => {
      if (question === undefined) return (known[state] ??= find(state));
      const isSpecial = question.some === true || more !== undefined;
      return (isSpecial ? undefined : allOf(state, question.action)) ?? ask(state, question, more);
    },
    { labels: () => [...labels.values()] },
  );
}

/** Gives all steps of an action, if a state is asked for them again and again, and they are few. */
function remembered(
  ask: (state: number, question: StepQuestion, more: Partial<AskedSteps>) => readonly SpaceStep[],
): (state: number, action: string | undefined) => readonly SpaceStep[] | undefined {
  const answered = new Map<string, readonly SpaceStep[] | 'once' | 'many'>();
  const allIfFew = (state: number, action: string | undefined): readonly SpaceStep[] | 'many' => {
    const notes: StepNotes = { leftOut: false, taken: new Map() };
    try {
      const steps = ask(state, { action, parameters: [] }, { notes, some: mostRemembered });
      return notes.leftOut ? 'many' : steps;
    } catch (error) {
      // What breaks a rule of TLA+ is perhaps a step that nobody asks for.
      if (error instanceof InputError) return 'many';
      throw error;
    }
  };
  return (state, action) => {
    const id = `${state} ${action}`;
    let all = answered.get(id);
    if (all === 'once') all = allIfFew(state, action);
    answered.set(id, all ?? 'once');
    return typeof all === 'object' ? all : undefined;
  };
}

/** So many states are looked at for the set that a parameter is taken from. */
const mostRanges = 10;

function rangeFinder(stepsOf: StepFinder, states: EngineStates): NonNullable<StateSpace['range']> {
  const known = new Map<string, readonly TlaValue[]>();
  return (action, parameter) => {
    const name = `${action} ${parameter}`;
    let values = known.get(name) ?? [];
    // A guard may stand before the set: it is looked for where behaviours begin, and where they have come to.
    for (let i = 0; i < Math.min(mostRanges, states.size) && values.length === 0; i++) {
      const range = (elements: readonly TlaValue[]): void => void (values = elements);
      const told = Array.from({ length: parameter + 1 }, (_, j) =>
        j === parameter ? { values: [], partial: true, range } : undefined,
      );
      stepsOf(i === 0 ? 0 : states.size - i, { action, parameters: [], some: true }, { parameters: told });
    }
    known.set(name, values);
    return values;
  };
}

function unfound(stepsOf: StepFinder, state: number, question: StepQuestion): Unfound {
  const notes: StepNotes = { leftOut: false, taken: new Map() };
  stepsOf(state, { ...question, some: true }, { notes });
  const outside = [...notes.taken.values()].flatMap((taken): readonly Conjunct[] => {
    if (taken === undefined) return [];
    const { text, file, line } = taken.span;
    return [{ text: text.replaceAll(/\s+/g, ' '), file, line, bindings: { [taken.name]: key(taken.value) } }];
  });
  return { outside, leftOut: notes.leftOut };
}

/** A rule of TLA+ that is broken in the specification is said in one line, with its place. */
function evaluated<T>(what: string, evaluate: () => T): T {
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const message = `${what} cannot be evaluated: ${error.message}`;
    throw new InputError('evaluation', message, error.place, { cause: error });
  }
}

/** The model value that a name in a log may stand for beside the string, if there is one. */
type ModelValue = (name: string) => TlaValue | undefined;

/** So many elements of sets are gone through where some of the steps are enough. */
const enough = 10_000;

/** A question as an engine takes it that can be asked for single steps. @param action its index; undefined for all */
function askedSteps(
  { parameters, after = [], some }: StepQuestion,
  action: number | undefined,
  modelValue: ModelValue,
): AskedSteps {
  const told = (pattern: Pattern | undefined): KnownValue | undefined =>
    pattern && toldBy(pattern, modelValue);
  return {
    action,
    parameters: parameters.map(told),
    after: after.map(told),
    some: some === true ? enough : undefined,
  };
}

/** The knowledge that a pattern gives of a value; nothing if it does not say which values that may be. */
function toldBy(pattern: Pattern, modelValue: ModelValue): KnownValue | undefined {
  const values = valuesOf(pattern, modelValue);
  if (pattern.type !== 'at') return values && { values, partial: false };
  return {
    values: values ?? [],
    partial: true,
    at(argument) {
      const found = pattern.entries.find((entry) => entry.key === looseKey(argument));
      return found && toldBy(found.pattern, modelValue);
    },
  };
}

/**
 * The values that are as a pattern says and have nothing that it does not mention; undefined if these are many, or it says too
 * little.
 */
function valuesOf(pattern: Pattern, modelValue: ModelValue): readonly TlaValue[] | undefined {
  const value = valueOf(pattern);
  const found = (value === undefined ? undefined : interpretations(value))?.map((one) =>
    meanings(one, modelValue),
  );
  return found?.every((values) => values !== undefined) === true ? found.flat() : undefined;
}

function valueOf(pattern: Pattern): TlaValue | undefined {
  if (pattern.type === 'whole') return pattern.untyped === undefined ? pattern.value : undefined;
  if (pattern.type !== 'at') return undefined;
  if (pattern.entries.length === 0) return {};
  const pairs = pattern.entries.flatMap((entry): readonly (readonly [TlaValue, TlaValue])[] => {
    const value = valueOf(entry.pattern);
    return value === undefined ? [] : [[entry.argument, value]];
  });
  return pairs.length < pattern.entries.length ? undefined : mapping(pairs);
}
