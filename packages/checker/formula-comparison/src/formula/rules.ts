// The rules of the normal form. Each is an equivalence of TLA+ wherever both sides have a value, and none discards an
// operand, so that code cannot hide in a part that is never compared. Each takes a term whose operands are normal.
import { isSameNormalForm } from './key.js';
import { forms, isOnly, mayBe, unknown } from './shape.js';
import {
  anything,
  bind,
  instantiate,
  literal,
  literalOf,
  mentions,
  operands,
  type Term,
  term,
  variableOf,
} from './term.js';

type Rule = (t: Term) => Term | undefined;

const not = (p: Term): Term => term('~', [p], p.at);
const numberOf = (t: Term): number | undefined =>
  typeof literalOf(t) === 'number' ? Number(literalOf(t)) : undefined;
const isEmpty = (t: Term, op: string): boolean => t.op === op && t.args.length === 0;

/** The rules that keep the structure of the text. */
export const simplify: Rule = (t) => {
  const [a, b] = operands(t);
  const make = (op: string, ...args: readonly Term[]): Term => term(op, args, t.at);
  switch (t.op) {
    case '=>':
      return make('\\/', not(a), b);
    case '#':
      return not(make('=', a, b));
    case '\\notin':
      return not(make('\\in', a, b));
    case '>':
      return make('<', b, a);
    case '>=':
      return make('<=', b, a);
    case '<':
    case '<=':
      return inequality(t);
    case '=':
      return equation(a, b, t) ?? equation(b, a, t);
    case '-':
      return numberOf(a) === 0 && numberOf(b) !== undefined ? literal(0 - Number(b.name), t.at) : undefined;
    case '..':
      return numberOf(a) === 1 && b.op === 'Len' ? make('DOMAIN', ...b.args) : undefined;
    case '\\subseteq':
      return bind('\\A', a, (x) => make('\\in', x, b), t.at);
    case 'Head':
      return make('apply', a, literal(1, t.at));
    case 'Tail':
      return make('SubSeq', a, literal(2, t.at), make('Len', a));
    case 'Append':
      return make('\\o', a, make('tuple', b));
    case 'UNION':
      return a.op === 'set' ? make('\\cup', ...a.args) : undefined;
    case '+':
    case '*':
    case '@@':
    case '\\o':
      return flattened(t);
    case 'truth':
      return isOnly(a.shape, forms.boolean) ? a : undefined;
    case '~':
      return negation(a);
    case 'if':
      return conditional(t);
    case '/\\':
    case '\\/':
      return junction(t);
    case '\\A':
    case '\\E':
      return quantifier(t);
    case '\\in':
      return membership(a, b, b.args.length > 0 ? b.at : t.at);
    default:
      return undefined;
  }
};

/** `q \o <<a, b>>` is `q \o <<a>> \o <<b>>`. */
function flattened({ op, args, at }: Term): Term | undefined {
  const parts = args.flatMap((part) => {
    if (op === '\\o' && part.op === 'tuple' && part.args.length > 1)
      return part.args.map((item) => term('tuple', [item], part.at));
    return part.op === op ? part.args : [part];
  });
  return parts.length > args.length ? term(op, parts, at) : undefined;
}

// JavaScript gives a model value a `size` that is neither 0 nor more.
const isCount = (n: Term): boolean =>
  n.op === 'Len' || (n.op === 'Cardinality' && isOnly(operands(n)[0].shape, forms.set));

function inequality(t: Term): Term | undefined {
  const [a, b] = operands(t);
  const [low, high] = [numberOf(a), numberOf(b)];
  if (low !== undefined && high !== undefined) return literal(t.op === '<' ? low < high : low <= high, t.at);
  if (t.op === '<') {
    if (low !== undefined) return term('<=', [literal(low + 1, a.at), b], t.at);
    return high === undefined ? undefined : term('<=', [a, literal(high - 1, b.at)], t.at);
  }
  if (low === 1 && isCount(b)) return not(term('=', [b, literal(0, t.at)], t.at));
  return high === 0 && isCount(a) ? term('=', [a, b], t.at) : undefined;
}

