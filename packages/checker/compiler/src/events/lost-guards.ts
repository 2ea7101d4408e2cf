// In `Configure(user) == user \in Admin /\ \E m \in Modes : SetMode(m)`, the event SetMode(m) has no user. Some user
// may take it, so a program that lets anyone take it has the same steps.
import { formulaText, oneLine } from '../explain/one-line.js';
import { type Definition, type Formula, type FormulaBound, isSamePath, type Local } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan } from '../ir/plan.js';
import { subformulas, subplans } from '../ir/traverse.js';
import type { Span } from '../parse/syntax.js';
import { type Loop, loopsInside, type PlanStep, sharedRest } from '../plan/relabel.js';
import { includesAll, literalElements, namedSets, withoutCalls } from './named-sets.js';
import { choicesOf, isAround, type StepEvent } from './naming.js';

/** A guard that no event of an action tests. It is plain data. */
export interface LostGuard extends Pick<Span, 'file' | 'line'> {
  readonly action: string;
  readonly text: string;
  /** The names that it reads and the event lacks. Empty for a range that leaves values out of the event's parameter. */
  readonly names: readonly string[];
}

/** A bound name, a LET definition, or the text of an argument that the planner has substituted for its parameter. */
type Source = Local | Definition | Span;

/** One of the events that a step could be, and what that event would lose. */
export interface Candidate {
  readonly step: PlanStep;
  readonly event: StepEvent;
  /** The values that can be read off the event's parameters. */
  readonly kept: readonly Formula[];
  readonly guards: LostGuard[];
}

/** A candidate, while the plan is walked backwards from its step. */
interface Walked extends Candidate {
  /** What the callers of the event know, and the event does not. */
  readonly dropped: ReadonlyMap<Source, string>;
  /** The choices inside the event that no later assignment uses. They can only be there for a guard. */
  readonly unused: Map<Source, string>;
  /** The later guards on those choices, and on primed variables. Whether they count depends on earlier steps. */
  readonly pending: Formula[];
}

/** Returns the candidates of each step that has any, with the guards that each would lose. */
export function findLostGuards(
  lowered: Lowered,
  eventsOf: (step: PlanStep) => readonly StepEvent[],
): readonly (readonly Candidate[])[] {
  const byStep: (readonly Candidate[])[] = [];
  const jumpTargets = new Map<number, readonly Walked[]>();
  const isNarrow = narrowRangeTest(lowered);
  /** Returns the candidates of the steps that follow. */
  const visit = (plan: Plan, loops: readonly Loop[]): readonly Walked[] => {
    if (plan.step === 'goto') return jumpTargets.get(plan.id) ?? [];
    if (plan.step === 'successor' && plan.label !== undefined) {
      const step = { label: plan.label, loops, isComplete: true };
      const candidates = eventsOf(step).map((event) => candidateOf(step, event, lowered));
      if (candidates.length > 0) byStep.push(candidates);
      return candidates;
    }
    const rest = sharedRest(plan);
    if (rest !== undefined && 'id' in plan) jumpTargets.set(plan.id, visit(rest, loops));
    const parts = subplans(plan).filter((part) => part !== rest);
    const following = [...new Set(parts.flatMap((part) => visit(part, loopsInside(plan, loops))))];
    for (const candidate of following)
      candidate.guards.unshift(...guardsAt(plan, candidate, isNarrow, lowered));
    return following;
  };
  if (lowered.next !== undefined) visit(lowered.next, []);
  return byStep;
}

function candidateOf(step: PlanStep, event: StepEvent, { lowering: { facts } }: Lowered): Walked {
  const { call, added } = event;
  const choices = choicesOf(step, call);
  const kept = [...call.parameters, ...added.flatMap((name) => choices.get(name) ?? [])].flatMap(revealedBy);
  const [dropped, unused] = [new Map<Source, string>(), new Map<Source, string>()];
  for (const { bound, isGuard } of step.loops) {
    for (const local of bound.locals) {
      if (isAround(local, call)) dropped.set(local, local.name);
      else if (isGuard === false && facts.isConstant(bound.set)) unused.set(local, local.name);
    }
  }
  for (const { formals, parameters } of enclosingLabels(call.within).toReversed()) {
    for (const [index, argument] of parameters.entries()) {
      const value = isAlias(argument) ? argument.definition.body : argument;
      // An argument such as `m.dest` is known if its bound names are.
      if (argument.op === 'local' || (value.op !== 'lambda' && facts.free(value).size === 0))
        dropped.set(sourceOf(argument), formals[index] as string);
    }
  }
  for (const source of kept.map(sourceOf)) for (const names of [dropped, unused]) names.delete(source);
  return { step, event, kept, dropped, unused, pending: [], guards: [] };
}

function isAlias(formula: Formula): formula is Formula<'call'> {
  return formula.op === 'call' && formula.definition.inner && formula.arguments.length === 0;
}

function sourceOf(formula: Formula): Source {
  return formula.op === 'local' ? formula.local : isAlias(formula) ? formula.definition : formula.span;
}

