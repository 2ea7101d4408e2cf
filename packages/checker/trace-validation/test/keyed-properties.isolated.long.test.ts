import { expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';
import { reportTrace } from '../src/run/check-trace.js';
import { modelOfText, traceOfLines } from './text-model.js';

// Streams from the first events on, and gives every set a view.
vi.hoisted(() => {
  vi.stubEnv('SYNOD_TEST_STRESS', '1');
  vi.resetModules();
});

const header = { trace: 1, spec: 'M' };
const moduleWith = (property: string) => String.raw`---- MODULE M ----
EXTENDS Integers
CONSTANT Key
VARIABLES v, coin, last
Init == v = [k \in Key |-> 0] /\ coin = 0 /\ last = [n |-> 0, by |-> ""]
Put(k, n) == n # v[k] /\ n % (20 - n) >= 0 /\ v' = [v EXCEPT ![k] = n] /\ UNCHANGED <<coin, last>>
Toss == coin' \in {0, 1} /\ UNCHANGED <<v, last>>
See(n) == coin = n /\ UNCHANGED <<v, coin, last>>
Sign(r) == last' = r /\ UNCHANGED <<v, coin>>
Next == Toss \/ (\E r \in [n : 0..3, by : {"a", "x"}] : Sign(r)) \/ \E n \in Nat : See(n) \/ \E k \in Key : Put(k, n)
Property == ${property}
====`;

function legalEvents(rng: Random): object[] {
  const v = { a: 0, b: 0, c: 0 };
  let coin = 0;
  return Array.from({ length: 40 }, () => {
    const action = rng.pick(['Put', 'Put', 'Put', 'Toss', 'See', 'Sign'] as const);
    const k = rng.pick(['a', 'b', 'c'] as const);
    if (action === 'Put') v[k] = (v[k] + rng.pick([1, 1, 1, 2])) % 6;
    if (action === 'Toss') coin = rng.below(2);
    const r = rng.pick([{ n: 1, by: 'a' }, { n: 2, by: 'x' }, { n: 3 }]);
    const params = { Put: { k, n: v[k] }, Toss: {}, See: { n: coin }, Sign: { r } }[action];
    const state = rng.pick([undefined, { coin }, { v: { [k]: v[k] } }, { v: { ...v }, coin }]);
    return { action, params: rng.pick([params, Object.values(params)]), state };
  });
}

function temporal(rng: Random, depth: number): string {
  const n = rng.below(6);
  const state = rng.pick([
    `v[k] = ${n}`,
    `v[k] # ${n}`,
    `v[k] + coin > ${n}`,
    `v[k] # v["a"] + ${n}`,
    `last.n < ${n}`,
  ]);
  const action = `v'[k] # v[k] + 2 \\/ ${state}`;
  if (depth === 0)
    return rng.pick([`[](${state})`, `~<>(${state})`, `[][${action}]_v`, `~<><<~(${action})>>_v`]);
  const inner = () => `(${temporal(rng, rng.below(depth))})`;
  return rng.pick([
    `[](${state} => ${inner()})`,
    `[](v[k] = 5 => ${inner()})`,
    `${inner()} \\/ ${inner()}`,
    `${inner()} /\\ ${inner()}`,
    `<>(${state}) => ${inner()}`,
  ]);
}

it('a property for each key fails where its written-out conjunction does', async () => {
  const ends = new Set<string>();
  for (let seed = 0; seed < runs(20, 20); seed++) {
    const rng = random(106, seed);
    const body = temporal(rng, 2);
    const writtenOut = ['a', 'b', 'c'].map((k) => `(${body.replaceAll('[k]', `["${k}"]`)})`).join(' /\\ ');
    const cfg = 'INIT Init NEXT Next CONSTANT Key = {"a", "b", "c"} PROPERTY Property';
    const models = await Promise.all(
      [`\\A k \\in Key : ${body}`, writtenOut].map((text) => modelOfText(moduleWith(text), cfg)),
    );
    for (let run = 0; run < 3; run++) {
      const trace = traceOfLines(header, legalEvents(rng));
      const [actual, expected = ''] = models.map((model) => {
        const { verdict, invariants = [] } = reportTrace(trace, model, ['run']);
        return [verdict, ...invariants.map(({ message }) => message)].join();
      });
      expect(actual, body).toBe(expected);
      ends.add(expected);
    }
  }
  expect(ends).toContain('conforms');
  expect(ends.size).toBeGreaterThan(10);
});
