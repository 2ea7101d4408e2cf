// Prints terms as TLA+, and evaluates them in a fixed sample of states.
import { evaluator, loadModules, type State } from '@synod/compiler';
import { randomNumbers } from '@synod/spec/internal';
import { EvaluationError, modelValue, set, type TlaValue } from '@synod/tla';
import { arrayOf, boolean, integer, recordOf, type Shape, scalar, setOf } from '../../src/formula/shape.js';
import type { Term } from '../../src/formula/term.js';

const random = randomNumbers(1);
const oneOf = <T>(...items: T[]): T => items[Math.floor(random() * items.length)] as T;
const subset = (items: readonly TlaValue[]): TlaValue => set(items.filter(() => random() < 0.55));
const model = modelValue('model');
const [ints, strs] = [
  [-1, 0, 1, 2, 3],
  ['a', 'b', 'c', model],
];
const int = (): number => oneOf(...ints);
const records = ints.flatMap((a) => ints.map((b) => ({ a, b })));

/** The free leaves. A type is written in prefix form: Integer, Boolean, Text, Set of one type, Function of two. */
export const variables: Record<string, { type: string; shape: Shape; value: () => TlaValue }> = {
  i: { type: 'I', shape: integer, value: int },
  j: { type: 'I', shape: integer, value: int },
  p: { type: 'B', shape: boolean, value: () => oneOf(true, false) },
  o: { type: 'T', shape: scalar, value: () => model },
  s: { type: 'T', shape: scalar, value: () => oneOf(...strs) },
  t: { type: 'T', shape: scalar, value: () => oneOf(...strs) },
  S: { type: 'SI', shape: setOf(integer), value: () => subset(ints) },
  T: { type: 'SI', shape: setOf(integer), value: () => subset(oneOf(ints, ints, [1])) },
  N: { type: 'ST', shape: setOf(scalar), value: () => subset(strs) },
  Z: { type: 'SSI', shape: setOf(setOf(integer)), value: () => subset([subset(ints), subset(ints)]) },
  q: { type: 'FII', shape: arrayOf(integer), value: () => Array.from({ length: oneOf(0, 1, 2, 3) }, int) },
  f: { type: 'FII', shape: arrayOf(integer), value: () => Array.from({ length: oneOf(1, 2, 2) }, int) },
  r: {
    type: 'FTI',
    shape: { ...recordOf([]), entry: integer },
    value: () => oneOf<TlaValue>({ b: int() }, oneOf(...records), oneOf(...records)),
  },
  steps: { type: 'SFTI', shape: setOf(recordOf([])), value: () => subset(records) },
};

export const states: readonly State[] = Array.from({ length: 16 }, () =>
  Object.fromEntries(Object.entries(variables).map(([name, { value }]) => [name, value()])),
);

/** For each operator: the types of its result and its operands, of which the last repeats, and how it is written. */
const table = String.raw`
  /\ \/ =>                 | B B         | infix
  ~                        | B B         | (~@0)
  = #                      | B a         | infix
  < <= > >=                | B I         | infix
  + - * %                  | I I         | infix
  \in \notin               | B a Sa      | infix
  \subseteq                | B Sa        | infix
  \cup \cap \              | Sa Sa       | infix
  ..                       | SI I        | infix
  \o @@                    | a a         | infix
  :>                       | Fab a b     | infix
  max min                  | I I         | @op(@*)
  Cardinality              | I Sa        | @op(@*)
  Len Head                 | I FII       | @op(@*)
  Tail Append SubSeq       | FII FII I   | @op(@*)
  DOMAIN                   | Sa Fab      | (@op @0)
  SUBSET                   | SSa Sa      | (@op @0)
  UNION                    | Sa SSa      | (@op @0)
  hasDomain                | B Fab Sa    | (DOMAIN @0 = @1)
  truth use                | a a         | @0
  step                     | B FTI       | (@0 \in steps)
  if                       | a B a       | (IF @0 THEN @1 ELSE @2)
  set                      | Sa a        | {@*}
  tuple                    | FIa a       | <<@*>>
  product                  | SFIa Sa     | (@0 \X @1)
  record                   | FTa a       | [@*]
  recordSet                | SFTa Sa     | [@*]
  field                    | a a         | @x |-> @0
  functionSet              | SFab Sa Sb  | [@0 -> @1]
  apply                    | b Fab a     | @0[@1]
  except                   | Fab Fab a b | [@0 EXCEPT ![@1] = @2]
  \A \E                    | B Sa B      | (@op @x \in @0 : @1)
  filter                   | Sa Sa B     | {@x \in @0 : @1}
  map                      | Sb Sa b     | {(@1) : @x \in @0}
  function                 | Fab Sa b    | [@x \in @0 |-> @1]
  Nat                      | SI          | (@x..3)
  model                    | T           | model
  fail                     | a           | Fail`;

const operators = new Map(
  table
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [ops = '', types = '', form = ''] = line.trim().split(/ +\| /);
      return ops.split(' ').map((op) => [op, { types: types.split(' '), form }] as const);
    }),
);

