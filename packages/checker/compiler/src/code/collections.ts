import type { Formula, FormulaBound } from '../formula/formula.js';
import { builtin, constant, singly } from '../formula/formula.js';
import { partsOf } from '../steps/step-plan.js';
import { bind } from './definition-code.js';
import { type Ask, listOf, storedOf, valueOf, type Writer } from './writer.js';

export function elementsText(w: Writer, set: Formula): string {
  return w.run('elementsOf', w.value(set), set.span);
}

/** The text of the set for each of these. */
export function setsText(w: Writer, bounds: readonly FormulaBound[], ask: Ask): readonly string[] {
  return bounds.flatMap(({ set, locals, tuple }) => {
    const text = w.named(ask(w, set), 's');
    return tuple ? [text] : locals.map(() => text);
  });
}

function bindElement(w: Writer, { locals, tuple, span }: FormulaBound, element: string): void {
  const items = tuple && w.named(w.run('elementsOfTuple', element, String(locals.length), span));
  for (const [index, local] of locals.entries())
    w.push(`const ${bind(w, local)} = ${items === false ? element : `${items}[${index}]`};`);
}

/**
 * Writes nested loops over the elements that bounds range over, as TLC goes through them: the sets are evaluated first, and the
 * first name varies fastest.
 *
 * @param write is given the innermost element, and what `break` can leave all loops by
 */
export function writeLoops(
  w: Writer,
  bounds: readonly FormulaBound[],
  write: (element: string, label: string) => void,
): void {
  const lists = setsText(w, bounds, elementsText);
  const label = w.fresh('loop');
  let element = '';
  w.push(`${label}: {`);
  for (const [position, bound] of [...singly(bounds).entries()].toReversed()) {
    const [list, index] = [lists[position], w.fresh('i')];
    w.push(`for (let ${index} = 0; ${index} < ${list}.length; ${index}++) {`);
    element = `${list}[${index}]`;
    bindElement(w, bound, element);
  }
  write(element, label);
  w.push(...lists.map(() => '}'), '}');
}

/** A function of an element for each name, or tuple of names, that is bound; or of a tuple of these. */
export function withElements(
  w: Writer,
  bounds: readonly FormulaBound[],
  write: (inner: Writer) => string,
  isTuple: boolean = false,
): string {
  const own = singly(bounds);
  const elements = own.map((_, index) => (isTuple ? `tuple.items[${index}]` : w.fresh('element')));
  return w.function(isTuple ? ['tuple'] : elements, (inner) => {
    for (const [index, bound] of own.entries()) bindElement(inner, bound, elements[index] as string);
    return write(inner);
  });
}

export function writeQuantifier(w: Writer, { op, bounds, body }: Formula<'forall' | 'exists'>): string {
  const isAll = op === 'forall';
  const result = w.fresh('b');
  w.push(`let ${result} = ${isAll};`);
  writeLoops(w, bounds, (_, label) =>
    w.push(`if (${isAll ? '!' : ''}${w.truth(body)}) {`, `${result} = ${!isAll};`, `break ${label};`, '}'),
  );
  return result;
}

/** `CHOOSE x \in S : P` */
export function writeChoose(w: Writer, { bound, body, span }: Formula<'choose'>): string {
  const result = w.fresh('chosen');
  w.push(`let ${result};`);
  writeLoops(w, [bound], (element, label) =>
    w.push(`if (${w.truth(body)}) {`, `${result} = ${element};`, `break ${label};`, '}'),
  );
  const failure = w.run('fail', span, `'no element satisfies what CHOOSE asks for'`);
  w.push(`if (${result} === undefined) ${failure};`);
  return result;
}

/** `{a, b}`, `<<a, b>>`, `A \X B` */
export function writeListing(
  w: Writer,
  { op, elements, span }: Formula<'set' | 'tuple' | 'product'>,
): string {
  if (op === 'set' && elements.some((element) => element.op === 'builtin' && endless.has(element.name)))
    return w.value(builtin('unsupported', [constant('a set that contains an infinite set', span)], span));
  const texts = listOf(elements.map((element) => (op === 'product' ? w.value(element) : w.stored(element))));
  if (op === 'product') return w.run('productOf', texts, span);
  if (op === 'tuple') return w.run('tupleOf', texts);
  return elements.length < 2 ? w.run('sortedSet', texts) : w.run('setOf', texts, span);
}

/** `{x \in S : P}` */
export function writeFilter(w: Writer, { bound, body, span }: Formula<'filter'>): string {
  const test = withElements(w, [bound], (inner) => inner.truth(body));
  return w.run('filterOf', w.value(bound.set), test, span);
}

/** A list of what `{a, b}` and `{e : x \in S}` are made of: unless they are stored, large sets stay as they are. */
export function writeParts(
  w: Writer,
  formula: Formula<'set' | 'tuple' | 'product' | 'map'>,
  ask: Ask = valueOf,
): string {
  if (formula.op !== 'map') return listOf(formula.elements.map((each) => ask(w, each)));
  const list = w.fresh('list');
  w.push(`const ${list} = [];`);
  writeLoops(w, formula.bounds, () => w.push(`${list}.push(${ask(w, formula.body)});`));
  return list;
}

