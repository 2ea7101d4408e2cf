// What a model's events leave unchecked.
import { allowanceFor, type Check, type Checklist, type RemarkOptions } from '@synod/checklist/internal';
import { allowancesIn } from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import type { ExtendedSpace, NextLabels, OutsideLabel, SpaceChecks } from '../space/state-space.js';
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
  for (const guard of used.filter(({ names }) => names.length > 0)) {
    checklist.remark(
      { kind: 'transitions', name: `the guard ${guardText(guard)}` },
      'dropped-parameter',
      `the event ${[...losses].join(', ')}. ${advice}`,
    );
  }
}

/** The events outside the ranges of Next. An allowance for an action says that its ranges are only types. */
export interface OutsideEvents {
  readonly sent: readonly OutsideLabel[];
  readonly allowed: readonly OutsideLabel[];
}

const rangesOf = ({ action }: Label): Check => ({ kind: 'transitions', name: action });

export function outsideEvents(
  next: NextLabels | undefined,
  config: SpaceChecks['config'],
  { allow = [], deny }: RemarkOptions,
): OutsideEvents {
  const options = { allow: [...allowancesIn(config), ...allow], deny };
  const { sent = [], allowed = [] } = Object.groupBy(next?.outside?.() ?? [], (label) =>
    allowanceFor(rangesOf(label), 'outside-range', options) === undefined ? 'sent' : 'allowed',
  );
  return { sent, allowed };
}

/** Why a program must not accept this event, and what to do if no caller can send it. */
export function outsideRangeText({ key, action, range }: OutsideLabel): string {
  return `${key} is outside the range ${range}, which acts as a guard. If that is only a type, add to the cfg file: \\* synod: allow outside-range ${action}`;
}

/** Lists the ranges that look like guards, and the names that a set of the model has beside those sent. */
export function listUnsentValues(
  checklist: Checklist,
  { checks, unbounded }: WithEvents & Pick<ExtendedSpace, 'unbounded'>,
  naming: Exclude<DefaultNaming, 'any'>,
  { labels, outside }: { readonly labels: readonly Label[]; readonly outside: OutsideEvents },
): void {
  for (const label of outside.allowed) checklist.remark(rangesOf(label), 'outside-range');
  const tested = new Set(
    [...outside.sent, ...outside.allowed].map(({ action, range }) => `${action} ${range}`),
  );
  const untested = (checks?.events?.droppedGuards(naming).guards ?? [])
    .filter(({ action, text, names }) => names.length === 0 && !tested.has(`${action} ${text}`))
    .map((guard) => `the values outside ${guardText(guard)}`);
  // The labels of an unbounded model are only a sample.
  const unsent =
    unbounded === undefined ? checks?.events?.unsentNames(naming, [...labels, ...outside.allowed]) : [];
  for (const name of [...untested, ...(unsent ?? [])])
    checklist.remark({ kind: 'transitions', name }, 'unsent-values');
}
