import type { Engine, Lowered } from '@synod/compiler';
import {
  type EngineStates,
  engineStates,
  forEachSuccessor,
  heapOf,
  InPlaceEngine,
  libraryCallsTo,
  type QueryDiagnostics,
  type SuccessorQuery,
  withSuccessorQuery,
} from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import { EvaluationError, InputError, key, product, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../conjunct.js';
import { memoize } from '../memoize.js';
import { hasArrays, retryWithSequences, withSequences } from './array-starts.js';
import { engineRenewal } from './engine-renewal.js';
import { footprintsOf } from './footprints.js';
import { knownValueOf, type ModelValueLookup, translateQuery, valuesOf } from './known-values.js';
import { matchesInterned } from './match-interned.js';
import { matches } from './pattern.js';
import { engineProperties } from './properties.js';
import { matchesQuery } from './query.js';
import { isStressTest, type Renewal, withRenewal } from './renewal.js';
import type {
  ExtendedSpace,
  NoStepReason,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './state-space.js';
import { Stopwatch } from './stopwatch.js';
import { setVariableMatcher } from './variable-matcher.js';

/** The memory limit: this many transitions take about a gigabyte. */
const maxSteps = 20_000_000;

/** The number of labels that a model's space collects from its renewals. */
const maxInheritedLabels = 10_000;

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
  /** Whether evaluation may depend on `TLCSet`. Only if this is false can the space be renewed. */
  readonly hasRegisters?: boolean;
  /** The labels that other spaces of the model have seen. This one adds its own. */
  readonly labels?: Label[] | undefined;
  /** If given, the constraints exclude nothing, and this is called with each one that would. */
  readonly onExcluded?: ((by: string) => void) | undefined;
}

/**
 * The state space of a compiled specification, explored on demand, so a trace can be validated against a model that is
 * too large to enumerate. As in TLC's graph, states that violate a CONSTRAINT are omitted.
 */
export function compiledSpace(engine: Engine, options: CompiledSpaceOptions): StateSpace {
  return createSpace(engine, { ...options, stopwatch: new Stopwatch() }, options.labels ?? [], false);
}

/**
 * @param inherited the labels that renewals have seen, from which explanations take the values of omitted parameters
 * @param isRenewed whether the space serves one stretch of a long run, which asks for each event's steps only once
 */
function createSpace(
  engine: Engine,
  options: CompiledSpaceOptions & { readonly stopwatch: Stopwatch },
  inherited: Label[],
  isRenewed: boolean,
): StateSpace {
  const { operators, modelValue, asked: isGoalDirected = false, lowered, onExcluded, stopwatch } = options;
  const states = engineStates(engine);
  const { initial = [], hasExcluded = false } = isRenewed ? {} : initialStates(engine, states, onExcluded);
  const stepsOf = createStepFinder(
    engine,
    states,
    { keepsExcluded: onExcluded !== undefined, isRenewed, inherited },
    queryTranslator(engine, modelValue),
  );
  const finderOf = timedByAction(stopwatch, isGoalDirected ? directedSteps : filteredSteps);
  const results = new WeakMap<StepQuery, Map<number, readonly SpaceStep[]>>();
  const matchingSteps = (state: number, query: StepQuery): readonly SpaceStep[] => {
    const steps = finderOf(query.action)(stepsOf, state, query);
    for (const { label, excludedBy } of steps) {
      if (excludedBy !== undefined) onExcluded?.(excludedBy);
      if (isRenewed) remember(inherited, label);
    }
    return steps;
  };
  const space: ExtendedSpace = {
    name: engine.name,
    variables: engine.variables,
    actions: new Map(engine.actions.map(({ name, formals }) => [name, { formals, arity: formals.length }])),
    initial,
    values: (state) => states.values(state),
    steps(state, query) {
      // Only the query of an event has `after`.
      if (isRenewed && query.after !== undefined) return matchingSteps(state, query);
      const byState = results.getOrInsertComputed(query, () => new Map<number, readonly SpaceStep[]>());
      return byState.getOrInsertComputed(state, () => matchingSteps(state, query));
    },
    range: isGoalDirected ? createRangeFinder(stepsOf, states) : undefined,
    unfound: isGoalDirected ? (state, query) => explainNoStep(stepsOf, state, query) : undefined,
    parameters: (query) => likelyParameters(engine, query, [...inherited, ...stepsOf.labels()], modelValue),
    operator(name) {
      const operator = engine.operator(name);
      if (operator === undefined || operator.formals.length > 0) return undefined;
      return (state) =>
        withEvaluationContext(`derived.${name}`, () => operator.value(states.words(state), 0, []));
    },
    operators,
    invariants: engineInvariants(engine, states, stopwatch),
    properties: lowered && (() => engineProperties(engine, lowered(), states.words, stopwatch)),
  };
  const heap = heapOf(engine);
  if (heap === undefined) return space;
  setVariableMatcher(space, (state, variable, pattern) => {
    const value = heap.valueAt(states.words(state)[variable] as number);
    return heap.enter(() => matchesInterned(pattern, value, modelValue));
  });
  if (options.hasRegisters !== false) return space;
  return withRenewal(space, {
    ...engineRenewal(engine, states, (next) => createSpace(next, options, inherited, true), !isRenewed),
    footprints: isGoalDirected && lowered ? () => footprintsOf(lowered(), modelValue) : undefined,
    inPlace: inPlaceOf(options, inherited),
    callersOf: lowered && callFinder(lowered),
    size: stepsOf.size,
    takeTimes: () => stopwatch.take(),
    hasExcluded: isRenewed ? stepsOf.hasExcluded : () => hasExcluded,
    hasExcludedStep: stepsOf.hasExcluded,
  });
}

/** The result outlives its space, so it must not be a closure of `createSpace`. */
function callFinder(lowered: () => Lowered): Renewal['callersOf'] {
  return (span) => libraryCallsTo(span, lowered());
}

function inPlaceOf(
  { asked, lowered, onExcluded, modelValue }: CompiledSpaceOptions,
  labels: Label[],
): Renewal['inPlace'] {
  if (asked !== true || lowered === undefined || onExcluded !== undefined) return undefined;
  return (names, read) =>
    new InPlaceEngine(lowered(), {
      names,
      modelValue,
      knownValue: (json) => knownValueOf(read(json), modelValue),
      maxSmallSize: isStressTest ? 2 : 12,
      labels,
      maxLabels: maxInheritedLabels,
    });
}

function queryTranslator(
  { actions }: Engine,
  modelValue: ModelValueLookup,
): Parameters<typeof createStepFinder>[3] {
  const indices = new Map<string | undefined, number>(actions.map(({ name }, index) => [name, index]));
  return (query) => translateQuery(query, indices.get(query.action), modelValue);
}

function timedByAction(
  stopwatch: Stopwatch,
  step: typeof filteredSteps,
): (action: string | undefined) => typeof step {
  return memoize((action: string | undefined) =>
    stopwatch.timed(action === undefined ? 'the next-state relation' : `the action ${action}`, step),
  );
}

function filteredSteps(stepsOf: StepFinder, state: number, query: StepQuery): readonly FoundStep[] {
  return stepsOf(state, undefined).filter(({ label }) => matchesQuery(label, query));
}

const sequenceQueries = new WeakMap<StepQuery, StepQuery>();

/** Most arrays are sequences, so that reading of the parameters comes first. Trying both takes several times as long. */
function directedSteps(stepsOf: StepFinder, state: number, query: StepQuery): readonly FoundStep[] {
  const ask = (goal: StepQuery): readonly FoundStep[] =>
    stepsOf(state, goal).filter(({ label }) => matchesQuery(label, query));
  if (!query.parameters.some((pattern) => pattern !== undefined && hasArrays(pattern))) return ask(query);
  const narrowed = sequenceQueries.getOrInsertComputed(query, () => ({
    ...query,
    parameters: query.parameters.map((pattern) => pattern && withSequences(pattern)),
  }));
  const steps = ask(narrowed);
  return steps.length > 0 ? steps : ask(query);
}

/** Parameters with the same name are assumed to range over the same values in every action. */
function likelyParameters(
  { actions }: Engine,
  query: StepQuery,
  seen: readonly Label[],
  modelValue: ModelValueLookup,
): Iterable<readonly TlaValue[]> {
  const formals = new Map(actions.map((action) => [action.name, action.formals]));
  const seenValues = (formal: string): readonly TlaValue[] => {
    const values = new Map<string, TlaValue>();
    for (const { action, parameters } of seen) {
      const value = parameters[formals.get(action)?.indexOf(formal) ?? -1];
      if (value !== undefined) values.set(key(value), value);
    }
    return [...values.values()];
  };
  const domains = formals.get(query.action ?? '')?.map((name, i) => {
    const pattern = query.parameters[i];
    const values = seenValues(name);
    if (pattern === undefined) return values;
    const matching = values.filter((value) => matches(pattern, value));
    // If no known transition has the value, take it from the trace, preferring model values to strings.
    return matching.length > 0 ? matching : (valuesOf(pattern, modelValue)?.slice(-1) ?? []);
  });
  return domains === undefined ? [] : product(domains);
}

/** The invariants of a compiled specification, evaluated by state ID. */
export function engineInvariants(
  engine: Engine,
  states: EngineStates,
  stopwatch: Stopwatch = new Stopwatch(),
): readonly StateInvariant[] {
  return engine.invariants.map(({ name, holds }) => ({
    name,
    holds: stopwatch.timed(`the invariant ${name}`, (state: number) => holds(states.words(state), 0)),
  }));
}

function initialStates(
  engine: Engine,
  states: EngineStates,
  onExcluded: CompiledSpaceOptions['onExcluded'],
): { readonly initial: readonly number[]; readonly hasExcluded: boolean } {
  const initial = new Set<number>();
  let hasExcluded = false;
  withEvaluationContext('the initial states', () =>
    forEachSuccessor(engine, undefined, (_, excludedBy) => {
      if (excludedBy !== undefined) onExcluded?.(excludedBy);
      if (excludedBy === undefined || onExcluded !== undefined) initial.add(states.add());
      else hasExcluded = true;
    }),
  );
  return { initial: [...initial], hasExcluded };
}

/** The maximum number of set elements enumerated to cache all transitions of an action. */
const maxCachedElements = 1000;

interface FoundStep extends SpaceStep {
  readonly excludedBy?: string;
}

interface StepFinder extends Pick<Renewal, 'size' | 'hasExcluded'> {
  /** Returns the distinct transitions from a state: all of them (cached), or those that a query selects. */
  (state: number, query: StepQuery | undefined, overrides?: Partial<SuccessorQuery>): readonly FoundStep[];
  /** The labels seen so far. */
  labels(): readonly Label[];
}

interface FinderOptions {
  readonly keepsExcluded: boolean;
  readonly isRenewed: boolean;
  readonly inherited: Label[];
}

function remember(inherited: Label[], label: Label): Label {
  if (inherited.length < maxInheritedLabels) inherited.push(label);
  return label;
}

function createStepFinder(
  engine: Engine,
  states: EngineStates,
  { keepsExcluded, isRenewed, inherited }: FinderOptions,
  toEngineQuery: (query: StepQuery) => SuccessorQuery,
): StepFinder {
  const allStepsByState: (readonly SpaceStep[] | undefined)[] = [];
  const labels = new Map<number, Label>();
  const from = new Int32Array(engine.width);
  const subject = `the steps of ${engine.name}`;
  let count = 0;
  let hasExcluded = false;
  const heap = isRenewed ? heapOf(engine) : undefined;
  const labelOf = (labelId: number): Label =>
    heap?.labelAt(labelId, engine.actions) ??
    labels.getOrInsertComputed(labelId, () => remember(inherited, engine.label(labelId)));
  const find = (state: number): readonly SpaceStep[] => {
    const steps: FoundStep[] = [];
    // Most queries have one step.
    let seen: Set<string> | undefined;
    let firstLabel = 0;
    const words = states.words(state);
    for (let i = 0; i < from.length; i++) from[i] = words[i] as number;
    withEvaluationContext(subject, () =>
      forEachSuccessor(engine, from, (labelId, excludedBy) => {
        hasExcluded ||= excludedBy !== undefined;
        if (excludedBy !== undefined && !keepsExcluded) return;
        const to = states.add();
        if (steps.length === 0) firstLabel = labelId;
        else {
          seen ??= new Set([`${firstLabel} ${steps[0]?.to}`]);
          if (seen.add(`${labelId} ${to}`).size === steps.length) return;
        }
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
  const select = createSelector(find, toEngineQuery, isRenewed);
  return Object.assign(
    (state: number, query: StepQuery | undefined, overrides?: Partial<SuccessorQuery>) => {
      if (query === undefined) return (allStepsByState[state] ??= find(state));
      try {
        return select(state, query, overrides);
      } catch (error) {
        return retryWithSequences(error, query, states.values(state), (narrowed) =>
          select(state, narrowed, overrides),
        );
      }
    },
    { labels: () => [...labels.values()], size: () => count, hasExcluded: () => hasExcluded },
  );
}

/** Returns a function that finds only the steps that a query asks for. */
function createSelector(
  find: (state: number) => readonly SpaceStep[],
  toEngineQuery: (query: StepQuery) => SuccessorQuery,
  isRenewed: boolean,
): (state: number, query: StepQuery, overrides?: Partial<SuccessorQuery>) => readonly SpaceStep[] {
  const engineQueries = new WeakMap<StepQuery, SuccessorQuery>();
  const runQuery = (
    state: number,
    query: StepQuery,
    overrides?: Partial<SuccessorQuery>,
  ): readonly SpaceStep[] => {
    const engineQuery = engineQueries.getOrInsertComputed(query, () => toEngineQuery(query));
    return withSuccessorQuery({ ...engineQuery, ...overrides }, () => find(state));
  };
  const cachedSteps = createActionCache(runQuery);
  return (state, query, overrides) => {
    if (isRenewed && overrides === undefined)
      return withSuccessorQuery(toEngineQuery(query), () => find(state));
    const { some: isSample } = query;
    const bypassesCache = isSample === true || overrides !== undefined;
    return (bypassesCache ? undefined : cachedSteps(state, query)) ?? runQuery(state, query, overrides);
  };
}

/** A run is matched again for its properties and their explanations. More repetitions come from other runs. */
const maxRepeatedQueries = 6;

/** Caches all transitions of an action from a state, if several queries ask for them and there are not many. */
function createActionCache(
  runQuery: (state: number, query: StepQuery, overrides: Partial<SuccessorQuery>) => readonly SpaceStep[],
): (state: number, query: StepQuery) => readonly SpaceStep[] | undefined {
  const cache = new Map<
    string,
    readonly SpaceStep[] | { readonly first: StepQuery; count: number } | 'too-many'
  >();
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
  return (state, query) => {
    const id = `${state} ${query.action}`;
    const entry = cache.getOrInsertComputed(id, () => ({ first: query, count: 0 }));
    if (entry === 'too-many') return undefined;
    if (!('first' in entry)) return entry;
    const isRepeat = entry.first === query || textOf(entry.first) === textOf(query);
    if (isRepeat && ++entry.count <= maxRepeatedQueries) return undefined;
    const steps = tryEnumerate(state, query.action);
    cache.set(id, steps);
    return steps === 'too-many' ? undefined : steps;
  };
}

/** Different queries may have the same text, so it must never select an answer. */
function textOf({ parameters, after = [] }: StepQuery): string {
  return JSON.stringify([...parameters, ...after].map((pattern) => pattern?.json));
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
