// What the functions of `synod/tla` and of JavaScript mean. This table is trusted: the functions' unit tests and the
// comparison in a model check it.
import { higherOrder, operatorPositions, recursiveFunction } from '../formula/recursion.js';
import { applied, updated } from '../formula/selection.js';
import { forms, isOnly, type Shape, setOf } from '../formula/shape.js';
import {
  bare,
  bind,
  literal,
  literalOf,
  type Origin,
  operands,
  record,
  refuse,
  type Term,
  term,
} from '../formula/term.js';
import { isSequence, relyOn, toDomain, toEach } from './convert.js';
import { selection } from './members.js';
import { observer } from './observer.js';
import {
  builtIn,
  call,
  expectKind,
  type FunctionValue,
  itemsOf,
  object,
  opaque,
  storable,
  toTerm,
  toText,
  type Value,
  variadic,
} from './value.js';

/** The operators that can fail although their operands have the right types. */
const partialOperators = new Set('apply Head Tail SubSeq CHOOSE \\div % ^ Assert'.split(' '));

function evaluated(result: Term, at: Origin): Term {
  if (result.at === at && partialOperators.has(result.op)) observer().partial(result);
  return result;
}

function ofTerms(arity: number, meaning: (at: Origin, ...args: readonly Term[]) => Value): FunctionValue {
  return builtIn(arity, (at, ...args) => meaning(at, ...args.map((arg) => toTerm(arg, at))));
}

/** @param table the functions that are one operator each, as `name=operator`, or by the name of both */
function operators(arity: number, table: string): Readonly<Record<string, Value>> {
  const entries = table.split(' ').map((entry) => {
    const [name = '', op = name] = entry.split(/=(.+)/);
    return [
      name,
      arity === 0
        ? term(op, [], undefined)
        : ofTerms(arity, (at, ...args) => evaluated(term(op, args, at), at)),
    ];
  });
  return Object.fromEntries(entries);
}

const inForm = (bits: number, shape: Shape): Shape => ({ ...shape, forms: bits });

const binder = (op: string, domain: typeof toTerm = toTerm): FunctionValue =>
  builtIn(2, (at, set, f) => evaluated(selection(op, domain(set, at), f, at), at));

const functionOn = (bits: number): FunctionValue =>
  builtIn(2, (at, set, f) => {
    const t = selection('function', toTerm(set, at), f, at);
    const { op, args } = bare(operands(t)[0]);
    if (bits === forms.array && op === '..' && literalOf(args[0] as Term) !== 1)
      observer().caveat({
        text: 'sequenceOn fails unless its set starts at 1; write functionOn',
        at,
        isWrong: literalOf(args[0] as Term) !== undefined,
      });
    return { ...t, shape: inForm(bits, t.shape) };
  });

function functionSet(bits: number, domain: Term, range: Term, at: Origin): Term {
  const t = term('functionSet', [domain, range], at);
  return { ...t, shape: setOf(inForm(bits, t.shape.element)) };
}

function withOperator(op: string, arity: number): FunctionValue {
  const position = operatorPositions.get(op) as number;
  return builtIn(arity, (at, ...args) => {
    const others = args.toSpliced(position, 1).map((arg) => toTerm(arg, at));
    return higherOrder(op, (xs) => toTerm(call(args[position], xs, at), at), others, at);
  });
}

/** The cache of `lazy` has no key, and that of `once` only the first argument. */
const cached = (arity: number): FunctionValue =>
  builtIn(1, (at, value) => {
    const f = expectKind('function', value, at);
    return { ...f, call: (args, site) => storable(f.call(args.slice(0, arity), site), site) };
  });

export function isFunctionOn(f: Term, domain: Term, isInRange: Value, at: Origin): Term {
  const values = bind('\\A', domain, (x) => toTerm(call(isInRange, [term('apply', [f, x], at)], at), at), at);
  return term('/\\', [term('hasDomain', [f, domain], at), values], at);
}

const ordered: Readonly<Record<string, Value>> = {
  ...operators(1, 'SetToSeq ToString'),
  CHOOSE: binder('CHOOSE'),
  FoldSet: withOperator('FoldSet', 3),
  FoldFunctionOnSet: withOperator('FoldFunctionOnSet', 4),
};

const tlcOrder = builtIn(1, (at, list) => {
  const names = itemsOf(list, at).map((name) => toText(name, at));
  const checked = (f: Value): Value =>
    variadic((site, ...args) => {
      const result = toTerm(call(f, args, site), site);
      // Integers have their own order.
      const over = result.op === 'CHOOSE' ? result.args[0] : result.args.at(-1);
      if (
        !isOnly(over?.shape.forms === forms.set ? over.shape.element : (over ?? result).shape, forms.integer)
      )
        observer().ordered(names, at);
      return result;
    });
  return object(Object.entries(ordered).map(([name, f]) => [name, checked(f)]));
});

export const setClass: Value = opaque('the class TlaSet');

const singleton = (x: Term): Term => term('set', [x], x.at);

