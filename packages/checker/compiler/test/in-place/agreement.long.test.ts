import { toJson } from '@synod/tla';
import { afterEach, expect, it, vi } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { Watch } from '../../src/in-place/loops/watches.js';
import { protocol } from '../differential/generate/protocol.js';
import { specification as anySpecification } from '../differential/generate/specification.js';
import { standaloneModel } from '../differential/modules.js';
import { specification, updates } from '../incremental/generate.js';
import { modelOf, orFailure, pairOf } from './pair.js';

afterEach(() => void vi.restoreAllMocks());

/** The forms that have rules of their own, and that the generator lacks. */
const written = String.raw`f \in [DOMAIN f -> 0..(N + 2)]
f \in [s -> t \cup {None, 0, 1}]
<<q \in Seq(0..N), logs \in [1..2 -> Seq(0..(N + 3))], s \subseteq 1..(N + 2), t \in SUBSET s>>
msgs \subseteq [type : {"a"}, n : s] \cup [type : {"b"}, n : 0..(N + 9), v : t \cup 0..2]
msgs \subseteq [type : {"a"}, n : 0..N] \cup [type : {"b"}, n : Nat, v : 0..(N + 2)]
{x \in s : <<x, c>> \in t \X (1..d)}
<<IsABag(f), IsABag(q), f (+) SetToBag(s), f (-) SetToBag({c})>>
<<IsABag(f), IsABag(logs[1])>>
<<DOMAIN f = s, DOMAIN f = 1..Len(q), f = q>>
Len(logs[1]) <= Len(q) /\ SubSeq(q, 1, Len(logs[1])) = logs[1]
[x \in s |-> At(f, x) = c]
[x \in DOMAIN f |-> {m.v : m \in {n \in msgs : n.type = "b" /\ n.n = x}}]
{x \in s : \E i \in 1..2 : \E k \in DOMAIN logs[i] : logs[i][k] = x}
{x \in s : \E k \in 1..Len(q) : q[k] = x /\ k > 2}
{x \in s : \E k \in t : f[k] = x}
{x \in s : \E k \in DOMAIN f : f[k] \in {1, 2, c} /\ k = x}
{k \in DOMAIN f : f[k] # c /\ k = a}
{k \in DOMAIN f : f[k] \in {c} /\ k >= a}
{x \in s : x \notin {c}}
{x \in s : x \in {f[k] : k \in DOMAIN f \cap 1..2}}
{x \in s : <<c, d, s>>[1 + (x % 2)] = x}
{x \in s : At([k \in t \cap 1..3 |-> IF k = c THEN None ELSE <<d>>], x % 4) = None}
{x \in s : Cardinality(<<s, t>>[1 + (x % 2)]) > x}
{<<x, y>> \in s \X {1, 2} : At(logs[y], x) = 1}
{x \in s : LET RECURSIVE Up(_) Up(k) == IF k \in t /\ k < x + 3 THEN Up(k + 1) ELSE k IN Up(x) > d}
{x \in s : LET g[k \in 0..2] == IF k = 0 THEN At(q, x) ELSE g[k - 1] + d IN g[2] > N}
<<CHOOSE m \in msgs : m.n >= a, CHOOSE S \in {s, t} : TRUE, CHOOSE g \in {q, logs[1], logs[2]} : TRUE>>
{x \in s : [f EXCEPT ![1] = x][1 + (x % 2)] = d}
CHOOSE m \in msgs : \A n \in msgs : n.n % 5 <= m.n % 5
CHOOSE k \in DOMAIN f : \A j \in DOMAIN f : f[j] >= f[k]
{x \in s : \E y \in t \ {c} : y = x}
{x \in s : \E y \in (IF d % 3 = 0 THEN q ELSE t) : y = x}
<<c \in UNION {Nat, {None}}, f \in UNION {[D -> Nat] : D \in {s, t, DOMAIN f}}, UNION {s, {c}}>>
{x \in s : \E y \in [k \in 0..(d % 4) |-> t][x % 2] : x > 99 /\ y = x}
{x \in s : \E y \in <<t, IF d % 4 = 3 THEN 0 ELSE t>>[1 + (x % 2)] : x > 99 /\ y = x}
{m \in msgs : \E n \in msgs : n.type = "b" /\ m.type = "b" /\ n.v = m.v /\ n.n > m.n}
{m \in msgs : \E n \in msgs : n.n = m.n /\ m.n > d /\ n.n = m.v}
{x \in s : \E i \in DOMAIN <<c, d, 3>> : <<c, d, 3>>[i] >= x}
{x \in s : Cardinality({k \in DOMAIN f : f[k] < x}) > 1}
{k \in DOMAIN logs[1] \cap DOMAIN logs[2] : SubSeq(logs[1], 1, k) = SubSeq(logs[2], 1, k)}
[k \in DOMAIN q |-> SubSeq(q, 1 + (k \div 2), k)]
[k \in 1..4 |-> SubSeq(q, k, k + 1)]
{f[k] : k \in DOMAIN f} \cup s`.split('\n');

