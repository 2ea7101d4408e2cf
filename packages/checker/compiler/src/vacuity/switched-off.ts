// Tells an action that the constants switch off, which is no mistake, from one that is never enabled for another reason.
import { key } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { contains } from '../ir/analysis.js';
import { builtin, constant, type Formula, isLibrary } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { actionPath, enclosingLabels, type Plan } from '../ir/plan.js';
import { inlineCall } from '../ir/substitute.js';
import { type Name, subformulas, subplans } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import { withUsedDefinitions } from '../lower/specification.js';
import type { Span } from '../parse/syntax.js';
import { InternTable } from '../values/intern-table.js';
import { isBuiltin } from './conditions.js';
import { evaluate } from './evaluate.js';
import { misspellings } from './unknown-strings.js';

/** An action without a step. */
export interface DeadAction {
  /** The names of the enclosing actions, and then its own. */
  readonly path: readonly string[];
  readonly span: Span;
  readonly misspelling: string | undefined;
}

/** The steps of a plan from its root to one successor. */
type Route = readonly Plan[];

/** Drops the actions that the constants switch off, and those that may wait for one of them. */
export function notSwitchedOff(
  lowered: Lowered,
  paths: readonly (readonly string[])[],
): readonly DeadAction[] {
  const { init, next, lowering, texts } = lowered;
  if (next === undefined || paths.length === 0) return [];
  const routes = routesOf(next);
  const withTable = bindInternTable(new InternTable(texts, false));
  const isOff = (route: Route): boolean =>
    withTable(() => evaluate(constantPart(guardOf(route), new Set(), lowered), lowered)) === false;
  const actions = paths.map((path) => {
    const own = routes.filter((route) =>
      path.every((name, index) => actionPath(labelOf(route))[index] === name),
    );
    const off = own.filter(isOff);
    return { path, off, on: own.filter((route) => !off.includes(route)) };
  });
  const dead = new Set(actions.flatMap(({ on, off }) => [...on, ...off]));
  const changed = new Set(
    assignedIn(
      routes.filter((route) => !dead.has(route)),
      isChange,
    ),
  );
  // A budget that starts at `MaxCrashes = 0` is a switch too.
  const idle = new Set([
    ...assignedIn(
      routesOf(init),
      ({ variable, value }) => !changed.has(variable) && contains(value, (part) => isZero(part, lowered)),
    ),
    ...assignedIn(
      actions.flatMap(({ off }) => off),
      isChange,
    ),
  ]);
  const misspellingIn = misspellings(lowered);
  return actions.flatMap(({ path, on }) => {
    // A stuttering action, such as PlusCal's Terminating, adds no state.
    if (
      on.every((route) => assignedIn([route], (step) => !isChange(step)).length === lowered.variables.length)
    )
      return [];
    const guards = on.map(guardOf);
    const misspelling = reachableFormulas(guards).map(misspellingIn).find(Boolean);
    const mayWait = guards.some((guard) =>
      [...lowering.facts.reads(guard).now].some((index) => idle.has(index)),
    );
    const label = enclosingLabels(labelOf(on[0] as Route)).find(({ action }) => action === path.at(-1));
    return mayWait && misspelling === undefined
      ? []
      : [{ path, span: label?.span ?? next.span, misspelling }];
  });
}

/** A route to the shared rest of a `join` skips its body, so that there is one route for each successor. */
function routesOf(plan: Plan): readonly Route[] {
  if (plan.step === 'successor' || plan.step === 'incomplete') return [[plan]];
  return subplans(plan).flatMap((inner) =>
    routesOf(inner).map((route): Route => route.toSpliced(0, 0, plan)),
  );
}

function labelOf(route: Route): Parameters<typeof actionPath>[0] {
  return (route.at(-1) as Plan<'successor'>).label ?? { action: '', formals: [], parameters: [] };
}

const isChange = ({ variable, value }: Plan<'assign'>): boolean =>
  value.op !== 'variable' || value.index !== variable;

/** The variables that some step of a plan may change. */
export function changedBy(plan: Plan): readonly number[] {
  return [
    ...(plan.step === 'assign' && isChange(plan) ? [plan.variable] : []),
    ...subplans(plan).flatMap(changedBy),
  ];
}

function assignedIn(routes: readonly Route[], counts: (step: Plan<'assign'>) => boolean): readonly number[] {
  return routes.flat().flatMap((step) => (step.step === 'assign' && counts(step) ? [step.variable] : []));
}

/** What must hold for a route to be taken. */
function guardOf(route: Route): Formula {
  const last = constant(true, (route.at(-1) as Plan).span);
  return route.reduceRight((body: Formula, step, index): Formula => {
    const { span } = step;
    const after = (condition: Formula): Formula => ({ op: 'and', items: [condition, body], span });
    switch (step.step) {
      case 'when':
        return after(step.condition);
      case 'branch':
        return after(
          route[index + 1] === step.consequent ? step.condition : builtin('~', [step.condition], span),
        );
      case 'each':
        return { op: 'exists', bounds: [step.bound], body, span };
      case 'bind':
        return withUsedDefinitions({ op: 'let', definitions: step.definitions, body, span }, body);
      default:
        return body;
    }
  }, last);
}

/** Inlining can take exponential space. */
const maxInlineDepth = 4;

/** A guard with TRUE for each part that depends on the state. */
function constantPart(guard: Formula, rigid: ReadonlySet<Name>, lowered: Lowered, depth = 0): Formula {
  const { lowering } = lowered;
  const { facts } = lowering;
  const within = (part: Formula, names: readonly Name[] = []): Formula =>
    constantPart(part, new Set([...rigid, ...names]), lowered, depth);
  if (guard.op === 'and' || guard.op === 'or')
    return { ...guard, items: guard.items.map((item) => within(item)) };
  if (guard.op === 'let') return withUsedDefinitions(guard, within(guard.body, guard.definitions));
  if (guard.op === 'exists') {
    const bounds = guard.bounds.filter(({ set }) => facts.isConstant(set, rigid));
    const body = within(
      guard.body,
      bounds.flatMap(({ locals }) => locals),
    );
    return bounds.length === 0 ? body : { ...guard, bounds, body };
  }
  if (facts.isConstant(guard, rigid) && !comparesWithItself(guard)) return guard;
  if (guard.op === 'call' && !isLibrary(guard.definition) && depth < maxInlineDepth) {
    const body = inlineCall(guard.definition, guard.arguments, { ...lowering, count: () => undefined });
    return constantPart(body, rigid, lowered, depth + 1);
  }
  // As in `crashes < MaxCrashes`.
  const [left, right] = subformulas(guard);
  const limit = isBuiltin(guard, '<', '<=', '\\in') ? right : isBuiltin(guard, '>', '>=') ? left : undefined;
  return constant(limit === undefined || !isZero(limit, lowered), guard.span);
}

/** Whether a formula is a constant that the cfg file sets to 0, FALSE or `{}`. */
function isZero(formula: Formula, { constants }: Lowered): boolean {
  const isReplaced = formula.op === 'call' && formula.definition.action !== formula.span.text;
  const value = isReplaced ? formula.definition.body : formula;
  if (value.op !== 'constant' || !(isReplaced || constants.has(formula.span.text))) return false;
  return ['0', 'FALSE', '{}'].includes(key(value.value));
}

/** As in `p # p`, which is no switch although it does not depend on the state. */
function comparesWithItself(formula: Formula): boolean {
  const [left, right] = subformulas(formula);
  return (
    isBuiltin(formula, '=', '#') &&
    left?.op === 'local' &&
    right?.op === 'local' &&
    left.local === right.local
  );
}
