// What a model's events leave unchecked.
import type { Check, Checklist, Waiver } from '@synod/checklist/internal';
import { type Lowered, lower } from '@synod/compiler';
import {
  type CallPath,
  callPaths,
  type DroppedGuards,
  droppedGuards,
  type Naming,
  unnamedSteps,
} from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { withRelativePath } from '../conjunct.js';
import { getOrCreate, once } from '../memoize.js';
import type { ExtendedSpace, SpaceChecks } from '../space/state-space.js';
import type { OpenedModule } from './module.js';

/** How a front end names steps unless the option `events` does. `any` accepts each definition on the call path. */
export type DefaultNaming = Exclude<Naming, readonly string[]> | 'any';

/** The analysis of a module's events. It runs on first use. */
export interface EventFacts {
  /** The definitions whose steps the option `events` leaves out of the model. */
  readonly unnamedSteps: () => readonly string[];
  readonly droppedGuards: (naming: DefaultNaming) => DroppedGuards;
  /** The ways through Next, each with its event. */
  readonly paths: (naming: Exclude<DefaultNaming, 'any'>) => readonly CallPath[];
  /** The module with all of its steps. Undefined if the compiler does not support it, although TLC may. */
  readonly lowered: () => Lowered | undefined;
}

export function eventFacts({
  modules,
  root,
  config,
}: Pick<OpenedModule, 'modules' | 'root' | 'config'>): EventFacts {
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
  return {
    lowered,
    paths(naming) {
      const model = lowered();
      return model === undefined ? [] : callPaths(model, events ?? naming);
    },
    unnamedSteps: once(() => (events === undefined ? [] : unnamedSteps(lowered() as Lowered, events))),
    droppedGuards: (naming) =>
      getOrCreate(guards, naming, () => {
        const model = lowered();
        return model === undefined ? { guards: [], remedy: [] } : droppedGuards(model, events ?? naming);
      }),
  };
}

type WithEvents = ExtendedSpace | { readonly checks?: Pick<SpaceChecks, 'events'> | undefined };

export function waiveUnnamedSteps(checklist: Checklist, { checks }: WithEvents): void {
  for (const action of checks?.events?.unnamedSteps() ?? [])
    waive(checklist, { kind: 'transitions', name: `the steps of ${action}` }, 'unnamed-steps');
}

/**
 * Lists the guards that read a parameter which their event lacks.
 *
 * @param isUsed whether the program has used an action's name. By default, it receives every event
 */
export function waiveDroppedGuards(
  checklist: Checklist,
  { checks }: WithEvents,
  naming: DefaultNaming,
  isUsed: (action: string) => boolean = () => true,
): void {
  const { guards = [], remedy = [] } = checks?.events?.droppedGuards(naming) ?? {};
  const used = guards.filter(({ action }) => isUsed(action));
  const losses = new Set(
    used.flatMap(({ action, names }) => names.map((name) => `${action} has no ${name}`)),
  );
  const reason = `the event ${[...losses].join(', and ')}. Pass ${eventsOptionText(remedy)}, or ${eventsFlagText(remedy)}`;
  for (const guard of used) {
    const { text, file, line } = withRelativePath({ ...guard, bindings: {} });
    const name = `the guard ${text} (${file}:${line})`;
    waive(checklist, { kind: 'transitions', name }, 'dropped-parameter', reason);
  }
}

/** The option as a program passes it. */
export function eventsOptionText(events: readonly string[]): string {
  return `events: [${events.map((event) => `'${event}'`).join(', ')}]`;
}

/** The option as a command takes it. */
export function eventsFlagText(events: readonly string[]): string {
  return `--events '${events.join(', ')}'`;
}

function waive(checklist: Checklist, check: Check, waiver: Waiver, reason?: string): void {
  checklist.add(check);
  checklist.waive(check, waiver, reason);
}
