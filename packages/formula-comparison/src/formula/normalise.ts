// Decides whether two terms are the same formula. Every rule is an equivalence of TLA+ for finite sets, and none
// discards an operand, so that code cannot hide in a part that is never compared.
import { elementOf } from './shape.js';
import {
  bind,
  contains,
  isLiteral,
  literal,
  type Operator,
  operands,
  refuse,
  type Term,
  term,
  type Variable,
} from './term.js';

/** The operators whose operands are unordered. */
export const unordered: ReadonlySet<Operator> = new Set([
  '/\\',
  '\\/',
  '=',
  '\\cup',
  '\\cap',
  'set',
  'record',
  'recordSet',
]);

/**
 * Equal for terms with the same normal form, up to the names of bound variables and the order of unordered operands.
 *
 * @param scope the variables that are bound around the term, outermost first
 */
export function formulaKey(t: Term, scope: readonly Variable[] = []): string {
  return keyOf(normalForm(t), scope);
}

function keyOf(t: Term, scope: readonly Variable[]): string {
  if (t.op === 'bound') {
    const level = scope.lastIndexOf(t.variable as Variable);
    return level < 0 ? refuse('a variable outside its scope', t.at) : `#${level}`;
  }
  const args = t.args.map((arg, index) => keyOf(arg, scopeOf(t, index, scope)));
  if (unordered.has(t.op)) args.sort();
  return `${t.op}${JSON.stringify(t.name ?? null)}(${args.join()})`;
}

/** The scope of an operand: a binder's variable is visible in its body, but not in its domain. */
export function scopeOf({ variable }: Term, index: number, scope: readonly Variable[]): readonly Variable[] {
  return variable !== undefined && index === 1 ? [...scope, variable] : scope;
}

const normalForm = (t: Term): Term =>
  normaliser(
    () => false,
    (part) => simplify(part) ?? narrowScope(part),
  )(t);

/** A form for locating a difference. It stays closer to the text: it keeps the named uses, and the scope of quantifiers. */
export function outliner(names: ReadonlySet<Term['name']>): (t: Term) => Term {
  return normaliser(({ name }) => names.has(name), simplify);
}

/** @param rewrite applies one rule to a term whose operands are normal, or returns undefined */
function normaliser(
  keepsUse: (use: Term) => boolean,
  rewrite: (t: Term) => Term | undefined,
): (t: Term) => Term {
  const known = new Map<Term, Term>();
  return function normalise(original: Term): Term {
    if (original.args.length === 0 && original.op !== '/\\' && original.op !== '\\/') return original;
    let result = known.get(original);
    if (result !== undefined) return result;
    if (original.op === 'use' && !keepsUse(original)) result = normalise(operands(original)[0]);
    else {
      const t = { ...original, args: original.args.map(normalise) };
      const rewritten = rewrite(t);
      result = rewritten === undefined ? t : normalise(rewritten);
    }
    known.set(original, result).set(result, result);
    return result;
  };
}

const not = (p: Term): Term => term('~', [p], p.at);
const isInteger = ({ shape }: Term): boolean => shape.kind === 'integer';
const mentions = (t: Term, variable: Variable | undefined): boolean =>
  contains(t, (part) => part.op === 'bound' && part.variable === variable);

function simplify(t: Term): Term | undefined {
  const [a, b] = operands(t);
  const make = (op: Operator, ...args: readonly Term[]): Term => term(op, args, t.at);
  const isEmpty = (cardinality: Term): Term => make('=', operands(cardinality)[0], make('set'));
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
      if (!isInteger(a) || !isInteger(b)) return undefined;
      if (a.op === 'literal') return make('<=', literal(Number(a.name) + 1, a.at), b);
      return b.op === 'literal' ? make('<=', a, literal(Number(b.name) - 1, b.at)) : undefined;
    case '<=':
      if (b.op === 'Cardinality' && isLiteral(a, 1)) return not(isEmpty(b));
      return a.op === 'Cardinality' && isLiteral(b, 0) ? isEmpty(a) : undefined;
    case '=':
      return a.op === 'Cardinality' && isLiteral(b, 0) ? isEmpty(a) : undefined;
    case '\\subseteq':
      return bind('\\A', a, (x) => make('\\in', x, b), t.at);
    case 'Append':
      return make('\\o', a, make('tuple', b));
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
}

