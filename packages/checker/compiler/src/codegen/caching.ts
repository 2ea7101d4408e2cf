import { operations } from '../builtins/table.js';
import { getOrComputeRecursive } from '../cache.js';
import { contains } from '../ir/analysis.js';
import { type Formula, type FormulaBound, type Local, localUse, newLocal } from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';
import { maxKeys } from '../values/result-cache.js';
import type { Body, CodeWriter, Lines } from './writer.js';

// Values are interned, so the result of a pure expression can be looked up by the identities of its operands. The states of a
// model are combinations of comparatively few values, so most lookups hit.

/**
 * Wraps the body of a parameterless function so that it is evaluated only once.
 *
 * @param declarations receives the declaration of the variable that caches the result
 */
export function evaluatedOnce(
  w: CodeWriter,
  declarations: Lines,
  write: (inner: CodeWriter) => string,
): Body {
  const result = w.fresh('result');
  declarations.push(`let ${result};`);
  return (inner) => {
    inner.push(`if (${result} !== undefined) return ${result};`);
    return `${result} = ${write(inner)}`;
  };
}

/**
 * Like {@link evaluatedOnce}, for a constant. All engines loaded from a program share the value through the object `C`
 * in the generated code.
 */
export function constantBody(w: CodeWriter, formula: Formula, write: (inner: CodeWriter) => string): Body {
  const result = w.fresh('result');
  // A constant with side effects is not shared, so that its output (from `Print`, for example) appears in every search.
  // Only an engine that resumes a run takes it over; see `copyConstants`.
  const hasEffects = contains(formula, (part) => w.analysis.hasEffects(part));
  const kind = hasEffects && contains(formula, isUnrepeatable) ? 'once' : 'seeded';
  const key = hasEffects ? `${kind}_${result}` : result;
  w.topLevel.push(`let ${result} = ${hasEffects ? 'C.isResumed && ' : ''}C.${key};`);
  return (inner) => {
    inner.push(`if (${result} !== undefined) return ${result};`);
    return `${result} = C.${key} = ${write(inner)}`;
  };
}

/** A random constant is seeded with its name, so evaluating it again changes nothing. */
function isUnrepeatable(formula: Formula): boolean {
  if (formula.op !== 'builtin' || formula.name.startsWith('Random')) return false;
  return operations.get(formula.name)?.hasEffects === true;
}

/**
 * Declares a cache, and returns the code that looks up a result and the code that stores one.
 *
 * @param operands the JavaScript variables that form the cache key
 */
function declareCache(
  w: CodeWriter,
  operands: readonly string[],
  store: 'set' | 'setUnlessLazy' = 'set',
): { readonly get: string; readonly set: (result: string) => string } {
  const cache = w.fresh('cache');
  const keys = operands.map((operand) => w.call('keyOf', operand)).join(', ');
  w.topLevel.push(`const ${cache} = new ${w.call('ResultCache', String(operands.length))};`);
  return { get: `${cache}.get(${keys})`, set: (result) => `${cache}.${store}(${result}, ${keys})` };
}

/** Wraps the body of a function, so that it is memoized on its parameters. */
export function cachedByParameters(
  parameters: readonly string[],
  write: (inner: CodeWriter) => string,
): Body {
  return (w) => {
    const { get, set } = declareCache(w, parameters);
    w.push(`const cached = ${get};`, 'if (cached !== undefined) return cached;');
    return set(write(w));
  };
}

/** A constant formula needs no cache, because it is evaluated once. */
function isCacheable({ memo, analysis }: CodeWriter, formula: Formula): boolean {
  return memo && !analysis.hasEffects(formula) && !analysis.isConstant(formula);
}

/**
 * Generates code that computes a formula from its operands' values, and caches the result with those values as the key.
 *
 * @param build returns the code of the computation, which must use no variables other than `values`
 */
export function cachedByOperands(
  w: CodeWriter,
  formula: Formula,
  operands: readonly string[],
  build: (values: readonly string[]) => string,
): string {
  if (!isCacheable(w, formula) || operands.length > maxKeys) return build(operands);
  const name = w.fresh(formula.op);
  const parameters = operands.map((_, index) => `v${index}`);
  const body = w.body(cachedByParameters(parameters, () => build(parameters)));
  w.topLevel.push(`function ${name}(${parameters.join(', ')}) {`, ...body, '}');
  return `${name}(${operands.join(', ')})`;
}

/** Generates a call to a runtime function, memoized on its operands. */
export function cachedCall(
  w: CodeWriter,
  formula: Formula,
  name: string,
  operands: readonly string[],
): string {
  return cachedByOperands(w, formula, operands, (values) => w.call(name, ...values, formula.span));
}

type Loop = Formula<'choose' | 'filter' | 'map' | 'function'>;

/**
 * Writes a cached comprehension or CHOOSE. The cache key is the value of the first set that it ranges over, plus the
 * formula's other free variables. That set often has the same value in different states.
 */
