import type { StepFormulas } from '@synod/compiler';
import type { TlaValue } from '@synod/tla';
import { madeOnce } from '../../once.js';
import { Binder, type Check, type EventKind } from '../bind.js';
import type { EventOrder } from '../order.js';
import type { StateSpace, StepQuestion } from '../space.js';
import type { Trace } from '../trace.js';
import { type Names, Table, tupleText } from './module-parts.js';
import type { Matchers } from './tlc-matchers.js';

/** The formulas of all events of some traces, each once. */
export interface EventFormulas {
  /** The definitions that they use. */
  readonly lines: () => readonly string[];
  /** Steps that events allow, with what is said of the state after them. */
  readonly kinds: Table;
  /** Steps that may be hidden. */
  readonly hidden: Table;
  /** The conditions on an initial state. */
  readonly initial: Table;
  /** The number of a kind of event. */
  readonly kind: (kind: EventKind) => number;
  /** The number of what is said of an initial state. */
  readonly init: (checks: readonly Check[]) => number;
  /** The number of the steps of these actions; 0 if there are none. */
  readonly hide: (actions: readonly string[]) => number;
}

/**
 * @param limits what every step must satisfy besides: the action constraints of the model
 */
export function eventFormulas(
  formulas: StepFormulas,
  { subject }: Vocabulary,
  matchers: Matchers,
  names: Names,
  limits: readonly string[],
): EventFormulas {
  const [kinds, hidden, initial, steps] = [new Table(), new Table(), new Table(), new Table()];
  const stepName = names.series('Step');
  const limited = (step: string): string => [step, ...limits].join(' /\\ ');
  const none = `UNCHANGED <<${formulas.variables.join(', ')}>>`;

  const stepOf = (question: StepQuestion | undefined): string => {
    if (question === undefined) return `(${limited(formulas.next)}) \\/ ${none}`;
    const { action, parameters } = question;
    if (action === undefined) return limited(formulas.next);
    const occurrences = formulas.occurrences(action) ?? [];
    const ways = occurrences.map((occurrence) => {
      const conditions = parameters.flatMap((pattern, i) =>
        pattern === undefined ? [] : [matchers.of(pattern)(occurrence.arguments[i] as string)],
      );
      return occurrence.step(conditions.length === 0 ? undefined : decided(conditions));
    });
    return limited(ways.length === 1 ? (ways[0] as string) : `(${ways.join(' \\/ ')})`);
  };
  const observed = (checks: readonly Check[], suffix: '' | "'"): readonly string[] => {
    const said = (isVariable: boolean): string[] =>
      checks
        .filter((check) => formulas.variables.includes(subject(check)) === isVariable)
        .map((check) => matchers.of(check.pattern)(subject(check) + suffix))
        .toSorted();
    // Operators take longer to evaluate than variables.
    return [...said(true), ...said(false)];
  };
  return {
    lines: () => steps.texts.map((step, i) => `${stepName(i + 1)} == ${step}`),
    kinds,
    hidden,
    initial,
    kind: ({ question, checks }) => {
      const seen = observed(checks, "'");
      const step = stepName(steps.number(stepOf(question)));
      return kinds.number(seen.length === 0 ? step : `(${step} /\\ ${decided(seen)})`);
    },
    init: (checks) => initial.number(checks.length === 0 ? 'TRUE' : decided(observed(checks, ''))),
    hide: (actions) => {
      if (actions.length === 0) return 0;
      const ways = [...new Set(actions)].toSorted().map((action) => stepOf({ action, parameters: [] }));
      return hidden.number(`(${ways.map((way) => stepName(steps.number(way))).join(' \\/ ')})`);
    },
  };
}

/** Conditions as one value: within an action, TLC would take each way in which they hold for a step of its own. */
function decided(conditions: readonly string[]): string {
  return `((${conditions.join(' /\\ ')}) = TRUE)`;
}

/** The names and operators of a module, with which traces are read. Only TLC knows the states. */
export interface Vocabulary {
  readonly space: StateSpace;
  /** The text that a check examines: the name of a variable, or of an operator as the module reaches it. */
  readonly subject: (check: Check) => string;
}

/** @param module the name that messages give the specification */
export function vocabularyOf(module: string, formulas: StepFormulas): Vocabulary {
  const operators = new Map<Check['read'], string>();
  const actions = Array.from(
    formulas.actions,
    ([name, formals]) => [name, { formals, arity: formals.length }] as const,
  );
  const space: StateSpace = {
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

/** The events of some traces as numbers and tuples: what a generated module looks them up in. */
export interface EventTables {
  /** `<<kind, needs>>`, each a number. */
  readonly events: Table;
  /** How many events of each process must have come before; the number 0 asks for none. */
  readonly needs: Table;
  /** For each trace, for each process, its events. */
  readonly logs: readonly string[];
  /** For each trace, what is said of its initial state and which steps may be hidden: `<<init, hidden>>`. */
  readonly headers: readonly string[];
  /** The parts that could not be compared, trace by trace. */
  readonly warnings: readonly (readonly string[])[];
}

export function eventTables(
  traces: readonly { readonly trace: Trace; readonly order: EventOrder }[],
  space: StateSpace,
  formulas: EventFormulas,
): EventTables {
  const [events, needs] = [new Table(), new Table()];
  const bound = traces.map(({ trace: { header }, order }) => {
    const binder = new Binder(space, header);
    const init = formulas.init(binder.observation(header.init, header.place, 'init'));
    const actions = header.hidden.map((name, i) => binder.action(name, `hidden[${i}]`, header.place));
    const hidden = formulas.hide(actions.map(({ action }) => action as string));
    const kinds = new Map<number, number>();
    const logs = order.logs.map((log, process) =>
      tupleText(
        log.map((event, index) => {
          const id = binder.kind(event);
          const kind = madeOnce(kinds, id, () => formulas.kind(binder.kinds[id] as EventKind));
          const needed = order.needs(process, index);
          const isFree = needed.every((count, other) => other === process || count === 0);
          return events.number(tupleText([kind, isFree ? 0 : needs.number(tupleText(needed))]));
        }),
      ),
    );
    return { logs: tupleText(logs), header: tupleText([init, hidden]), warnings: binder.warnings };
  });
  return {
    events,
    needs,
    logs: bound.map(({ logs }) => logs),
    headers: bound.map(({ header }) => header),
    warnings: bound.map(({ warnings }) => warnings),
  };
}
