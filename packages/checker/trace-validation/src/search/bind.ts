import { ArrayStarts, didYouMean, matches, type Pattern } from '@synod/state-space/core/internal';
import type {
  ActionSignature,
  CoarseLabels,
  ExtendedSpace,
  Observation,
  StateSpace,
  StepQuery,
  TraceHeader,
} from '@synod/state-space/internal';
import { InputError, type TlaValue } from '@synod/tla';
import { takesAnyJson } from '../pattern/any-json.js';
import { readPattern } from '../pattern/read.js';
import type { EventParameters, Trace, TraceEvent } from '../trace.js';
import { actionRemedy, variableRemedy } from './name-remedies.js';

/** A condition on one variable or operator after a step. */
export interface Check {
  readonly name: string;
  readonly pattern: Pattern;
  readonly read: (state: number) => TlaValue;
  /** The index of the variable or the full name of the operator, for reading it in another space of the model. */
  readonly source?: number | string;
}

/** An equivalence class of trace events: those that place the same conditions on a step. */
export interface EventKind {
  /**
   * The query for the event's action and parameters. Undefined if the event names no action, in which case it matches
   * any single step, including a stuttering step, unless `step` is false.
   */
  readonly question: StepQuery | undefined;
  /** The query for candidate transitions: `question` or any action, narrowed by the observed state. */
  readonly steps: StepQuery;
  readonly checks: readonly Check[];
  /** Set if the event repeats an earlier step of a repeatable action, so that it also matches stuttering. */
  readonly repeats?: true;
  /** Set if the event matches no transition: its checks must hold in the current state. */
  readonly step?: false;
}

/** The transitions from a state that an event may take, before its checks are applied. */
export function candidateSteps(
  space: StateSpace,
  state: number,
  { step, steps }: Pick<EventKind, 'step' | 'steps'>,
): ReturnType<StateSpace['steps']> {
  return step === false ? [] : space.steps(state, steps);
}

/** Whether an event may match without a step, if its checks hold in the current state. */
export function mayStutter({
  question: eventQuery,
  repeats,
}: Pick<EventKind, 'question' | 'repeats'>): boolean {
  return eventQuery === undefined || repeats === true;
}

/** The fields of an event that `Binder` reads. */
type BoundEvent = Pick<TraceEvent, 'action' | 'parameters' | 'step' | 'state' | 'derived' | 'place'>;

/** Whether a state satisfies all checks of an observation. */
export function satisfiesChecks(checks: readonly Check[], state: number): boolean {
  return checks.every(({ pattern, read }) => matches(pattern, read(state)));
}

/**
 * Resolves the names in a trace's events against a state space. An unknown name is an input error. Anything that cannot
 * be compared becomes a warning, reported once.
 */
export class Binder {
  readonly kinds: EventKind[] = [];
  readonly #space: ExtendedSpace;
  /** The name of the state space in error messages. */
  readonly #name: string;
  readonly #format: TraceHeader['format'];
  readonly #wildcardLabels: ReadonlySet<string> | undefined;
  readonly #readers: readonly Check['read'][];
  readonly #ids = new Map<string, number>();
  readonly #warnings = new Set<string>();
  readonly #mayHaveKeptJson: boolean;
  readonly #arrays: ArrayStarts;

  /** @param wildcardLabels labels that match any action */
  constructor(
    space: StateSpace,
    header: Pick<TraceHeader, 'format'> & Partial<Pick<TraceHeader, 'spec'>>,
    wildcardLabels?: ReadonlySet<string>,
  ) {
    this.#space = space;
    this.#mayHaveKeptJson =
      header.format === 'synod' && (header.spec === undefined || takesAnyJson(header.spec));
    this.#arrays = new ArrayStarts(space);
    this.#wildcardLabels = wildcardLabels;
    this.#name = spaceName(space);
    this.#format = header.format;
    this.#readers = space.variables.map((_, index) => (state) => space.values(state)[index] as TlaValue);
  }

  get warnings(): readonly string[] {
    return [...this.#warnings];
  }

  /** Returns the index of an event's kind in `kinds`. */
  kind(event: BoundEvent): number {
    const text = kindKey(event);
    const existing = this.#ids.get(text);
    if (existing !== undefined) return existing;
    const kind = this.resolve(event);
    this.#ids.set(text, this.kinds.length);
    return this.kinds.push(kind) - 1;
  }

  /** Returns an event's kind without storing it. */
  resolve(event: BoundEvent): EventKind {
    const { state, derived, place } = event;
    const question = this.#query(event);
    const checks = this.observation(state, place) as Check[];
    for (const [name, pattern] of derived)
      checks.push(...this.#derived(name, this.#interpret(pattern, 'derived', name, place), place));
    const after = this.#space.variables.map((name) => {
      const logged = state.get(name);
      return logged && this.#interpret(logged, 'state', name, place);
    });
    const steps = {
      action: question?.action,
      parameters: question?.parameters ?? [],
      or: question?.or,
      after,
    };
    return event.step === false ? { question, steps, checks, step: false } : { question, steps, checks };
  }

