// Reads the events of a trace as actions of ObservedPaxos.

import { didYouMean, getOrCreate } from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import type { TraceEvent } from '@synod/trace-validation/internal';
import { type Ballot, ballotAdvice, readBallot } from './ballots.js';
import type { PaxosConstants } from './constants.js';
import { canonicalText, nameText } from './json-values.js';

export const signatures = {
  Request: ['node', 'value'],
  Promise: ['node', 'slot', 'ballot'],
  PromiseAll: ['node', 'ballot'],
  Propose: ['node', 'slot', 'ballot', 'value'],
  Accept: ['node', 'slot', 'ballot', 'value'],
  Decide: ['node', 'slot', 'value'],
} as const;

export type Action = keyof typeof signatures;

/** An event with its parameters. Those that its action lacks are empty. */
export interface Line {
  readonly action: Action;
  readonly node: string;
  /** Undefined for a single decree too. */
  readonly slot: string | undefined;
  /** Equal ballots are the same object. */
  readonly ballot: Ballot;
  readonly value: string;
  readonly event: TraceEvent;
  /** The position among the events of all files. */
  readonly index: number;
}

const noBallot: Ballot = { text: '', form: '', code: [] };

export function isAcceptorLine({ action }: Pick<Line, 'action'>): boolean {
  return action === 'Promise' || action === 'PromiseAll' || action === 'Accept';
}

/**
 * Returns the reader for one run.
 *
 * @throws InputError from the reader, unless an event is a known action with all of its parameters
 */
export function lineReader({
  acceptors,
  firstBallot,
}: PaxosConstants): (event: TraceEvent, index: number) => Line {
  const ballots = new Map<string, Ballot>();
  const byJson = new Map<string, Ballot>();
  let sample = firstBallot;
  let hasSlots: boolean | undefined;
  const ballotOf = (json: Json, event: TraceEvent): Ballot => {
    const ballot = readBallot(json) ?? fail(event, `ballot must be ${ballotAdvice}`);
    sample ??= ballot;
    if (ballot.form !== sample.form)
      fail(
        event,
        `ballot ${ballot.text} cannot be compared with ${sample.text}; expected the form ${sample.form}`,
      );
    return getOrCreate(ballots, ballot.code.join(), () => ballot);
  };
  return (event, index) => {
    const action = actionOf(event);
    const { node: name = null, slot, ballot, value } = parametersOf(event, action);
    if (name === null || slot === null) fail(event, `${name === null ? 'node' : 'slot'} must not be null`);
    const node = nameText(name);
    if (isAcceptorLine({ action }) && !acceptors.includes(node))
      fail(
        event,
        `${node} logs ${action}, but is not listed in the constant Acceptor${didYouMean(node, acceptors)}`,
      );
    if (action !== 'Request' && action !== 'PromiseAll') {
      hasSlots ??= slot !== undefined;
      if (hasSlots !== (slot !== undefined))
        fail(
          event,
          'only some lines have a slot. Log it in all of them, and log a promise for all slots as PromiseAll',
        );
    }
    return {
      action,
      node,
      slot: slot === undefined ? undefined : nameText(slot),
      ballot:
        ballot === undefined
          ? noBallot
          : getOrCreate(byJson, JSON.stringify(ballot), () => ballotOf(ballot, event)),
      value: value === undefined ? '' : canonicalText(value),
      event,
      index,
    };
  };
}

/** The nodes that promise or vote. @throws InputError for an invalid event */
export function paxosAcceptors(events: readonly TraceEvent[]): readonly string[] {
  const names = events.flatMap((event) => {
    const action = actionOf(event);
    return isAcceptorLine({ action }) ? nameText(parametersOf(event, action)['node'] ?? null) : [];
  });
  return [...new Set(names)];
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

function parametersOf(event: TraceEvent, action: Action): { readonly [name: string]: Json | undefined } {
  const logged = event.parameters?.values ?? [];
  const count = 'size' in logged ? logged.size : logged.length;
  const all: readonly string[] = signatures[action];
  const formals = count === all.length ? all : all.filter((name) => name !== 'slot');
  const values = formals.map((name, i) => ('size' in logged ? logged.get(name) : logged[i]));
  if (count !== formals.length || values.includes(undefined)) {
    const list = all.join(', ').replace('slot', 'slot (unless there is a single decree)');
    fail(event, `${action} has exactly the parameters ${list}; put other data in "meta"`);
  }
  return Object.fromEntries(formals.map((name, i) => [name, values[i]?.json]));
}

function fail({ place }: TraceEvent, problem: string): never {
  throw new InputError('parameters', `params: ${problem}.`, place);
}
