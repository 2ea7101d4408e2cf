import { selectedExtreme } from '../incremental/extremes.js';
import { isNondeterministic } from '../ir/analysis.js';
import {
  builtin,
  constant,
  type Formula,
  type FormulaBound,
  localUse,
  newLocal,
  splitBounds,
} from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';
import { cachedByOperands } from './caching.js';
import { bindElement, declareLocal } from './definitions.js';
import { candidatesCode, declareLoop, mayBeLarge, type Selection } from './incremental.js';
import { patchCode } from './patches.js';
import { arrayCode, asConcrete, asValue, type CodeWriter, type Render } from './writer.js';

export function elementsCode(w: CodeWriter, set: Formula): string {
  return w.call('elementsOf', w.value(set), set.span);
}

/** One expression for each bound name or tuple pattern: the set that it ranges over. */
export function boundSetsCode(
  w: CodeWriter,
  bounds: readonly FormulaBound[],
  render: Render,
): readonly string[] {
  return bounds.flatMap(({ set, locals, tuple }) => {
    const code = w.temporary(render(w, set), 's');
    return tuple ? [code] : locals.map(() => code);
  });
}

function iterableCode(w: CodeWriter, set: Formula): string {
  return w.call('requireIterable', w.value(set), set.span);
}

/**
 * Writes nested loops over the bounds in TLC's order: the sets are evaluated first, and the first name varies fastest.
 *
 * @param write receives the innermost loop's current element, and a label for breaking out of all the loops
 */
export function writeLoops(
  w: CodeWriter,
  bounds: readonly FormulaBound[],
  write: (element: string, label: string) => void,
  select?: () => Selection | undefined,
): void {
  const selection = w.isIncremental && bounds.some(({ set }) => mayBeLarge(w, set)) ? select?.() : undefined;
  const sources = boundSetsCode(w, bounds, selection === undefined ? elementsCode : iterableCode);
  const patterns = splitBounds(bounds);
  const label = w.fresh('loop');
  let element = '';
  w.push(`${label}: {`);
  for (const [position, bound] of [...patterns.entries()].toReversed()) {
    const [source, index] = [sources[position] as string, w.fresh('i')];
    const list =
      selection === undefined
        ? source
        : w.temporary(candidatesCode(w, patterns.slice(0, position + 1), source, selection), 's');
    w.push(`for (let ${index} = 0; ${index} < ${list}.length; ${index}++) {`);
    element = `${list}[${index}]`;
    bindElement(w, bound, element);
  }
  write(element, label);
  w.push(...sources.map(() => '}'), '}');
}

/** Like {@link writeLoops}, but `choices` is evaluated each time that a loop starts. */
export function writeChoiceLoop(
  w: CodeWriter,
  choices: Render,
  bound: FormulaBound,
  write: () => void,
): void {
  const patterns = splitBounds([bound]);
  for (const pattern of patterns.toReversed()) {
    const list = w.temporary(choices(w, bound.set), 's');
    const index = w.fresh('i');
    w.push(`for (let ${index} = 0; ${index} < ${list}.length; ${index}++) {`);
    bindElement(w, pattern, `${list}[${index}]`);
  }
  write();
  w.push(...patterns.map(() => '}'));
}

/** A loop of Init, which `loops` (an `InitLoops`) streams. */
export function writeInitLoop(w: CodeWriter, loops: string, bound: FormulaBound, write: () => void): void {
  const loop = w.temporary(`${loops}.open(${w.value(bound.set)}, ${w.span(bound.set.span)})`, 'loop');
  w.block(`while (${loops}.advance(${loop}))`, () => {
    bindElement(w, bound, `${loop}.element`);
    write();
  });
}

/**
 * The code of a function with one parameter for each bound name or tuple pattern. With `isTuple`, the function takes
 * its arguments as a single tuple.
 */
export function elementFunction(
  w: CodeWriter,
  bounds: readonly FormulaBound[],
  write: (inner: CodeWriter) => string,
  isTuple: boolean = false,
): string {
  const patterns = splitBounds(bounds);
  const elements = patterns.map((_, index) => (isTuple ? `tuple.items[${index}]` : w.fresh('element')));
  return w.function(isTuple ? ['tuple'] : elements, (inner) => {
    for (const [index, bound] of patterns.entries()) bindElement(inner, bound, elements[index] as string);
    return write(inner);
  });
}

