import {
  type Engine,
  type KnownValue,
  type Lowered,
  type QueryDiagnostics,
  type SuccessorQuery,
  withSuccessorQuery,
} from '@synod/compiler';
import { type EngineStates, engineStates, forEachSuccessor } from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import { EvaluationError, InputError, key, mapping, product, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../conjunct.js';
import { getOrCreate } from '../memoize.js';
import { interpretations } from './interpretations.js';
import { integerKey, matches, type Pattern, resolveModelValues, traceKey } from './pattern.js';
import { engineProperties } from './properties.js';
import { matchesQuery } from './query.js';
import type {
  ExtendedSpace,
  NoStepReason,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './state-space.js';

/** The memory limit: this many transitions take about a gigabyte. */
const maxSteps = 20_000_000;

/** Information about a compiled specification that its engine does not provide. */
export interface EngineSpaceOptions {
  /** The parameterless operators, for spelling suggestions. */
  readonly operators: readonly string[];
  /** Returns the model value with a given name, if there is one. */
  readonly modelValue: ModelValueLookup;
  /** Whether the engine has goal-directed successor functions, which generate only the steps that match a query. */
  readonly asked?: boolean | undefined;
}

/** The options that only Synod passes. */
interface CompiledSpaceOptions extends EngineSpaceOptions {
  /** Returns the engine's source, which tells the liveness parts of a property from its other temporal parts. */
  readonly lowered?: (() => Lowered) | undefined;
  /** If given, the constraints exclude nothing, and this is called with each one that would. */
  readonly onExcluded?: ((by: string) => void) | undefined;
}

/**
 * The state space of a compiled specification, explored on demand, so a trace can be validated against a model that is
 * too large to enumerate. As in TLC's graph, states that violate a CONSTRAINT are omitted.
 */
export function compiledSpace(engine: Engine, options: CompiledSpaceOptions): StateSpace {
  const { operators, modelValue, asked: isGoalDirected = false, lowered, onExcluded } = options;
  const states = engineStates(engine);
  const initial = initialStates(engine, states, onExcluded);
  const actionIndices = new Map(engine.actions.map(({ name }, index) => [name, index]));
  const stepsOf = createStepFinder(engine, states, onExcluded !== undefined, (query) => {
    const action = query.action === undefined ? undefined : actionIndices.get(query.action);
    return translateQuery(query, action, modelValue);
  });
  const results = new WeakMap<StepQuery, Map<number, readonly SpaceStep[]>>();
  const formals = new Map(engine.actions.map((action) => [action.name, action.formals]));
  // Parameters with the same name are assumed to range over the same values in every action.
  const seenValues = (formal: string): readonly TlaValue[] => {
    const values = new Map<string, TlaValue>();
    for (const { action, parameters } of stepsOf.labels()) {
      formals.get(action)?.forEach((name, i) => {
        const value = parameters[i];
        if (name === formal && value !== undefined) values.set(key(value), value);
      });
    }
    return [...values.values()];
  };
  const space: ExtendedSpace = {
    name: engine.name,
    variables: engine.variables,
    actions: new Map(
      engine.actions.map(({ name, formals: names }) => [name, { formals: names, arity: names.length }]),
    ),
    initial,
    values: (state) => states.values(state),
    steps(state, query) {
      const byState = getOrCreate(results, query, () => new Map<number, readonly SpaceStep[]>());
      return getOrCreate(byState, state, () => {
        const all = stepsOf(state, isGoalDirected ? query : undefined);
        const steps = all.filter(({ label }) => matchesQuery(label, query));
        for (const { excludedBy } of steps) if (excludedBy !== undefined) onExcluded?.(excludedBy);
        return steps;
      });
    },
    range: isGoalDirected ? createRangeFinder(stepsOf, states) : undefined,
    unfound: isGoalDirected ? (state, query) => explainNoStep(stepsOf, state, query) : undefined,
    parameters({ action, parameters }) {
      const names = action === undefined ? undefined : formals.get(action);
      if (names === undefined) return [];
      const domains = names.map((name, i) => {
        const pattern = parameters[i];
        const values = seenValues(name);
        if (pattern === undefined) return values;
        const matching = values.filter((value) => matches(pattern, value));
        // If no known transition has the value, take it from the trace, preferring model values to strings.
        return matching.length > 0 ? matching : (valuesOf(pattern, modelValue)?.slice(-1) ?? []);
      });
      return product(domains);
    },
    operator(name) {
      const operator = engine.operator(name);
      if (operator === undefined || operator.formals.length > 0) return undefined;
      return (state) =>
        withEvaluationContext(`derived.${name}`, () => operator.value(states.words(state), 0, []));
    },
    operators,
    invariants: engineInvariants(engine, states),
    properties: lowered && (() => engineProperties(engine, lowered(), states.words)),
  };
  return space;
}

/** The invariants of a compiled specification, evaluated by state ID. */
export function engineInvariants(engine: Engine, states: EngineStates): readonly StateInvariant[] {
  return engine.invariants.map(({ name, holds }) => ({
    name,
    holds: (state) => holds(states.words(state), 0),
  }));
}

function initialStates(
  engine: Engine,
  states: EngineStates,
  onExcluded: CompiledSpaceOptions['onExcluded'],
): readonly number[] {
  const initial = new Set<number>();
  withEvaluationContext('the initial states', () =>
    forEachSuccessor(engine, undefined, (_, excludedBy) => {
      if (excludedBy !== undefined) onExcluded?.(excludedBy);
      if (excludedBy === undefined || onExcluded !== undefined) initial.add(states.add());
    }),
  );
  return [...initial];
}

/** The maximum number of set elements enumerated to cache all transitions of an action. */
const maxCachedElements = 1000;

interface FoundStep extends SpaceStep {
  readonly excludedBy?: string;
}

interface StepFinder {
  /** Returns the distinct transitions from a state: all of them (cached), or those that a query selects. */
  (state: number, query: StepQuery | undefined, overrides?: Partial<SuccessorQuery>): readonly FoundStep[];
  /** The labels seen so far. */
  labels(): readonly Label[];
}

function createStepFinder(
  engine: Engine,
  states: EngineStates,
  keepsExcluded: boolean,
  toEngineQuery: (query: StepQuery) => SuccessorQuery,
): StepFinder {
  const allStepsByState: (readonly SpaceStep[] | undefined)[] = [];
  const labels = new Map<number, Label>();
  const from = new Int32Array(engine.width);
  let count = 0;
  const labelOf = (labelId: number): Label => getOrCreate(labels, labelId, () => engine.label(labelId));
  const find = (state: number): readonly SpaceStep[] => {
    const steps: FoundStep[] = [];
    const seen = new Set<string>();
    from.set(states.words(state));
    withEvaluationContext(`the steps of ${engine.name}`, () =>
      forEachSuccessor(engine, from, (labelId, excludedBy) => {
        if (excludedBy !== undefined && !keepsExcluded) return;
        const to = states.add();
        const id = `${labelId} ${to}`;
        if (seen.has(id)) return;
        seen.add(id);
        const label = labelOf(labelId);
        steps.push(excludedBy === undefined ? { label, to } : { label, to, excludedBy });
      }),
    );
    count += steps.length;
    if (count > maxSteps) {
      const message = `not enough memory to validate the trace: ${states.size} states of ${engine.name} are candidates. Log more actions or state, or reduce --max-frontier.`;
      throw new InputError('limit', message);
    }
    return steps;
  };
  const engineQueries = new WeakMap<StepQuery, SuccessorQuery>();
  const runQuery = (
    state: number,
    query: StepQuery,
    overrides?: Partial<SuccessorQuery>,
  ): readonly SpaceStep[] => {
    const engineQuery = getOrCreate(engineQueries, query, () => toEngineQuery(query));
    return withSuccessorQuery({ ...engineQuery, ...overrides }, () => find(state));
  };
  const cachedSteps = createActionCache(runQuery);
  return Object.assign(
    (state: number, query: StepQuery | undefined, overrides?: Partial<SuccessorQuery>) => {
      if (query === undefined) return (allStepsByState[state] ??= find(state));
      const { some: isSample } = query;
      const bypassesCache = isSample === true || overrides !== undefined;
      return (
        (bypassesCache ? undefined : cachedSteps(state, query.action)) ?? runQuery(state, query, overrides)
      );
    },
    { labels: () => [...labels.values()] },
  );
}

/** Caches all transitions of an action from a state, if they are requested repeatedly and there are not many. */
function createActionCache(
  runQuery: (state: number, query: StepQuery, overrides: Partial<SuccessorQuery>) => readonly SpaceStep[],
): (state: number, action: string | undefined) => readonly SpaceStep[] | undefined {
  const cache = new Map<string, readonly SpaceStep[] | 'requested-once' | 'too-many'>();
  const tryEnumerate = (state: number, action: string | undefined): readonly SpaceStep[] | 'too-many' => {
    const notes: QueryDiagnostics = { leftOut: false, taken: new Map() };
    try {
      const steps = runQuery(state, { action, parameters: [] }, { notes, some: maxCachedElements });
      return notes.leftOut ? 'too-many' : steps;
    } catch (error) {
      // The evaluation error may belong to a transition that no event needs.
      if (error instanceof InputError) return 'too-many';
      throw error;
    }
  };
  return (state, action) => {
    const id = `${state} ${action}`;
    let entry = cache.get(id);
    if (entry === 'requested-once') entry = tryEnumerate(state, action);
    cache.set(id, entry ?? 'requested-once');
    return typeof entry === 'object' ? entry : undefined;
  };
}

/** The maximum number of states tried when looking for the set that a parameter ranges over. */
const maxRangeProbes = 10;

function createRangeFinder(stepsOf: StepFinder, states: EngineStates): NonNullable<StateSpace['range']> {
  const cache = new Map<string, readonly TlaValue[]>();
  return (action, parameter) => {
    const cacheKey = `${action} ${parameter}`;
    let values = cache.get(cacheKey) ?? [];
    // A guard may precede the quantifier, so try an initial state and then the most recent states.
    for (let i = 0; i < Math.min(maxRangeProbes, states.size) && values.length === 0; i++) {
      const range = (elements: readonly TlaValue[]): void => void (values = elements);
      const knownValues = Array.from({ length: parameter + 1 }, (_, j) =>
        j === parameter ? { values: [], partial: true, range } : undefined,
      );
      stepsOf(
        i === 0 ? 0 : states.size - i,
        { action, parameters: [], some: true },
        { parameters: knownValues },
      );
    }
    cache.set(cacheKey, values);
    return values;
  };
}

/** Explains why a query found no step: a value in the trace is outside its set, or the enumeration was truncated. */
function explainNoStep(stepsOf: StepFinder, state: number, query: StepQuery): NoStepReason {
  const notes: QueryDiagnostics = { leftOut: false, taken: new Map() };
  stepsOf(state, { ...query, some: true }, { notes });
  const { taken: membershipTests, leftOut: isTruncated } = notes;
  const violations = [...membershipTests.values()].flatMap((binding): readonly Conjunct[] => {
    if (binding === undefined) return [];
    const { text, file, line } = binding.span;
    return [
      { text: text.replaceAll(/\s+/g, ' '), file, line, bindings: { [binding.name]: key(binding.value) } },
    ];
  });
  return { outside: violations, leftOut: isTruncated };
}

/** Converts an evaluation error in the specification to a one-line InputError with its location. */
function withEvaluationContext<T>(subject: string, evaluate: () => T): T {
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const message = `cannot evaluate ${subject}: ${error.message}`;
    throw new InputError('evaluation', message, error.place, { cause: error });
  }
}

/** Returns the model value that a string in a trace may also denote, if there is one. */
type ModelValueLookup = (name: string) => TlaValue | undefined;

/** The maximum number of set elements enumerated when a sample of transitions is enough. */
const maxSampleElements = 10_000;

/**
 * Translates a query for the engine's goal-directed successor functions.
 *
 * @param action the action's index; undefined for all actions
 */
function translateQuery(
  { parameters, after = [], some: isSample }: StepQuery,
  action: number | undefined,
  modelValue: ModelValueLookup,
): SuccessorQuery {
  const toKnown = (pattern: Pattern | undefined): KnownValue | undefined =>
    pattern && knownValueOf(pattern, modelValue);
  return {
    action,
    parameters: parameters.map(toKnown),
    after: after.map(toKnown),
    some: isSample === true ? maxSampleElements : undefined,
  };
}

/** The constraint that a pattern puts on a value. Undefined if the pattern yields no list of candidate values. */
function knownValueOf(pattern: Pattern, modelValue: ModelValueLookup): KnownValue | undefined {
  const values = valuesOf(pattern, modelValue);
  if (pattern.type !== 'at') return values && { values, partial: false };
  return {
    values: values ?? [],
    partial: true,
    at(argument) {
      const field =
        pattern.entries.find((entry) => entry.key === traceKey(argument)) ??
        pattern.entries.find((entry) => integerKey(entry.argument) === argument);
      return field && knownValueOf(field.pattern, modelValue);
    },
  };
}

/**
 * The values that match a pattern, assuming that a function pattern (`at`) lists its whole domain. Undefined if there
 * are too many values, or if the pattern does not determine them.
 */
function valuesOf(pattern: Pattern, modelValue: ModelValueLookup): readonly TlaValue[] | undefined {
  const value = valueOf(pattern);
  const resolved = (value === undefined ? undefined : interpretations(value))?.map((interpretation) =>
    resolveModelValues(interpretation, modelValue),
  );
  if (pattern.type === 'whole')
    for (const alternative of pattern.alternatives ?? []) resolved?.push(valuesOf(alternative, modelValue));
  return resolved?.every((values) => values !== undefined) === true ? resolved.flat() : undefined;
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
