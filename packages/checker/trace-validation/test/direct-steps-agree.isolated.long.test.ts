import { expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';
import { TraceLineReader } from '../src/read/line-reader.js';
import { reportTrace } from '../src/run/check-trace.js';
import { Epoch } from '../src/stream/epoch.js';
import { chance } from './oracle/random.js';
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
Small == \E k \in Key : v[k] + coin < 4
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

const faults = [
  { action: 'Nothing' },
  { action: 'See', params: [2] },
  { action: 'See', params: [0, 0] },
  { action: 'See', params: { m: 0 } },
  { action: 'Put', params: ['a'], state: { v: { a: 9 } } },
  { action: 'Put', params: ['a', 2 ** 40] },
  { action: 'Put', params: ['a', 20] },
  { action: 'Sign', params: [{ n: 1, by: 'x', extra: 1 }] },
  { state: { coin: '0' } },
  { state: { coins: 0 } },
  { state: { v: { a: 9 } } },
  { state: { v: { d: 0 } } },
  { state: { last: { by: 'b' } } },
  { state: { last: {} } },
];

function answerOf(...[trace, model, files]: Parameters<typeof reportTrace>) {
  const { verdict, reason, matched, divergence, invariants, warnings } = reportTrace(trace, model, files, {
    invariants: true,
  });
  return { verdict, reason, matched, divergence, invariants, warnings };
}

it.each(['', 'INVARIANT Small', 'CONSTRAINT Small', 'PROPERTY Property'])(
  'direct steps change no answer, wherever they fall back: %s',
  async (checks) => {
    const text = moduleWith(String.raw`\A k \in Key : [](v[k] = 5 => [](v[k] # 3))`);
    const model = await modelOfText(text, `INIT Init NEXT Next CONSTANT Key = {a, b, c} ${checks}`);
    const direct = vi.spyOn(Epoch.prototype, 'directStep');
    const verdicts = new Set<string>();
    for (let run = 0; run < runs(60); run++) {
      const rng = random(105, run);
      const lines = legalEvents(rng);
      const at = 10 + rng.below(30);
      lines[at] = { ...lines[at], ...faults[run % 20] };
      const plain = traceOfLines(header, lines);
      const source = { file: 'run', isLazy: true };
      const reader = new TraceLineReader(source);
      const lazy = [header, ...lines].flatMap((json, i) =>
        reader.line({
          text: JSON.stringify(json),
          place: { file: 'run', line: i + 1 },
          isUnterminated: false,
        }),
      );
      const events = plain.events.map((event, i) => (chance(rng, 85) ? (lazy[i] ?? event) : event));
      const expected = answerOf(plain, model, []);
      expect(answerOf({ header: plain.header, warnings: [], events }, model, []), `run ${run}`).toEqual(
        expected,
      );
      verdicts.add(expected.verdict);
    }
    expect([...verdicts]).toEqual(expect.arrayContaining(['conforms', 'diverges', 'could not tell']));
    expect(direct.mock.results.filter(({ value }) => value !== undefined).length).toBeGreaterThan(200);
    direct.mockRestore();
  },
);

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
  for (let seed = 0; seed < runs(20); seed++) {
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
        const { verdict, invariants = [] } = reportTrace(trace, model, ['run'], { invariants: true });
        return [verdict, ...invariants.map(({ message }) => message)].join();
      });
      expect(actual, body).toBe(expected);
      ends.add(expected);
    }
  }
  expect(ends).toContain('conforms');
  expect(ends.size).toBeGreaterThan(10);
});
