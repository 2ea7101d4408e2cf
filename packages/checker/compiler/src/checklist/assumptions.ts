// Evaluates the ASSUMEs that TLC ignores or cannot evaluate.
import { type Config, key, SynodError } from '@synod/tla';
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
import type { Span } from '../parse/syntax.js';
import { assumptionsIn, type Linked, liftDefinition, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { type Context, type InstanceContext, newDefinition } from '../resolve/scope.js';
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

/**
 * The work for one conjunct, whose author had no reason to make it cheap. A unit is an addition, or half a nanosecond.
 * A limit on time would let the load of the machine decide the verdict.
 */
const maxWork = 1e10;

/** A run compiles its model several times, with copies of the cfg file, and then lists the assumptions. */
const knownTruths = new WeakMap<Modules, Map<string, Truth>>();

/** Evaluates each conjunct on its own, so that one without a value does not hide a false one. */
export function assumptionEvaluator(
  modules: Modules,
  root: string,
  config: Config,
  budget: number = maxWork,
): AssumptionEvaluator {
  const { linked, lowering, texts } = prepareLowering(modules, root, config);
  const { facts: analysis } = lowering;
  const context = { lowering, variables: linked.variables, texts, nextPlaceholders: [], isMetered: true };
  const truthOf = (formula: Formula): Truth => {
    if (formula.op === 'call' && !analysis.isRecursive(formula.definition))
      return truthOf(inlineCall(formula.definition, formula.arguments, lowering));
    if (formula.op === 'and') {
      const truths = formula.items.map(truthOf);
      return !truths.includes(false) && (truths.find((truth) => truth !== true) ?? true);
    }
    if (contains(formula, hasEffects)) return 'it has side effects';
    if (!analysis.isConstant(formula)) return 'it depends on a variable';
    const withTable = bindInternTable(meteredTable(texts, budget));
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
  const known = knownTruths.getOrInsertComputed(modules, () => new Map<string, Truth>());
  const constants = Object.entries(config.constants).map(([name, value]) => [name, key(value)]);
  const model = [root, budget, constants, config.substitutions, config.texts];
  const evaluateOnce: typeof evaluate = (assumption) => {
    const id = JSON.stringify([model, instanceSpans(assumption.scope.context), assumption.statement.span]);
    return known.getOrInsertComputed(id, () => orReason(() => evaluate(assumption)));
  };
  return { linked, lowering, evaluate: evaluateOnce };
}

function meteredTable(texts: readonly string[], budget: number): InternTable {
  const table = new InternTable(texts);
  // Unlike a variable, this holds a number of more than 32 bits without allocating.
  const left = Float64Array.of(budget);
  table.spend = (work) => {
    if (((left[0] as number) -= work) < 0) throw new RangeError('it takes too much work to evaluate');
  };
  return table;
}

/** The INSTANCE statements that lead to a context. They identify it in every linking of the modules. */
function instanceSpans(context: Context | InstanceContext): readonly Span[] {
  return 'instance' in context ? [context.instance.span, ...instanceSpans(context.around.context)] : [];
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