function revealedBy(formula: Formula): readonly Formula[] {
  const isLiteral = formula.op === 'tuple' || formula.op === 'record';
  const parts = isAlias(formula) ? [formula.definition.body] : isLiteral ? subformulas(formula) : [];
  return [formula, ...parts.flatMap(revealedBy)];
}

/** The guards that a candidate loses at one step of the plan. */
function guardsAt(
  plan: Plan,
  candidate: Walked,
  isNarrow: (bound: FormulaBound) => boolean,
  lowered: Lowered,
): readonly LostGuard[] {
  const { facts } = lowered.lowering;
  const { event, kept, dropped, unused, pending } = candidate;
  const namesIn = (formula: Formula, names: Walked['dropped'] = dropped): readonly string[] =>
    sourcesIn(formula, kept, names).map((source) => names.get(source) as string);
  const guard = (text: string, { file, line }: Span, names: readonly string[]): LostGuard => ({
    action: event.call.action,
    text,
    file,
    line,
    names,
  });
  const condition = (formula: Formula, names: readonly string[]): readonly LostGuard[] =>
    names.length === 0 ? [] : [guard(formulaText(formula), formula.span, names)];
  if (plan.step === 'assign') {
    for (const source of sourcesIn(plan.value, [], unused)) unused.delete(source);
    const reading = pending.filter((later) => facts.reads(later).next.has(plan.variable));
    return reading.flatMap((later) => condition(later, namesIn(plan.value)));
  }
  if (plan.step === 'when') pending.push(plan.condition);
  if (plan.step === 'when' || plan.step === 'branch')
    return condition(plan.condition, namesIn(plan.condition));
  return (plan.step === 'each' ? [plan.bound] : plan.step === 'every' ? plan.bounds : []).flatMap((bound) => {
    const { locals, set, span } = bound;
    const own = new Map([...unused].filter(([source]) => locals.includes(source as Local)));
    const inner = pending.flatMap((later) => condition(later, namesIn(later, own)));
    // A set that depends on an inner choice selects by it, as in `\E m \in Allowed[user]`.
    pending.push(set);
    const isGuard = facts.reads(set).now.size > 0 || isNarrow(bound);
    const names = [
      ...new Set([
        ...(isGuard ? locals.flatMap((local) => dropped.get(local) ?? []) : []),
        ...(isNarrow(bound) ? own.values() : []),
        ...namesIn(set),
      ]),
    ];
    const isOuter = locals.some((local) => isAround(local, event.call));
    const isAdded = !isOuter && kept.some((value) => locals.includes(sourceOf(value) as Local));
    const isDependent = isOuter && facts.reads(set).now.size === 0 && !facts.isConstant(set);
    // In `qty \in 1..stock`, the first number that is too large may be in the range of no state.
    const isLimit = !facts.isConstant(set) && set.op === 'builtin' && set.name === '..';
    const isNeverSent = isDependent || ((isOuter || isAdded) && (isNarrow(bound) || isLimit));
    if (names.length === 0 && !isNeverSent) return inner;
    return [guard(oneLine(span.text), span, names), ...inner];
  });
}

/** The given sources that a formula reads, other than through a parameter of the event. */
function sourcesIn(
  root: Formula,
  kept: readonly Formula[],
  sources: ReadonlyMap<Source, string>,
): readonly Source[] {
  const found = new Set<Source>();
  const entered = new Set<Definition>();
  const visit = (formula: Formula): void => {
    if (kept.some((value) => isSamePath(value, formula))) return;
    if (sources.has(sourceOf(formula))) found.add(sourceOf(formula));
    if (formula.op === 'call' && formula.definition.inner && !entered.has(formula.definition)) {
      entered.add(formula.definition);
      visit(formula.definition.body);
    }
    subformulas(formula).forEach(visit);
  };
  if (sources.size > 0) visit(root);
  return [...found];
}

/** Returns a test for a constant range that selects from a type, such as `Admin` beside `User`, or `User \ Banned`. */
function narrowRangeTest(lowered: Lowered): (bound: FormulaBound) => boolean {
  const { facts } = lowered.lowering;
  const types = namedSets(lowered);
  const isNarrow = (range: Formula): boolean => {
    const set = withoutCalls(range, lowered);
    if (set.op === 'filter' || (set.op === 'builtin' && ['\\', '\\cap'].includes(set.name))) return true;
    const isBuiltOfSets = ['product', 'functionSet', 'recordSet'].includes(set.op);
    if (isBuiltOfSets || (set.op === 'builtin' && set.name === 'SUBSET'))
      return subformulas(set).some(isNarrow);
    const elements = literalElements(set, lowered);
    return (
      elements !== undefined &&
      types.some((type) => type.length > elements.length && includesAll(type, elements))
    );
  };
  return ({ set, tuple }) => facts.isConstant(set) && (isNarrow(set) || (tuple && set.op !== 'product'));
}
