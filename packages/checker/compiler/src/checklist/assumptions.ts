// Evaluates the ASSUMEs that TLC ignores or cannot evaluate.
import { type Config, InputError, key, SynodError } from '@synod/tla';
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

/** The value of an ASSUME, or the reason or the error that leaves it unknown. A RangeError is a budget that ran out. */
type Truth = boolean | string | SynodError | RangeError;

interface InstanceAssumption {
  readonly name: string;
  readonly span: Span;
  readonly truth: Truth;
  readonly advice: string;
}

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
      const open = truths.filter((truth) => truth !== true);
      return !open.includes(false) && (open.find((truth) => truth instanceof RangeError) ?? open[0] ?? true);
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

/** A table for metered code, which throws a RangeError once that has done this much work. */
export function meteredTable(texts: readonly string[], budget: number): InternTable {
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

function instanceAssumptionName(
  { scope, statement }: Linked['assumptions'][number],
  { instance, around }: InstanceContext,
): string {
  const name = `the assumption ${statement.name ?? `on line ${statement.span.line}`} of ${scope.module.name}`;
  return `${name}, for the INSTANCE on line ${instance.span.line} of ${around.module.name}`;
}

const knownAssumptions = new WeakMap<Modules, WeakMap<Config, readonly InstanceAssumption[]>>();

/** The ASSUMEs of the instances whose definitions the model uses. A module may have other instances for other models. */
export function instanceAssumptions(
  modules: Modules,
  root: string,
  config: Config,
): readonly InstanceAssumption[] {
  const known = knownAssumptions.getOrInsertComputed(modules, () => new WeakMap());
  return known.getOrInsertComputed(config, () => {
    if (link(modules, root, config).scope.context.instances.flatMap(assumptionsIn).length === 0) return [];
    const evaluator = assumptionEvaluator(modules, root, config);
    return usedInstances(evaluator, config).flatMap((instance) =>
      assumptionsIn(instance).map((assumption) => {
        const { span, body } = assumption.statement;
        const advice = `${span.file}:${span.line} assumes ${oneLine(body.span.text)}. The model uses that instance, whose guarantees hold only under its assumptions. Correct the constants, or the substitution of the INSTANCE (docs/check/refinement.md)`;
        const name = instanceAssumptionName(assumption, instance);
        return { name, span, advice, truth: evaluator.evaluate(assumption) };
      }),
    );
  });
}

function usedInstances(
  { linked, lowering }: AssumptionEvaluator,
  config: Config,
): readonly InstanceContext[] {
  const { names, context } = linked.scope;
  const { specification, init, next, view, symmetry, invariants, properties, constraints } = config;
  const entries = [specification, init, next, view, symmetry, invariants, properties, constraints]
    .concat(config.actionConstraints, config.postconditions, config.possible)
    .flat()
    .map((name) => names.get(name ?? ''));
  const assumed = linked.assumptions.map(({ scope, statement }) =>
    liftDefinition(newDefinition('ASSUME', statement.body), scope),
  );
  // Lowering is lazy, so it then knows just the definitions that these use.
  for (const entity of [...entries, ...assumed]) {
    try {
      if (entity?.type === 'definition') lowerDefinition(entity, lowering);
    } catch (error) {
      // A front end reports an unsupported definition if it needs it.
      if (!(error instanceof InputError)) throw error;
    }
  }
  const used = new Set<Context | InstanceContext>();
  for (const entity of lowering.known.keys()) if ('scope' in entity) used.add(entity.scope.context);
  for (const inner of used) if ('around' in inner) used.add(inner.around.context);
  return context.instances.filter((instance) => used.has(instance));
}

/** The false ASSUMEs of the instances that the model uses. They count as its own, although TLC ignores them. */
export function falsePremises(
  modules: Modules,
  root: string,
  config: Config,
): readonly (InstanceAssumption & Lowered['assumptions'][number])[] {
  return instanceAssumptions(modules, root, config)
    .filter(({ truth }) => truth === false)
    .map((assumption) => ({ ...assumption, body: constant(false, assumption.span) }));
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
    if (error instanceof SynodError || error instanceof RangeError) return error;
    throw error;
  }
}
