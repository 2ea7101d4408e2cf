// Generates well-typed terms from a grammar, which has a production for the left side of each rule.
import { randomNumbers } from '@synod/spec/internal';
import { readConfigureGlobal } from 'fast-check';
import { integer, unknown } from '../../src/formula/shape.js';
import { anything, bind, leaf, literal, type Term, term } from '../../src/formula/term.js';
import { variables } from './evaluate.js';

/**
 * A sort stands for any of its productions, of which the first ends the recursion. With a digit, it is the same term
 * throughout a production. `\E:int` binds an `int`, which `$` mentions. Whatever can be in a set is in the universes
 * of `evaluate.ts`, so `number`, `seq` and `range` never are.
 */
const grammar: Record<string, string> = {
  digit: '(any -1 0 0 1 1 2 3)',
  index: '(any 1 2)',
  text: '(any "a" "b" "c")',
  key: '(any "a" "b")',
  boolean: '(any TRUE FALSE)',
  int: String.raw`(any i j i j digit) (% number 4) (if bool int int) (use int) (Head seq) (apply fun index)
    (apply rec key) (- 0 (any 0 1)) (if ((any < <= > >=) int1 int2) (any int1 int2) (any int1 int2))
    (if ((any < <= > >=) i digit) i digit) (if (<= i 0) (any 0 1 2) i) (if (<= i 0) i (any 0 1 2))
    (if (<= i j) j digit) (if (<= i j) digit j) (if (<= i j) i digit) (if (<= i j) digit i)
    (if (= s "b") i (if (= t "a") j digit)) (if (/\ (# s text) (# t text)) i j)
    (if (is s text) int (if (is (any s s t) text) int int)) (if (\/ (= s text) (= (any s s t) text)) int int)
    (if (/\ (# s text) (is (any s s t) text)) int int) (if (= i digit) int (if (= (any i j) digit) int int))`,
  number: `(any int count) (+ number (any int (+ int int) (* int int))) (* (* int int) int) (- digit digit)`,
  count: '(Len q) (Len seq) (Cardinality ints)',
  str: '(any s t text model) (if bool str str)',
  odd: '(any p o model) (if bool (any boolean odd) (any boolean odd))',
  test: String.raw`(is (any s s s t) text) (= text s) (/\ test test) (\/ test test) (\/ test bool)`,
  bool: String.raw`(any p boolean (< int int) (= int int) (is s text) (\in int S)) (~ bool) (use bool) action nest
    ((any /\ \/ =>) bool bool) (~ ((any /\ \/) bool bool)) (~ (~ p)) (~ boolean) ((any /\ \/)) ((any /\ \/) test test)
    (/\ (# s text) ((any /\ \/) (= s text) (= (any s s t) text))) (/\ (# s text) (= (any s s t) text))
    (\/ (= s text) ((any /\ \/) (# s text) (# (any s s t) text))) (\/ (= s text) (# (any s s t) text))
   
    (/\ (# s "a") (\/ (= s "b") (= s text))) (\/ (= s "a") (/\ (# s "b") (# s text)))
    ((any < <= > >= = #) number number) ((any < <=) digit digit) (~ ((any < <=) i j)) ((any < <=) i digit)
    ((any < <= > >= =) count (any 0 1)) (<= 1 (Cardinality S)) (<= (Cardinality S) 0)
    (<= (any 0 1 2) count) (<= count (any -1 0 1)) (= (any 0 1) count)
    (= odd boolean) (= boolean bool) (is str str) (is ints ints) (is (any ints strs sets recs) (set)) (= (set) ints)
    (= (tuple i int) (tuple (any i j) int)) (= (tuple i) (tuple i int)) (= seq seq)
    (if bool bool bool) (if bool boolean bool) (if bool bool boolean) (\subseteq ints ints) (\subseteq strs strs)
    (in int range) (in int ints) (in str strs) (in ints sets) (in rec recs) (in fun funs) (\in (any o int) Nat)
    (\in int (\cup ints ints)) (\in int (filter:int ints bool)) (\in int (set int int)) (\in int (.. int int))
    (\in int (UNION sets)) (\in int (map:int ints int)) (\in ints (SUBSET ints)) (\in f (product most most))
    (\in r (recordSet (field:a most) (field:b most))) (\in f (functionSet indices most))
    (\in r (recordSet (field:b most))) (\in q (product most most)) (\in o (UNION (set (set boolean))))
    (all:int ints bool) (~ (all:int ints bool)) (all:str strs bool) (all:ints sets bool) (all:rec recs bool)
    (all:fun funs bool) (all:int (map:int ints (% (+ $ int) 3)) (< $ int)) (all:int (set int int) (< $ int))
    (all:int (set int int int) (< $ int)) (all:int ints (is $ int)) (all:int ints (is int (% (* $ $) 3)))
    (all:int ints (is $ (% (+ $ int) 2)))
    (all:bool (set p bool) $) (all:bool (set p bool) (= $ p))`,
  action: String.raw`(step rec) (/\ bool (\/ action action)) (\E:int ints (\/ action action)) (/\ action bool)
    (\A:int S (\/ (step (record (field:a $) (field:b j))) (< $ i))) (if bool action action) (\/ action (step))
    (step (if bool rec rec))
    (step (record (field:b (if bool1 int int)) (field:a (if (any bool1 bool) int int))))`,
  nest: String.raw`(all:int S (all:int (any S T) link)) (all:int S (all:int S (all:int (any S T) link)))
    (all:int S ((any /\ \/) link nest)) ((any /\ \/) nest1 (any nest1 nest))
    (all:int S (= (filter:int T link) (map:int S bound))) (all:int anything (all:int anything link))
    (< 1 (Cardinality (filter:int S (< 1 (Cardinality (filter:int T link))))))`,
  link: String.raw`((any < <= #) bound bound) ((any /\ \/) link link) (all:int (any S T) link)`,
  range: String.raw`(any Nat (\ Nat (set (any 0 0 1)))) (\ Nat (set 0 digit)) (\ (\ Nat (set 0)) ints)`,
  most: String.raw`(any S T (.. 0 3) (.. -1 2)) (\cup S ints)`,
  ints: String.raw`(any S T (set) (set int)) (set int int) (.. int int) (.. (any 0 1 1 2) (Len q)) (UNION sets)
    ((any \cup \cap \) ints ints) (filter:int ints bool) (map:int ints int) (if bool ints ints) (DOMAIN fun)
    (UNION (set ints ints)) (UNION (set)) (\ Nat (set (any 0 0 1))) (\ Nat (set 0 digit)) (\ (.. int 3) (set 0))
    (\cup (set) S)`,
  strs: String.raw`(any N (set str str)) ((any \cup \cap \) strs strs) (filter:str strs test) (map:int ints str)`,
  sets: String.raw`(any Z (set ints ints)) (SUBSET ints) (\cup sets sets) (map:int ints ints)`,
  indices: '(any (set) (set index) (.. 1 2) (.. 1 2))',
  recs: '(set rec rec) (recordSet (field:a ints) (field:b ints)) (recordSet (field:b ints))',
  funs: '(set fun fun) (product ints ints) (functionSet indices ints)',
  rec: '(any r (record (field:a int) (field:b int))) (except rec key int) (if bool rec rec) (use rec)',
  fun: `(any f (tuple int int)) (function:int indices int) (except fun (any index i) int) (if bool fun fun)
    (@@ (@@ (:> index int) (:> index int)) fun)`,
  seq: String.raw`(any q (tuple) (tuple int int)) (Tail seq) (Append seq int) (\o seq (\o seq seq))
    (\o seq (tuple int int)) (SubSeq seq 1 index)`,
  is: '(any = #)',
  in: String.raw`(any \in \notin)`,
  all: String.raw`(any \A \E)`,
};

