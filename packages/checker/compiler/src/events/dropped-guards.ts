// The guards that a model's events lose, and the option `events` that keeps them.
import { InputError } from '@synod/tla';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type PlanLabel } from '../ir/plan.js';
import { type CallPath, callPathFinder, eventsOption, type NamedEvent } from './call-paths.js';
import { type Candidate, findLostGuards, type LostGuard } from './lost-guards.js';
import { callPath, checkEvents, eventFinder, isAround, type Naming } from './naming.js';

export interface DroppedGuards {
  readonly guards: readonly LostGuard[];
  /** The option `events` under which no event lacks a name that a guard reads. Undefined if none was found. */
  readonly remedy: readonly string[] | undefined;
}

const lacksNames = ({ names }: LostGuard): boolean => names.length > 0;
const losses = ({ guards }: Candidate): number => guards.filter(lacksNames).length;
const isNext = ({ within }: PlanLabel): boolean => within?.within === undefined;

/** @param naming `any` if a step answers to every definition on its call path, as in a trace */
export function droppedGuards(lowered: Lowered, naming: Naming | 'any'): DroppedGuards {
  const usual = naming === 'any' ? 'no-helpers' : naming;
  const byStep = candidatesByStep(lowered, usual);
  const all = byStep
    .flatMap((candidates) => candidates.slice(0, naming === 'any' ? undefined : 1))
    .flatMap((candidate) => candidate.guards);
  const guards = [...new Map(all.map((guard) => [JSON.stringify(guard), guard])).values()];
  return { guards, remedy: guards.some(lacksNames) ? remedyFor(lowered, usual, byStep) : undefined };
}

/** The first candidate of a step is its event, and the others follow from the inside out. */
function candidatesByStep(lowered: Lowered, naming: Naming): readonly (readonly Candidate[])[] {
  const eventOf = eventFinder(naming);
  return findLostGuards(lowered, (step) => {
    const event = eventOf(step);
    if (event === undefined) return [];
    const others = callPath(step).filter((call) => call !== event.call && call.within !== undefined);
    return [event, ...others.toReversed().map((call) => ({ call, added: [] }))];
  });
}

function remedyFor(
  lowered: Lowered,
  naming: Naming,
  byStep: readonly (readonly Candidate[])[],
): readonly string[] | undefined {
  const pathOf = callPathFinder(lowered, naming);
  // A definition with several events inside is a group of operations. An event that the user has named should stay.
  const isOperation = ({ action }: PlanLabel): boolean => {
    const inside = byStep.filter((candidates) =>
      candidates.some(({ event }) => event.call.action === action),
    );
    const events = new Set(inside.map(([first]) => first?.event.call.action));
    return events.has(action) || (typeof naming === 'string' && events.size === 1);
  };
  const hasSeveralSteps = (call: PlanLabel): boolean =>
    byStep.filter((candidates) => candidates.some(({ event }) => event.call === call)).length > 1;
  const optionWith = (mayReplace: (call: PlanLabel) => boolean): readonly string[] =>
    eventsOption(
      byStep.map((candidates) => ({
        ...(pathOf((candidates[0] as Candidate).step) as CallPath),
        event: losslessEvent(candidates, mayReplace, hasSeveralSteps),
      })),
    );
  return [isOperation, () => true].map(optionWith).find((events) => isLossless(lowered, events));
}

function isLossless(lowered: Lowered, events: readonly string[]): boolean {
  try {
    checkEvents(lowered, events);
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
  return candidatesByStep(lowered, events).every(([first]) => first?.guards.some(lacksNames) !== true);
}

/** The nearest definition around a step that drops the fewest guards, with the names that it would still lose. */
function losslessEvent(
  [first, ...others]: readonly Candidate[],
  mayReplace: (call: PlanLabel) => boolean,
  hasSeveralSteps: (call: PlanLabel) => boolean,
): NamedEvent {
  const current = first as Candidate;
  const callers = enclosingLabels(current.event.call);
  const outer = others.filter(
    ({ event: { call } }) => callers.includes(call) && !isNext(call) && mayReplace(call),
  );
  const { event, guards } = outer.reduce((a, b) => (losses(b) < losses(a) ? b : a), current);
  const inner = current.kept.flatMap((value) =>
    value.op === 'local' && !isAround(value.local, event.call) ? [value.local.name] : [],
  );
  // In `SetMode(1) \/ SetMode(2)`, only the parameter of SetMode tells the steps apart.
  const formals = inner.length === 0 && hasSeveralSteps(event.call) ? current.event.call.formals : [];
  const names = [...event.added, ...guards.flatMap((guard) => guard.names), ...inner, ...formals];
  return { action: event.call.action, added: names.filter((name) => !event.call.formals.includes(name)) };
}
