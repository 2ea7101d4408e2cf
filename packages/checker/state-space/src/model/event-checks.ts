// What a model's events leave unchecked.
import type { Checklist } from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import type { ExtendedSpace, SpaceChecks } from '../space/state-space.js';
import { type DefaultNaming, guardText, inBothForms } from './event-facts.js';

type WithEvents = ExtendedSpace | { readonly checks?: Pick<SpaceChecks, 'events'> | undefined };

export function listUnnamedSteps(checklist: Checklist, { checks }: WithEvents): void {
  for (const action of checks?.events?.unnamedSteps() ?? [])
    checklist.remark({ kind: 'transitions', name: `the steps of ${action}` }, 'unnamed-steps');
}

/** The `action` of each event in a run. */
export type LoggedActions = ReadonlySet<string | undefined>;

/** An event may omit the prefix of an instance. */
export function wasLogged(logged: LoggedActions, action: string): boolean {
  return logged.has(action) || logged.has(action.split('!').at(-1));
}

/**
 * Lists the guards that read a parameter which their event lacks.
 *
 * @param logged the names that a program has logged. Without them, it receives every event
 */
export function listDroppedGuards(
  checklist: Checklist,
  { checks }: WithEvents,
  naming: DefaultNaming,
  logged?: LoggedActions,
): void {
  const { guards = [], remedy } = checks?.events?.droppedGuards(naming) ?? {};
  const used = guards.filter(({ action }) => logged === undefined || wasLogged(logged, action));
  const losses = new Set(
    used.flatMap(({ action, names }) => names.map((name) => `${action} has no ${name}`)),
  );
  const advice = remedy === undefined ? 'Make that a parameter of the action' : `Pass ${inBothForms(remedy)}`;
  for (const guard of used) {
    if (guard.names.length > 0) {
      checklist.remark(
        { kind: 'transitions', name: `the guard ${guardText(guard)}` },
        'dropped-parameter',
        `the event ${[...losses].join(', ')}. ${advice}`,
      );
    } else if (logged === undefined) {
      checklist.remark(
        { kind: 'transitions', name: `the values outside ${guardText(guard)}` },
        'outside-range',
      );
    }
  }
}

/** Lists the names that no request has, although a set of the model has them beside those sent. */
export function listUnsentNames(
  checklist: Checklist,
  { checks }: WithEvents,
  naming: Exclude<DefaultNaming, 'any'>,
  labels: readonly Label[],
): void {
  for (const name of checks?.events?.unsentNames(naming, labels) ?? [])
    checklist.remark({ kind: 'transitions', name }, 'outside-range');
}