/** An operator and its operands, or a word. */
export type Tree = string | readonly Tree[];

export function parse(text: string): Tree[] {
  const open: Tree[][] = [[]];
  for (const [token] of text.matchAll(/[()]|[^\s()]+/g)) {
    if (token === '(') open.push([]);
    else {
      const tree = token === ')' ? (open.pop() as Tree) : token;
      open.at(-1)?.push(tree);
    }
  }
  return open[0] as Tree[];
}

const productions = new Map(Object.entries(grammar).map(([sort, text]) => [sort, parse(text)]));

/** The productions of the sorts that are values. */
export const roots = 'int number odd bool action nest ints strs sets recs funs rec fun seq'
  .split(' ')
  .flatMap((sort) => productions.get(sort) ?? []);

export const nests = productions.get('nest') ?? [];

const random = randomNumbers(readConfigureGlobal().seed ?? Date.now());
export const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;

/** @param scope the bound variables, each named by its sort and its depth */
export function expand(production: Tree, depth: number, scope: readonly string[] = []): Tree {
  const shared = new Map<string, Tree>();
  const fill = (tree: Tree, names: readonly string[]): Tree => {
    if (typeof tree === 'string') {
      if (tree === '$') return names.at(-1) as string;
      if (/^[a-z]+\d$/.test(tree))
        return shared.getOrInsertComputed(tree, () => fill(tree.slice(0, -1), names));
      const bound = names.filter((name) => name.startsWith(`${tree === 'bound' ? 'int' : tree}_`));
      if (bound.length > 0 && (tree === 'bound' || random() < 0.6)) return pick(bound);
      const choices = productions.get(tree);
      if (choices === undefined) return tree;
      return expand(depth > 0 && random() < 0.6 ? pick(choices) : (choices[0] as Tree), depth - 1, names);
    }
    const [head = '', ...args] = tree;
    if (head === 'any') return fill(pick(args), names);
    const [op = '', sort = ''] = typeof head === 'string' ? head.split(/:(?=\w)/) : [];
    if (!productions.has(sort)) return tree.map((part) => fill(part, names));
    const name = `${sort}_${names.length}`;
    const [domain = '', body = ''] = args;
    return [`${String(fill(op, names))}:${name}`, fill(domain, names), fill(body, [...names, name])];
  };
  return fill(production, scope);
}

