// Evaluates the ASSUMEs that TLC ignores or cannot evaluate.
import { type Config, SynodError } from '@synod/tla';
import { operations, requireBoolean } from '../builtins/table.js';
import { bindInternTable } from '../codegen/run.js';
import { oneLine } from '../explain/one-line.js';
import { compileQuery } from '../explain/query.js';
import { contains } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { inlineCall } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';
import { lowerDefinition } from '../lower/expression.js';
import { prepareLowering } from '../lower/model.js';
import { assumptionsIn, type Linked, liftDefinition, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { type InstanceContext, newDefinition } from '../resolve/scope.js';
import { withTimeLimit } from '../search/deadline.js';
import { withContext } from '../values/context.js';
import { InternTable } from '../values/intern-table.js';

/** The value of an ASSUME, or the reason or the error that leaves it unknown. */
type Truth = boolean | string | SynodError;
type Premise = Lowered['assumptions'][number] & { readonly advice: string };

interface AssumptionEvaluator {
  readonly linked: Linked;
  readonly lowering: Lowering;
  readonly evaluate: (assumption: Linked['assumptions'][number]) => Truth;
}

/** The time for all ASSUMEs of a model. Their authors had no reason to make them cheap. */
const budgetMs = 5000;

/** Evaluates each conjunct on its own, so that one without a value does not hide a false one. */
export function assumptionEvaluator(modules: Modules, root: string, config: Config): AssumptionEvaluator {
  const { linked, lowering, texts } = prepareLowering(modules, root, config);
  const { facts: analysis } = lowering;
  const context = { lowering, variables: linked.variables, texts, nextPlaceholders: [] };
  const withTable = bindInternTable(new InternTable(texts));
  const withinBudget = withTimeLimit({ deadline: performance.now() + budgetMs });
  const truthOf = (formula: Formula): Truth => {
    if (formula.op === 'call' && !analysis.isRecursive(formula.definition))
      return truthOf(inlineCall(formula.definition, formula.arguments, lowering));
    if (formula.op === 'and') {
      const truths = formula.items.map(truthOf);
      return !truths.includes(false) && (truths.find((truth) => truth !== true) ?? true);
    }
    if (contains(formula, hasEffects)) return 'it has side effects';
    if (!analysis.isConstant(formula)) return 'it depends on a variable';
    return orReason(() =>
      withTable(() => requireBoolean(compileQuery(formula, context).value([], [], []), formula.span)),
    );
  };
  const evaluate: AssumptionEvaluator['evaluate'] = ({ scope, statement: { body, span } }) => {
    const definition = lowerDefinition(liftDefinition(newDefinition('ASSUME', body), scope), lowering);
    const unknown = builtin('fail', [constant('it depends on a parameter of the INSTANCE', span)], span);
    const operands = definition.parameters.map(() => unknown);
    return withContext({ comparesInfiniteSets: true, print: undefined }, () =>
      truthOf(inlineCall(definition, operands, lowering)),
    );
  };
  return {
    linked,
    lowering,
    evaluate: (assumption) =>
      withinBudget(() => orReason(() => evaluate(assumption)))?.value ??
      `the assumptions take more than ${budgetMs / 1000} s to evaluate`,
  };
}

export function instanceAssumptionName(
  { scope, statement }: Linked['assumptions'][number],
  { instance, around }: InstanceContext,
): string {
  const name = `the assumption ${statement.name ?? `on line ${statement.span.line}`} of ${scope.module.name}`;
  return `${name}, for the INSTANCE on line ${instance.span.line} of ${around.module.name}`;
}

const aboutSteps = new Set<Formula['op']>(['prime', 'unchanged', 'always', 'eventually', 'fair']);

/**
 * The false ASSUMEs of the instances from which a property takes an action or a temporal formula. They count as the
 * model's own, because whatever refines such an instance inherits none of its theorems.
 */
export function falsePremises(modules: Modules, root: string, config: Config): readonly Premise[] {
  if (config.properties.length === 0) return [];
  if (link(modules, root, config).scope.context.instances.flatMap(assumptionsIn).length === 0) return [];
  const { linked, lowering, evaluate } = assumptionEvaluator(modules, root, config);
  const { names, context } = linked.scope;
  // Lowering is lazy, so it then knows just the definitions that the properties use.
  for (const entity of config.properties.map((name) => names.get(name)))
    if (entity?.type === 'definition') lowerDefinition(entity, lowering);
  const sources = new Set(
    [...lowering.known].flatMap(([entity, { body }]) =>
      'scope' in entity && contains(body, ({ op }) => aboutSteps.has(op)) ? entity.scope.context : [],
    ),
  );
  return context.instances
    .filter((instance) => sources.has(instance))
    .flatMap((instance) =>
      assumptionsIn(instance)
        .filter((assumption) => evaluate(assumption) === false)
        .map((assumption) => {
          const { span, body } = assumption.statement;
          const name = instanceAssumptionName(assumption, instance);
          const advice = `${span.file}:${span.line} assumes ${oneLine(body.span.text)}. A property refines that instance, whose guarantees hold only under its assumptions. Correct the constants, or the substitution of the INSTANCE (docs/check/refinement.md)`;
          return { name, body: constant(false, span), span, advice };
        }),
    );
}

/** Printing does not count, because its output is discarded. */
function hasEffects(part: Formula): boolean {
  return (
    part.op === 'builtin' && operations.get(part.name)?.hasEffects === true && !part.name.startsWith('Print')
  );
}

function orReason(evaluate: () => Truth): Truth {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof SynodError) return error;
    if (error instanceof RangeError) return error.message;
    throw error;
  }
}
