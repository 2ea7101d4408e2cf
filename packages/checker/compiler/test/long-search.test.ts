import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import {
  compileModel,
  type Engine,
  type EngineExploreOptions,
  exploreEngine,
  loadModules,
} from '../src/index.js';

async function compile(body: string, cfg: string, memo: boolean) {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\nCONSTANT P\n${body}\n====`;
  const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
  const config = parseConfig(`CONSTANT P = {p1, p2, p3} INIT Init NEXT Next CHECK_DEADLOCK FALSE ${cfg}`);
  return compileModel({ modules, root: 'M', config, memo, countSteps: true });
}

async function outcome(engine: Engine, options: EngineExploreOptions = {}) {
  const { ending, distinct, generated, depth, actionSteps } = await exploreEngine(engine, options);
  return { ending, distinct, generated, depth, ...(ending.type === 'complete' && { actionSteps }) };
}

/** Records the size of the caches each time that they are emptied. */
function observed(engine: Engine, sizes: number[]): Engine {
  const memory = engine.memory as NonNullable<Engine['memory']>;
  const withEmptyCaches = () => {
    sizes.push(memory.valueBytes());
    return observed(memory.withEmptyCaches(), sizes);
  };
  return Object.assign(engine, { memory: { ...memory, withEmptyCaches } });
}

const queues = String.raw`VARIABLES queue, used
Init == queue = [p \in P |-> <<>>] /\ used = {}
Next == \E p, q \in P :
  /\ Len(queue[p]) < 2
  /\ queue' = [queue EXCEPT ![p] = Append(@, [to |-> q])]
  /\ used' = used \cup {<<q, Len(queue'[p])>>}
Symmetry == Permutations(P)
Typed == \A u \in used : u[2] \in 1..2
Few == Cardinality(used) < 6`;

it.each([
  ['INVARIANT Typed', 'complete', false],
  ['INVARIANT Typed', 'complete', true],
  ['SYMMETRY Symmetry', 'complete', false],
  ['INVARIANT Few', 'invariant', false],
])('emptying the caches changes no result: %s', async (cfg, type, depthFirst) => {
  const expected = await outcome((await compile(queues, cfg, false)).engine, { depthFirst });
  expect(expected.ending.type).toBe(type);
  const { engine } = await compile(queues, cfg, true);
  const sizes: number[] = [];
  const forSearch = () => observed(engine.forSearch?.() as Engine, sizes);
  expect(await outcome({ ...engine, forSearch }, { depthFirst, memory: 2 ** 17 })).toEqual(expected);
  expect(sizes).not.toEqual([]);
});

it('finds each orbit of a wide function once', async () => {
  const body = String.raw`VARIABLE link
Init == link = [pair \in P \X P |-> {}]
Next == \E p, q \in P : link' = [link EXCEPT ![p, q] = {q}] \/ (p # q /\ link' = [link EXCEPT ![p, q] = P])
Symmetry == Permutations(P)`;
  const cfg = 'SYMMETRY Symmetry';
  const [plain, memoized] = [await compile(body, cfg, false), await compile(body, cfg, true)];
  expect(memoized.engine.forSearch?.().width).toBeGreaterThan(1);
  const expected = await outcome(plain.engine);
  // By Burnside's lemma: (5832 + 3 * 108 + 2 * 18) / 6.
  expect(expected.distinct).toBe(1032);
  expect(await outcome(memoized.engine, { memory: 2 ** 17 })).toEqual(expected);
});

it('counts the values of the states toward the memory limit', async () => {
  const body = `VARIABLE log\nInit == log = <<>>\nNext == log' = Append(log, 1)`;
  const { engine } = await compile(body, '', true);
  expect((await outcome(engine, { memory: 2 ** 19, limit: 5000 })).ending).toEqual({ type: 'memory' });
});

it.each([
  [String.raw`s \subseteq {n % 5, 4}`, true, 'complete'],
  [String.raw`\A x \in s : x % 2 = n % 2`, true, 'complete'],
  [String.raw`\A x \in s : 6 \div (n + x - 6) # 1`, true, 'error'],
  [String.raw`s \subseteq IF n < 4 THEN {1} ELSE {"a"}`, true, 'error'],
  // A set passes these tests although its elements fail them alone.
  [String.raw`\A x \in s : 5 - x \in s`, false, 'complete'],
  [String.raw`s \subseteq {5 - x : x \in s}`, false, 'complete'],
  [String.raw`{1, 2} \subseteq s`, false, 'complete'],
])('a choice of a subset with %s has the same successors', async (test, isPruned, type) => {
  const body = String.raw`VARIABLES n, chosen
Init == n = 0 /\ chosen = {}
Next == n < 9 /\ \E s \in SUBSET (1..4) : (${test}) /\ chosen' = s /\ n' = n + 1`;
  const [plain, memoized] = [await compile(body, '', false), await compile(body, '', true)];
  expect(memoized.programs.values.code.includes('eligibleElements')).toBe(isPruned);
  const expected = await outcome(plain.engine);
  expect(expected.ending.type).toBe(type);
  expect(await outcome(memoized.engine)).toEqual(expected);
});

