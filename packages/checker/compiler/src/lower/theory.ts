import { InputError, SynodError, type TlaValue } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { type CompiledQuery, compileQuery } from '../explain/query.js';
import type { StaticAnalysis } from '../ir/analysis.js';
import {
  builtin,
  call,
  constant,
  type Definition,
  type Formula,
  type Local,
  localUse,
  newDefinition,
  newLocal,
} from '../ir/formula.js';
import type { Property } from '../ir/model.js';
import { componentsOf } from '../ir/substitute.js';
import { type Child, mapChildren } from '../ir/traverse.js';
import { checkLevels } from '../level/check.js';
import { catchStackOverflow } from '../parse/errors.js';
import { parseModule } from '../parse/module.js';
import {
  type Expression,
  isTemporalConstruct,
  placeOf,
  type Sequent,
  type Span,
  type Statement,
} from '../parse/syntax.js';
import { rejectClashes } from '../resolve/clashes.js';
import { liftDefinition, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { type Constant, newDefinition as newSyntaxDefinition, type Scope } from '../resolve/scope.js';
import { isAbstractInit } from '../vacuity/state-predicates.js';
import { fromTla, toTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import {
  createLowering,
  type Environment,
  type Lowering,
  moduleEnvironment,
  withLocals,
} from './environment.js';
import { lowerDefinition, lowerExpression } from './expression.js';
import { isPureLiveness } from './liveness.js';
import { isMachineClosed } from './machine-closure.js';
import { isRigid, splitProperty } from './specification.js';
import { stringsInTlcOrder } from './string-order.js';

/** A THEOREM, or an ASSUME of an instantiated module. */
export interface Theorem {
  readonly name: string | undefined;
  readonly span: Span;
  /** Its module, if that is one that the root module extends. */
  readonly extended?: string | undefined;
  /** Whether it is written `ASSUME … PROVE …`. */
  readonly isSequent: boolean;
  /** @throws InputError if it is not supported */
  readonly lower: () => Formula;
}

/**
 * A module lowered without a cfg file, for reasoning about all values of its constants.
 *
 * A constant is lowered to a `variable` node whose index follows those of the variables, and a constant operator to the
 * application of such a node. Formulas can therefore be evaluated for any constants without being lowered again.
 */
export interface Theory {
  readonly variables: readonly string[];
  /** Grows during lowering, because each `CHOOSE v : v \notin S` becomes a constant. */
  readonly constants: readonly {
    readonly name: string;
    readonly arity: number;
    readonly span: Span;
    /** False for a constant that replaces a CHOOSE. */
    readonly isDeclared: boolean;
  }[];
  /** The ASSUMEs and AXIOMs, including those of extended modules. Grows with `constants`. */
  readonly assumptions: readonly Formula[];
  /** The theorems of the root module in source order, and then those of the modules that it extends, which may need its lemmas. */
  readonly theorems: readonly Theorem[];
  /** The names of the theorems of the user's other modules, by module. */
  readonly importedTheorems: ReadonlyMap<string, readonly string[]>;
  /** The names of the definitions without parameters, in source order. */
  readonly definitions: readonly string[];
  readonly analysis: StaticAnalysis;
  /**
   * The ASSUMEs of an instantiated module, after substitution.
   *
   * @param instance the index of the INSTANCE, as listed in a `call` node's `enters`
   */
  assumptionsOf(instance: number): readonly Theorem[];
  /** Whether an INSTANCE is written in another instantiated module. */
  isNested(instance: number): boolean;
  /**
   * The definitions of a native operator in the user's copies of its module, which are otherwise never used.
   *
   * @throws InputError if one is invalid or not supported
   */
  replacedDefinitions(name: string): readonly Definition[];
  /** Lowers TLA+ text in the scope of the root module. @throws InputError if it is invalid or not supported */
  parse(text: string): Promise<Formula>;
  /** Splits a property into its initial predicates, invariants, action properties and other temporal conjuncts. */
  split(formula: Formula): Property;
  /** Whether a formula is the initial predicate of an instance's specification. */
  isAbstractInit(formula: Formula): boolean;
  /** Whether a formula has a known pure liveness form. */
  isPureLiveness(formula: Formula): boolean;
  /** Whether, with these constants, a temporal premise is known to exclude no finite behaviour of `next`. */
  isMachineClosed(premise: Formula, next: Formula, constants: readonly TlaValue[]): boolean;
  /** The components of a tuple of variables, such as the subscript of `[Next]_vars`. */
  components(formula: Formula): readonly Formula[];
  /**
   * Evaluates a formula with the explicit-state evaluator. A state lists the variables, and then the constants.
   *
   * @param integerRange replaces the infinite sets `Nat` and `Int` with their elements in this range
   * @throws EvaluationError if the formula has no value
   */
  evaluate(
    formula: Formula,
    now: readonly TlaValue[],
    next: readonly TlaValue[],
    integerRange?: IntegerRange,
  ): TlaValue;
}

type IntegerRange = readonly [min: number, max: number];

const unboundedQuantifierText = 'a quantifier without a set';

/** The domain of an unbounded quantifier. Evaluating it fails. */
const universe = (span: Span): Formula =>
  builtin('unsupported', [constant(unboundedQuantifierText, span)], span);

/** Whether a formula is the placeholder domain of an unbounded quantifier. */
export function isUniverse({ name, arguments: [first] }: Formula<'builtin'>): boolean {
  return name === 'unsupported' && first?.op === 'constant' && first.value === unboundedQuantifierText;
}

/** @throws InputError for unknown names and level errors */
export function lowerTheory(modules: Modules, root: string): Theory {
  const linked = link(modules, root);
  const { scope, variables } = linked;
  catchStackOverflow({ file: scope.module.file }, () => checkLevels(linked, undefined));
  const table: ConstantTable = {
    offset: variables.length,
    constants: [],
    assumptions: [],
    nonMemberConstants: new Map(),
  };
  const lowering = createLowering(new Map(), scope, (expression, env) =>
    lowerUnbounded(expression, env, table),
  );
  for (const entity of linked.constants) lowering.known.set(entity, declareConstant(entity, table, lowering));
  const lower = (expression: Expression, owner: Scope): Formula =>
    catchStackOverflow(placeOf(expression.span), () => {
      rejectClashes(owner, expression);
      return lowering.lower(expression, moduleEnvironment(lowering, owner));
    });
  for (const owner of scope.context.scopes.values()) {
    for (const { body } of owner.statements.filter(isAssumption))
      table.assumptions.push(orUnsupported(() => lower(body, owner), body.span));
  }
  const replaced = new Map<string, readonly Definition[]>();
  const evaluate = createEvaluator(variables, table, lowering, stringsInTlcOrder(modules, root, []));
  return {
    variables,
    constants: table.constants,
    assumptions: table.assumptions,
    theorems: [...new Set([scope, ...scope.context.scopes.values()])].flatMap((owner) =>
      owner.statements.filter(isTheorem).map(({ name, span, body, sequent }) => ({
        name,
        span,
        extended: owner === scope ? undefined : owner.module.name,
        isSequent: sequent !== undefined,
        lower: () =>
          sequent ? lowerSequent(sequent, body.span, moduleEnvironment(lowering, owner)) : lower(body, owner),
      })),
    ),
    importedTheorems: importedTheorems(scope),
    definitions: [...scope.names].flatMap(([name, entity]) => {
      if (entity.type !== 'definition' || entity.scope.module.isBuiltIn === true) return [];
      return entity.definition.parameters.length === 0 ? [name] : [];
    }),
    analysis: lowering.facts,
    assumptionsOf: (instance) => instanceAssumptions(instance, scope, lowering),
    isNested: (instance) => scope.context.instances[instance]?.around.context !== scope.context,
    replacedDefinitions: (name) =>
      replaced.getOrInsertComputed(name, () => replacedDefinitions(name, scope, lowering)),
    parse: async (text) => {
      const { units } = await parseModule(`---- MODULE Formula ----\nFormula ==\n${text}\n====`, 'formula');
      return lower((units[0] as Statement).body, scope);
    },
    split: (body) => splitProperty({ name: 'the theorem', body }, lowering, variables.length),
    isAbstractInit: (formula) => isAbstractInit(formula, lowering),
    isPureLiveness: (formula) => isPureLiveness(formula, lowering, variables.length),
    isMachineClosed: (premise, next, constants) =>
      isMachineClosed(
        premise,
        next,
        lowering,
        constantEvaluator({ variables, evaluate }, constants, lowering),
      ),
    components: (formula) => componentsOf(formula, lowering),
    evaluate,
  };
}

const isAssumption = ({ type, span }: Statement): boolean =>
  type === 'assume' || span.text.startsWith('AXIOM');

const isTheorem = (statement: Statement): boolean => !isAssumption(statement);

function importedTheorems(root: Scope): Theory['importedTheorems'] {
  const entries = root.context.all.flatMap(({ module, statements }) => {
    const theorems = statements.filter(isTheorem);
    if (module === root.module || module.isBuiltIn === true || theorems.length === 0) return [];
    return [[module.name, theorems.map(({ name, span }) => name ?? `on line ${span.line}`)] as const];
  });
  return new Map(entries);
}

/** Returns a function that gives the value of a formula, if that depends only on the constants. */
function constantEvaluator(
  { variables, evaluate }: Pick<Theory, 'variables' | 'evaluate'>,
  constants: readonly TlaValue[],
  lowering: Lowering,
): (formula: Formula) => TlaValue | undefined {
  const state = [...variables.map(() => false), ...constants];
  return (formula) => {
    if (formula.op === 'constant') return formula.value;
    const isValue = formula.op !== 'lambda' && lowering.facts.free(formula).size === 0;
    try {
      return isValue && isRigid(formula, lowering, variables.length)
        ? evaluate(formula, state, state)
        : undefined;
    } catch (error) {
      if (error instanceof SynodError) return undefined;
      throw error;
    }
  };
}

/** Defers the error for an unsupported construct until the formula is used. */
function orUnsupported(lower: () => Formula, span: Span): Formula {
  try {
    return lower();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
    return builtin('unsupported', [constant('this assumption', span)], span);
  }
}

interface ConstantTable {
  /** The index of the first constant. */
  readonly offset: number;
  readonly constants: Theory['constants'][number][];
  readonly assumptions: Formula[];
  /** The constant for each `CHOOSE v : v \notin S`, keyed by the definition of S. */
  readonly nonMemberConstants: Map<Definition | Formula, Formula>;
}

function declareConstant(
  { name, arity, span }: Constant,
  table: ConstantTable,
  lowering: Lowering,
): Definition {
  const index = table.offset + table.constants.push({ name, arity, span, isDeclared: true }) - 1;
  const value: Formula = { op: 'variable', index, span };
  const parameters = Array.from({ length: arity }, () => newLocal(lowering, 'argument', 0));
  const argument: Formula = { op: 'tuple', elements: parameters.map((local) => localUse(local, span)), span };
  const body: Formula = arity === 0 ? value : { op: 'apply', function: value, argument, span };
  return { ...newDefinition(lowering, name, body), parameters, inner: false };
}

/** Extends `lowerExpression` with unbounded quantifiers and unbounded CHOOSE. */
function lowerUnbounded(expression: Expression, env: Environment, table: ConstantTable): Formula {
  const { span } = expression;
  const { lowering } = env;
  const bind = (names: readonly string[], body: Expression): [Local[], Formula] => {
    const locals = names.map((name) => newLocal(lowering, name));
    return [locals, lowering.lower(body, withLocals(env, locals))];
  };
  if (expression.type === 'opaque' && expression.quantified && !isTemporalConstruct(expression)) {
    const [locals, body] = bind(expression.quantified.names, expression.quantified.body);
    return quantify(expression.quantified.quantifier === '\\A' ? 'forall' : 'exists', locals, body, span);
  }
  if (expression.type !== 'choose' || expression.bound !== undefined || expression.names.length > 1)
    return lowerExpression(expression, env);
  const [locals, body] = bind(expression.names, expression.body);
  const [element, set] = body.op === 'builtin' && body.name === '\\notin' ? body.arguments : [];
  const isConstant = (formula: Formula): boolean =>
    [...lowering.facts.reads(formula).now].every((index) => index >= table.offset) &&
    lowering.facts.reads(formula).next.size === 0 &&
    lowering.facts.free(formula).size === 0;
  if (element?.op !== 'local' || element.local !== locals[0] || set === undefined || !isConstant(set))
    return { op: 'choose', bound: { locals, tuple: false, set: universe(span), span }, body, span };
  // No set contains every value, so this CHOOSE is always defined.
  return table.nonMemberConstants.getOrInsertComputed(definitionOf(set) ?? set, (): Formula => {
    const [name = 'chosen'] =
      [...env.scope.names].find(
        ([, entity]) => 'definition' in entity && entity.definition.body === expression,
      ) ?? [];
    const index = table.offset + table.constants.push({ name, arity: 0, span, isDeclared: false }) - 1;
    const value: Formula = { op: 'variable', index, span };
    table.assumptions.push(builtin('\\notin', [value, set], span));
    return value;
  });
}

/** The definition that a name refers to, through any substitutions and aliases. */
function definitionOf(formula: Formula): Definition | undefined {
  if (formula.op !== 'call' || formula.arguments.length > 0) return undefined;
  return definitionOf(formula.definition.body) ?? formula.definition;
}

function quantify(
  op: 'forall' | 'exists',
  locals: readonly Local[],
  body: Formula,
  span: Span,
  set?: Formula,
): Formula {
  return { op, bounds: [{ locals, tuple: false, set: set ?? universe(span), span }], body, span };
}

/** Lowers `ASSUME NEW x \in S, P PROVE Q` to `\A x \in S : P => Q`, which is equivalent for non-temporal formulas. */
function lowerSequent(
  { assumptions: [first, ...assumptions], goal }: Sequent,
  span: Span,
  env: Environment,
): Formula {
  const lower = (expression: Expression): Formula => {
    rejectClashes(env.scope, expression);
    return env.lowering.lower(expression, env);
  };
  if (first === undefined) return lower(goal);
  if (first.type !== 'new')
    return builtin('=>', [lower(first), lowerSequent({ assumptions, goal }, span, env)], span);
  const locals = [newLocal(env.lowering, first.name)];
  const body = lowerSequent({ assumptions, goal }, span, withLocals(env, locals));
  return quantify('forall', locals, body, span, first.set && lower(first.set));
}

function instanceAssumptions(instance: number, root: Scope, lowering: Lowering): readonly Theorem[] {
  const context = root.context.instances[instance];
  if (context === undefined) return [];
  return [...context.scopes.values()].flatMap((owner) =>
    owner.statements.filter(isAssumption).map(({ name, span, body }) => ({
      name: `${context.path}${name ?? `ASSUME on line ${span.line}`}`,
      span,
      isSequent: false,
      lower: (): Formula => {
        const definition = lowerDefinition(
          liftDefinition(newSyntaxDefinition(name ?? 'ASSUME', body), owner),
          lowering,
        );
        // An assumption of `I(x) == INSTANCE M` must hold for every x.
        const locals = definition.parameters.map((parameter) => newLocal(lowering, parameter.name));
        const use = call(
          definition,
          body.span,
          locals.map((local) => localUse(local, span)),
        );
        return locals.length === 0 ? use : quantify('forall', locals, use, body.span);
      },
    })),
  );
}

function replacedDefinitions(name: string, root: Scope, lowering: Lowering): readonly Definition[] {
  return root.context.all
    .filter(({ module, names }) => module.isBuiltIn !== true && names.get(name)?.type === 'standard')
    .flatMap((owner) =>
      owner.module.units.flatMap((unit) =>
        unit.type === 'definition' && unit.name === name
          ? [lowerDefinition(liftDefinition(unit, owner), lowering)]
          : [],
      ),
    );
}

function createEvaluator(
  variables: readonly string[],
  { constants }: ConstantTable,
  lowering: Lowering,
  stringOrder: readonly string[],
): Theory['evaluate'] {
  const queries = new WeakMap<Formula, CompiledQuery>();
  const withTable = bindInternTable(new InternTable(stringOrder));
  return (formula, now, next, integerRange) => {
    const names = [...variables, ...constants.map(({ name }) => name)];
    const compile = (source: Formula): CompiledQuery =>
      compileQuery(source, { lowering, variables: names, texts: stringOrder, nextPlaceholders: [] });
    const query = integerRange
      ? compile(withBoundedIntegers(formula, integerRange, lowering))
      : queries.getOrInsertComputed(formula, () => compile(formula));
    return withTable(() => {
      const [before, after] = [now.map((value) => fromTla(value)), next.map((value) => fromTla(value))];
      return toTla(query.value([], before, after), formula.span);
    });
  };
}

/** Copies a formula and the definitions that it uses, with `Nat` and `Int` replaced by intervals. */
function withBoundedIntegers(root: Formula, [min, max]: IntegerRange, { nextId }: Lowering): Formula {
  const copies = new Map<Definition, Definition>();
  const copy = (node: Child): Child => {
    if ('op' in node && node.op === 'builtin' && (node.name === 'Nat' || node.name === 'Int')) {
      const { span } = node;
      return builtin('..', [constant(node.name === 'Nat' ? 0 : min, span), constant(max, span)], span);
    }
    if ('op' in node) return mapChildren(node, copy);
    if (!('inner' in node)) return node;
    const existing = copies.get(node);
    if (existing !== undefined) return existing;
    // Registered before its body is copied, because it may be recursive.
    const definition = { ...node, id: nextId() };
    copies.set(node, definition);
    definition.body = copy(node.body) as Formula;
    return definition;
  };
  return copy(root) as Formula;
}
