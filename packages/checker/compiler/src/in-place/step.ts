import type { Json } from '@synod/tla';
import type { Known } from '../plan/query/operators.js';
import type { Step } from './code/actions.js';
import type { JsonObject, LoggedValues } from './logged.js';
import type { Checks, InPlaceProgram } from './program.js';
import { giveUp } from './values/budget.js';
import { same } from './values/compare.js';
import type { Value } from './values/values.js';

/** An event as it was logged. Each value is the JSON of a valid pattern. */
export interface JsonEvent {
  readonly action: string | undefined;
  readonly isStep: boolean;
  readonly parameters: JsonObject | readonly Json[] | undefined;
  readonly state: JsonObject | undefined;
  readonly derived: JsonObject | undefined;
}

export interface StepContext {
  readonly program: InPlaceProgram;
  readonly logged: LoggedValues;
  readonly variables: readonly string[];
  readonly onLabel: ((action: string, parameters: readonly Value[]) => void) | undefined;
  readonly checks: Checks;
  /** Whether a constraint has excluded a step already. The ordinary engine must see the first one. */
  readonly hasExcluded: boolean;
}

/** The only state that is possible after an event. It gives up if there are none or several. */
export function successorOf(
  from: readonly Value[],
  event: JsonEvent,
  context: StepContext,
): readonly Value[] {
  const action = event.isStep ? context.program.action(event.action) : undefined;
  const step = new EventStep(from, event, byPosition(event.parameters, action?.formals ?? []), context);
  if (event.action === undefined) step.observe(from);
  action?.run(step, ...from);
  return step.found ?? giveUp('no successor');
}

function byPosition(logged: JsonEvent['parameters'], formals: readonly string[]): Step['parameters'] {
  if (Array.isArray(logged)) return logged.length === formals.length ? logged : giveUp('wrong parameters');
  const values = new Array<Json | undefined>(formals.length);
  const named = logged as JsonObject | undefined;
  for (const name in named) values[positionOf(name, formals)] = named[name];
  return values;
}

function positionOf(name: string, names: readonly string[]): number {
  for (let i = 0; i < names.length; i++) if (names[i] === name) return i;
  return giveUp('an unknown name');
}

class EventStep implements Step {
  readonly logged: LoggedValues;
  readonly parameters: Step['parameters'];
  found: readonly Value[] | undefined;
  readonly #from: readonly Value[];
  readonly #event: JsonEvent;
  readonly #context: StepContext;

  constructor(
    from: readonly Value[],
    event: JsonEvent,
    parameters: Step['parameters'],
    context: StepContext,
  ) {
    this.logged = context.logged;
    this.parameters = parameters;
    this.#from = from;
    this.#event = event;
    this.#context = context;
  }

  known(field: 'parameter' | 'after', index: number): Known {
    const { state = {} } = this.#event;
    const name = this.#context.variables[index] as string;
    const json =
      field === 'parameter' ? this.parameters[index] : Object.hasOwn(state, name) ? state[name] : undefined;
    return json === undefined ? undefined : this.logged.known(json);
  }

  /** As in the ordinary engine, the constraints see every successor, and the invariants all those with the event's label. */
  offer(successor: readonly Value[], action: string, label: readonly Value[]): void {
    const { parameters, found } = this;
    const { program, hasExcluded, onLabel } = this.#context;
    if (program.isWithinConstraints?.(...this.#from, ...successor) === false)
      return hasExcluded ? undefined : giveUp('a constraint');
    for (let i = 0; i < parameters.length; i++) {
      const json = parameters[i];
      if (json !== undefined && !this.logged.matches(label[i] ?? giveUp('a short label'), json)) return;
    }
    onLabel?.(action, label);
    if (!found?.every((value, i) => same(value, successor[i] as Value))) this.observe(successor);
  }

  observe(values: readonly Value[]): void {
    const { state, derived } = this.#event;
    const { program, variables, logged, checks } = this.#context;
    if (!checks.inState(...values)) giveUp('an invariant is false');
    // As in the ordinary engine, a stuttering step satisfies every action property.
    const stutters = (): boolean => values.every((value, i) => same(value, this.#from[i] as Value));
    if (checks.onStep !== undefined && !stutters() && !checks.onStep(...this.#from, ...values))
      giveUp('an action property is false');
    for (const name in state)
      if (!logged.matches(values[positionOf(name, variables)] as Value, state[name] as Json)) return;
    for (const name in derived)
      if (!logged.matches(program.operator(name)(...values), derived[name] as Json)) return;
    if (this.found !== undefined) giveUp('several successors');
    this.found = values;
  }
}
