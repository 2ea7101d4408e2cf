import { InPlaceEngine } from '@synod/compiler/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';
import { reportTrace } from '../src/run/check-trace.js';
import { InPlaceMatcher } from '../src/stream/in-place.js';
import { modelOfText, partitionedTrace, traceOfLines } from './text-model.js';

// Streams from the first events on, in blocks of three, with tables from three items.
vi.hoisted(() => {
  vi.stubEnv('SYNOD_TEST_STRESS', '1');
  vi.resetModules();
});

afterEach(() => void vi.restoreAllMocks());

const header = { trace: 1, spec: 'M' };
const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, TLC
CONSTANT Key
VARIABLES v, coin, msgs, log, rows
Init == v = [k \in Key |-> 0] /\ coin = 0 /\ msgs = {} /\ log = <<>> /\ rows = <<>>
Put(k, n) == n % (20 - n) >= 0 /\ v' = [v EXCEPT ![k] = n] /\ UNCHANGED <<coin, msgs, log, rows>>
Toss == coin' \in {0, 1} /\ UNCHANGED <<v, msgs, log, rows>>
Send(m) == msgs' = msgs \cup {m} /\ UNCHANGED <<v, coin, log, rows>>
Take(m) == 1 \div (m.n - 30) < 9 /\ log' = Append(log, <<m.n, m.to>>) /\ msgs' = msgs \ {m} /\ UNCHANGED <<v, coin, rows>>
Store(n, keys) == rows' = (n :> keys) @@ rows /\ UNCHANGED <<v, coin, msgs, log>>
Next == \/ Toss
        \/ \E m \in [n : Nat, to : Key] : Send(m)
        \/ \E m \in msgs : Take(m)
        \/ \E k \in Key : \E n \in Nat : Put(k, n)
        \/ \E n \in Nat, keys \in SUBSET Key : Store(n, keys)