  /**
   * Returns a key that is equal for events that describe the same step. Undefined if the event does not identify its
   * step.
   */
  stepKey(event: BoundEvent & Pick<TraceEvent, 'process' | 'laneOf'>): string | undefined {
    const { parameters, state, derived } = event;
    const process = event.laneOf ?? event.process;
    const eventQuery = this.#query(event);
    const signature = this.#space.actions.get(eventQuery?.action ?? '');
    if (eventQuery === undefined || signature === undefined) return undefined;
    const logged = [...(parameters?.values.values() ?? [])];
    const isComplete = logged.length >= (signature.arity ?? signature.formals?.length ?? 0);
    if (isComplete && eventQuery.parameters.length === logged.length)
      return JSON.stringify([
        process,
        eventQuery.action,
        eventQuery.parameters.map((pattern) => pattern?.json),
      ]);
    // Two events may differ in parameters that are missing or not compared, so the key covers the entire event.
    return isComplete || state.size + derived.size > 0
      ? JSON.stringify([process, kindKey(event)])
      : undefined;
  }

  /**
   * Returns a function to call on each event of one process, or of a totally ordered trace, in order, with the index of
   * the event's kind. If the event repeats an earlier step of an action that the trace header lists as `repeatable`, the
   * function returns a variant of the kind that also matches stuttering. The event is passed lazily, because long traces
   * materialize it on demand.
   *
   * @param seen the keys of the earlier steps
   */
  markRepeats(
    { repeatable = [], place }: TraceHeader,
    seen?: Pick<Set<string>, 'has' | 'add'>,
  ): (kind: number, event: () => TraceEvent) => number {
    if (repeatable.length === 0) return (kind) => kind;
    const isRepeat = repeatDetector(this, this.#space, { repeatable, place }, seen);
    return (id, event) => {
      const kind = this.kinds[id] as EventKind;
      if (!isRepeat(kind, event)) return id;
      return this.#ids.getOrInsertComputed(
        `repeat ${id}`,
        () => this.kinds.push({ ...kind, repeats: true }) - 1,
      );
    };
  }

  /** The kinds of each process's events, with repeated steps marked. */
  kindsByProcess(
    trace: Trace,
    logs: readonly (readonly TraceEvent[])[],
    seen?: Pick<Set<string>, 'has' | 'add'>,
  ): readonly number[][] {
    const markRepeat = this.markRepeats(trace.header, seen);
    const kindOf = (event: TraceEvent): number => markRepeat(this.kind(event), () => event);
    if (trace.header.byTime !== true) return logs.map((log) => log.map(kindOf));
    // An event may repeat one in another lane of its process.
    const kinds = new Map(trace.events.map((event) => [event, kindOf(event)]));
    return logs.map((log) => log.map((event) => kinds.get(event) as number));
  }

  /** Converts observed variables to checks. */
  observation(observation: Observation, place: TraceEvent['place'], field = 'state'): readonly Check[] {
    const { variables } = this.#space;
    const checks: Check[] = [];
    observation.forEach((logged, name) => {
      const index = variables.indexOf(name);
      if (index < 0) {
        const message = `${field}.${name}: ${this.#name} has no variable ${name}${didYouMean(name, variables)}; ${validNames('variable', variables)}.${variableRemedy(name, this.#space)}`;
        throw new InputError('unknown-variable', message, place);
      }
      const read = this.#readers[index] as Check['read'];
      const pattern = this.#arrays.bind(this.#interpret(logged, field, name, place), { name, read }, place);
      checks.push({ name, pattern, read, source: index });
    });
    return checks;
  }

