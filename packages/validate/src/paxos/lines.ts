// Reads the events of a trace as actions of ObservedPaxos.

import {
  type Ballot,
  ballotAdvice,
  canonicalText,
  elementsOf,
  formMismatch,
  nameText,
  readBallot,
} from '@synod/models/internal';
import { didYouMean } from '@synod/state-space/internal';
import { InputError, type Json, type Place } from '@synod/tla';
import { parametersJson, type TraceEvent } from '@synod/trace-validation/internal';
import type { PaxosConstants } from './constants.js';
import { type Parameters, type PromiseReport, readReport, reportParameters } from './promise-report.js';
import { cached } from './storage/cached.js';

export const signatures = {
  Request: ['node', 'value'],
  Promise: ['node', 'slot', 'ballot'],
  PromiseAll: ['node', 'ballot'],
  Propose: ['node', 'slot', 'ballot', 'value'],
  Accept: ['node', 'slot', 'ballot', 'value'],
  Decide: ['node', 'slot', 'value'],
  Configure: ['node', 'slot', 'acceptors'],
} as const;

export type Action = keyof typeof signatures;

/** The parameters of an event. Those that its action lacks are empty. */
export interface LineFields {
  readonly action: Action;
  readonly node: string;
  readonly group: string | undefined;
  /** Undefined for a single decree too. */
  readonly slot: string | undefined;
  readonly ballot: Ballot;
  /** For Configure, the sorted names of the acceptors, as JSON. */
  readonly value: string;
  /** Only for a promise that logs one. */
  readonly report: PromiseReport | undefined;
}

/** What a report quotes of an event. */
export interface Logged {
  readonly file: string;
  readonly line: number;
  readonly params: Json;
  readonly process?: string;
  readonly seq?: number;
}

export interface Line extends LineFields {
  /** The position among the events of all files. */
  readonly index: number;
  /** Shared by the lines of a slot. Any other line shares it with its repeats; for a request, it is `valueId`. */
  readonly key: number;
  readonly groupId: number;
  readonly valueId: number;
  readonly logged: Logged;
}

export function isSlotLine({ action }: Pick<Line, 'action'>): boolean {
  return action !== 'Request' && action !== 'PromiseAll' && action !== 'Configure';
}

const noBallot: Ballot = { text: '', form: '', code: [], key: '' };

export function isAcceptorLine({ action }: Pick<Line, 'action'>): boolean {
  return action === 'Promise' || action === 'PromiseAll' || action === 'Accept';
}

/**
 * Returns the reader for one run.
 *
 * @throws InputError from the reader, unless an event is a known action with all of its parameters
 */
export function lineReader({ firstBallot }: PaxosConstants): (event: TraceEvent) => LineFields {
  const parseBallot = cached((text: string | number) => readBallot(JSON.parse(`${text}`) as Json));
  let sample = firstBallot;
  let hasSlots: boolean | undefined;
  let hasGroups: boolean | undefined;
  const ballotOf = (json: Json, event: TraceEvent): Ballot => {
    const ballot =
      parseBallot(Number.isFinite(json) ? (json as number) : JSON.stringify(json)) ??
      fail(event, `ballot must be ${ballotAdvice}`);
    sample ??= ballot;
    if (ballot.form !== sample.form) fail(event, formMismatch(ballot, sample));
    return ballot;
  };
  return (event) => {
    const action = actionOf(event);
    const parameters = parametersOf(event, action);
    const { node, group, slot, ballot, value, acceptors } = parameters;
    const report =
      reportParameters[action] &&
      readReport(action, parameters, event.place, (json) => ballotOf(json, event));
    if (action === 'PromiseAll' ? report?.votes.length : action !== 'Request') {
      const hasSlot = slot !== undefined || action === 'PromiseAll';
      hasSlots ??= hasSlot;
      if (hasSlots !== hasSlot)
        fail(
          event,
          'only some lines have a slot. Log it in all of them, and log a promise for all slots as PromiseAll',
        );
    }
    if (action !== 'Request') {
      hasGroups ??= group !== undefined;
      if (hasGroups !== (group !== undefined))
        fail(
          event,
          'only some lines have a group, which by position is one more parameter. Log it in all of them',
        );
    }
    const content = acceptors === undefined ? value : acceptorNames(acceptors, event);
    return {
      action,
      node: nameOf('node', node, event) as string,
      group: nameOf('group', group, event),
      slot: nameOf('slot', slot, event),
      ballot: ballot === undefined ? noBallot : ballotOf(ballot, event),
      value: content === undefined ? '' : canonicalText(content),
      report,
    };
  };
}

function nameOf(parameter: string, json: Json | undefined, event: TraceEvent): string | undefined {
  if (json === null) fail(event, `${parameter} must not be null`);
  return json === undefined ? undefined : nameText(json);
}

function acceptorNames(json: Json, event: TraceEvent): readonly string[] {
  const names = elementsOf(json, '#set')?.map((name) => nameOf('an acceptor', name, event) as string) ?? [];
  if (names.length === 0 || new Set(names).size < names.length)
    fail(event, 'acceptors must be an array that lists each acceptor once');
  return names.toSorted();
}

function actionOf({ action, state, derived, place }: TraceEvent): Action {
  if (action === undefined || state.size > 0 || derived.size > 0) {
    const message = 'an event of ObservedPaxos has "action" and "params", and no "state" or "derived".';
    throw new InputError('trace-field', message, place);
  }
  if (Object.hasOwn(signatures, action)) return action as Action;
  const known = Object.keys(signatures);
  const message = `action: ObservedPaxos has no action ${action}${didYouMean(action, known)}; expected one of ${known.join(', ')}. Prepares, rejections and restarts need no line.`;
  throw new InputError('unknown-action', message, place);
}

function parametersOf(event: TraceEvent, action: Action): Parameters {
  const all: readonly string[] = signatures[action];
  const logged = (event.parameters === undefined ? [] : parametersJson(event.parameters)) as
    | Parameters
    | readonly Json[];
  const named = Array.isArray(logged) ? byName(logged, all) : (logged as Parameters);
  const isComplete = all.every((name) => name === 'slot' || named[name] !== undefined);
  const optional = reportParameters[action];
  const isKnown = (name: string): boolean =>
    all.includes(name) || name === 'group' || optional?.includes(name) === true;
  if (!isComplete || !Object.keys(named).every(isKnown)) {
    const list = all.join(', ').replace('slot', 'slot (unless there is a single decree)');
    fail(
      event,
      `${action} has exactly the parameters ${list}, and optionally group${optional ? ` and, by name, ${optional.join(', ')}` : ''}; put other data in "meta"`,
    );
  }
  return named;
}

function byName(values: readonly Json[], all: readonly string[]): Parameters {
  const formals = values.length < all.length ? all.filter((name) => name !== 'slot') : [...all, 'group'];
  const named: { [name: string]: Json | undefined } = {};
  for (let i = 0; i < values.length; i++) named[formals[i] ?? 'surplus'] = values[i];
  return named;
}

export function fail({ place }: { readonly place: Place }, problem: string): never {
  throw new InputError('parameters', `params: ${problem}.`, place);
}