function equation(a: Term, b: Term, { at }: Term): Term | undefined {
  if (
    numberOf(b) === 0 &&
    (a.op === 'Cardinality' || (a.op === 'Len' && !mayBe(operands(a)[0].shape, forms.string)))
  )
    return term('=', [...a.args, term(a.op === 'Len' ? 'tuple' : 'set', [], at)], at);
  if (typeof literalOf(b) === 'boolean' && isOnly(a.shape, forms.boolean))
    return literalOf(b) === true ? a : not(a);
  if (a.op !== 'tuple' || b.op !== 'tuple' || a.args.length !== b.args.length) return undefined;
  const equations = a.args.map((item, index) => term('=', [item, b.args[index] as Term], at));
  return term('/\\', equations, at);
}

function negation(p: Term): Term | undefined {
  const [a, b] = operands(p);
  switch (p.op) {
    case '~':
      return a;
    case 'literal':
      return literal(p.name === false, p.at);
    case '/\\':
    case '\\/':
      return term(p.op === '/\\' ? '\\/' : '/\\', p.args.map(not), p.at);
    case '\\A':
    case '\\E':
      return { ...p, op: p.op === '\\A' ? '\\E' : '\\A', args: [a, not(b)] };
    case '<':
    case '<=':
      return term(p.op === '<' ? '<=' : '<', [b, a], p.at);
    default:
      return undefined;
  }
}

function conditional(t: Term): Term | undefined {
  const [test, yes, no] = operands(t);
  if (isOnly(t.shape, forms.boolean)) {
    if (literalOf(yes) === false) return term('/\\', [not(test), no], t.at);
    if (literalOf(no) === false) return term('/\\', [test, yes], t.at);
    if (literalOf(yes) === true) return term('\\/', [test, no], t.at);
    if (literalOf(no) === true) return term('\\/', [not(test), yes], t.at);
    return term('\\/', [term('/\\', [test, yes], t.at), term('/\\', [not(test), no], no.at)], t.at);
  }
  const chain = cases(t);
  if (chain !== undefined) return chain;
  // Of a test and its negation, exactly one is negative.
  const [a, b] = operands(test);
  const isNegative = ['~', '<', '\\/', '\\A'].includes(test.op) || (test.op === '<=' && a.op === 'literal');
  if (isNegative) return term('if', [not(test), no, yes], t.at);
  if (test.op !== '<=') return undefined;
  // Where the test has a literal, `a <= 0` may have been written as `a < 1`.
  const isBound = (value: Term): boolean =>
    isSameNormalForm(value, b) || (numberOf(b) !== undefined && numberOf(value) === Number(b.name) + 1);
  if (isBound(yes) && isSameNormalForm(no, a)) return { ...term('max', [yes, no], t.at), shape: t.shape };
  return isSameNormalForm(yes, a) && isBound(no)
    ? { ...term('min', [yes, no], t.at), shape: t.shape }
    : undefined;
}

const isSwitch = (tests: readonly Term[], isPositive: boolean): boolean => {
  const subjects = tests.map((one) => comparisonIn(one, isPositive)?.[0]);
  return subjects.every((x) => x !== undefined && isSameNormalForm(x, subjects[0] as Term));
};

/** A chain of tests `x = literal` has one literal in each test, and these are sorted. */
function cases({ args, at }: Term): Term | undefined {
  const [test, yes, no] = args as [Term, Term, Term];
  if (test.op === '/\\' && isSwitch(test.args, false))
    return test.args.reduce((rest, one) => term('if', [not(one), no, rest], at), yes);
  const [later, second, rest] = operands(no);
  if (no.op !== 'if' || !isSwitch([test, later], true)) return undefined;
  const [ours = '', theirs = ''] = [test, later].map((one) => String(comparisonIn(one, true)?.[1].name));
  return ours > theirs ? term('if', [later, second, term('if', [test, yes, rest], at)], no.at) : undefined;
}