busy == {m.to : m \in msgs}
Small == \E k \in Key : v[k] + coin < 4
Known == \A m \in msgs : m.n = 5 => v[m.to] < 4
Partial == \A m \in msgs : m.n = 4 /\ v[m.to] = 5 => rows[m.n] # {}
Bounded == coin = 0 /\ []Small /\ <>(coin = 2)
Gentle == \A k \in Key : [][v'[k] - v[k] < 5]_v
Grows == [][Len(log') > Len(log) => 1 \div log'[Len(log')][1] < 2]_<<log, rows>>
====`;

const set = (items: Iterable<unknown>) => ({ '#set': [...items] });

/** A correct run, whose events log their values in many ways. */
function legalEvents(rng: Random): object[] {
  const [v, rows] = [{ a: 0, b: 0, c: 0 }, {} as Record<number, unknown>];
  const [msgs, log] = [new Map<string, { n: number; to: string }>(), [] as unknown[]];
  let coin = 0;
  return Array.from({ length: 40 }, () => {
    const [k, n] = [rng.pick(['a', 'b', 'c'] as const), rng.below(6)];
    const action = rng.pick([
      'Put',
      'Toss',
      'Send',
      'Send',
      'Store',
      'Look',
      msgs.size > 0 ? 'Take' : 'Send',
    ]);
    const m = action === 'Take' ? rng.pick([...msgs.values()]) : { n, to: k };
    const keys = set(['a', 'b', 'c'].filter(() => rng.below(2) === 0));
    if (action === 'Put') v[k] = n;
    if (action === 'Toss') coin = rng.below(2);
    if (action === 'Send') msgs.set(m.to + m.n, m);
    if (action === 'Take' && msgs.delete(m.to + m.n)) log.push([m.n, m.to]);
    if (action === 'Store') rows[n] = keys;
    const some = [...msgs.values()].slice(-2);
    const state = rng.pick([
      {},
      { v: rng.pick([{ ...v }, { '#exact': { ...v } }, { '#map': [[k, v[k]]] }]) },
      {
        msgs: rng.pick([
          set(msgs.values()),
          { '#contains': some },
          { '#contains': some.map(({ to }) => ({ to })) },
        ]),
      },
      { log: rng.pick([[...log], { '#tup': [...log] }]) },
      {
        rows: rng.pick([
          { ...rows },
          { '#exact': { ...rows } },
          { '#map': Object.entries(rows).map(([key, row]) => [+key, row]) },
        ]),
      },
    ]);
    const derived = rng.pick([undefined, { busy: set(new Set(Array.from(msgs.values(), ({ to }) => to))) }]);
    if (action === 'Look') return { step: false, state: { ...state, coin }, derived };
    if (action === 'Toss') return { action, state: rng.below(8) > 0 ? { ...state, coin } : state };
    if (action === 'Put' && rng.below(2) === 0) return { action, params: { k }, state: { v: { [k]: n } } };
    if (action === 'Take' && rng.below(2) === 0)
      return { action, state: rng.pick([{ log: [...log] }, { msgs: set(msgs.values()) }]) };
    const params = { Put: { k, n }, Store: { n, keys } }[action] ?? { m };
    return { action, params: rng.pick([params, Object.values(params)]), state, derived };
  });
}

const faults = [
  { action: 'Nothing' },
  { action: 'Toss', params: [0] },
  { action: 'Put', params: { m: 0 } },
  { action: 'Put', params: ['a', 2 ** 40] },
  { action: 'Put', params: ['a', 20] },
  { action: 'Send', params: [{ n: 30, to: 'a' }] },
  { action: 'Send', params: [{ n: 1 }] },
  { action: 'Take', params: [{ n: 1 }] },
  { action: 'Toss', state: { coins: 0 } },
  { action: 'Toss', derived: { idle: 0 } },
  { step: false, state: { v: {} } },
  { state: { coin: 1 } },
];

/** Changes or removes one part of a value. */
function mutated(rng: Random, json: unknown, depth = 0): unknown {
  const names = Object.keys(typeof json === 'object' ? (json as object) : {}).filter(
    (name) => depth > 0 || typeof json[name] === 'object',
  );
  if (names.length === 0 || (depth > 1 && rng.below(5) === 0))
    return rng.pick([0, 1, '1', 'a', 'b', true, [], {}, set([]), [json]]);
  const name = rng.pick(names);
  const part = rng.below(5) === 0 ? undefined : mutated(rng, json[name], depth + 1);
  return Array.isArray(json)
    ? json.with(+name, part).filter((item) => item !== undefined)
    : { ...json, [name]: part };
}

function faultyEvents(rng: Random): object[] {
  const [lines, at] = [legalEvents(rng), 5 + rng.below(35)];
  const kind = rng.below(4);
  if (kind === 0) return lines;
  const faulty =
    kind === 1 ? lines.toSpliced(at, 0, rng.pick(faults)) : lines.with(at, mutated(rng, lines[at]) as object);
  try {
    traceOfLines(header, faulty);
    return faulty;
  } catch {
    return lines;
  }
}

it.each([
  '',
  'INVARIANTS Small Known',
  'INVARIANTS Partial Known',
  'CONSTRAINT Small',
  'PROPERTIES Bounded Gentle',
  'INVARIANT Known PROPERTY Grows',
])('matching in place changes no report, wherever it hands over: %s', async (checks) => {
  const model = await modelOfText(text, `INIT Init NEXT Next CONSTANT Key = {a, b, c} ${checks}`);
  const verdicts = new Set<string>();
  const { run: runInPlace } = Object.getOwnPropertyDescriptors(InPlaceEngine.prototype);
  const accepted = { single: 0, partitioned: 0 };
  for (let run = 0; run < runs(80); run++) {
    const rng = random(135, run);
    const kind = run % 8 === 0 ? 'partitioned' : 'single';
    const trace =
      kind === 'single'
        ? traceOfLines(header, faultyEvents(rng))
        : partitionedTrace(header, [legalEvents(rng), faultyEvents(rng), faultyEvents(rng)]);
    const report = () =>
      JSON.stringify(
        reportTrace(trace, model, ['run']),
        (name, value) => (name === 'seconds' ? 0 : value),
        1,
      );
    const open = vi.spyOn(InPlaceMatcher, 'open').mockReturnValue('');
    const expected = report();
    open.mockRestore();
    vi.spyOn(InPlaceEngine.prototype, 'run').mockImplementation(function (this: InPlaceEngine, ...args) {
      const state = runInPlace.value?.apply(this, args);
      if (state !== undefined) accepted[kind] += args[1].length;
      return rng.below(20) === 0 ? undefined : state;
    });
    expect(report(), `run ${run}`).toBe(expected);
    verdicts.add(JSON.parse(expected).verdict);
  }
  expect([...verdicts].toSorted()).toEqual(['conforms', 'could not tell', 'diverges']);
  expect(accepted.single).toBeGreaterThan(runs(800));
  expect(accepted.partitioned).toBeGreaterThan(runs(100));
});
