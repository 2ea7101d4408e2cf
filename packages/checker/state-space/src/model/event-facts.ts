// The analysis of a module's events, and the option `events` as messages print it.
import type { Lowered, Modules } from '@synod/compiler';
import {
  type Call,
  type CallPath,
  type ConfigWithEvents,
  callPaths,
  type DroppedGuards,
  droppedGuards,
  eventsOption,
  lower,
  type Naming,
  namedSets,
  otherNames,
  unnamedSteps,
  withEventLabels,
} from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import { InputError, key, type TlaValue } from '@synod/tla';
import { withRelativePath } from '../conjunct.js';
import { once } from '../memoize.js';

/** How a front end names steps unless the option `events` does. `any` accepts each definition on the call path. */
export type DefaultNaming = Exclude<Naming, readonly string[]> | 'any';

/** The analysis of a module's events. It runs on first use. */
export interface EventFacts {
  /** The definitions whose steps the option `events` leaves out of the model. */
  readonly unnamedSteps: () => readonly string[];
  readonly droppedGuards: (naming: DefaultNaming) => DroppedGuards;
  /** The ways through Next, each with its event. */
  readonly paths: (naming: Exclude<DefaultNaming, 'any'>) => readonly CallPath[];
  /** The option `events` that adds these choices to an action, by default all. Undefined if it has none of them. */
  readonly withChoices: (action: string, names?: readonly string[]) => readonly string[] | undefined;
  /** A sentence for a program that has logged these parameters, if some of them are choices. Otherwise empty. */
  readonly choiceAdvice: (action: string, names: readonly string[]) => string;
  /** The guards around an event that read the names which the option adds to it, each with its location. */
  readonly guardsOnAdded: (action: string) => readonly string[];
  /** Describes each parameter to which these labels give only a part of a set of names. */
  readonly unsentNames: (
    naming: Exclude<DefaultNaming, 'any'>,
    labels: readonly Label[],
  ) => readonly string[];
  /** The module with all of its steps. Undefined if the compiler does not support it, although TLC may. */
  readonly lowered: () => Lowered | undefined;
}

export function eventFacts({
  modules,
  root,
  config,
}: {
  readonly modules: Modules;
  readonly root: string;
  readonly config?: ConfigWithEvents | undefined;
}): EventFacts {
  const events = config?.events;
  const lowered = once(() => {
    try {
      return config && lower(modules, root, config);
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  });
  const guards = new Map<DefaultNaming, DroppedGuards>();
  const paths: EventFacts['paths'] = (naming) => {
    const model = lowered();
    return model === undefined ? [] : callPaths(model, events ?? naming);
  };
  const withChoices: EventFacts['withChoices'] = (action, names) => {
    const extended = addChoices(paths('no-helpers'), action, ({ choices }) => names ?? choices);
    return extended.join() === addChoices(paths('no-helpers'), action, () => []).join()
      ? undefined
      : extended;
  };
  return {
    lowered,
    paths,
    withChoices,
    guardsOnAdded(action) {
      const names = events?.map((event) => event.replace(/\(.*/s, ''));
      const found = names === undefined ? [] : droppedGuards(lowered() as Lowered, names).guards;
      return found.filter((guard) => guard.action === action && guard.names.length > 0).map(guardText);
    },
    choiceAdvice(action, names) {
      const option = withChoices(action, names);
      return option === undefined ? '' : ` To compare that choice, pass ${inBothForms(option)}.`;
    },
    unsentNames(naming, labels) {
      const model = lowered();
      return model === undefined ? [] : unsentNames(model, events ?? naming, labels);
    },
    unnamedSteps: once(() => (events === undefined ? [] : unnamedSteps(lowered() as Lowered, events))),
    droppedGuards: (naming) =>
      guards.getOrInsertComputed(naming, () => {
        const model = lowered();
        return model === undefined
          ? { guards: [], remedy: undefined }
          : droppedGuards(model, events ?? naming);
      }),
  };
}

function unsentNames(lowered: Lowered, naming: Naming, labels: readonly Label[]): readonly string[] {
  const sets = namedSets(lowered);
  // A range that is listed as a guard needs no second line.
  const listed = new Set(
    droppedGuards(lowered, naming).guards.flatMap(({ action, names }) =>
      names.length === 0 ? [action] : [],
    ),
  );
  return withEventLabels(lowered, naming).actions.flatMap(({ name, formals }) => {
    const own = listed.has(name)
      ? []
      : labels.filter(({ action, parameters }) => action === name && parameters.length === formals.length);
    return formals.flatMap((formal, index) => {
      const others = otherNames(
        sets,
        own.map(({ parameters }) => parameters[index] as TlaValue),
      );
      return others.length === 0
        ? []
        : [`the event ${name} with ${formal} in {${others.map(key).join(', ')}}`];
    });
  });
}

function addChoices(
  paths: readonly CallPath[],
  action: string,
  added: (call: Call) => readonly string[],
): readonly string[] {
  return eventsOption(
    paths.map((path) => {
      const call = path.calls.find((other) => other.action === action);
      return call === undefined
        ? path
        : { ...path, event: { action, added: [...path.event.added, ...added(call)] } };
    }),
  );
}

export function guardText(guard: DroppedGuards['guards'][number]): string {
  const { text, file, line } = withRelativePath(guard);
  return `${text} (${file}:${line})`;
}

/** The option as a program passes it. */
export function eventsOptionText(events: readonly string[]): string {
  return `events: [${events.map((event) => `'${event}'`).join(', ')}]`;
}

/** The option as a command takes it. */
export function eventsFlagText(events: readonly string[]): string {
  return `--events '${events.join(', ')}'`;
}

/** For a message that both functions and commands print. */
export function inBothForms(events: readonly string[]): string {
  return `${eventsOptionText(events)}, or ${eventsFlagText(events)}`;
}
