// In `Configure(user) == user \in Admin /\ \E m \in Modes : SetMode(m)`, the event SetMode(m) has no user. Some user
// may take it, so a program that lets anyone take it has the same steps.
import { formulaText, oneLine } from '../explain/one-line.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan, type PlanLabel } from '../ir/plan.js';
import { subformulas, subplans } from '../ir/traverse.js';
import type { Span } from '../parse/syntax.js';
import { type PlanStep, scopeInside, sharedRest } from '../plan/relabel.js';
import { type CallPath, callPathFinder, eventsOption, type NamedEvent } from './call-paths.js';
import { callPath, eventFinder, eventLabel, type Naming, type StepEvent } from './naming.js';

/** A guard that reads a name which its step's event lacks. It is plain data. */
export interface DroppedGuard extends Pick<Span, 'file' | 'line'> {
  readonly action: string;
  readonly text: string;
  readonly names: readonly string[];
}

export interface DroppedGuards {
  readonly guards: readonly DroppedGuard[];
  /** The option `events` under which the events have these names. */
  readonly remedy: readonly string[];
}

/** A bound name, or an argument, which the planner has substituted for its parameter. */
type Source = Local | Definition | Formula;

/** One of the events that a step could be, and what that event would lose. */
interface Candidate {
  readonly step: PlanStep;
  readonly event: StepEvent;
  readonly kept: ReadonlySet<Source>;
  readonly dropped: ReadonlyMap<Source, string>;
  readonly guards: DroppedGuard[];
}

/** @param naming `any` if a step answers to every definition on its call path, as in a trace */
export function droppedGuards(lowered: Lowered, naming: Naming | 'any'): DroppedGuards {
  const usual = naming === 'any' ? 'no-helpers' : naming;
  const [eventOf, pathOf] = [eventFinder(usual), callPathFinder(usual)];
  const byStep = findGuards(lowered, (step) => {
    const event = eventOf(step);
    if (event === undefined) return [];
    const others = callPath(step).filter((call) => call !== event.call && call.within !== undefined);
    return [event, ...others.toReversed().map((call) => ({ call, added: [] }))];
  });
  const all = byStep.flatMap((candidates) => candidates.slice(0, naming === 'any' ? undefined : 1));
  const guards = new Map(all.flatMap((item) => item.guards).map((guard) => [JSON.stringify(guard), guard]));
  const paths = byStep.map((candidates) => ({
    ...(pathOf((candidates[0] as Candidate).step) as CallPath),
    event: losslessEvent(candidates),
  }));
  return { guards: [...guards.values()], remedy: eventsOption(paths) };
}

/** The nearest enclosing event that drops the fewest guards, with the names that it would still lose. */
function losslessEvent([first, ...others]: readonly Candidate[]): NamedEvent {
  const current = first as Candidate;
  const outer = others.filter(
    ({ event }) => enclosingLabels(current.event.call).includes(event.call) && event.call.formals.length > 0,
  );
  const { step, event, guards } = outer.reduce(
    (a, b) => (b.guards.length < a.guards.length ? b : a),
    current,
  );
  const inner = step.scope.filter((local) => current.kept.has(local) && !isAround(local, event.call));
  const names = [...event.added, ...guards.flatMap((guard) => guard.names), ...inner.map(({ name }) => name)];
  return { action: event.call.action, added: names.filter((name) => !event.call.formals.includes(name)) };
}

const isAround = ({ id }: Local, { around = [] }: PlanLabel): boolean => around.includes(id);

/** Returns the candidates of each step that has any, with their guards. */
function findGuards(
  lowered: Lowered,
  eventsOf: (step: PlanStep) => readonly StepEvent[],
): readonly (readonly Candidate[])[] {
  const byStep: (readonly Candidate[])[] = [];
  const jumpTargets = new Map<number, readonly Candidate[]>();
  const guardsAt = guardFinder(lowered);
  /** Returns the candidates that drop a name, of the steps that follow. */
  const visit = (plan: Plan, scope: readonly Local[]): readonly Candidate[] => {
    if (plan.step === 'goto') return jumpTargets.get(plan.id) ?? [];
    if (plan.step === 'successor' && plan.label !== undefined) {
      const step = { label: plan.label, scope, isComplete: true };
      const candidates = eventsOf(step).map((event) => candidateOf(step, event, lowered));
      if (candidates.length > 0) byStep.push(candidates);
      return candidates.filter(({ dropped }) => dropped.size > 0);
    }
    const rest = sharedRest(plan);
    if (rest !== undefined && 'id' in plan) jumpTargets.set(plan.id, visit(rest, scope));
    const parts = subplans(plan).filter((part) => part !== rest);
    const following = [...new Set(parts.flatMap((part) => visit(part, scopeInside(plan, scope))))];
    for (const candidate of following) candidate.guards.unshift(...guardsAt(plan, candidate));
    return following;
  };
  if (lowered.next !== undefined) visit(lowered.next, []);
  return byStep;
}