  /** @throws InputError if the reader has kept JSON that is no TLA+ value, and the space cannot interpret it */
  #interpret(logged: Pattern, field: string, name: string, place: TraceEvent['place']): Pattern {
    const pattern = this.#space.interpret?.(logged, name, place) ?? logged;
    const isKept = pattern.type === 'resembles' && this.#mayHaveKeptJson;
    return isKept ? readPattern(pattern.json, `${field}.${name}`, place) : pattern;
  }

  /** Returns the query for any transition of an action. */
  action(name: string, field: string, place: TraceEvent['place']): StepQuery {
    this.#assertLabelled(name, field, place);
    return { action: this.#requireAction(name, field, place)[0], parameters: [], or: this.#wildcardLabels };
  }

  /** Finds an action by name. The INSTANCE prefix may be omitted (`Act` for `J!Act`) if that is unambiguous. */
  #find(name: string): readonly [string, ActionSignature] | undefined {
    const { actions } = this.#space;
    const resolved = actions.get(name);
    if (resolved !== undefined) return [name, resolved];
    const [only, ...rest] = [...actions].filter(([action]) => action.endsWith(`!${name}`));
    return rest.length === 0 ? only : undefined;
  }

  #requireAction(
    name: string,
    field: string,
    place: TraceEvent['place'],
  ): readonly [string, ActionSignature] {
    const { actions } = this.#space;
    const resolved = this.#find(name);
    if (resolved !== undefined) return resolved;
    const actionNames = [...actions.keys()];
    const remedy = field === 'action' ? actionRemedy(name, this.#space) : '';
    const message = `${field}: ${this.#name} has no action ${name}${didYouMean(name, actionNames)}; ${validNames('action', actionNames)}.${remedy}`;
    throw new InputError('unknown-action', message, place);
  }

  #query({ action, parameters, place }: BoundEvent): StepQuery | undefined {
    if (action === undefined) return undefined;
    const isUnlabelled = this.#space.coarse?.all === true && !this.#space.coarse.labels.has(action);
    if (this.#format === 'tlc' && (isUnlabelled || this.#find(action) === undefined)) {
      // TLC names some steps after the formula that contains them.
      this.#warnings.add(
        `TLC labels a step ${action}, which is not a known action; it is treated as any step.`,
      );
      return { action: undefined, parameters: [] };
    }
    this.#assertLabelled(action, 'action', place);
    const [name, signature] = this.#requireAction(action, 'action', place);
    const patterns = parameters === undefined ? [] : this.#parameters(name, signature, parameters, place);
    const bound = patterns.map((logged, parameter) => {
      const pattern =
        logged && this.#interpret(logged, 'params', signature.formals?.[parameter] ?? '', place);
      return pattern && this.#arrays.bind(pattern, { action: name, parameter }, place);
    });
    return { action: name, parameters: bound, or: this.#wildcardLabels };
  }

  /** Throws if the graph has no action labels: a failed lookup by action would be inconclusive, not a divergence. */
  #assertLabelled(name: string, field: string, place: TraceEvent['place']): void {
    const { coarse } = this.#space;
    if (coarse?.all !== true || coarse.labels.has(name)) return;
    const message = `${field}: cannot determine whether ${name} is enabled: ${describeUnlabelled(this.#name, coarse)}. ${labelledExportAdvice}. Alternatively, omit the actions from the trace to compare only states.`;
    throw new InputError('no-actions', message, place);
  }

  #parameters(
    action: string,
    { formals, arity }: ActionSignature,
    parameters: EventParameters,
    place: TraceEvent['place'],
  ): readonly (Pattern | undefined)[] {
    const count = arity ?? formals?.length;
    if (parameters.by === 'position') {
      const actualCount = parameters.values.length;
      if (count !== undefined && actualCount !== count) {
        const names = formals === undefined ? '' : ` (${formals.join(', ')})`;
        const remedy = count === 0 ? 'Leave "params" out' : `List all of them${names}, or pass some by name`;
        const message = `params: ${action} takes ${count} parameter${count === 1 ? '' : 's'}, got ${actualCount}. ${remedy}.`;
        throw new InputError('parameters', message, place);
      }
    } else if (formals !== undefined) {
      for (const name of parameters.values.keys()) {
        if (formals.includes(name) || this.#format === 'tlc') continue;
        const hint = formals.length === 0 ? 'it takes no parameters' : validNames('parameter', formals);
        const { checks }: ExtendedSpace = this.#space;
        const advice = checks?.events?.choiceAdvice(action, [...parameters.values.keys()]) ?? '';
        const isNovel = formals.length > 0 && didYouMean(name, formals) === '';
        const removal = formals.length === 0 && advice === '' ? ' Leave it out, or move it to "meta".' : '';
        const remedy = isNovel ? ' Rename it, or leave it out.' : removal;
        const message = `params.${name}: ${action} has no parameter ${name}${didYouMean(name, formals)}; ${hint}.${remedy}${advice}`;
        throw new InputError('parameters', message, place);
      }
    }
    if (arity === undefined) {
      this.#warnings.add(
        'parameters are not compared, because the graph\'s transitions have none. Use "synod export --spec MODULE.tla", which labels each transition with its parameters.',
      );
      return [];
    }
    if (parameters.by === 'position') return parameters.values;
    if (formals !== undefined) return formals.map((formal) => parameters.values.get(formal));
    this.#warnings.add(
      `the parameters of ${action} are not compared, because their names are unknown. Pass the module with --spec, or log them by position.`,
    );
    return [];
  }

  #derived(requested: string, logged: Pattern, place: TraceEvent['place']): readonly Check[] {
    const { operators } = this.#space;
    if (operators === undefined) {
      this.#warnings.add(
        'derived operators are not compared, because the graph does not contain them. To evaluate them, pass the module with --spec and its cfg file with --cfg.',
      );
      return [];
    }
    const name = qualifyOperator(requested, operators);
    const read = name === undefined ? undefined : this.#space.operator(name);
    if (read !== undefined) {
      const pattern = this.#arrays.bind(logged, { name: requested, read }, place);
      return [{ name: requested, pattern, read, source: name as string }];
    }
    const message = `derived.${requested}: ${this.#name} has no parameterless operator ${requested}${didYouMean(requested, [...operators, ...operators.map(lastPart)])}.`;
    throw new InputError('unknown-operator', message, place);
  }
}

