import {
  type Bound,
  type Definition,
  type Expression,
  evaluator,
  type Modules,
  type Occurrence,
  parseModule,
} from '@synod/compiler';
import { subexpressions } from '@synod/compiler/internal';
import type { OpenedModule } from '@synod/conformance/internal';
import { isTuple, key, SynodError, TlaSet } from '@synod/tla';

/** Above this many argument tuples, an action's steps are labelled without arguments. */
const maxArgumentTuples = 10_000;

/** Stands for the action call in the formula generated for one occurrence of an action in Next. */
const actionPlaceholder = 'HereIsTheAction';

/**
 * Enumerates the argument tuples of one occurrence of an action in Next, if the enclosing `\E` bounds are constant sets.
 *
 * @returns tuples of TLA+ expressions; undefined if the bounds depend on the state or cannot be evaluated
 */
export async function enumerateArguments(
  occurrence: Occurrence,
  spec: OpenedModule,
): Promise<readonly (readonly string[])[] | undefined> {
  if (occurrence.arguments.length === 0) return [[]];
  const step = await parseFormula(occurrence.step(actionPlaceholder), spec);
  const tuples = step && tuplesText(step, `<<${occurrence.arguments.join(', ')}>>`);
  if (tuples === undefined) return undefined;
  const expression = await parseFormula(tuples, spec);
  const { formulas, modules } = spec;
  const dependsOnState = containsExpression(
    modules,
    (inner) => inner.type === 'apply' && (inner.name === "'" || formulas.variables.includes(inner.name)),
  );
  if (expression === undefined || dependsOnState(expression)) return undefined;
  return evaluateTuples(tuples, spec);
}

/** A generated module that extends the root module. */
const wrapperModule = 'SynodArguments';

const moduleText = (formula: string, root: string): string =>
  `---- MODULE ${wrapperModule} ----\nEXTENDS ${root}\nFormula == ${formula}\n====\n`;

async function parseFormula(formula: string, { root }: OpenedModule): Promise<Expression | undefined> {
  const { units } = await parseModule(moduleText(formula, root), `${wrapperModule}.tla`);
  return units.flatMap((unit) => (unit.type === 'definition' ? [unit.body] : []))[0];
}

async function evaluateTuples(
  formula: string,
  { modules, root, formulas, config }: OpenedModule,
): Promise<readonly (readonly string[])[] | undefined> {
  const module = await parseModule(moduleText(formula, root), `${wrapperModule}.tla`);
  try {
    const wrapper = evaluator(
      new Map([...modules, [wrapperModule, module]]),
      wrapperModule,
      config?.constants ?? {},
      config,
    );
    // The formula is constant, so any state will do.
    const state = Object.fromEntries(formulas.variables.map((name) => [name, 0]));
    const value = wrapper.evaluate('Formula', state);
    if (!(value instanceof TlaSet) || value.elements.length > maxArgumentTuples) return undefined;
    return value.elements.map((tuple) => (isTuple(tuple) ? tuple.map(key) : []));
  } catch (error) {
    // The set is infinite, or a constant has no value.
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}

/**
 * Returns a TLA+ expression for the set of values of `tuple` over all bindings that enclose the placeholder. It ignores
 * guards and unused bindings.
 */
function tuplesText(step: Expression, tuple: string): string | undefined {
  if (step.type === 'apply') return step.name === actionPlaceholder ? `{${tuple}}` : undefined;
  if (step.type === 'conjunction') {
    return step.items.map((item) => tuplesText(item, tuple)).find((text) => text !== undefined);
  }
  if (step.type === 'exists') {
    const wrapInUnion = (text: string, { names, span }: Bound): string =>
      uses(text, names) ? `UNION {${text} : ${span.text}}` : text;
    const inner = tuplesText(step.body, tuple);
    return inner && step.bounds.reduceRight(wrapInUnion, inner);
  }
  if (step.type !== 'let') return undefined;
  const inner = tuplesText(step.body, tuple);
  const names = step.definitions.map(({ name }) => name);
  if (inner === undefined || !uses(inner, names)) return inner;
  return `(LET ${step.definitions.map(({ span }) => span.text).join(' ')} IN ${inner})`;
}

function uses(text: string, names: readonly string[]): boolean {
  const identifiers = new Set(text.match(/\w+/g));
  return names.some((name) => identifiers.has(name));
}

/** Tests whether an expression, or any definition that it uses, contains a matching subexpression. */
export type ExpressionPredicate = (expression: Expression) => boolean;

/**
 * Creates a memoized predicate for whether an expression contains a match of `test`. Names are resolved in all modules, so if two modules define the same
 * name, both definitions count.
 */
export function containsExpression(
  modules: Modules,
  test: (expression: Expression) => boolean,
): ExpressionPredicate {
  const definitions = definitionsOf(modules);
  const memo = new Map<string, boolean>();
  const visit: ExpressionPredicate = (expression) => {
    if (test(expression) || subexpressions(expression).some(visit)) return true;
    if (expression.type !== 'apply') return false;
    const cached = memo.get(expression.name);
    if (cached !== undefined) return cached;
    // Guards against infinite recursion in recursive definitions.
    memo.set(expression.name, false);
    const result = (definitions.get(expression.name) ?? []).some(({ body }) => visit(body));
    memo.set(expression.name, result);
    return result;
  };
  return visit;
}

/** Indexes the definitions of all modules by name. */
export function definitionsOf(modules: Modules): ReadonlyMap<string, readonly Definition[]> {
  const definitions = new Map<string, Definition[]>();
  for (const { units } of modules.values()) {
    for (const unit of units) {
      if (unit.type !== 'definition') continue;
      const existing = definitions.get(unit.name);
      if (existing === undefined) definitions.set(unit.name, [unit]);
      else existing.push(unit);
    }
  }
  return definitions;
}