function word(text: string): Term {
  if (text === 'anything') return anything(integer);
  const shape = variables[text]?.shape;
  if (shape !== undefined) return leaf('variable', text, random() < 0.3 ? unknown : shape);
  if (/^(?:-?\d|".*"|TRUE|FALSE)$/.test(text))
    return literal(JSON.parse(text.toLowerCase()) as string | number | boolean, undefined);
  // A mutation can move a mention out of its binder.
  return term(text.includes('_') ? 'fail' : text, [], undefined);
}

/** @param known the bound variables, and the trees of this scope, so that a repeated tree is a shared term */
export function build(tree: Tree, known = new Map<Tree, Term>()): Term {
  if (typeof tree === 'string') return known.get(tree) ?? word(tree);
  const [op = '', name] = String(tree[0]).split(/:(?=\w)/);
  const [, domain = '', body = ''] = tree;
  const outer = [...known].filter(([key]) => typeof key === 'string');
  return known.getOrInsertComputed(tree, () =>
    name?.includes('_')
      ? bind(op, build(domain, known), (x) => build(body, new Map(outer).set(name, x)), undefined)
      : term(
          op,
          tree.slice(1).map((arg) => build(arg, known)),
          undefined,
          name,
        ),
  );
}

const rivals = parse(
  String.raw`(\A \E) (/\ \/) (<= <) (= #) (S T) (0 1) (int_0 int_1) (int_1 int_2) (int_2 int_0)`,
) as [string, string][];

/** One small change, which may or may not keep the meaning. */
export function mutated(tree: Tree): Tree {
  if (typeof tree === 'string') {
    if (tree === 'TRUE') return 'FALSE';
    const [one, other] = pick(rivals.filter((pair) => pair.some((text) => tree.startsWith(text)))) ?? [
      '',
      '',
    ];
    return tree.startsWith(one) ? tree.replace(one, other) : tree.replace(other, one);
  }
  const [op = '', first = '', second = ''] = tree;
  if (tree.length !== 3 || random() < 0.65) {
    const index = pick([...tree.keys(), tree.length - 1]);
    return tree.with(index, mutated(tree[index] as Tree));
  }
  if (!String(op).includes('_')) return [op, second, first];
  // The binder moves inwards, past another binder or a junction.
  const [inner = '', left = '', right = ''] = typeof second === 'string' ? [] : second;
  return /^(?:\\[AE]:|\/\\|\\\/)/.test(String(inner)) && right !== ''
    ? [inner, left, [op, first, right]]
    : tree;
}
