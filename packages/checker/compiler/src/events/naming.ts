// Decides which of the definitions on a step's call path is its event, and with which parameters.
import { didYouMean } from '@synod/tla/internal';
import { constant, type Formula, localUse } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan, type PlanLabel } from '../ir/plan.js';
import { labelsIn } from '../ir/traverse.js';
import { type PlanStep, relabel, stepsIn } from '../plan/relabel.js';
import { unknownSpan } from '../values/errors.js';
import { type EventSignature, eventsError, parseEvents, signatureText } from './signature.js';

/**
 * The option `events`, or the default of a front end: `innermost` is TLC's label, and `no-helpers` skips a definition
 * that an action calls without a choice. In `Approve(u) == u \in Admin /\ Set("approved")`, only Approve has the user.
 */
export type Naming = readonly string[] | 'innermost' | 'no-helpers';

/** A step's event: a definition on its call path, and the names that are added to its parameters. */
export interface StepEvent {
  readonly call: PlanLabel;
  readonly added: readonly string[];
}

/** The definitions on a step's call path, outermost first. Next encloses every step, so it comes last. */
export function callPath({ label }: PlanStep): readonly PlanLabel[] {
  const labels = enclosingLabels(label);
  const next = labels.find(({ action }) => action === labels.at(-1)?.action) as PlanLabel;
  return [...labels.filter(({ action }) => action !== next.action).toReversed(), next];
}

/** The names that can be added to an event: those that an `\E` or another definition binds on the step's path. */
export function choicesOf(step: PlanStep, call: PlanLabel): ReadonlyMap<string, Formula> {
  const labels = enclosingLabels(step.label).toReversed();
  const position = labels.indexOf(call);
  const locals = (isAround: boolean): readonly (readonly [string, Formula])[] =>
    step.scope
      .filter(({ id }) => (call.around?.includes(id) ?? false) === isAround)
      .map((local) => [local.name, localUse(local, call.span ?? unknownSpan)]);
  const formals = (calls: readonly PlanLabel[]): readonly (readonly [string, Formula])[] =>
    calls.flatMap((other) => other.formals.map((name, i) => [name, other.parameters[i] as Formula] as const));
  // If a name is bound twice, the binding that is nearest to the definition's own text wins.
  const nearestFirst = [
    ...locals(false),
    ...formals(labels.slice(position + 1)),
    ...formals(labels.slice(0, position).toReversed()),
    ...locals(true).toReversed(),
  ];
  const choices = new Map<string, Formula>();
  for (const [name, value] of nearestFirst)
    if (!choices.has(name) && !call.formals.includes(name) && value.op !== 'lambda') choices.set(name, value);
  return choices;
}

/** Returns the function that finds a step's event. It returns undefined for a step that no named event covers. */
export function eventFinder(naming: Naming): (step: PlanStep) => StepEvent | undefined {
  if (naming === 'innermost') return ({ label }) => ({ call: label, added: [] });
  if (naming === 'no-helpers')
    return ({ label }) => ({
      call: enclosingLabels(label).find(({ isHelper }) => isHelper !== true) as PlanLabel,
      added: [],
    });
  const signatures = new Map(parseEvents(naming).map(({ action, parameters }) => [action, parameters]));
  return (step) => {
    const call = callPath(step).find(({ action }) => signatures.has(action));
    return call && { call, added: signatures.get(call.action)?.slice(call.formals.length) ?? [] };
  };
}

/** The label of a step under its event. It answers to no other name. */
export function eventLabel(step: PlanStep, { call, added }: StepEvent): PlanLabel {
  const choices = choicesOf(step, call);
  // A path that ends in an error may do so before its choice.
  const values = added.map((name) => choices.get(name) ?? constant(false, unknownSpan));
  const { action, formals, parameters } = call;
  return { action, formals: [...formals, ...added], parameters: [...parameters, ...values] };
}

