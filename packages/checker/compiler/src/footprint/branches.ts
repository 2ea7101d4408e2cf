// Flattens the plan of an action into its alternatives.
import { builtin, constant, type Formula, type FormulaBound, type Local, localUse } from '../ir/formula.js';
import type { Plan, SharedPlan } from '../ir/plan.js';
import type { Lowering } from '../lower/environment.js';
import { queryOperatorName } from '../plan/query/operators.js';
import { type Access, hasPart, readsOf, writesOf } from './accesses.js';
import { conjunctsOf, negation, normalize, operandsOf, Unrecognized } from './normalize.js';

/** A condition or an assignment. The branches that pass through it share the object. */
export interface Clause {
  readonly formula: Formula;
  readonly accesses: readonly Access<Formula>[];
  /** The names of the branch that it uses. */
  readonly locals: readonly Local[];
  readonly readsNext: boolean;
}

/** One way to take a step: for some values of the locals, the conditions hold and the assignments are made. */
export interface Branch {
  /** Each with the set that it ranges over, if that is known. */
  readonly locals: ReadonlyMap<Local, Formula | undefined>;
  readonly conditions: readonly Clause[];
  readonly assignments: readonly Clause[];
  readonly parameters: readonly Formula[];
}

const maxVisitedSteps = 2000;

/** @throws Unrecognized */
export function branchesOf(root: Plan, lowering: Lowering): readonly Branch[] {
  const targets = new Map<number, SharedPlan>();
  const clauses = new Map<Plan, readonly Clause[]>();
  let visited = 0;
  const visit = (plan: Plan, branch: Branch): readonly Branch[] => {
    if (++visited > maxVisitedSteps) throw new Unrecognized();
    const require = (condition: Formula, before = branch): Branch => {
      const create = (): readonly Clause[] => clausesOf(condition, before, lowering);
      const added = plan.step === 'branch' ? create() : clauses.getOrInsertComputed(plan, create);
      return { ...before, conditions: [...before.conditions, ...added] };
    };
    const { span } = plan;
    switch (plan.step) {
      case 'when':
        return visit(plan.next, require(plan.condition));
      case 'every':
        return visit(plan.next, require(universal(plan)));
      case 'assign': {
        const added = clauses.getOrInsertComputed(plan, () =>
          clausesOf(plan.value, branch, lowering, plan.variable),
        );
        return visit(plan.next, { ...branch, assignments: [...branch.assignments, ...added] });
      }
      case 'each': {
        const { locals, tuple, set } = unrestricted(plan.bound);
        const names = locals.map((local) => localUse(local, span));
        const elements: readonly Formula[] = tuple ? [{ op: 'tuple', elements: names, span }] : names;
        const items = elements.map((element) => builtin('\\in', [element, set], span));
        const inner = bind(branch, locals, tuple ? undefined : normalize(set, lowering));
        return visit(plan.next, require({ op: 'and', items, span }, inner));
      }
      case 'either':
        return plan.branches.flatMap((next) => visit(next, branch));
      case 'branch':
        return [
          ...visit(plan.consequent, require(plan.condition)),
          ...visit(plan.alternative, require(negation(plan.condition))),
        ];
      case 'bind':
        return visit(plan.next, branch);
      case 'join':
        targets.set(plan.id, plan);
        return visit(plan.body, branch);
      case 'goto': {
        const { parameters, rest } = targets.get(plan.id) as SharedPlan;
        const items = parameters.map((local, i) =>
          builtin('=', [localUse(local, span), plan.arguments[i] as Formula], span),
        );
        return visit(rest, require({ op: 'and', items, span }, bind(branch, parameters, undefined)));
      }
      case 'successor': {
        const { parameters = [] } = plan.label ?? {};
        // A logged argument is a condition on the state that it is computed from.
        const labelled = require(builtin('label', parameters, span));
        return [{ ...labelled, parameters: parameters.map((value) => normalize(value, lowering)) }];
      }
      case 'incomplete':
        return [];
      default:
        throw new Unrecognized();
    }
  };
  return visit(root, { locals: new Map(), conditions: [], assignments: [], parameters: [] });
}

function bind(branch: Branch, locals: readonly Local[], range: Formula | undefined): Branch {
  if (locals.some((local) => branch.locals.has(local))) throw new Unrecognized();
  return {
    ...branch,
    locals: new Map([...branch.locals, ...locals.map((local) => [local, range] as const)]),
  };
}

/** The loop as it is written, before a query has narrowed it. */
function unrestricted(bound: FormulaBound): FormulaBound {
  const set = operandsOf(bound.set, queryOperatorName('restrict'))?.[1];
  return set === undefined ? bound : unrestricted({ ...bound, set });
}

/** @param variable given for an assignment */
function clausesOf(
  source: Formula,
  branch: Branch,
  lowering: Lowering,
  variable?: number,
): readonly Clause[] {
  const readsNext = lowering.facts.reads(source).next.size > 0;
  const whole = normalize(source, lowering);
  // A part of the next state depends on the same part of this one, in an unknown way, and on what the assignments read.
  const blurred = (access: Access<Formula>): Access<Formula> =>
    readsNext && access.type === 'read'
      ? { ...access, trend: 0, aspect: undefined, formula: undefined }
      : access;
  return (variable === undefined ? conjunctsOf(whole) : [whole]).map((formula) => {
    const accesses = variable === undefined ? readsOf(formula, 1) : writesOf({ variable, keys: [] }, formula);
    const isUsed = (local: Local): boolean =>
      hasPart(formula, (part) => part.op === 'local' && part.local === local);
    return {
      formula,
      accesses: accesses.map(blurred),
      locals: [...branch.locals.keys()].filter(isUsed),
      readsNext,
    };
  });
}

/** The `\A` that a plan was made from. */
function universal({ id, bounds, body, span }: Plan<'every'>): Formula {
  const formulaOf = (plan: Plan): Formula => {
    switch (plan.step) {
      case 'when':
      case 'every': {
        const condition = plan.step === 'when' ? plan.condition : universal(plan);
        return { op: 'and', items: [condition, formulaOf(plan.next)], span };
      }
      case 'either':
        return { op: 'or', items: plan.branches.map(formulaOf), span };
      case 'each':
        return { op: 'exists', bounds: [unrestricted(plan.bound)], body: formulaOf(plan.next), span };
      case 'branch': {
        const { condition, consequent, alternative } = plan;
        return {
          op: 'if',
          condition,
          consequent: formulaOf(consequent),
          alternative: formulaOf(alternative),
          span,
        };
      }
      case 'bind':
        return { op: 'let', definitions: plan.definitions, body: formulaOf(plan.next), span };
      default:
        if (plan.step === 'goto' && plan.id === id) return constant(true, span);
        throw new Unrecognized();
    }
  };
  return { op: 'forall', bounds, body: formulaOf(body), span };
}