export const tlaLibrary: Readonly<Record<string, Value>> = {
  ...operators(0, 'Nat Int STRING BOOLEAN'),
  ...operators(1, 'SUBSET IsFiniteSet Seq Permutations DOMAIN IsABag Len Head Tail'),
  ...operators(
    2,
    'equal== isSubset=\\subseteq union=\\cup intersection=\\cap difference=\\ interval=.. kSubset',
  ),
  ...operators(2, 'div=\\div mod=% power=^ merge=@@ Append concat=\\o'),
  ...operators(3, 'SubSeq'),
  at: ofTerms(2, (at, f, x) => evaluated(applied(f, x, at), at)),
  except: ofTerms(3, (at, f, x, value) => updated(f, x, value, at)),
  exists: binder('\\E', toDomain),
  forAll: binder('\\A', toDomain),
  filter: binder('filter'),
  map: binder('map'),
  functionOn: functionOn(forms.function),
  sequenceOn: functionOn(forms.array),
  functions: ofTerms(2, (at, domain, range) => functionSet(forms.function, domain, range, at)),
  sequences: ofTerms(2, (at, domain, range) => functionSet(forms.array, domain, range, at)),
  recursive: builtIn(2, (at, set, f) =>
    recursiveFunction(toTerm(set, at), (...args) => toTerm(call(f, args, at), at), at),
  ),
  mapping: builtIn(1, (at, pairs) => {
    const maplets = expectKind('array', pairs, at).items.map((pair) => term(':>', itemsOf(pair, at), at));
    return maplets.length === 1 ? (maplets[0] as Term) : term('@@', maplets, at);
  }),
  records: builtIn(1, (at, sets) =>
    record(
      Array.from(expectKind('object', sets, at).fields, ([name, set]) => [name, toTerm(set, at)]),
      at,
      'recordSet',
    ),
  ),
  tuples: variadic((at, ...sets) =>
    term(
      'product',
      sets.map((set) => toTerm(set, at)),
      at,
    ),
  ),
  set: builtIn(1, (at, items) => {
    if (items.kind === 'term' && !isSequence(items))
      relyOn(items, [forms.set, ~forms.set], 'set of what may be no set; write map(DOMAIN(f), …)', at);
    return toDomain(items, at);
  }),
  strings: variadic((at, ...items) => toDomain({ kind: 'array', items, at }, at)),
  UNION: builtIn(1, (at, sets) => term('UNION', [toDomain(sets, at)], at)),
  including: ofTerms(2, (at, set, x) => term('\\cup', [set, singleton(x)], at)),
  excluding: ofTerms(2, (at, set, x) => term('\\', [set, singleton(x)], at)),
  implies: builtIn(2, (at, p, q) => term('=>', [toTerm(p, at), toTerm(call(q, [], at), at)], at)),
  range: ofTerms(2, (at, ...bounds) => ({ kind: 'elements', set: term('..', bounds, at), isArray: false })),
  product: builtIn(1, (at, sets) => ({
    kind: 'elements',
    set: expectKind('repeated', sets, at).product,
    isArray: false,
  })),
  isFunctionOn: builtIn(3, (at, f, domain, test) =>
    isFunctionOn(toTerm(f, at), toTerm(domain, at), test, at),
  ),
  SelectSeq: withOperator('SelectSeq', 2),
  SortSeq: withOperator('SortSeq', 2),
  ENABLED: builtIn(1, (at, states) => toEach(states, at)(() => literal(true, at))),
  Assert: builtIn(2, (at, holds) => evaluated(term('Assert', [toTerm(holds, at)], at), at)),
  fail: builtIn(1, (at) => term('fail', [], at)),
  modelValue: builtIn(1, (at, name) => term('model', [], at, toText(name, at))),
  lazy: cached(0),
  once: cached(1),
  tlcOrder,
  TlaSet: setClass,
};

const arrayFrom = variadic((at, ...args) => {
  const [items, f] = [args.at(0), args.at(1)];
  if (items?.kind !== 'elements' && !(items?.kind === 'term' && items.shape.forms & forms.set))
    return refuse('this use of Array.from; write map or sequenceOn', at);
  const set = toDomain(items, at);
  const mayRepeat = f !== undefined || (items.kind === 'elements' && items.mayRepeat === true);
  if (f?.kind !== 'function' || f.arity !== 0 || set.op !== '..' || literalOf(operands(set)[0]) !== 1)
    return {
      kind: 'elements',
      set: f === undefined ? set : selection('map', set, f, at),
      isArray: true,
      mayRepeat,
    };
  // `Array.from(range(1, n), () => set)`
  return { kind: 'repeated', product: functionSet(forms.array, set, toTerm(call(f, [], at), at), at) };
});

const extremum = (op: string): FunctionValue =>
  ofTerms(2, (at, a, b) => term('if', [term(op, [a, b], at), a, b], at));

const floor = builtIn(1, (at, quotient) => evaluated(expectKind('quotient', quotient, at).floor, at));

export const globals: ReadonlyMap<string, Value> = new Map([
  ['Array', object([['from', arrayFrom]])],
  ['Math', object(Object.entries({ max: extremum('>='), min: extremum('<='), floor }))],
]);