export function writeQuantifier(
  w: CodeWriter,
  { op, bounds, body, span }: Formula<'forall' | 'exists'>,
): string {
  const isForAll = op === 'forall';
  const result = w.fresh('b');
  w.push(`let ${result} = ${isForAll};`);
  writeLoops(
    w,
    bounds,
    (_, label) =>
      w.push(
        `if (${isForAll ? '!' : ''}${w.boolean(body)}) {`,
        `${result} = ${!isForAll};`,
        `break ${label};`,
        '}',
      ),
    () => ({ test: isForAll ? builtin('~', [body], span) : body, stopsAtFirst: true, span }),
  );
  return result;
}

/** `CHOOSE x \in S : P` */
export function writeChoose(w: CodeWriter, { bound, body, span }: Formula<'choose'>): string {
  const result = w.fresh('chosen');
  const scan = (): void =>
    writeLoops(
      w,
      [bound],
      (element, label) =>
        w.push(`if (${w.boolean(body)}) {`, `${result} = ${element};`, `break ${label};`, '}'),
      () => ({ test: body, stopsAtFirst: true, span }),
    );
  const isPure = (part: Formula): boolean => !w.analysis.hasEffects(part) && !isNondeterministic(part);
  const maySkip = w.memo && body.op === 'forall' && isPure(bound.set) && isPure(body);
  const extreme = maySkip ? selectedExtreme(bound, body, w.lowering) : undefined;
  w.push(`let ${result};`);
  if (extreme === undefined) scan();
  else {
    const set = w.temporary(w.value(bound.set), 's');
    w.push(`${result} = ${w.call('extremeOf', set, String(extreme.isLargest))};`);
    w.block(`if (${result} !== undefined)`, () =>
      w.push(`if (${set} !== ${w.temporary(w.value(extreme.set), 's')}) ${result} = undefined;`),
    );
    w.block(`if (${result} === undefined)`, scan);
  }
  const failure = w.call(
    'fail',
    span,
    JSON.stringify(
      'no element satisfies the CHOOSE predicate: test with `\\E` first, in an IF (an action evaluates both sides of `\\/`)',
    ),
  );
  w.push(`if (${result} === undefined) ${failure};`);
  return result;
}

/** `{a, b}`, `<<a, b>>`, `A \X B` */
export function writeEnumeration(w: CodeWriter, formula: Formula<'set' | 'tuple' | 'product'>): string {
  const { op, elements, span } = formula;
  if (op === 'set' && elements.some((element) => element.op === 'builtin' && infiniteSets.has(element.name)))
    return w.value(builtin('unsupportedSet', [constant('a set that contains an infinite set', span)], span));
  if (op === 'product') {
    const factors = elements.map((element) => w.value(element));
    return cachedByOperands(w, formula, factors, (sets) => w.call('productOf', arrayCode(sets), span));
  }
  const items = elements.map((element) => w.concrete(element));
  const codes = arrayCode(items);
  if (op === 'tuple') return items.length === 2 ? w.call('pairOf', ...items) : w.call('tupleOf', codes);
  return elements.length < 2 ? w.call('sortedSet', codes) : w.call('setOf', codes, span);
}

/** `{x \in S : P}` */
export function writeFilter(w: CodeWriter, { bound, body, span }: Formula<'filter'>): string {
  const test = elementFunction(w, [bound], (inner) => inner.boolean(body));
  const call = declareLoop(w, 'filter', bound, body, span);
  if (call !== undefined) {
    const [set, holds] = [w.fresh('s'), w.fresh('holds')];
    // Statements would be evaluated ahead of the operands to the left, and so could change which error comes first.
    const filtered = `${call('filter', set, holds)} ?? ${w.call('filterOf', set, holds, span)}`;
    return `((${set}, ${holds}) => ${filtered})(${w.value(bound.set)}, ${test})`;
  }
  return w.call('filterOf', w.value(bound.set), seededIfRandom(w, body, test), span);
}