function candidateOf(step: PlanStep, event: StepEvent, { lowering }: Lowered): Candidate {
  const kept = new Set(eventLabel(step, event).parameters.flatMap(revealedBy));
  const dropped = new Map<Source, string>();
  for (const local of step.scope) if (isAround(local, event.call)) dropped.set(local, local.name);
  for (const { formals, parameters } of enclosingLabels(event.call.within).toReversed()) {
    for (const [index, argument] of parameters.entries()) {
      // Any other argument follows from the state and the bound names.
      const value = isAlias(argument) ? argument.definition.body : argument;
      if (argument.op === 'local' || (value.op !== 'lambda' && lowering.facts.isConstant(value)))
        dropped.set(sourceOf(argument), formals[index] as string);
    }
  }
  for (const source of kept) dropped.delete(source);
  return { step, event, kept, dropped, guards: [] };
}

function isAlias(formula: Formula): formula is Formula<'call'> {
  return formula.op === 'call' && formula.definition.inner && formula.arguments.length === 0;
}

function sourceOf(formula: Formula): Source {
  return formula.op === 'local' ? formula.local : isAlias(formula) ? formula.definition : formula;
}

/** The values that can be read off a parameter of an event. */
function revealedBy(formula: Formula): readonly Source[] {
  const isLiteral = formula.op === 'tuple' || formula.op === 'record';
  const parts = isAlias(formula) ? [formula.definition.body] : isLiteral ? subformulas(formula) : [];
  return [sourceOf(formula), ...parts.flatMap(revealedBy)];
}

/** Returns the function that lists the guards of one step of the plan which a candidate drops. */
function guardFinder({ next, lowering }: Lowered): (plan: Plan, candidate: Candidate) => DroppedGuard[] {
  const loops = (plan: Plan): readonly Plan<'each'>[] => [
    ...(plan.step === 'each' ? [plan] : []),
    ...subplans(plan).flatMap(loops),
  ];
  const bounds = next === undefined ? [] : loops(next).map(({ bound }) => bound);
  // A range is a type unless it depends on the state, or the same name has another range elsewhere.
  const isGuard = (set: Formula, { name }: Local): boolean =>
    lowering.facts.reads(set).now.size > 0 ||
    bounds.some(
      (other) => other.locals.some((l) => l.name === name) && other.set.span.text !== set.span.text,
    );
  return (plan, candidate) => {
    const guard = (text: string, { file, line }: Span, names: readonly string[]): DroppedGuard[] =>
      names.length === 0 ? [] : [{ action: candidate.event.call.action, text, file, line, names }];
    if (plan.step === 'when' || plan.step === 'branch')
      return guard(formulaText(plan.condition), plan.condition.span, droppedIn(plan.condition, candidate));
    const ranges = plan.step === 'each' ? [plan.bound] : plan.step === 'every' ? plan.bounds : [];
    return ranges.flatMap(({ locals, set, span }) => {
      const own = locals.flatMap((local) => (isGuard(set, local) && candidate.dropped.get(local)) || []);
      return guard(oneLine(span.text), span, [...new Set([...own, ...droppedIn(set, candidate)])]);
    });
  };
}

/** The dropped names that a formula reads, other than through a parameter of the event. */
function droppedIn(root: Formula, { kept, dropped }: Candidate): readonly string[] {
  const names = new Set<string>();
  const entered = new Set<Definition>();
  const visit = (formula: Formula): void => {
    const source = sourceOf(formula);
    if (kept.has(source)) return;
    const name = dropped.get(source);
    if (name !== undefined) names.add(name);
    if (formula.op === 'call' && formula.definition.inner && !entered.has(formula.definition)) {
      entered.add(formula.definition);
      visit(formula.definition.body);
    }
    subformulas(formula).forEach(visit);
  };
  visit(root);
  return [...names];
}
