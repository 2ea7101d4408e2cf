// Each rule of the normal form is an equivalence of TLA+: it keeps the value wherever both sides have one.
import { key, TlaSet, type TlaValue } from '@synod/tla';
import { readConfigureGlobal } from 'fast-check';
import { expect, test } from 'vitest';
import { formulaKey, normalForm } from '../../src/formula/normalise.js';
import { simplify, unfold } from '../../src/formula/rules.js';
import { applied, updated } from '../../src/formula/selection.js';
import { forms, mayBe, type Shape } from '../../src/formula/shape.js';
import { bare, bounded, mentions, nodesOf, type Term, term } from '../../src/formula/term.js';
import { evaluate, print, states } from './evaluate.js';
import { build, expand, mutated, nests, parse, pick, roots, type Tree } from './generate.js';

type Pair = readonly [before: Term, after: Term];

const scale = (readConfigureGlobal().numRuns ?? 100) / 100;
const times = <T>(count: number, make: () => T): T[] =>
  Array.from({ length: Math.ceil(count * scale) }, make);
const generated = (count: number): Term[] =>
  roots.flatMap((root) => times(count, () => build(expand(root, pick([0, 0, 0, 1])))));
const terms = generated(6);

const head = (t: Term): string => (t.op === 'literal' ? JSON.stringify(t.name) : t.op);
const sketch = (t: Term): string => [t, ...t.args].map(head).join(' ');

/** Returns the pairs that had values to compare. */
async function expectSameValues(pairs: readonly Pair[]): Promise<ReadonlySet<Pair>> {
  const texts = pairs.map((pair) => pair.map(print) as [string, string]);
  const values = await evaluate(texts.filter(([before, after]) => before !== after).flat());
  const differences: string[] = [];
  const compared = texts.map(([before, after]) => {
    if (before === after) return true;
    const outcomes = states.flatMap((state, index) => {
      const [a, b] = [before, after].map((text) => values.get(text)?.[index]);
      return a === undefined || b === undefined ? [] : [{ state, a: key(a), b: key(b) }];
    });
    const wrong = outcomes.find(({ a, b }) => a !== b);
    if (wrong)
      differences.push(
        `${before} is ${wrong.a}, but ${after} is ${wrong.b}, in ${key({ ...wrong.state, steps: '...' })}`,
      );
    return outcomes.length > 0;
  });
  expect(differences.toSorted((a, b) => a.length - b.length)[0]).toBeUndefined();
  return new Set(pairs.filter((_, index) => compared[index]));
}

const wildcards: Record<string, string> = {
  _: String.raw` \S+`,
  N: String.raw` -?\d`,
  '…': String.raw`(?: (?!->)\S+)*`,
};

/** Tests a sample of each case, and of all pairs. `_` is any operator, `N` any number, and `…` any operands. */
async function expectCases(cases: string, pairs: readonly Pair[]): Promise<void> {
  const kinds = [...Map.groupBy(pairs, (pair) => ` ${pair.map(sketch).join(' -> ')}`)];
  const samples = cases
    .trim()
    .split(/\s*[;\n]\s*/)
    .map((text) => {
      const words = text.split(' ').map((word) => wildcards[word] ?? RegExp.escape(` ${word}`));
      const pattern = new RegExp(`^${words.join('')}$`);
      const matches = kinds.filter(([kind]) => pattern.test(kind));
      return { text, sample: matches.length === 0 ? [] : times(10, () => pick(pick(matches)[1])) };
    });
  const others = times(100, () => pick(pick(kinds)[1]));
  const compared = await expectSameValues([
    ...new Set([...samples.flatMap(({ sample }) => sample), ...others]),
  ]);
  const missing = samples.filter(({ sample }) => !sample.some((pair) => compared.has(pair)));
  expect(
    missing.map(({ text }) => text),
    'the cases that never had a value',
  ).toEqual([]);
}

const isClosed = (t: Term): boolean => nodesOf(t).every(({ variable }) => !mentions(t, variable));

/** The single rewrites on the way to a normal form. Those within a binder are tested by the whole. */
function rewrites(root: Term, rule: typeof simplify): Pair[] {
  const pairs: Pair[] = [];
  const known = new Map<Term, Term>();
  const normalise = (original: Term): Term =>
    known.getOrInsertComputed(original, () => {
      if (original.op === 'use') return normalise(bare(original));
      const t = { ...original, args: original.args.map(normalise) };
      const rewritten = rule(t);
      if (rewritten !== undefined && isClosed(t)) pairs.push([t, rewritten]);
      return rewritten === undefined ? t : normalise(rewritten);
    });
  bounded(() => normalise(root));
  return pairs;
}

