// The other events that a step could be, for suggesting the option `events`.
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { type PlanStep, stepsIn } from '../plan/relabel.js';
import { unknownSpan } from '../values/errors.js';
import { callPath, choicesOf, constantChoices, eventFinder, type Naming, withLabels } from './naming.js';
import { signatureText } from './signature.js';

/** A definition that a step passes through, and the names that can be added to its parameters. */
export interface Call {
  readonly action: string;
  readonly formals: readonly string[];
  readonly choices: readonly string[];
  /** Those of `choices` that the event's other steps need not make. */
  readonly constantChoices: readonly string[];
}

/** An event, with the names that it adds to the parameters of its definition. */
export interface NamedEvent {
  readonly action: string;
  readonly added: readonly string[];
}

/** One way through Next. */
export interface CallPath {
  /** Outermost first, and then Next. */
  readonly calls: readonly Call[];
  readonly event: NamedEvent;
}

/** Undefined for a step that no named event covers. */
export function callPathFinder(lowered: Lowered, naming: Naming): (step: PlanStep) => CallPath | undefined {
  const eventOf = eventFinder(naming);
  return (step) => {
    const event = eventOf(step);
    const calls = callPath(step).map((call) => ({
      action: call.action,
      formals: call.formals,
      choices: [...choicesOf(step, call).keys()],
      constantChoices: [...constantChoices(step, call, lowered).keys()],
    }));
    return event && { calls, event: { action: event.call.action, added: event.added } };
  };
}

/** The distinct ways through Next that have an event, in source order. */
export function callPaths(lowered: Lowered, naming: Naming): readonly CallPath[] {
  const pathOf = callPathFinder(lowered, naming);
  const paths = (lowered.next === undefined ? [] : stepsIn(lowered.next)).flatMap(
    (step) => pathOf(step) ?? [],
  );
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()];
}

/**
 * Labels each step with the index of its path. The label has a tuple for each call, with the values of its formals and
 * its choices.
 */
export function withCallPathLabels(
  lowered: Lowered,
  naming: Naming,
): { readonly lowered: Lowered; readonly paths: readonly CallPath[] } {
  const pathOf = callPathFinder(lowered, naming);
  const paths = callPaths(lowered, naming);
  const keys = paths.map((path) => JSON.stringify(path));
  const relabelled = withLabels(lowered, (step) => {
    const index = step.isComplete ? keys.indexOf(JSON.stringify(pathOf(step))) : -1;
    const calls = callPath(step);
    const parameters = calls.map(
      (call): Formula => ({
        op: 'tuple',
        elements: [...call.parameters, ...choicesOf(step, call).values()],
        span: unknownSpan,
      }),
    );
    return index < 0
      ? undefined
      : { action: `${index}`, formals: calls.map(({ action }) => action), parameters };
  });
  return { lowered: relabelled, paths };
}

/** Writes the option that gives these paths their events, or an enclosing event that another path needs. */
export function eventsOption(paths: readonly CallPath[]): readonly string[] {
  const actions = new Set(paths.map(({ event }) => event.action));
  const calls = paths.map((path) => path.calls.find(({ action }) => actions.has(action)) as Call);
  return [...new Map(calls.map((call) => [call.action, call])).values()].map(({ action, formals }) => {
    const wanted = new Set(paths.flatMap(({ event }) => (event.action === action ? event.added : [])));
    const own = calls.filter((call) => call.action === action);
    const added = [...wanted].filter(
      (name) =>
        own.every(({ choices }) => choices.includes(name)) ||
        own.some((call) => call.constantChoices.includes(name)),
    );
    return added.length === 0 ? action : signatureText(action, [...formals, ...added]);
  });
}