const selves = new WeakSet<object>();

/** `[x \in S |-> e]`. What applies itself, or has no end, is evaluated where it is applied. */
export function writeFunction(w: Writer, formula: Formula<'function'>): string {
  const { bounds, self, span, body } = formula;
  const sets = setsText(w, bounds, valueOf);
  const isTuple = sets.length > 1;
  const domain = isTuple ? w.run('productOf', listOf(sets), span) : (sets[0] as string);
  const isLazy =
    self !== undefined ||
    bounds.some(({ set }) => mayBeEndless(set)) ||
    [...w.facts.free(formula)].some((name) => selves.has(name));
  const name = w.fresh(self?.name ?? 'f');
  if (self !== undefined) {
    selves.add(self);
    w.locals.set(self, { text: name, later: false });
  }
  const compute = withElements(w, bounds, (inner) => (isLazy ? valueOf : storedOf)(inner, body), isTuple);
  w.push(`const ${name} = ${w.run(isLazy ? 'lazyFunction' : 'functionFrom', domain, compute, span)};`);
  return name;
}

export const endless: ReadonlySet<string> = new Set(['Nat', 'Int', 'STRING', 'Seq']);

/** Whether a set is written as one that may have no end. */
function mayBeEndless(formula: Formula): boolean {
  if (formula.op === 'filter') return mayBeEndless(formula.bound.set);
  if (formula.op === 'call')
    return (
      formula.arguments.length === 0 && !formula.definition.inner && mayBeEndless(formula.definition.body)
    );
  if (formula.op === 'builtin' && endless.has(formula.name)) return true;
  const isOfSets = ['builtin', 'product', 'functionSet', 'recordSet'].includes(formula.op);
  return isOfSets && partsOf(formula).some(mayBeEndless);
}

/** `f[x]` and `r.name` */
export function writeApply(w: Writer, { function: f, argument, span }: Formula<'apply'>): string {
  const isField = argument.op === 'constant' && typeof argument.value === 'string';
  return w.run(isField ? 'field' : 'apply', w.value(f), w.value(argument), span);
}

/** `[f EXCEPT ![a].b = e]`: outside the domain nothing changes, and the value is not looked at. */
export function writeExcept(w: Writer, formula: Formula<'except'>): string {
  const { span } = formula;
  let current = w.named(w.value(formula.function), 'f');
  for (const { path, old, value } of formula.updates) {
    const result = w.fresh('f');
    w.push(`let ${result};`);
    const update = (f: string, [argument, ...deeper]: readonly Formula[], target: string): void => {
      if (argument === undefined) {
        w.locals.set(old, { text: f, later: false });
        return w.push(`${target} = ${w.value(value)};`);
      }
      const item = w.fresh('f');
      w.push(`const ${item} = ${target} = ${w.run('updatable', f, span)};`);
      const key = w.named(w.value(argument), 'key');
      const position = w.named(w.run('placeIn', item, key, span), 'k');
      w.block(`if (${position} >= 0)`, () => {
        const [before, after] = [w.named(w.run('itemAt', item, position, key, span), 'old'), w.fresh('new')];
        w.push(`let ${after};`);
        update(before, deeper, after);
        w.push(`${target} = ${w.run('withItem', item, position, key, after, span)};`);
      });
    };
    update(current, path, result);
    current = result;
  }
  return current;
}

/** `[a |-> e]` or `[a : S]` */
export function writeRecord(w: Writer, { op, fields, span }: Formula<'record' | 'recordSet'>): string {
  const isSet = op === 'recordSet';
  const mayBeLazy = !isSet && fields.some(({ value }) => mayBeInfiniteFunction(w, value));
  const ask = isSet || mayBeLazy ? valueOf : storedOf;
  const texts = new Map(fields.map(({ name, value }) => [name, ask(w, value)]));
  const names = [...texts.keys()].toSorted(w.order);
  const keys = listOf(names.map((name) => w.constant(name)));
  const items = listOf(names.map((name) => texts.get(name)));
  if (isSet) return w.run('recordSet', keys, items, span);
  if (mayBeLazy) return w.run('recordWithLazyFields', shapeOf(w, keys), items, span);
  return w.run('internFunction', shapeOf(w, keys), items);
}

/** Whether a formula is written as a function over a set that may be infinite, or as a record that contains one. */
function mayBeInfiniteFunction(w: Writer, formula: Formula): boolean {
  if (formula.op === 'function') return formula.bounds.some(({ set }) => mayBeEndless(set));
  if (formula.op === 'record') return formula.fields.some(({ value }) => mayBeInfiniteFunction(w, value));
  if (formula.op === 'except') return mayBeInfiniteFunction(w, formula.function);
  if (formula.op !== 'call' || formula.arguments.length > 0) return false;
  return !w.facts.isRecursive(formula.definition) && mayBeInfiniteFunction(w, formula.definition.body);
}

/** The shape of records with these fields, which is made once. */
function shapeOf(w: Writer, keys: string): string {
  const known = w.known.get(keys) ?? w.fresh('shape');
  if (!w.known.has(keys)) w.top.push(`const ${known} = ${w.run('shapeOn', w.run('sortedSet', keys))};`);
  w.known.set(keys, known);
  return known;
}
