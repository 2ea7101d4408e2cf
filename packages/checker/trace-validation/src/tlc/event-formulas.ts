import type { StepFormulas } from '@synod/compiler';
import type { ExtendedSpace, StateSpace, StepQuery } from '@synod/state-space/internal';
import type { TlaValue } from '@synod/tla';
import { type EventOrder, orderWarnings } from '../order.js';
import { Binder, type Check, type EventKind } from '../search/bind.js';
import type { Trace } from '../trace.js';
import { type NameAllocator, StringTable, tupleText } from './codegen.js';
import type { Matchers } from './matchers.js';

/** The distinct TLA+ formulas for the events of a batch of traces. */
export interface EventFormulas {
  /** The auxiliary definitions that the formulas use. */
  readonly lines: () => readonly string[];
  /** The step formula of each event kind (events with the same action, parameters and logged values). */
  readonly kinds: StringTable;
  /** The formulas for hidden steps, which the trace does not log. */
  readonly hidden: StringTable;
  /** The conditions on an initial state. */
  readonly initial: StringTable;
  /** Returns the index of an event kind's formula. */
  readonly kind: (kind: EventKind) => number;
  /** Returns the index of a condition on the initial state. */
  readonly init: (checks: readonly Check[]) => number;
  /** Returns the index of the formula for these hidden actions, or 0 if there are none. */
  readonly hiddenSteps: (actions: readonly string[]) => number;
}

/** @param actionConstraints the model's action constraints, which every step must also satisfy */
export function createEventFormulas(
  formulas: StepFormulas,
  { subject }: ModuleSignature,
  matchers: Matchers,
  names: NameAllocator,
  actionConstraints: readonly string[],
): EventFormulas {
  const [kinds, hidden, initial, steps] = [
    new StringTable(),
    new StringTable(),
    new StringTable(),
    new StringTable(),
  ];
  const stepName = names.series('Step');
  const constrained = (step: string): string => [step, ...actionConstraints].join(' /\\ ');
  const stutter = `UNCHANGED <<${formulas.variables.join(', ')}>>`;

  const stepOf = (query: StepQuery | undefined): string => {
    if (query === undefined) return `(${constrained(formulas.next)}) \\/ ${stutter}`;
    const { action, parameters } = query;
    if (action === undefined) return constrained(formulas.next);
    const occurrences = formulas.occurrences(action) ?? [];
    const disjuncts = occurrences.map((occurrence) => {
      const conditions = parameters.flatMap((pattern, i) =>
        pattern === undefined ? [] : [matchers.of(pattern)(occurrence.arguments[i] as string)],
      );
      return occurrence.step(conditions.length === 0 ? undefined : asBoolean(conditions));
    });
    return constrained(disjuncts.length === 1 ? (disjuncts[0] as string) : `(${disjuncts.join(' \\/ ')})`);
  };
  const observationTests = (checks: readonly Check[], suffix: '' | "'"): readonly string[] => {
    const testsFor = (isVariable: boolean): string[] =>
      checks
        .filter((check) => formulas.variables.includes(subject(check)) === isVariable)
        .map((check) => matchers.of(check.pattern)(subject(check) + suffix))
        .toSorted();
    // Test variables first, because operators take longer to evaluate.
    return [...testsFor(true), ...testsFor(false)];
  };
  return {
    lines: () => steps.strings.map((step, i) => `${stepName(i + 1)} == ${step}`),
    kinds,
    hidden,
    initial,
    kind: ({ question: eventQuery, checks, repeats, step: takesStep }) => {
      const observations = observationTests(checks, "'");
      const formula = takesStep === false ? stutter : stepOf(eventQuery);
      const step = stepName(steps.intern(repeats === true ? `(${formula}) \\/ ${stutter}` : formula));
      return kinds.intern(observations.length === 0 ? step : `(${step} /\\ ${asBoolean(observations)})`);
    },
    init: (checks) => initial.intern(checks.length === 0 ? 'TRUE' : asBoolean(observationTests(checks, ''))),
    hiddenSteps: (actions) => {
      if (actions.length === 0) return 0;
      const disjuncts = [...new Set(actions)].toSorted().map((action) => stepOf({ action, parameters: [] }));
      return hidden.intern(
        `(${disjuncts.map((disjunct) => stepName(steps.intern(disjunct))).join(' \\/ ')})`,
      );
    },
  };
}

