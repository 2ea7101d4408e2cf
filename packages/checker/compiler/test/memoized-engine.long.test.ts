import { key, modelValue, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { type Random, random } from '../../tla/fuzz/random.js';
import { withSearchEngine } from '../src/engine.js';
import { compileModel, exploreEngine, loadModules } from '../src/index.js';
import { searchOutcome } from './differential/behaviour.js';

// Successors are memoized by read set. If a read set is too small, the search misses states or finds spurious ones.
// These specifications use typical protocol idioms: per-process state, a growing set of messages, and records.

const pick = (rng: Random, ...texts: readonly (() => string)[]): string => rng.pick(texts)();

function integerExpression(rng: Random, names: readonly string[], depth: number): string {
  const [i, inner] = [rng.pick(names), (): string => integerExpression(rng, names, depth - 1)];
  if (depth === 0)
    return pick(
      rng,
      () => `f[${i}]`,
      () => 'r.a',
      () => String(rng.below(3)),
    );
  return pick(
    rng,
    () => `f[${i}]`,
    () => `f[g[${i}]]`,
    () => '(Cardinality(h) % 3)',
    () => `((${inner()} + ${inner()}) % 3)`,
    () => `(IF ${condition(rng, names, depth - 1)} THEN ${inner()} ELSE ${inner()})`,
  );
}

function condition(rng: Random, names: readonly string[], depth: number): string {
  const [i, j] = [rng.pick(names), rng.pick(names)];
  const value = (): string => integerExpression(rng, names, Math.max(0, depth - 1));
  const inner = (...more: readonly string[]): string =>
    depth <= 0
      ? `g[${rng.pick([...names, ...more])}] = ${j}`
      : condition(rng, [...names, ...more], depth - 1);
  return pick(
    rng,
    () => `${value()} <= ${value()}`,
    () => `g[${i}] # ${j}`,
    () => `r.b = ${i}`,
    () => `<<g[${i}], ${j}>> \\in h`,
    () => `(\\E k${depth} \\in S : ${inner(`k${depth}`)})`,
    () => `(\\A m${depth} \\in h : m${depth}[2] = ${i} => ${inner(`m${depth}[2]`)})`,
    () => `~(${inner()})`,
    () => `f = [c${depth} \\in S |-> ${value()}]`,
  );
}

/** The next value of a function variable. `of` generates a value for one of its entries. */
function nextValue(rng: Random, variable: string, names: readonly string[], of: () => string): string {
  const i = rng.pick(names);
  return pick(
    rng,
    () => variable,
    () => `[${variable} EXCEPT ![${i}] = ${of()}]`,
    () => `[${variable} EXCEPT ![g[${i}]] = ${of()}, ![${i}] = @]`,
    () => `[k \\in S |-> IF k = ${i} THEN ${of()} ELSE ${variable}[k]]`,
    () => `(IF ${condition(rng, names, 1)} THEN [${variable} EXCEPT ![${i}] = ${of()}] ELSE ${variable})`,
  );
}

function action(rng: Random): string {
  const names = ['p', 'q'];
  const value = (): string => integerExpression(rng, names, 1);
  const process = (): string =>
    pick(
      rng,
      () => rng.pick(names),
      () => 'g[p]',
      () => 'r.b',
    );
  return `\\E p, q \\in S :
      /\\ ${condition(rng, names, 2)}
      /\\ f' = ${nextValue(rng, 'f', names, value)}
      /\\ g' = ${nextValue(rng, 'g', names, process)}
      /\\ h' = ${pick(
        rng,
        () => 'h',
        () => `h \\union {<<${process()}, ${process()}>>}`,
      )}
      /\\ r' = ${pick(
        rng,
        () => 'r',
        () => `[r EXCEPT !.a = ${value()}]`,
        () => `[r EXCEPT !.b = ${process()}]`,
      )}`;
}

function specification(rng: Random): string {
  const actions = Array.from({ length: 1 + rng.below(3) }, () => `\\/ ${action(rng)}`);
  return `---- MODULE T ----
EXTENDS Integers, FiniteSets
CONSTANT S
VARIABLES f, g, h, r
Init == f = [p \\in S |-> 0] /\\ g = [p \\in S |-> p] /\\ h = {} /\\ r = [a |-> 0, b |-> CHOOSE p \\in S : TRUE]
Next ==
  ${actions.join('\n  ')}
Asked(p, q) == ${condition(rng, ['p', 'q'], 2)}
Given(p) == ${integerExpression(rng, ['p'], 2)}
Inv == \\A p \\in S : ${condition(rng, ['p'], 2)} \\/ f[p] < 2 \\/ Cardinality(h) < 5
====`;
}

const config = parseConfig(
  'CONSTANT S = {s1, s2}\nINIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE',
  'T.cfg',
);

it('memoization does not change the outcome of a search', async () => {
  const outcomes = new Set<string>();
  for (let run = 0; run < 25; run++) {
    const text = specification(random(1, run));
    const modules = await loadModules('T', () => Promise.resolve(text));
    const { engine } = compileModel({ modules, root: 'T', config });
    const { forSearch, ...plain } = engine;
    const [expected, memoized] = [
      await searchOutcome(plain, {}),
      await searchOutcome((forSearch as () => typeof engine)(), {}),
    ];
    expect(memoized, text).toEqual(expected);
    outcomes.add(JSON.stringify(expected));
  }
  expect(outcomes.size).toBeGreaterThan(8);
});

it('memoization does not change the values of operators', async () => {
  const values = new Set<string>();
  for (let run = 0; run < 12; run++) {
    const text = specification(random(2, run));
    const modules = await loadModules('T', () => Promise.resolve(text));
    const { engine: plain } = compileModel({ modules, root: 'T', config });
    withSearchEngine(plain, (engine) => {
      const S = ['s1', 's2'].map(modelValue);
      const operators = [
        { name: 'Asked', tuples: S.flatMap((p) => S.map((q) => [p, q])) },
        { name: 'Given', tuples: S.map((p) => [p]) },
      ].map(({ name, tuples }) => ({ name, tuples, bound: engine.operator(name)?.bind?.(tuples) }));
      const found = new Map();
      const visit = () => found.set(engine.successor.join(), engine.successor.slice());
      engine.init(visit);
      for (const state of found.values()) {
        if (found.size < 300) engine.next(state, 0, visit);
        expect(plain.encode(engine.decode(state, 0))).toBe(true);
        const plainState = plain.successor.slice();
        for (const { name, tuples, bound } of operators) {
          const numbers = new Int32Array(tuples.length);
          bound?.evaluate(state, 0, numbers, 0);
          const actual = Array.from(numbers, (number) => bound?.value(number));
          expect(actual, text).toEqual(
            tuples.map((tuple) => plain.operator(name)?.value(plainState, 0, tuple)),
          );
          values.add(`${name} ${actual.map(String).join()}`);
        }
      }
    });
  }
  expect(values.size).toBeGreaterThan(12);
});

it("read sets are evaluated with the engine's own intern table", async () => {
  const text = `---- MODULE T ----
EXTENDS Naturals, Sequences
VARIABLE x
All == [number : 1..3, name : {"p", "q"}]
Init == x = [c \\in All |-> <<>>]
Next == \\E c \\in All : x[c] = <<>> /\\ x' = [x EXCEPT ![c] = <<1>>]
Short == \\A c \\in All : Len(x[c]) < 2
Asked(c) == \\E d \\in All : d = c /\\ x[d] = <<>>
====`;
  const modules = await loadModules('T', () => Promise.resolve(text));
  const testConfig = parseConfig('INIT Init\nNEXT Next\nINVARIANT Short\nCHECK_DEADLOCK FALSE', 'T.cfg');
  const { engine } = compileModel({ modules, root: 'T', config: testConfig });
  const bound = engine.operator('Asked')?.bind?.([[{ number: 1, name: 'p' }]]);
  engine.init(() => undefined);
  const numbers = new Int32Array(1);
  bound?.evaluate(engine.successor, 0, numbers, 0);
  expect(bound?.value(numbers[0] as number)).toBe(true);
  expect(await exploreEngine(engine)).toMatchObject({ ending: { type: 'complete' }, distinct: 64 });
});

it('a search restarts if a packed variable overflows its estimated bit width', async () => {
  const text = `---- MODULE T ----
EXTENDS Integers
VARIABLES count, met, kind
Init == count = [p \\in 1..9 |-> 0] /\\ met = {} /\\ kind = [p \\in 1..2 |-> 0]
Next ==
  /\\ count[1] < 1100
  /\\ count' = [count EXCEPT ![1] = @ + 1]
  /\\ met' = met \\union {count[1]}
  /\\ kind' = IF count[1] = 700 THEN [p \\in 1..3 |-> 0] ELSE [kind EXCEPT ![1] = 1 - @]
====`;
  const modules = await loadModules('T', () => Promise.resolve(text));
  const testConfig = parseConfig('INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE', 'T.cfg');
  const { engine } = compileModel({ modules, root: 'T', config: testConfig });
  expect(await exploreEngine(engine)).toMatchObject({ distinct: 1101, generated: 1101, depth: 1101 });
  const found = withSearchEngine(engine, (current) => {
    const states = new Map();
    const visit = () => states.set(current.successor.join(), current.successor.slice());
    current.init(visit);
    for (const state of states.values()) current.next(state, 0, visit);
    return states.size;
  });
  expect(found).toBe(1101);
});

it('a search switches to unpacked states if memoization never hits', async () => {
  const text = `---- MODULE T ----
EXTENDS Integers
VARIABLE r
Init == r = [a |-> 0, b |-> 0]
Next ==
  \\/ r.a < 169 /\\ r.a + r.b < 400 /\\ r' = [r EXCEPT !.a = @ + 1]
  \\/ r.b < 169 /\\ r.a + r.b < 400 /\\ r' = [r EXCEPT !.b = @ + 1]
====`;
  const modules = await loadModules('T', () => Promise.resolve(text));
  const testConfig = parseConfig('INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE', 'T.cfg');
  const { engine } = compileModel({ modules, root: 'T', config: testConfig });
  const counts = { distinct: 170 ** 2, generated: 1 + 2 * 170 * 169, depth: 339 };
  expect(await exploreEngine(engine)).toMatchObject(counts);
});

const conjunctions = `---- MODULE T ----
EXTENDS Naturals
VARIABLES x, y
Init == x \\in 0..2 /\\ y \\in 0..2
Next == UNCHANGED <<x, y>>
Positive == x > 0
Defined == <<TRUE, FALSE>>[x] = TRUE
Small == y < 2
Guarded == Positive /\\ Defined
All == Guarded /\\ Small
Mixed == Positive /\\ y = 1
====`;

it.each([
  ['all operators', undefined],
  ['only the conjunctions', new Set(['All', 'Mixed'])],
])(
  'a conjunction of operators stops at the first FALSE one, if %s are compiled',
  async (_, operatorNames) => {
    const modules = await loadModules('T', () => Promise.resolve(conjunctions));
    const { engine } = compileModel({
      modules,
      root: 'T',
      config: parseConfig('INIT Init NEXT Next'),
      operatorNames,
    });
    expect(engine.operator('Small') === undefined).toBe(operatorNames !== undefined);
    const statesWhere = (name: string): readonly string[] => {
      const bound = engine.operator(name)?.bind?.([[]]);
      const numbers = new Int32Array(1);
      const found: string[] = [];
      engine.init(() => {
        bound?.evaluate(engine.successor, 0, numbers, 0);
        if (bound?.value(numbers[0] as number) === true)
          found.push(engine.decode(engine.successor, 0).map(key).join());
      });
      return found.toSorted();
    };
    expect(statesWhere('All')).toEqual(['1,0', '1,1']);
    expect(statesWhere('Mixed')).toEqual(['1,1', '2,1']);
  },
);