/** A filter or a function may be evaluated lazily, so its random values are seeded by its argument, to make them independent of evaluation order. */
function seededIfRandom(w: CodeWriter, body: Formula, code: string): string {
  return w.analysis.hasEffects(body) && isNondeterministic(body) ? w.call('seededByArgument', code) : code;
}

/** `{e : x \in S}` */
export function writeMap(w: CodeWriter, formula: Formula<'map'>): string {
  const { body, span } = formula;
  const scan = (bounds: readonly FormulaBound[]): string =>
    w.call('setOf', writeElementArray(w, { ...formula, bounds }, asConcrete), span);
  const [bound, second] = splitBounds(formula.bounds) as [FormulaBound, FormulaBound?];
  const call = second === undefined ? declareLoop(w, 'map', bound, body, span) : undefined;
  if (call === undefined) return w.temporary(scan(formula.bounds));
  const local = newLocal(w.lowering, 'set');
  const [set, result] = [declareLocal(w, local), w.fresh('t')];
  w.push(`const ${set} = ${w.value(bound.set)};`, `let ${result} = ${call('result', set)};`);
  w.block(`if (${result} === undefined)`, () =>
    w.push(`${result} = ${scan([{ ...bound, set: localUse(local, bound.set.span) }])};`),
  );
  return result;
}

/** An array of the elements of `{a, b}` or `{e : x \in S}`. By default, lazy sets among them are not enumerated. */
export function writeElementArray(
  w: CodeWriter,
  formula: Formula<'set' | 'tuple' | 'product' | 'map'>,
  render: Render = asValue,
): string {
  if (formula.op !== 'map') return arrayCode(formula.elements.map((element) => render(w, element)));
  const list = w.fresh('list');
  w.push(`const ${list} = [];`);
  // The list must not outgrow memory before the budget is spent.
  const charge = w.isMetered ? ['spend(150);'] : [];
  writeLoops(w, formula.bounds, () => w.push(...charge, `${list}.push(${render(w, formula.body)});`));
  return list;
}

const recursiveFunctions = new WeakSet<object>();

/** A function is evaluated lazily if it is recursive, uses a recursive one, or has a domain that may be infinite. */
export function isLazyFunction(w: CodeWriter, formula: Formula<'function'>): boolean {
  return (
    formula.self !== undefined ||
    formula.bounds.some(({ set }) => mayBeInfinite(set)) ||
    [...w.analysis.free(formula)].some((name) => recursiveFunctions.has(name))
  );
}

/** `[x \in S |-> e]` */
export function writeFunction(w: CodeWriter, formula: Formula<'function'>): string {
  const { bounds, self, span, body } = formula;
  const sets = boundSetsCode(w, bounds, asValue);
  const isTuple = sets.length > 1;
  const domain = isTuple ? w.call('productOf', arrayCode(sets), span) : (sets[0] as string);
  const isLazy = isLazyFunction(w, formula);
  const name = w.fresh(self?.name ?? 'f');
  if (self !== undefined) {
    recursiveFunctions.add(self);
    w.locals.set(self, { name, mayBeThunk: false });
  }
  const compute = elementFunction(
    w,
    bounds,
    (inner) => (isLazy ? asValue : asConcrete)(inner, body),
    isTuple,
  );
  const patch = isLazy ? undefined : patchCode(w, formula);
  if (patch !== undefined) {
    const shared = w.temporary(compute, 'compute');
    const patched = w.call('patchedFunction', domain, shared, patch, span);
    return w.temporary(`${patched} ?? ${w.call('functionFrom', domain, shared, span)}`, 'f');
  }
  const seeded = seededIfRandom(w, body, compute);
  w.push(`const ${name} = ${w.call(isLazy ? 'lazyFunction' : 'functionFrom', domain, seeded, span)};`);
  return name;
}

export const infiniteSets: ReadonlySet<string> = new Set(['Nat', 'Int', 'STRING', 'Seq']);

