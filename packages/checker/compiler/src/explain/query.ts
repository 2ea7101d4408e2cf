import { boundSetsCode, elementFunction, elementsCode } from '../codegen/collections.js';
import { argumentsCode, bindParameters, callWithArrayArguments, writeLet } from '../codegen/definitions.js';
import { createWriter, writeCase, writeIf } from '../codegen/formula.js';
import { candidatesCode } from '../codegen/incremental.js';
import { runCode } from '../codegen/run.js';
import { runtime } from '../codegen/runtime.js';
import {
  arrayCode,
  assemble,
  asValue,
  type CodegenInput,
  type CodeWriter,
  declarationCode,
} from '../codegen/writer.js';
import {
  builtin,
  type Definition,
  type Formula,
  type Local,
  localUse,
  newDefinition,
  splitBounds,
} from '../ir/formula.js';
import { componentsOf } from '../ir/substitute.js';
import type { Span } from '../parse/syntax.js';
import { internTable } from '../values/intern-table.js';
import type { ConcreteValue, Value } from '../values/types.js';
import * as explainers from './explainers.js';
import { noteRanges } from './reads.js';

/** Shared by all queries on one specification. */
export interface QueryContext extends Omit<CodegenInput, 'sets'> {
  /** Placeholder values for the primed variables, used when there is no next state. */
  readonly nextPlaceholders: readonly ConcreteValue[];
}

/** The arguments of a query, and the values of the variables in the current and the next state. */
export type QueryInputs = [
  operands: readonly Value[],
  now: readonly ConcreteValue[],
  next: readonly ConcreteValue[],
];

/** A formula compiled for evaluation and for explanation. The code for each is generated on first use. */
export interface CompiledQuery {
  /** The number of arguments. */
  readonly arity: number;
  /** The location of the formula, for errors about its result. */
  readonly span: Span;
  readonly value: (...inputs: QueryInputs) => Value;
  readonly explainer: (...inputs: QueryInputs) => explainers.Explainer;
}

/**
 * Generates and runs code that may read the current state (variable prefix `x`) and the next state (`p`, for primed).
 * In that code, `F` is the formula table and `N` is `nextPlaceholders`.
 *
 * @param write returns the code of the result
 */
export function loadQueryCode(
  { nextPlaceholders, ...specification }: QueryContext,
  write: (w: CodeWriter) => string,
): unknown {
  const w = createWriter({ ...specification, sets: new Set() });
  const result = write(w);
  const { code, data } = assemble(w, [
    ...declarationCode([...w.state('x'), ...w.state('p')]),
    `return ${result};`,
  ]);
  return runCode(
    code,
    data,
    { ...runtime, ...explainers },
    { F: w.formulas, N: nextPlaceholders, spend: internTable.spend },
  );
}

/** A formula as a definition without parameters. */
export function asDefinition(source: Definition | Formula, { lowering }: QueryContext): Definition {
  return 'op' in source ? { ...newDefinition(lowering, '', source), inner: false } : source;
}

export function compileQuery(source: Definition | Formula, context: QueryContext): CompiledQuery {
  const definition = asDefinition(source, context);
  /**
   * Generates and loads a function of the query's inputs.
   *
   * @param write returns the code of the function's result, given a call to the definition
   */
  const load = (write: (w: CodeWriter, use: Formula<'call'>) => string): unknown =>
    loadQueryCode(context, (w) =>
      w.function(['v', 'now', 'next'], (inner) => {
        inner.push(`${arrayCode(w.state('x'))} = now;`, `${arrayCode(w.state('p'))} = next;`);
        return write(inner, callWithArrayArguments(inner, definition));
      }),
    );
  const loadLazily = (write: Parameters<typeof load>[0]): ((...inputs: QueryInputs) => never) => {
    let loaded: ((...inputs: QueryInputs) => never) | undefined;
    return (...inputs) => (loaded ??= load(write) as NonNullable<typeof loaded>)(...inputs);
  };
  const { parameters, body } = definition;
  return {
    arity: parameters.length,
    span: body.span,
    value: loadLazily(asValue),
    // Explain the body of the definition, not the call.
    explainer: loadLazily((w, use) =>
      isExplainable(use) ? callExplainerCode(w, use) : explainerCode(w, use),
    ),
  };
}