function junction({ op, args, at }: Term): Term | undefined {
  const isAnd = op === '/\\';
  if (args.length <= 1) return args[0] ?? literal(isAnd, at);
  const flat = args.flatMap((p) => (p.op === op ? p.args : [p]));
  const kept = flat.filter((p) => literalOf(p) !== isAnd && !flat.some((q) => isImplied(p, q, isAnd)));
  return kept.length === args.length && flat.length === args.length ? undefined : term(op, kept, at);
}

/** The `x` and the literal of `x = literal`, or of its negation. */
function comparisonIn(p: Term, isPositive: boolean): readonly [Term, Term] | undefined {
  const equality = isPositive ? p : p.op === '~' ? p.args[0] : undefined;
  if (equality?.op !== '=') return undefined;
  const [a, b] = operands(equality);
  return b.op === 'literal' ? [a, b] : a.op === 'literal' ? [b, a] : undefined;
}

/** `x # "a"` says nothing beside `x = "b"`, as in an `else if` or a `switch`. In a disjunction, the dual holds. */
function isImplied(p: Term, sibling: Term, isAnd: boolean): boolean {
  const [x, excluded] = comparisonIn(p, !isAnd) ?? [];
  if (x === undefined) return false;
  const implies = (q: Term): boolean => {
    if (q.op === '/\\' || q.op === '\\/')
      return q.args[(q.op === '/\\') === isAnd ? 'some' : 'every'](implies);
    const [y, value] = comparisonIn(q, isAnd) ?? [];
    return y !== undefined && value?.name !== excluded?.name && isSameNormalForm(x, y);
  };
  return implies(sibling);
}

/** The rules are stated for `\E`. Their duals for `\A` keep the normal form independent of negations. */
function quantifier(t: Term): Term | undefined {
  const [domain, body] = operands(t);
  const isExistential = t.op === '\\E';
  // `\E y \in {e : x \in S} : P(y)` is `\E x \in S : P(e)`.
  if (domain.op === 'map' && mentions(body, t.variable))
    return bind(t.op, operands(domain)[0], (x) => instantiate(t, instantiate(domain, x)), t.at);
  // `\E x \in S : e = x` is `e \in S`.
  const equality = isExistential ? body : body.op === '~' ? body.args[0] : undefined;
  const isVariable = (part: Term): boolean => part.op === 'bound' && part.variable === t.variable;
  if (domain.op === 'anything' || equality?.op !== '=' || !equality.args.some(isVariable)) return undefined;
  const other = equality.args.find((side) => !mentions(side, t.variable));
  return other && term(isExistential ? '\\in' : '\\notin', [other, domain], equality.at);
}

/** Unfolds `x \in set`, if the set is written as a construction. */
function membership(x: Term, set: Term, at: Term['at']): Term | undefined {
  const [first, second] = operands(set);
  const make = (op: string, ...args: readonly Term[]): Term => term(op, args, at);
  const hasParts = (parts: readonly (readonly [argument: Term, range: Term, at: Term['at']])[]): Term =>
    make(
      '/\\',
      make('hasDomain', x, make('set', ...parts.map(([argument]) => argument))),
      ...parts.map(([argument, range, from]) =>
        term('\\in', [term('apply', [x, argument], from), range], from),
      ),
    );
  switch (set.op) {
    case 'set':
      return set.args.length === 0
        ? undefined
        : make('\\/', ...set.args.map((element) => make('=', x, element)));
    case '\\cup':
      return set.args.length === 0
        ? undefined
        : make('\\/', ...set.args.map((part) => make('\\in', x, part)));
    case 'filter':
      return first.op === 'anything' ? instantiate(set, x) : undefined;
    case 'SUBSET':
      return make('\\subseteq', x, first);
    case 'UNION':
      return bind('\\E', first, (part) => make('\\in', x, part), at);
    case 'map':
      return bind('\\E', first, (y) => make('=', x, instantiate(set, y)), at);
    case '..':
      return make('/\\', make('<=', first, x), make('<=', x, second));
    case 'Nat':
      return isOnly(x.shape, forms.integer) ? make('<=', literal(set.name ?? 0, at), x) : undefined;
    case 'recordSet':
      return hasParts(
        set.args.map((field) => [literal(String(field.name), at), operands(field)[0], field.at]),
      );
    case 'product':
      return hasParts(set.args.map((range, index) => [literal(index + 1, at), range, range.at]));
    case 'functionSet': {
      const values = bind('\\A', first, (y) => make('\\in', make('apply', x, y), second), at);
      return make('/\\', make('hasDomain', x, first), values);
    }
    default:
      return undefined;
  }
}