/** Returns a function that takes the events in order, and tells whether each repeats a step of a repeatable action. */
export function repeatDetector(
  binder: Binder,
  { checks }: ExtendedSpace,
  { repeatable = [], place }: Pick<TraceHeader, 'repeatable' | 'place'>,
  steps: Pick<Set<string>, 'has' | 'add'> = new Set(),
): (kind: EventKind, event: () => TraceEvent) => boolean {
  const actions = new Set(repeatable.map((name, i) => binder.action(name, `repeatable[${i}]`, place).action));
  const take = (step: string | undefined): boolean => {
    if (step === undefined) return false;
    if (steps.has(step)) return true;
    steps.add(step);
    return false;
  };
  return ({ question }, event) => {
    const implied = checks?.impliedActions?.get(question?.action ?? '');
    if (actions.has(implied)) take(binder.stepKey({ ...event(), action: implied }));
    return actions.has(question?.action) && take(binder.stepKey(event()));
  };
}

/** The name of a state space in messages. A graph loaded without its module may have no name. */
export function spaceName({
  name,
  called: fallbackName = 'the graph',
}: Pick<StateSpace, 'name' | 'called'>): string {
  return name === '' ? fallbackName : name;
}

/** Describes the transitions whose labels do not identify an action. */
export function describeUnlabelled(name: string, { all, labels }: CoarseLabels): string {
  const labelNames = [...labels].filter((label) => label !== '').toSorted();
  const description = labelNames.length === 0 ? 'have no label' : `are labelled ${labelNames.join(' or ')}`;
  return `${all ? 'the' : 'some'} transitions of ${name} ${description}, so their actions are unknown`;
}

/** Advice on how to get a graph with action labels. */
export const labelledExportAdvice =
  'Run TLC with -dump dot,actionlabels, or use "synod export --spec MODULE.tla", which labels every transition';

function lastPart(operator: string): string {
  return operator.split('!').at(-1) ?? operator;
}

function patternKeys(values: Iterable<readonly [string, Pattern]>): unknown {
  return Array.from(values, ([name, pattern]) => [name, pattern.json]);
}

/**
 * Resolves an operator name, which may omit its instance path: `chosen` resolves to a name such as `V!chosen`. The
 * shortest path wins.
 */
export function qualifyOperator(name: string, operators: readonly string[]): string | undefined {
  if (operators.includes(name)) return name;
  const qualified = operators.filter((operator) => operator.endsWith(`!${name}`));
  return qualified.toSorted((a, b) => a.split('!').length - b.split('!').length)[0];
}

export function kindKey({ action, parameters, step, state, derived }: BoundEvent): string {
  const parameterKeys =
    parameters?.by === 'name' ? patternKeys(parameters.values) : parameters?.values.map(({ json }) => json);
  return JSON.stringify([
    action ?? step,
    parameters?.by,
    parameterKeys,
    patternKeys(state),
    patternKeys(derived),
  ]);
}

/** Lists the valid names, for the error about an unknown one. */
function validNames(kind: string, names: readonly string[]): string {
  return `${names.length === 1 ? `its only ${kind} is` : `its ${kind}s are`} ${names.join(', ')}`;
}