function explainerCode(w: CodeWriter, formula: Formula): string {
  const formulaRef = (part: Formula): string => `F[${w.formulas.push(part) - 1}]`;
  const explainerFunction = (write: (inner: CodeWriter) => string): string => w.function(['context'], write);
  const delegate = (write: (inner: CodeWriter) => string): string =>
    explainerFunction((inner) => inner.call('explain', write(inner), 'context'));
  const callExplainer = (
    name: keyof typeof explainers,
    write: (inner: CodeWriter) => readonly string[],
  ): string =>
    explainerFunction((inner) => inner.call(name, 'context', formulaRef(formula), ...write(inner)));
  switch (formula.op) {
    case 'and':
    case 'or':
      return callExplainer(formula.op === 'and' ? 'explainConjunction' : 'explainDisjunction', (inner) =>
        formula.items.map((item) => explainerCode(inner, item)),
      );
    case 'forall':
    case 'exists': {
      const { bounds, body } = formula;
      noteRanges(bounds);
      const locals = bounds.flatMap((bound) => bound.locals);
      return callExplainer('explainQuantifier', (inner) => [
        arrayCode(boundSetsCode(inner, bounds, elementsCode)),
        elementFunction(inner, bounds, (out) => out.boolean(body)),
        elementFunction(inner, bounds, (out) => boundExplainerCode(out, bindingsOf(locals, body), body)),
        ...(inner.isIncremental && formula.op === 'forall' ? [suspectsCode(inner, formula)] : []),
      ]);
    }
    case 'if':
      return callExplainer('explainBranch', (inner) => [writeIf(inner, formula, explainerCode)]);
    case 'case':
      return callExplainer('explainBranch', (inner) => [writeCase(inner, formula, explainerCode)]);
    case 'let':
      return delegate((inner) => writeLet(inner, formula, explainerCode));
    case 'enabled':
      return callExplainer('explainEnabled', (inner) => [
        inner.value(formula),
        guardsCode(inner, formula.action),
      ]);
    case 'call':
      if (!isExplainable(formula)) break;
      return callExplainer('explainCall', (inner) => [callExplainerCode(inner, formula)]);
    case 'builtin': {
      const [left, right] = formula.arguments as [Formula, Formula];
      if (formula.name === '~')
        return callExplainer('explainNegation', (inner) => [explainerCode(inner, left)]);
      if (formula.name !== '=>') break;
      return callExplainer('explainImplication', (inner) => [
        inner.boolean(left),
        explainerCode(inner, right),
      ]);
    }
    default:
  }
  return callExplainer('explainAtomic', (inner) => [
    inner.boolean(formula),
    ...detailsOf(inner, formula).map((detail) => arrayCode([formulaRef(detail), inner.thunk(detail)])),
  ]);
}

function suspectsCode(w: CodeWriter, { bounds, body, span }: Formula<'forall' | 'exists'>): string {
  const [set] = boundSetsCode(w, bounds.slice(0, 1), asValue);
  const selection = { test: builtin('~', [body], span), stopsAtFirst: false, span };
  return candidatesCode(w, splitBounds(bounds).toReversed(), set as string, selection);
}

/**
 * Whether an explanation descends into a call. It does not descend into library operators, arguments, or LET
 * definitions without parameters.
 */
function isExplainable(formula: Formula): formula is Formula<'call'> {
  if (formula.op !== 'call') return false;
  const { inner: isLocal, action: actionName, parameters } = formula.definition;
  return isLocal ? parameters.length > 0 : actionName !== undefined;
}

/** The code of the explainer for a call. The definition's function is generated on first use. */
function callExplainerCode(w: CodeWriter, { definition, arguments: operands }: Formula<'call'>): string {
  const { variants, declarations } = w.letDefinitions.get(definition) ?? {
    variants: w.emitted,
    declarations: w.topLevel,
  };
  const key = `explain ${definition.id}`;
  const name = variants.get(key) ?? w.fresh(`explain_${definition.name}`);
  if (!variants.has(key)) {
    variants.set(key, name);
    // This runs the analysis that finds the primed parameters, so it must come first.
    w.analysis.readsOf(definition);
    const parameters = bindParameters(w, definition).map((parameter) => parameter.name);
    const values = definition.parameters.filter(({ arity }) => arity === 0);
    const body = w.body((inner) =>
      boundExplainerCode(inner, bindingsOf(values, definition.body), definition.body),
    );
    declarations.push(`function ${name}(${parameters.join(', ')}) {`, ...body, '}');
  }
  return `${name}(${argumentsCode(w, definition, operands).join(', ')})`;
}

/** A bound name that is shown with a conjunct, and the formula for its value. */
export type Binding = readonly [name: string, value: Formula];

function bindingsOf(locals: readonly Local[], { span }: Formula): readonly Binding[] {
  return locals.map((local) => [local.name, localUse(local, span)]);
}

/** Like {@link explainerCode}, with additional bindings to show. */
export function boundExplainerCode(w: CodeWriter, bindings: readonly Binding[], body: Formula): string {
  const names = bindings.map(([name, value]) => arrayCode([JSON.stringify(name), w.thunk(value)]));
  return w.function(['context'], (inner) =>
    inner.call('explainWithBindings', 'context', arrayCode(names), explainerCode(inner, body)),
  );
}

/** The code of an explainer for an action's guards, which runs with placeholders for the next state. */
function guardsCode(w: CodeWriter, action: Formula): string {
  const next = arrayCode(w.state('p'));
  return w.function(['context'], (inner) => {
    inner.push(`const after = ${next};`, `${next} = N;`);
    inner.block('try', () =>
      inner.push(`return ${inner.call('explain', explainerCode(inner, action), 'context')};`),
    );
    inner.block('finally', () => inner.push(`${next} = after;`));
    return undefined;
  });
}

/** The comparison operators. The operands of a false comparison are reported. */
const comparisons: ReadonlySet<string> = new Set([
  '=',
  '#',
  '<',
  '>',
  '<=',
  '>=',
  '\\in',
  '\\notin',
  '\\subseteq',
]);

/** The operands of a comparison, or `UNCHANGED x` and `UNCHANGED y` for `UNCHANGED <<x, y>>`. */
function detailsOf({ lowering }: CodeWriter, formula: Formula): readonly Formula[] {
  if (formula.op === 'builtin' && comparisons.has(formula.name)) return formula.arguments;
  if (formula.op !== 'unchanged') return [];
  return componentsOf(formula.of, lowering).map((of) => ({ op: 'unchanged', of, span: of.span }));
}