const steps = new WeakMap<Term, boolean>();
const hasStep = (t: Term): boolean =>
  steps.getOrInsertComputed(t, () => t.op === 'step' || t.args.some(hasStep));

const isRecord = ({ op }: Term): boolean => op === 'record' || op === 'field';

/** A step that gives a variable the value `IF c THEN a ELSE b` is one of two steps. */
function lifted(step: Term): Term | undefined {
  const conditionals = (t: Term): readonly Term[] => {
    if (!isRecord(t)) return t.op === 'if' ? [t] : [];
    return t.args.toSorted((a, b) => (String(a.name) < String(b.name) ? -1 : 1)).flatMap(conditionals);
  };
  const test = step.args.flatMap(conditionals)[0]?.args[0];
  if (test === undefined) return undefined;
  const given = (t: Term, branch: 1 | 2): Term => {
    if (t.op === 'if' && isSameNormalForm(operands(t)[0], test)) return operands(t)[branch];
    return t === step || isRecord(t) ? { ...t, args: t.args.map((part) => given(part, branch)) } : t;
  };
  return term('if', [test, given(step, 1), given(step, 2)], step.at);
}

/** The rules that change the structure. Sets and domains become conditions, and an action a disjunction of paths. */
export const unfold: Rule = (t) => {
  const [a, b] = operands(t);
  const make = (op: string, ...args: readonly Term[]): Term => term(op, args, t.at);
  // Until it is known to be in a set, the variable may be anything.
  const isIn = (x: Term, set: Term): Term => make('\\in', { ...x, shape: unknown }, set);
  const where = (test: (x: Term) => Term): Term => bind('filter', anything(t.shape.element), test, t.at);
  switch (t.op) {
    case '=': {
      const set = isEmpty(b, 'set') ? a : isEmpty(a, 'set') ? b : undefined;
      return set && bind('\\A', anything(set.shape.element), (x) => not(isIn(x, set)), t.at);
    }
    case '\\cup':
    case '\\cap':
      return where((x) => make(t.op === '\\cup' ? '\\/' : '/\\', ...t.args.map((set) => isIn(x, set))));
    case '\\':
      // `Nat \ {0}` is the `Nat` that starts at 1.
      if (a.op === 'Nat' && b.op === 'set' && b.args.length === 1 && numberOf(operands(b)[0]) === 0)
        return { ...a, name: 1 };
      return where((x) => make('/\\', isIn(x, a), not(isIn(x, b))));
    case '/\\': {
      const choice = t.args.findIndex((p) => p.op === '\\/' && hasStep(p));
      const paths = t.args[choice]?.args.map((p) => make('/\\', ...t.args.with(choice, p)));
      return paths && make('\\/', ...paths);
    }
    case '\\E':
    case '\\A':
    case 'filter':
      // `\E x \in {a, b} : P(x)` is `P(a) \/ P(b)`.
      if (t.op !== 'filter' && a.op === 'set' && a.args.length === 2 && mentions(b, t.variable))
        return make(t.op === '\\E' ? '\\/' : '/\\', ...a.args.map((element) => instantiate(t, element)));
      if (t.op === '\\E' && b.op === '\\/' && hasStep(b))
        return make('\\/', ...b.args.map((p) => ({ ...t, args: [a, p] })));
      if (a.op === 'anything') return undefined;
      return {
        ...t,
        args: [anything(a.shape.element), make(t.op === '\\A' ? '=>' : '/\\', isIn(variableOf(t), a), b)],
      };
    case 'step':
      return t.args.length === 0 ? undefined : lifted(t);
    default:
      return undefined;
  }
};