/**
 * Labels each step with its event, and removes the steps that have none.
 *
 * @returns its argument if no label changes
 * @throws InputError `events` if an event is no action of Next, or has a parameter that some of its steps lack
 */
export function withEventLabels(lowered: Lowered, naming: Naming = 'no-helpers'): Lowered {
  if (lowered.next === undefined || naming === 'innermost') return lowered;
  if (naming !== 'no-helpers') assertEvents(lowered.next, naming);
  else if (!labelsIn(lowered.next).some(({ isHelper }) => isHelper === true)) return lowered;
  const eventOf = eventFinder(naming);
  return withLabels(lowered, (step) => {
    const event = eventOf(step);
    return event && eventLabel(step, event);
  });
}

export function withLabels(lowered: Lowered, labelOf: (step: PlanStep) => PlanLabel | undefined): Lowered {
  const next = lowered.next && relabel(lowered.next, labelOf);
  const labels = next === undefined ? [] : labelsIn(next);
  const actions = labels.map(({ action, formals }) => [action, { name: action, formals }] as const);
  return { ...lowered, next, actions: [...new Map(actions).values()] };
}

/** Names the steps that no event covers, by their outermost definitions that have no covered step. */
export function unnamedSteps({ next }: Lowered, events: readonly string[]): readonly string[] {
  const eventOf = eventFinder(events);
  const steps = next === undefined ? [] : stepsIn(next);
  const covered = new Set(
    steps.filter(eventOf).flatMap((step) => callPath(step).map(({ action }) => action)),
  );
  const names = steps
    .filter((step) => eventOf(step) === undefined)
    .map((step) => (callPath(step).find(({ action }) => !covered.has(action)) ?? step.label).action);
  return [...new Set(names)];
}

function assertEvents(next: Plan, events: readonly string[]): void {
  const eventOf = eventFinder(events);
  const steps = stepsIn(next);
  for (const signature of parseEvents(events)) {
    const { action } = signature;
    const calling = steps.filter((step) => callPath(step).some((call) => call.action === action));
    if (calling[0] === undefined) {
      const actions = [...new Set(steps.flatMap((step) => callPath(step).map((call) => call.action)))];
      throw eventsError(
        `no step of the specification is ${action}${didYouMean(action, actions)}; its actions are ${actions.join(', ')}`,
      );
    }
    const own = calling.filter((step) => eventOf(step)?.call.action === action);
    if (own.length === 0)
      throw eventsError(
        `every step of ${action} already belongs to another event, such as ${eventOf(calling[0])?.call.action}; name only one of them`,
      );
    assertParameters(
      signature,
      own.map((step) => [step, (eventOf(step) as StepEvent).call]),
    );
  }
}

function assertParameters(
  { action, parameters }: EventSignature,
  steps: readonly (readonly [PlanStep, PlanLabel])[],
): void {
  if (parameters === undefined) return;
  const formals = steps[0]?.[1].formals ?? [];
  const choices = steps.map((step) => choicesOf(...step));
  const available = [...new Set(choices.flatMap((names) => [...names.keys()]))];
  const added = parameters.filter((name) => !formals.includes(name));
  const unknown = added.find((name) => !available.includes(name));
  if (unknown !== undefined) {
    const known = [...formals, ...available];
    const list = known.length === 0 ? 'it has none' : `it has ${known.join(', ')}`;
    throw eventsError(
      `${action} has no parameter or choice ${unknown}${didYouMean(unknown, known)}; ${list}`,
    );
  }
  if (formals.some((name, index) => parameters[index] !== name))
    throw eventsError(
      `the parameters of the definition come first: write ${signatureText(action, [...formals, ...added])}`,
    );
  const partial = added.find((name) => !choices.every((names) => names.has(name)));
  if (partial !== undefined)
    throw eventsError(
      `only some steps of ${action} choose ${partial}, and an event always has the same parameters. Name the definitions inside ${action} instead`,
    );
}