export function cachedLoop<Kind extends Loop>(
  w: CodeWriter,
  formula: Kind,
  write: (w: CodeWriter, formula: Kind) => string,
): string {
  if (!isCacheable(w, formula)) return write(w, formula);
  const [first, ...otherBounds] = ('bounds' in formula ? formula.bounds : [formula.bound]) as [
    FormulaBound,
    ...FormulaBound[],
  ];
  const local = newLocal(w.lowering, 'set');
  const set = w.fresh('s');
  w.locals.set(local, { name: set, mayBeThunk: false });
  const bound = { ...first, set: localUse(local, first.set.span) };
  const loop = { ...formula, ...('bounds' in formula ? { bounds: [bound, ...otherBounds] } : { bound }) };
  const operands = operandsOf(w, loop)?.filter((name) => name !== set || !w.analysis.isConstant(first.set));
  if (operands === undefined || operands.length > maxKeys) return write(w, formula);
  const { now, next } = w.analysis.reads(loop);
  const cache = declareCache(w, operands, now.size + next.size === 0 ? 'set' : 'setUnlessLazy');
  const value = w.value(first.set);
  const inner = w.with({});
  const text = write(inner, loop);
  if (inner.out.length === 0) {
    w.push(`let ${set};`);
    return `(${set} = ${value}, ${cache.get} ?? ${cache.set(text)})`;
  }
  w.push(`const ${set} = ${value};`);
  return lookUpOrCompute(w, cache, inner.out, text);
}

function lookUpOrCompute(
  w: CodeWriter,
  cache: ReturnType<typeof declareCache>,
  statements: Lines,
  text: string,
): string {
  const result = w.fresh('t');
  w.push(`let ${result} = ${cache.get};`);
  w.push(`if (${result} === undefined) {`, ...statements, `${result} = ${cache.set(text)};`, '}');
  return result;
}

/**
 * Writes `e` in a test such as `x' = e`. An action property or a fairness condition is tested on every step from a state, and
 * `e` has the same value in all of them, so it is cached if it is expensive. A loop has a cache already.
 */
export function comparedValueCode(w: CodeWriter, left: Formula, formula: Formula): string {
  const isCached =
    left.op === 'prime' &&
    left.of.op === 'variable' &&
    !loops.has(formula.op) &&
    isExpensive(formula) &&
    isCacheable(w, formula) &&
    w.analysis.reads(formula).next.size === 0;
  const operands = isCached ? operandsOf(w, formula) : undefined;
  if (operands === undefined || operands.length > maxKeys) return w.value(formula);
  const inner = w.with({});
  const text = inner.value(formula);
  return lookUpOrCompute(w, declareCache(w, operands, 'setUnlessLazy'), inner.out, text);
}

/** The JavaScript variables that determine a formula's value. Undefined if it depends on anything else. */
export function operandsOf(w: CodeWriter, formula: Formula): readonly string[] | undefined {
  const { now, next } = w.analysis.reads(formula);
  // Within ENABLED, a variable of an instantiated module stands for the expression substituted for it.
  if ([...now, ...next].some((index) => w.emitted.has(`substituted in ${index}`))) return undefined;
  if (next.size > 0 && w.states.next === undefined) return undefined;
  const operands = [
    ...Array.from(now, (index) => `${w.states.now}${index}`),
    ...Array.from(next, (index) => `${w.states.next}${index}`),
  ];
  // The names that a LET definition uses are free in the formula too.
  for (const local of [...w.analysis.free(formula)].filter((name): name is Local => 'arity' in name)) {
    const variable = w.locals.get(local);
    if (variable === undefined || variable.primed !== undefined || local.arity > 0) return undefined;
    operands.push(variable.name);
  }
  return operands;
}

/** Whether evaluating a formula takes long enough for a cache to pay off. */
export function isExpensive(formula: Formula): boolean {
  return costOf(formula) >= minCachedCost;
}

/** A cache lookup that misses costs about as much as this many simple operations. */
const minCachedCost = 12;
const loops: ReadonlySet<string> = new Set('forall exists filter map choose function enabled'.split(' '));
const constructors: ReadonlySet<string> = new Set(
  'set tuple record except product recordSet functionSet'.split(' '),
);
const costs = new WeakMap<Formula, number>();

/**
 * A rough count of the operations needed to evaluate a formula, capped at `minCachedCost`. Loops and recursive calls
 * always count as that maximum.
 */
function costOf(formula: Formula): number {
  const estimate = (): number => {
    if (loops.has(formula.op)) return minCachedCost;
    const parts = [...subformulas(formula), ...(formula.op === 'call' ? [formula.definition.body] : [])];
    const nodeCost = constructors.has(formula.op)
      ? 4
      : formula.op === 'builtin' || formula.op === 'apply'
        ? 1
        : 0;
    return Math.min(
      minCachedCost,
      parts.reduce((sum, part) => sum + costOf(part), nodeCost),
    );
  };
  return getOrComputeRecursive(costs, formula, estimate, minCachedCost);
}
