import type { StaticAnalysis } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { queryOperatorName } from '../plan/query/operators.js';

/** The conditions at the start of a plan. If the formula is FALSE, running the plan has no effect. */
export function leadingTest(plan: Plan, analysis: StaticAnalysis): Formula {
  const { span } = plan;
  const visit = (next: Plan): Formula => leadingTest(next, analysis);
  if (plan.step === 'either') {
    const items = plan.branches.map(visit);
    return items.find(({ op }) => op === 'constant') ?? { op: 'or', items, span };
  }
  if (plan.step === 'join') return visit(plan.body);
  const test = conditionOf(plan, visit);
  return test === undefined || analysis.hasEffects(test) ? constant(true, span) : test;
}

/**
 * Whether the body of an action's `\A` reaches its end. Like the plan, the formula evaluates every alternative, so that it
 * fails if the plan does. Undefined if the body has other kinds of steps.
 */
export function completionTest({ id, body }: Plan<'every'>): Formula | undefined {
  const unsupported: Plan[] = [];
  const visit = (plan: Plan): Formula => {
    const { span } = plan;
    const truth = constant(true, span);
    const hasTrue = (set: Formula): Formula =>
      builtin('\\subseteq', [{ op: 'set', elements: [truth], span }, set], span);
    if (plan.step === 'goto' && plan.id === id) return truth;
    if (plan.step === 'either') return hasTrue({ op: 'set', elements: plan.branches.map(visit), span });
    if (plan.step === 'each')
      return hasTrue({
        op: 'map',
        bounds: [{ ...plan.bound, set: unrestricted(plan.bound.set) }],
        body: visit(plan.next),
        span,
      });
    const test = conditionOf(plan, visit);
    if (test === undefined) unsupported.push(plan);
    return test ?? truth;
  };
  const test = visit(body);
  return unsupported.length === 0 ? test : undefined;
}

/** The set of a loop as the specification writes it, without the restriction to a query. */
export function unrestricted(set: Formula): Formula {
  return set.op === 'builtin' && set.name === queryOperatorName('restrict')
    ? (set.arguments[1] as Formula)
    : set;
}

function conditionOf(plan: Plan, visit: (next: Plan) => Formula): Formula | undefined {
  const { span } = plan;
  if (plan.step === 'branch')
    return {
      op: 'if',
      condition: plan.condition,
      consequent: visit(plan.consequent),
      alternative: visit(plan.alternative),
      span,
    };
  if (plan.step !== 'when' && plan.step !== 'bind') return undefined;
  const rest = visit(plan.next);
  const items = rest.op === 'constant' ? [] : [rest];
  if (plan.step === 'when') return { op: 'and', items: [plan.condition, ...items], span };
  return rest.op === 'constant' ? rest : { op: 'let', definitions: plan.definitions, body: rest, span };
}