/** Whether a set may be infinite, judging by its syntax. */
function mayBeInfinite(formula: Formula): boolean {
  if (formula.op === 'filter') return mayBeInfinite(formula.bound.set);
  if (formula.op === 'call')
    return (
      formula.arguments.length === 0 && !formula.definition.inner && mayBeInfinite(formula.definition.body)
    );
  if (formula.op === 'builtin' && infiniteSets.has(formula.name)) return true;
  const isSetConstructor = ['builtin', 'product', 'functionSet', 'recordSet'].includes(formula.op);
  return isSetConstructor && subformulas(formula).some(mayBeInfinite);
}

/** `f[x]` and `r.name` */
export function writeApply(w: CodeWriter, { function: f, argument, span }: Formula<'apply'>): string {
  const isField = argument.op === 'constant' && typeof argument.value === 'string';
  return w.call(isField ? 'field' : 'apply', w.value(f), w.value(argument), span);
}

/** `[f EXCEPT ![a].b = e]`. Outside the domain the function is unchanged, and `e` is not evaluated. */
export function writeExcept(w: CodeWriter, formula: Formula<'except'>): string {
  const { span } = formula;
  let current = w.temporary(w.value(formula.function), 'f');
  for (const { path, old, value } of formula.updates) {
    const result = w.fresh('f');
    w.push(`let ${result};`);
    const update = (f: string, [argument, ...restOfPath]: readonly Formula[], target: string): void => {
      if (argument === undefined) {
        w.locals.set(old, { name: f, mayBeThunk: false });
        return w.push(`${target} = ${w.value(value)};`);
      }
      const item = w.fresh('f');
      w.push(`const ${item} = ${target} = ${w.call('updatable', f, span)};`);
      const key = w.temporary(w.value(argument), 'key');
      const position = w.temporary(w.call('indexForUpdate', item, key, span), 'k');
      w.block(`if (${position} >= 0)`, () => {
        const [before, after] = [
          w.temporary(w.call('itemAt', item, position, key, span), 'old'),
          w.fresh('new'),
        ];
        w.push(`let ${after};`);
        update(before, restOfPath, after);
        w.push(`${target} = ${w.call('withItem', item, position, key, after, span)};`);
      });
    };
    update(current, path, result);
    current = result;
  }
  return current;
}

/** `[a |-> e]` or `[a : S]` */
export function writeRecord(w: CodeWriter, formula: Formula<'record' | 'recordSet'>): string {
  const { op, fields, span } = formula;
  const isSet = op === 'recordSet';
  const mayBeLazy = !isSet && fields.some(({ value }) => mayBeInfiniteFunction(w, value));
  const render = isSet || mayBeLazy ? asValue : asConcrete;
  const codes = new Map(fields.map(({ name, value }) => [name, render(w, value)]));
  const names = [...codes.keys()].toSorted(w.order);
  const keys = arrayCode(names.map((name) => w.constant(name)));
  const items = names.map((name) => codes.get(name) as string);
  if (isSet)
    return cachedByOperands(w, formula, items, (sets) => w.call('recordSet', keys, arrayCode(sets), span));
  if (mayBeLazy) return w.call('recordWithLazyFields', shapeCode(w, keys), arrayCode(items), span);
  return w.call('internFunction', shapeCode(w, keys), arrayCode(items));
}

/** Whether a formula is syntactically a function over a set that may be infinite, or a record that contains one. */
function mayBeInfiniteFunction(w: CodeWriter, formula: Formula): boolean {
  if (formula.op === 'function') return formula.bounds.some(({ set }) => mayBeInfinite(set));
  if (formula.op === 'record') return formula.fields.some(({ value }) => mayBeInfiniteFunction(w, value));
  if (formula.op === 'except') return mayBeInfiniteFunction(w, formula.function);
  if (formula.op !== 'call' || formula.arguments.length > 0) return false;
  return !w.analysis.isRecursive(formula.definition) && mayBeInfiniteFunction(w, formula.definition.body);
}

/**
 * The code of the shape (the indexed domain) of records with the field names `keys`. Each shape is created once per
 * program.
 */
function shapeCode(w: CodeWriter, keys: string): string {
  const shape = w.emitted.get(keys) ?? w.fresh('shape');
  if (!w.emitted.has(keys))
    w.topLevel.push(`const ${shape} = ${w.call('shapeOn', w.call('sortedSet', keys))};`);
  w.emitted.set(keys, shape);
  return shape;
}