it.each([`f' = [f EXCEPT ![p] = (@ + 1) % 8]`, `f' = [r \\in P |-> (f[p] + n) % 8]`, 'UNCHANGED f'])(
  'an action may read another entry of the next state after %s',
  async (update) => {
    const body = String.raw`VARIABLES f, n
Init == f \in [P -> 0..6] /\ n = 0
Next == \E p, q \in P : ${update} /\ f'[q] # 3 /\ n' = f'[q] % 3`;
    const [plain, memoized] = [await compile(body, '', false), await compile(body, '', true)];
    expect(await outcome(memoized.engine)).toEqual(await outcome(plain.engine));
  },
);

it.each([
  ['{1}', '', 'complete'],
  ['{1}', 'INVARIANT Low', 'invariant'],
  ['{0, 2}', '', 'complete'],
  ['{2, 4}', '', 'error'],
  ['{"a"}', '', 'error'],
  ['7', '', 'error'],
])('a choice from a variable that becomes %s has the same successors %s', async (later, cfg, type) => {
  const body = String.raw`VARIABLES active, f
Init == active = 1..3 /\ f = [p \in 1..3 |-> 0]
Next == \/ \E p \in active : p # 0 /\ f[p] < 8 /\ f' = [f EXCEPT ![p] = @ + 1] /\ UNCHANGED active
        \/ f[1] + f[2] + f[3] = 15 /\ active' = ${later} /\ UNCHANGED f
Low == f[1] + f[2] + f[3] < 18`;
  const [plain, memoized] = [await compile(body, cfg, false), await compile(body, cfg, true)];
  expect(memoized.programs.values.code).toContain('isWithin');
  const expected = await outcome(plain.engine);
  expect(expected.ending.type).toBe(type);
  expect(await outcome(memoized.engine)).toEqual(expected);
});

it.each([
  ['<<1, 9>>', 'complete'],
  ['<<1, "a">>', 'error'],
])('a value that was comparable with one set is compared again with {%s}', async (later, type) => {
  const body = String.raw`VARIABLES n, edges
Init == n = 0 /\ edges = {<<1, 3>>}
Next == n < 5 /\ <<1, 2>> \notin edges /\ n' = n + 1 /\ edges' = IF n < 3 THEN edges ELSE {${later}}`;
  const [plain, memoized] = [await compile(body, '', false), await compile(body, '', true)];
  const expected = await outcome(plain.engine);
  expect(expected.ending.type).toBe(type);
  expect(await outcome(memoized.engine)).toEqual(expected);
});

it.each([
  [0, 'complete'],
  [2, 'invariant'],
  [10, 'invariant'],
])('an invariant over the active processes sees a fault in process %i', async (faulty, type) => {
  const body = String.raw`VARIABLES active, f
Init == active = {} /\ f = [p \in 1..10 |-> 0]
Next == \E p \in 1..10 :
  \/ p = Cardinality(active) + 1 /\ active' = active \cup {p} /\ UNCHANGED f
  \/ p \in active /\ (f[p] = 0 \/ p = ${faulty}) /\ f' = [f EXCEPT ![p] = @ + 1] /\ UNCHANGED active
Once == \A p \in active : f[p] < 2`;
  const cfg = 'INVARIANT Once';
  const [plain, memoized] = [await compile(body, cfg, false), await compile(body, cfg, true)];
  const expected = await outcome(plain.engine);
  expect(expected.ending.type).toBe(type);
  // Otherwise the fault is found before the search packs the set.
  expect(await outcome(memoized.engine.forSearch?.() as Engine)).toEqual(expected);
});

it('a choice from a variable does not compare its elements with the rest of the domain', async () => {
  const body = String.raw`VARIABLES active, f
Jobs == {[id |-> 1, val |-> 1], [id |-> 2, err |-> 1], [id |-> "x", val |-> 1]}
Init == f = [j \in Jobs |-> 0] /\ \E j \in Jobs : active = {j}
Next == \E j \in active : f[j] < 2 /\ f' = [f EXCEPT ![j] = @ + 1] /\ UNCHANGED active`;
  const { engine, programs } = await compile(body, '', true);
  expect(programs.values.code).toContain('isWithin');
  expect(await outcome(engine)).toMatchObject({ ending: { type: 'complete' }, distinct: 9 });
});