/** The operator and operands before and after each rule. A new rule needs a case here, and a production. */
const ruleCases = String.raw`
  => … -> \/ …; # … -> ~ =; \notin … -> ~ \in; > … -> < …; >= … -> <= …; - 0 1 -> -1; .. 1 Len -> DOMAIN _
  \subseteq … -> \A …; Head _ -> apply _ 1; Tail _ -> SubSeq …; Append … -> \o …; UNION set -> \cup …; truth _ -> …
  + … -> + …; * … -> * …; @@ … -> @@ …; \o _ \o -> \o …; \o variable tuple -> \o variable tuple tuple
  < N N -> _; <= N N -> _; < N variable -> <= …; < variable N -> <= …; <= 1 Len -> ~ =; <= 1 Cardinality -> ~ =
  <= Len 0 -> = …; <= Cardinality 0 -> = …; = Len 0 -> = _ tuple; = Cardinality 0 -> = _ set; = 0 _ -> = …
  = _ true -> …; = _ false -> ~ _; = tuple tuple -> /\ = =
  ~ ~ -> …; ~ true -> false; ~ false -> true; ~ /\ -> \/ …; ~ \/ -> /\ …; ~ \A -> \E …; ~ \E -> \A …
  ~ < -> <= …; ~ <= -> < …
  if _ false _ -> /\ ~ _; if _ _ false -> /\ …; if _ true _ -> \/ …; if _ _ true -> \/ ~ _; if /\ … -> if ~ _ if
  if = _ if -> if = _ if; if ~ … -> if …; if < … -> if …; if \/ … -> if …; if \A … -> if …; if <= … -> if …
  if <= … -> max …; if <= … -> min …; if <= 1 variable -> max …; if <= variable 1 -> min …
  /\ -> true; \/ -> false; /\ _ -> …; \/ _ -> …; /\ … /\ … -> /\ …; \/ … \/ … -> \/ …; /\ … true … -> /\ …
  \/ … false … -> \/ …; /\ … ~ … -> /\ =; \/ … = … -> \/ ~; /\ ~ \/ -> /\ \/; \/ = /\ -> \/ /\ …
  \E map _ -> \E …; \A map _ -> \A …; \E set _ -> \/ …; \A set _ -> /\ …; \E _ = -> \in …; \A _ ~ -> \notin …
  \in _ set -> \/ …; \in _ \cup -> \/ …; \in _ filter -> …; \in _ SUBSET -> \subseteq …; \in _ UNION -> \E …
  \in _ map -> \E …; \in _ .. -> /\ …; \in _ Nat -> <= 0 _; \in _ Nat -> <= 1 _; \in _ recordSet -> /\ …
  \in _ product -> /\ …; \in _ functionSet -> /\ …
  if … -> \/ /\ /\; = _ set -> \A …; = set _ -> \A …; \cup … -> filter …; \cap … -> filter …; \ Nat set -> Nat
  \ … -> filter …; /\ … \/ … -> \/ /\ /\ …; \E _ \/ -> \/ \E \E …; \E … -> \E anything /\; \A … -> \A anything =>
  filter … -> filter anything /\; step record -> if _ step step; step if -> if _ step step`;

test('each rewrite keeps the value', async () => {
  // Some rules apply only in an outline, which does not unfold.
  const rules = [simplify, (t: Term) => simplify(t) ?? unfold(t)];
  await expectCases(
    ruleCases,
    generated(24).flatMap((t) => rules.flatMap((rule) => rewrites(t, rule))),
  );
});

test('the normal form keeps the value', async () => {
  const compared = await expectSameValues(terms.map((t) => [t, bounded(() => normalForm(t))]));
  expect(compared.size).toBeGreaterThan(0.9 * terms.length);
});

function includes(shape: Shape, value: TlaValue): boolean {
  if (value instanceof TlaSet)
    return mayBe(shape, forms.set) && [...value].every((item) => includes(shape.element, item));
  const scalars: Record<string, number> = {
    boolean: forms.boolean,
    number: forms.integer,
    string: forms.string,
    symbol: forms.model,
  };
  return mayBe(shape, scalars[typeof value] ?? forms.array | forms.object | forms.function);
}

test('a shape includes the value', async () => {
  const all = terms.flatMap((t) => [t, normalForm(t)]).map((t) => ({ shape: t.shape, text: print(t) }));
  const values = await evaluate(all.map(({ text }) => text));
  const wrong = all.filter(({ shape, text }) =>
    values.get(text)?.some((value) => value !== undefined && !includes(shape, value)),
  );
  expect(wrong.map(({ text }) => text)).toEqual([]);
});

test('applied and updated are apply and except', async () => {
  const kinds = parse(`((any f f (tuple i j) fun) (any index index index digit i j))
    ((any r (record (field:a i) (field:b j)) rec) (any key key (use key) s))`) as [Tree, Tree][];
  const pairs = times(500, (): Pair[] => {
    const [base, argument] = pick(kinds);
    const once: Tree = ['except', base, argument, 'int'];
    const make = (tree: Tree): Term => build(expand(tree, 0));
    const f = make(['any', base, ['use', base], once, once, ['except', once, argument, 'int']]);
    const [x, value] = [make(argument), make('int')];
    return [
      [term('apply', [f, x], undefined), applied(f, x, undefined)],
      [term('except', [f, x, value], undefined), updated(f, x, value, undefined)],
    ];
  });
  const cases = String.raw`
    apply record _ -> variable; apply tuple N -> variable; apply except _ -> apply variable _; apply except _ -> N
    except record … -> record …; except tuple … -> tuple …; except except … -> except variable …
    except except 1 _ -> except except 2 _`;
  await expectCases(cases, pairs.flat());
});

test('terms with the same key have the same value', async () => {
  const trees = [
    ...roots.map((root) => expand(root, 0)),
    ...times(150, () => expand(pick(nests), pick([0, 1]))),
  ];
  const variants = trees.flatMap((tree) => [
    tree,
    ...Array.from({ length: 8 }, () => mutated(pick([tree, mutated(tree)]))),
  ]);
  const distinct = [...new Map(variants.map((tree) => [JSON.stringify(tree), tree])).values()];
  const groups = Map.groupBy(
    distinct.map((tree) => build(tree)),
    (t) => bounded(() => formulaKey(t)),
  );
  const pairs = [...groups.values()].flatMap((group) =>
    group.slice(1).map((t): Pair => [group[0] as Term, t]),
  );
  const compared = await expectSameValues(pairs);
  expect([...compared].filter(([t]) => t.variable !== undefined).length).toBeGreaterThan(20 * scale);
});