/** Loops of actions. Their guards select few elements, so losing one would hide a second successor or an error. */
const loops = String.raw`\E m \in msgs : m.type = "b" /\ f[m.n] = m.v + 2 /\ c' = m.n
\E m \in msgs : (m.type = "a" /\ At(q, m.n) = d /\ c' = m.n) \/ (m.n = c /\ c' = m.type)
\E x \in s : IF x \in t THEN x = d /\ c' = x ELSE At(f, x) = c /\ c' = -x
\E x \in s : IF x + 1 \notin t THEN c' = x ELSE q[x] = 4 /\ c' = -x
\E x \in s : \E y \in {1, c} : At(f, x) = y /\ c' = x
\E x \in s : \E y \in {a, b, 4} : f[x] = y /\ x > 2 /\ c' = y
\E x \in s : \E y \in {x + 1, 2 * x} : y \notin t /\ y < N /\ c' = x
\E x \in DOMAIN f : (f[x] > x /\ c' = x) \/ (c' = 0 /\ x = d)`.split('\n');

/** Each formula becomes an action that stores its value. Those steps are compared, and then dropped. */
async function walkTables(run: number, invariant = 'TRUE') {
  const rng = random(135, run);
  const [size, maxSmallSize] = rng.pick([
    [5, 1],
    [8, 2],
    [10, 4],
    [14, 12],
  ]) as [number, number];
  const values = [...Array.from({ length: 24 }, (_, i) => `Value${i}(a, b)`), ...written];
  const shows = [...values.map((value) => `c' = (${value})`), ...loops].map(
    (action, i) => String.raw`Show${i}(a, b) == UNCHANGED <<s, t, f, q, logs, msgs, d>> /\ ${action}`,
  );
  const text = [
    specification(rng, size, 24).replace('Next ==', 'Steps =='),
    ...shows,
    String.raw`Next == Steps \/ \E a, b \in Nat : ${shows.map((_, i) => `Show${i}(a, b)`).join(' \\/ ')}`,
    `Inv == ${invariant}`,
  ].join('\n');
  const pair = await pairOf(modelOf(text, 'CONSTANT None = None INVARIANT Inv'), maxSmallSize);
  const lines = new Map(text.split('\n').map((line) => [line.split('(')[0], line]));
  const take = (action: string, parameters: number[]) => {
    const words = orFailure(() => {
      const [only, other] = pair.plain.successors(action, parameters);
      return only && !other && pair.plain.engine.invariants[0]?.holds(only, 0) ? only : undefined;
    });
    const message = `run ${run}, ${parameters.join()}: ${lines.get(action.replace('Show', 'Value')) ?? lines.get(action)}`;
    return words
      ? ([words, pair.compare({ action, parameters }, words, message)] as const)
      : void pair.compare({ action, parameters }, words, message);
  };
  const visited = [];
  for (let step = 0; step < 150; step++) {
    const next = take(`Update${rng.below(updates.length)}`, [rng.below(size + 5), rng.below(size + 5)]);
    if (next) visited.push(next);
    if (next) pair.moveTo(next[0], rng.below(40) === 0 ? undefined : next[1]);
    if (next && rng.below(25) === 0) pair.moveTo(...rng.pick(visited));
    if (invariant !== 'TRUE') continue;
    const parameters = rng.pick([
      [2, 3],
      [2, 3],
      [5, 1],
    ]);
    for (const i of shows.keys()) if (rng.below(5) > 0) take(`Show${i}`, parameters);
    take(`Guarded${rng.below(6)}`, parameters);
  }
  return pair.counts;
}