function negation(p: Term): Term | undefined {
  const [a, b] = operands(p);
  switch (p.op) {
    case '~':
      return a;
    case 'literal':
      return typeof p.name === 'boolean' ? literal(!p.name, p.at) : undefined;
    case '/\\':
    case '\\/':
      return term(p.op === '/\\' ? '\\/' : '/\\', p.args.map(not), p.at);
    case '\\A':
    case '\\E':
      return { ...p, op: p.op === '\\A' ? '\\E' : '\\A', args: [a, not(b)] };
    case '<':
    case '<=':
      return isInteger(a) && isInteger(b) ? term(p.op === '<' ? '<=' : '<', [b, a], p.at) : undefined;
    default:
      return undefined;
  }
}

function conditional(t: Term): Term | undefined {
  const [test, yes, no] = operands(t);
  const isNegative = test.op === '~' || (test.op === '<' && test.args.every(isInteger));
  if (isNegative) return term('if', [not(test), no, yes], t.at);
  if (t.shape.kind !== 'boolean') return undefined;
  if (isLiteral(yes, false)) return term('/\\', [not(test), no], t.at);
  if (isLiteral(no, false)) return term('/\\', [test, yes], t.at);
  if (isLiteral(yes, true)) return term('\\/', [test, no], t.at);
  return isLiteral(no, true) ? term('\\/', [not(test), yes], t.at) : undefined;
}

function junction({ op, args, at }: Term): Term | undefined {
  const neutral = op === '/\\';
  if (args.length <= 1) return args[0] ?? literal(neutral, at);
  if (!args.some((p) => p.op === op || isLiteral(p, neutral))) return undefined;
  const flat = args.flatMap((p) => (p.op === op ? p.args : [p]));
  return term(
    op,
    flat.filter((p) => !isLiteral(p, neutral)),
    at,
  );
}

/** The rules are stated for `\E`. Their duals for `\A` keep the normal form independent of negations. */
function quantifier(t: Term): Term | undefined {
  const [domain, body] = operands(t);
  const isExistential = t.op === '\\E';
  const signed = (p: Term): Term => (isExistential ? p : not(p));
  const isVariable = (part: Term): boolean => part.op === 'bound' && part.variable === t.variable;
  if (domain.op === '\\') {
    // `\E x \in S \ T : P` is `\E x \in S : x \notin T /\ P`.
    const [whole, excluded] = operands(domain);
    const element = { ...t, op: 'bound', args: [], shape: elementOf(whole.shape) } as const;
    const guard = signed(term('\\notin', [element, excluded], domain.at));
    return { ...t, args: [whole, term(isExistential ? '/\\' : '\\/', [guard, body], t.at)] };
  }
  // `\E x \in S : e = x` is `e \in S`.
  const equation = isExistential ? body : body.op === '~' ? body.args[0] : undefined;
  if (equation?.op !== '=' || !equation.args.some(isVariable)) return undefined;
  const other = equation.args.find((side) => !mentions(side, t.variable));
  return other && signed(term('\\in', [other, domain], equation.at));
}

/** `\E x \in S : P /\ Q(x)` is `P /\ \E x \in S : Q(x)`. A loop in the code contains all that follows it in the TLA+. */
function narrowScope(t: Term): Term | undefined {
  if (t.op !== '\\E' && t.op !== '\\A') return undefined;
  const [domain, body] = operands(t);
  if (body.op !== (t.op === '\\E' ? '/\\' : '\\/')) return undefined;
  const outside = body.args.filter((p) => !mentions(p, t.variable));
  if (outside.length === 0) return undefined;
  const inside = term(
    body.op,
    body.args.filter((p) => !outside.includes(p)),
    body.at,
  );
  return term(body.op, [{ ...t, args: [domain, inside] }, ...outside], t.at);
}

/** Unfolds `x \in set`, if the set is written as a construction. */
function membership(x: Term, set: Term, at: Term['at']): Term | undefined {
  const [first, second] = operands(set);
  const make = (op: Operator, ...args: readonly Term[]): Term => term(op, args, at);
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
      return make('\\/', ...set.args.map((element) => make('=', x, element)));
    case '\\cup':
      return make('\\/', ...set.args.map((part) => make('\\in', x, part)));
    case 'SUBSET':
      return make('\\subseteq', x, first);
    case 'UNION':
      if (first.op !== 'map') return undefined;
      return {
        ...make('\\E', operands(first)[0], make('\\in', x, operands(first)[1])),
        variable: first.variable,
      };
    case 'Nat':
      return isInteger(x) ? make('<=', literal(0, at), x) : undefined;
    case '\\': {
      const isZero = second.op === 'set' && second.args.length === 1 && isLiteral(operands(second)[0], 0);
      return first.op === 'Nat' && isZero && isInteger(x) ? make('<=', literal(1, at), x) : undefined;
    }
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