/**
 * Wraps conditions as a single Boolean value. Inside an action, TLC would otherwise generate a separate successor for
 * each true disjunct or witness in them.
 */
function asBoolean(conditions: readonly string[]): string {
  return `((${conditions.join(' /\\ ')}) = TRUE)`;
}

/**
 * A module's variables, actions and operators, for resolving the names in a trace. `space` has no states, because TLC
 * does the exploration.
 */
export interface ModuleSignature {
  readonly space: StateSpace;
  /** The expression that a check examines: a variable, or an operator's qualified name. */
  readonly subject: (check: Check) => string;
}

/** @param module the specification's name in messages */
export function moduleSignature(
  module: string,
  formulas: StepFormulas,
  impliedActions?: ReadonlyMap<string, string>,
): ModuleSignature {
  const operators = new Map<Check['read'], string>();
  const actions = Array.from(
    formulas.actions,
    ([name, formals]) => [name, { formals, arity: formals.length }] as const,
  );
  const space: ExtendedSpace = {
    checks: impliedActions && { modules: new Map(), config: undefined, assumptions: [], impliedActions },
    name: module,
    variables: formulas.variables,
    actions: new Map(actions),
    initial: [],
    values: () => [],
    steps: () => [],
    parameters: () => [],
    operators: formulas.operators,
    operator: (name) => {
      const read = (): TlaValue => name;
      operators.set(read, name);
      return read;
    },
  };
  return { space, subject: ({ read, name }) => operators.get(read) ?? name };
}

/** The events of a batch of traces, encoded as TLA+ tuples that the generated module uses as lookup tables. */
export interface EventTables {
  /** Each event as `<<kind, vector>>`: indices into the event kinds and into `dependencies`. */
  readonly events: StringTable;
  /**
   * Dependency vectors: for each process, the number of its events that must precede the event. Index 0 means no
   * dependencies.
   */
  readonly dependencies: StringTable;
  /** The events of each process of each trace. */
  readonly logs: readonly string[];
  /** Each trace's initial condition and hidden steps: `<<init, hidden>>`. */
  readonly headers: readonly string[];
  /** Each trace's warnings about what could not be compared. */
  readonly warnings: readonly (readonly string[])[];
}

export function buildEventTables(
  traces: readonly { readonly trace: Trace; readonly order: EventOrder }[],
  space: StateSpace,
  formulas: EventFormulas,
): EventTables {
  const [events, dependencies] = [new StringTable(), new StringTable()];
  const bound = traces.map(({ trace, order }) => {
    const { header } = trace;
    const binder = new Binder(space, header);
    const init = formulas.init(binder.observation(header.init, header.place, 'init'));
    const actions = header.hidden.map((name, i) => binder.action(name, `hidden[${i}]`, header.place));
    const hidden = formulas.hiddenSteps(actions.map(({ action }) => action as string));
    const kinds = new Map<number, number>();
    const logs = binder.kindsByProcess(trace, order.logs).map((ids, process) => {
      return tupleText(
        ids.map((id, index) => {
          const kind = kinds.getOrInsertComputed(id, () => formulas.kind(binder.kinds[id] as EventKind));
          const predecessors = order.needs(process, index);
          const isIndependent = predecessors.every((count, other) => other === process || count === 0);
          return events.intern(
            tupleText([kind, isIndependent ? 0 : dependencies.intern(tupleText(predecessors))]),
          );
        }),
      );
    });
    return {
      logs: tupleText(logs),
      header: tupleText([init, hidden]),
      warnings: [...binder.warnings, ...orderWarnings(trace)],
    };
  });
  return {
    events,
    dependencies,
    logs: bound.map(({ logs }) => logs),
    headers: bound.map(({ header }) => header),
    warnings: bound.map(({ warnings }) => warnings),
  };
}