function total(all: readonly Record<string, number>[]) {
  const sums = { accepted: 0, rejected: 0, needless: 0 };
  for (const counts of all) for (const name in counts) sums[name] = (sums[name] ?? 0) + counts[name];
  return sums;
}

it('agrees on values, successors and errors as tables change, with hand-overs and rollbacks', async () => {
  const all = [];
  for (let run = 0; run < runs(10); run++) all.push(await walkTables(run));
  const { accepted, rejected, needless } = total(all);
  expect(rejected).toBeGreaterThan(runs(1000));
  expect(accepted).toBeGreaterThan(15 * needless);
});

it('notices a missing dependency of an invariant', async () => {
  const walk = () => walkTables(0, String.raw`\A x \in t : x \in s`);
  expect((await walk()).rejected).toBeGreaterThan(0);
  vi.spyOn(Watch.prototype, 'update').mockImplementation(function (this: Watch, value) {
    this.value = value;
  });
  await expect(walk()).rejects.toThrow(/Update\d+/);
});

it('agrees on the steps of generated specifications', async () => {
  const all = [];
  for (let run = 0; run < runs(150); run++) {
    const rng = random(136, run);
    const { modules: texts, cfg } = protocol(rng);
    const model = run % 3 === 0 ? { root: 'T', texts, cfg } : standaloneModel(anySpecification(135, run));
    const pair = await pairOf(model, rng.pick([1, 2, 12])).catch((error) =>
      orFailure(() => {
        throw error;
      }),
    );
    if (pair === undefined) continue;
    const { plain } = pair;
    const { actions, variables, invariants, constraints, actionConstraints } = plain.engine;
    for (let step = 0; step < 30 && actions.length > 0; step++) {
      const action = rng.pick(actions).name;
      const tried = orFailure(() => plain.successors(action, [])) ?? [];
      const target = tried.length > 0 ? rng.pick(tried) : undefined;
      const isLegal = orFailure(() => {
        const kept = tried.filter(
          (to) =>
            constraints.every(({ holds }) => holds(to, 0)) &&
            actionConstraints.every(({ holds }) => holds(plain.state, 0, to, 0)),
        );
        return kept.includes(target) && kept.every((to) => invariants.every(({ holds }) => holds(to, 0)));
      });
      const state =
        target &&
        Object.fromEntries(
          plain.engine.decode(target, 0).map((value, i) => [variables[i], { '#exact': toJson(value) }]),
        );
      const next = pair.compare({ action, state }, isLegal ? target : undefined, `run ${run}: ${action}`);
      if (target) pair.moveTo(target, next);
    }
    all.push(pair.counts);
  }
  const { accepted, rejected, needless } = total(all);
  expect(rejected).toBeGreaterThan(runs(100));
  expect(accepted).toBeGreaterThan(needless);
});

it('agrees on functions on BOOLEAN, whichever models the process has run before', async () => {
  const counts = [];
  // Each model has another number of shapes before its first such function.
  for (const fields of [0, 1, 3, 0]) {
    const records = Array.from({ length: fields }, (_, i) => `[f${i} |-> 0]`).join();
    const pair = await pairOf(
      modelOf(String.raw`VARIABLES other, filed
Result(n) == [b \in BOOLEAN |-> IF b THEN n ELSE 0]
Init == other = <<${records}>> /\ filed = {}
File(n) == Result(n) \notin filed /\ filed' = filed \cup {Result(n)} /\ UNCHANGED other
Next == \E n \in Nat : File(n)`),
      2,
    );
    for (const [step, n] of [1, 2, 3, 4, 5, 2, 6, 5, 1].entries()) {
      const [words] = pair.plain.successors('File', [n]);
      const next = pair.compare({ action: 'File', parameters: [n] }, words, `${fields} fields, step ${step}`);
      if (words) pair.moveTo(words, step === 3 ? undefined : next);
    }
    counts.push(pair.counts);
  }
  expect(total(counts)).toEqual({ accepted: 24, rejected: 12, needless: 0 });
});