const withoutOperands: Record<string, string> = {
  '/\\': 'TRUE',
  '\\/': 'FALSE',
  '\\cup': '{}',
  step: 'Fail',
};

// A shape may be unknown, so the type of an `anything` is inferred from the uses of its variable.
type Type = { tag?: string; parts: Type[]; same?: Type };
const resolved = (type: Type): Type => (type.same === undefined ? type : resolved(type.same));

function unify(one: Type, other: Type): void {
  const [a, b] = [resolved(one), resolved(other)];
  if (a === b) return;
  if (a.tag === undefined) a.same = b;
  else if (b.tag === undefined) b.same = a;
  else if (a.tag === b.tag)
    for (const [index, part] of a.parts.entries()) unify(part, b.parts[index] as Type);
}

function typeFrom(letters: string[], unknowns: Map<string, Type>): Type {
  const tag = letters.shift() ?? 'a';
  if (tag >= 'a') return unknowns.getOrInsert(tag, { parts: [] });
  return { tag, parts: Array.from({ length: ' SF'.indexOf(tag) }, () => typeFrom(letters, unknowns)) };
}

function universeOf(type: Type): string {
  const {
    tag,
    parts: [first = type],
  } = resolved(type);
  if (tag === 'S') return `(SUBSET ${universeOf(first)})`;
  if (tag === 'F') return resolved(first).tag === 'T' ? 'Functions({"a", "b"})' : 'Functions({1, 2})';
  if (tag === 'B') return 'BOOLEAN';
  return tag === 'T' ? '{"a", "b", "c", model}' : '(-1..3)';
}

export function print(root: Term): string {
  const universes: Type[] = [];
  const visit = (t: Term, expected: Type, scope: readonly (readonly [Term['variable'], Type])[]): string => {
    const unknowns = new Map<string, Type>();
    const typed = (text = 'a'): Type => typeFrom(text.split(''), unknowns);
    const index = t.op === 'bound' ? scope.findLastIndex(([variable]) => variable === t.variable) : -1;
    const { types = [], form } = operators.get(t.op) ?? {};
    const ofLiteral = t.op === 'literal' ? { number: 'I', string: 'T' }[typeof t.name as string] : undefined;
    const own = t.op === 'variable' ? variables[String(t.name)]?.type : (ofLiteral ?? types[0]);
    unify(expected, scope[index]?.[1] ?? typed(own));
    if (t.op === 'bound') return `x${index}`;
    if (t.op === 'variable') return String(t.name);
    if (t.op === 'anything') return `?${universes.push(resolved(expected).parts[0] ?? typed()) - 1}`;
    if (t.op === 'literal') return typeof t.name === 'string' ? `"${t.name}"` : `(${t.name})`.toUpperCase();
    if (form === undefined) throw new Error(`cannot print ${t.op}`);
    const inner = t.variable === undefined ? scope : [...scope, [t.variable, typed('a')] as const];
    const args = t.args.map((arg, n) =>
      visit(arg, typed(types[n + 1] ?? types.at(-1)), n === 1 ? inner : scope),
    );
    if (args.length === 0 && t.op in withoutOperands) return withoutOperands[t.op] as string;
    if (form === 'infix') return `(${args.join(` ${t.op} `)})`;
    const all = args.map((arg) => (t.op === 'recordSet' ? arg.replace('|->', ':') : arg)).join(', ');
    const x = t.variable === undefined ? String(t.name ?? 0) : `x${scope.length}`;
    return form.replaceAll(
      /@(op|.)/g,
      (_, hole: string) => ({ op: t.op, x, '*': all })[hole] ?? args[Number(hole)] ?? '',
    );
  };
  return visit(root, { parts: [] }, []).replaceAll(/\?(\d+)/g, (_, n) =>
    universeOf(universes[Number(n)] as Type),
  );
}

const header = String.raw`---- MODULE Terms ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT model
VARIABLES ${Object.keys(variables).join(', ')}
max(a, b) == IF a < b THEN b ELSE a
min(a, b) == IF a < b THEN a ELSE b
Functions(keys) == UNION {[domain -> -1..3] : domain \in SUBSET keys}
Fail == Assert(FALSE, "no value")`;

/** The value in each state, or undefined where there is none. */
export type Values = readonly (TlaValue | undefined)[];
const known = new Map<string, Values>();

/** One module has all the texts, because loading one takes much longer than evaluating a term. */
export async function evaluate(texts: readonly string[]): Promise<ReadonlyMap<string, Values>> {
  const fresh = [...new Set(texts)].filter((text) => !known.has(text));
  const source = [header, ...fresh.map((text, index) => `E${index} == ${text}`), '===='].join('\n');
  const modules = await loadModules('Terms', async (name) => (name === 'Terms' ? source : undefined));
  const terms = evaluator(modules, 'Terms', { model });
  const valueIn = (state: State, index: number): TlaValue | undefined => {
    try {
      return terms.evaluate(`E${index}`, state);
    } catch (error) {
      if (error instanceof EvaluationError) return undefined;
      throw error;
    }
  };
  for (const [index, text] of fresh.entries())
    known.set(
      text,
      states.map((state) => valueIn(state, index)),
    );
  return known;
}
