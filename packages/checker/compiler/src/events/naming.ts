// Decides which of the definitions on a step's call path is its event, and with which parameters.
import { didYouMean } from '@synod/tla/internal';
import { constant, type Formula, type FormulaBound, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan, type PlanLabel } from '../ir/plan.js';
import { labelsIn } from '../ir/traverse.js';
import { type Loop, type NewLabel, type PlanStep, relabel, stepsIn } from '../plan/relabel.js';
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
  const locals = (test: (local: Local, loop: Loop) => boolean): readonly (readonly [string, Formula])[] =>
    step.loops
      .flatMap((loop) => loop.bound.locals.filter((local) => test(local, loop)))
      .map((local) => [local.name, localUse(local, call.span ?? unknownSpan)]);
  // If a name is bound twice, the binding that is nearest to the definition's own text wins, and a guard's witness comes last.
  const nearestFirst = [
    ...locals((local, { isGuard }) => isGuard !== true && !isAround(local, call)),
    ...argumentsOf(labels.slice(position + 1)),
    ...argumentsOf(labels.slice(0, position).toReversed()),
    ...locals((local) => isAround(local, call)).toReversed(),
    ...locals((_, { isGuard }) => isGuard === true),
  ];
  const choices = new Map<string, Formula>();
  for (const [name, value] of nearestFirst)
    if (!choices.has(name) && !call.formals.includes(name) && value.op !== 'lambda') choices.set(name, value);
  return choices;
}

function argumentsOf(calls: readonly PlanLabel[]): readonly (readonly [string, Formula])[] {
  return calls.flatMap(({ formals, parameters }) =>
    formals.map((name, i) => [name, parameters[i] as Formula] as const),
  );
}

/** Whether an `\E` around a call binds a name. */
export function isAround({ id }: Local, { around = [] }: PlanLabel): boolean {
  return around.includes(id);
}

/** The choices of a step that range over a constant set. An event's steps that do not make one can take any of its values. */
export function constantChoices(
  step: PlanStep,
  call: PlanLabel,
  { lowering }: Lowered,
): ReadonlyMap<string, FormulaBound> {
  const ranges = [...choicesOf(step, call)].flatMap(([name, value]) => {
    const loop = step.loops.find(({ bound }) => value.op === 'local' && bound.locals.includes(value.local));
    const isConstant = loop !== undefined && !loop.bound.tuple && lowering.facts.isConstant(loop.bound.set);
    return isConstant ? [[name, loop.bound] as const] : [];
  });
  return new Map(ranges);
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

/**
 * Labels each step with its event, and removes the steps that have none. A step then answers to no other name.
 *
 * @returns its argument if no label changes
 * @throws InputError `events` if an event is no action of Next, or has a parameter that some of its steps lack
 */
export function withEventLabels(lowered: Lowered, naming: Naming = 'no-helpers'): Lowered {
  if (lowered.next === undefined || naming === 'innermost') return lowered;
  if (naming === 'no-helpers' && !labelsIn(lowered.next).some(({ isHelper }) => isHelper === true))
    return lowered;
  const ranges = naming === 'no-helpers' ? undefined : checkEvents(lowered, naming);
  const eventOf = eventFinder(naming);
  return withLabels(lowered, (step) => {
    const event = eventOf(step);
    if (event === undefined) return undefined;
    const { call, added } = event;
    const choices = choicesOf(step, call);
    const over: FormulaBound[] = [];
    const valueOf = (name: string): Formula => {
      const range = ranges?.get(call.action)?.get(name);
      // A path that ends in an error may do so before its choice.
      if (range === undefined) return constant(false, unknownSpan);
      const local = newLocal(lowered.lowering, name);
      over.push({ ...range, locals: [local] });
      return localUse(local, range.span);
    };
    const parameters = [...call.parameters, ...added.map((name) => choices.get(name) ?? valueOf(name))];
    return {
      action: call.action,
      formals: [...call.formals, ...added],
      parameters,
      added: added.length,
      over,
    };
  });
}

export function withLabels(lowered: Lowered, labelOf: (step: PlanStep) => NewLabel | undefined): Lowered {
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

/**
 * Returns the `constantChoices` of each event.
 *
 * @throws InputError `events`
 */
export function checkEvents(
  lowered: Lowered,
  events: readonly string[],
): ReadonlyMap<string, ReadonlyMap<string, FormulaBound>> {
  const eventOf = eventFinder(events);
  const steps = stepsIn(lowered.next as Plan);
  const ranges = new Map<string, ReadonlyMap<string, FormulaBound>>();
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
    const calls = own.map((step) => [step, (eventOf(step) as StepEvent).call] as const);
    const constants = new Map(calls.flatMap((call) => [...constantChoices(...call, lowered)]));
    assertParameters(signature, calls, constants);
    ranges.set(action, constants);
  }
  return ranges;
}

function assertParameters(
  { action, parameters }: EventSignature,
  steps: readonly (readonly [PlanStep, PlanLabel])[],
  constants: ReadonlyMap<string, FormulaBound>,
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
  const partial = added.find((name) => !constants.has(name) && !choices.every((names) => names.has(name)));
  if (partial !== undefined)
    throw eventsError(
      `only some steps of ${action} choose ${partial}, and not from a constant set, so the others have no value for it. Name the definitions inside ${action} instead`,
    );
}
