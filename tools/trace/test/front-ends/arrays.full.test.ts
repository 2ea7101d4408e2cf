// Arrays for functions on 0..N-1 where a trace guides the search: in parameters, in `init`, and in infinite sets.
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { type Run, synod } from '../synod.js';
import { writeModule } from './runners.js';

function validate(
  definitions: string,
  init: unknown,
  events: readonly object[],
  ...options: string[]
): Promise<Run> {
  const lines = [{ trace: 1, spec: 'Subject', init: { x: init } }, ...events];
  const dir = writeFiles({ 'run.ndjson': lines.map((line) => `${JSON.stringify(line)}\n`).join('') });
  const module = writeModule(`VARIABLE x\n${definitions}`);
  return synod(['validate', join(dir, 'run.ndjson'), '--spec', module, ...options]);
}

const lamps = `Init == x = [i \\in 0..1 |-> FALSE]
Light(chosen) == x' = [i \\in 0..1 |-> i \\in chosen]
Next == \\E chosen \\in SUBSET (0..1) : Light(chosen)`;

const light = (x: unknown): readonly object[] => [
  { action: 'Light', params: { chosen: { '#set': [0] } }, state: { x } },
];

it('compares init and the state with a function on 0..N-1, unless they have #tup', async () => {
  expect((await validate(lamps, [false, false], light([true, false]))).status).toBe(0);
  expect((await validate(lamps, [false, false], light([false, true]))).status).toBe(1);
  expect((await validate(lamps, [true, false], light([true, false]))).status).toBe(1);
  expect((await validate(lamps, [false, false], light({ '#tup': [true, false] }))).status).toBe(1);
});

it('never gives a wrong verdict with --engine tlc', async () => {
  const right = await validate(lamps, [false, false], light([true, false]), '--engine', 'tlc');
  expect(right.status).toBe(2);
  expect(right.stdout + right.stderr).toContain('0..N-1');
  expect((await validate(lamps, [false, false], light([false, true]), '--engine', 'tlc')).status).toBe(1);
});

const row = '[0..1 -> Nat]';
const rows = Array.from({ length: 9 }, (_, i) => [i, 1]);

it.each<[string, unknown, unknown]>([
  [row, [3, 4], [3, 4, 5]],
  [`[p : ${row}, q : Seq(Nat)]`, { p: [3, 4], q: [5] }, { p: [3], q: [5] }],
  [`${row} \\X Seq(Nat)`, [[3, 4], [5]], [[5], [3, 4]]],
  [`SUBSET ${row}`, { '#set': rows }, { '#set': [...rows, [1]] }],
  [`[0..8 -> ${row}]`, rows, rows.slice(1)],
  [`Seq(${row})`, rows, [...rows, [1]]],
])('finds an element of %s from a parameter, and from the next state', async (set, right, wrong) => {
  const definitions = `Init == x = "unset"\nPut(v) == x' = v\nNext == \\E v \\in ${set} : Put(v)`;
  for (const eventOf of [(v: unknown) => ({ params: { v } }), (x: unknown) => ({ state: { x } })]) {
    const run = (value: unknown): Promise<Run> =>
      validate(definitions, 'unset', [{ action: 'Put', ...eventOf(value) }]);
    expect(await run(right)).toMatchObject({ status: 0 });
    expect((await run(wrong)).status).not.toBe(0);
  }
});

it('finds a choice from an item of the next state', async () => {
  const definitions = `Init == x = [i \\in 0..1 |-> 0]\nPut == \\E n \\in Nat : x' = [x EXCEPT ![0] = n]\nNext == Put`;
  expect((await validate(definitions, [0, 0], [{ action: 'Put', state: { x: [7, 0] } }])).status).toBe(0);
  expect((await validate(definitions, [0, 0], [{ action: 'Put', state: { x: [0, 7] } }])).status).toBe(1);
});

it('finds an array among the elements of a set', async () => {
  const definitions = `Init == x = {}\nPut == x' = {[v |-> (0 :> 5 @@ 1 :> 6), n |-> 1]}\nNext == Put`;
  const run = (v: unknown): Promise<Run> =>
    validate(definitions, { '#set': [] }, [{ action: 'Put', state: { x: { '#contains': [{ v }] } } }]);
  expect((await run([5, 6])).status).toBe(0);
  expect((await run([6, 5])).status).toBe(1);
});

it('does not let an array choose a function on 0..N-1 over an equal sequence', async () => {
  const definitions = `Init == x = 0\nPut(v) == x' = IF 0 \\in DOMAIN v THEN 1 ELSE 2\nNext == \\E v \\in {<<5>>, 0 :> 5} : Put(v)`;
  const run = (v: unknown): Promise<Run> =>
    validate(definitions, 0, [{ action: 'Put', params: [v], state: { x: 1 } }]);
  expect((await run([5])).status).not.toBe(0);
  expect((await run({ '#map': [[0, 5]] })).status).toBe(0);
  expect((await run({ '#tup': [5] })).status).toBe(1);
});

const slots = `Init == x = <<>>
Alloc == \\E s \\in {0, 1} \\ DOMAIN x : x' = x @@ (s :> 5)
Clear == DOMAIN x = {0, 1} /\\ x' = <<>>
Next == Alloc \\/ Clear`;

it('accepts the generated traces of a step that gives either start', async () => {
  const [module, out] = [writeModule(`VARIABLE x\n${slots}`), join(writeFiles({}), 'traces')];
  expect((await synod(['generate', '--spec', module, '--cover', 'steps', '--out', out])).status).toBe(0);
  expect(await synod(['validate', out, '--spec', module])).toMatchObject({ status: 0 });
});

it.each<[string, (key: number) => string, unknown]>([
  ['a variable', (k) => `(${k} :> 5)`, [5]],
  ['a field', (k) => `[f |-> (${k} :> 5)]`, { f: [5] }],
  ['an item', (k) => `(0 :> (${k} :> 5))`, [[5]]],
  ['an element', (k) => `{(${k} :> 5)}`, { '#set': [[5]] }],
  ['a listed element', (k) => `{(${k} :> 5)}`, { '#contains': [[5]] }],
  ['a key', (k) => `((${k} :> 5) :> 1)`, { '#map': [[[5], 1]] }],
  ['a key of a Map', (k) => `((${k} :> 5) :> 1)`, { '#exact': { '#map': [[[5], 1]] } }],
])('reads an array as a sequence in %s that can be one, even if the run never has one', async (_, tla, v) => {
  const definitions = `Init == x = <<>>
Zero(v) == x' = v
One(v) == x' = v
Put(k, v) == x' = v
Next == Zero(${tla(0)}) \\/ One(${tla(1)}) \\/ Put(0, ${tla(0)}) \\/ Put(1, ${tla(1)})`;
  const status = async (event: object): Promise<unknown> => (await validate(definitions, [], [event])).status;
  expect(await status({ action: 'One', state: { x: v } })).toBe(0);
  expect(await status({ action: 'Zero', state: { x: v } })).toBe(1);
  expect(await status({ action: 'Put', params: [1, v] })).toBe(0);
  expect(await status({ action: 'Put', params: [0, v] })).not.toBe(0);
});

it('learns from the run of a sequence that no sample of the model has', async () => {
  const definitions = `Init == x = <<>>
Put(k, n) == x' = (k :> n)
Either(n) == \\E k \\in 0..1 : x' = (k :> n)
Next == \\E n \\in Nat : Either(n) \\/ \\E k \\in 0..1 : Put(k, n)`;
  const status = async (...events: readonly object[]): Promise<unknown> =>
    (await validate(definitions, [], events)).status;
  const put = (k: number): object => ({ action: 'Put', params: [k, 5], state: { x: [5] } });
  const either = { action: 'Either', params: [6], state: { x: [6] } };
  expect(await status(either, put(1), either)).toBe(0);
  expect(await status(put(1), put(0))).toBe(1);
  expect(await status(put(0), put(1))).toBe(2);
});

it('blames a constraint for a trace with arrays that start at 0', async () => {
  const dir = writeFiles({
    'Subject.tla': `---- MODULE Subject ----
EXTENDS Naturals
VARIABLE x
Init == x = [i \\in 0..1 |-> 0]
Add(i) == x' = [x EXCEPT ![i] = @ + 1]
Next == \\E i \\in 0..1 : Add(i)
Small == x[0] + x[1] < 2
====`,
    'Subject.cfg': 'INIT Init\nNEXT Next\nCONSTRAINT Small\n',
    'run.ndjson': `{"trace":1,"spec":"Subject"}\n${[1, 2].map((n) => `{"state":{"x":[${n},0]}}\n`).join('')}`,
  });
  const run = await synod(['validate', join(dir, 'run.ndjson'), '--spec', join(dir, 'Subject.tla')]);
  expect(run.status).toBe(2);
  expect(run.stdout + run.stderr).toContain('Small excludes that');
});

it('reports no error for a choice that only the next item of a sequence suggests', async () => {
  const definitions = `Init == x = <<0, 2000000000>>
Put == \\E n \\in Nat : x' = [x EXCEPT ![1] = n] /\\ 1000 * n < 9000
Next == Put`;
  const run = (n: number): Promise<Run> =>
    validate(definitions, [0, 2e9], [{ action: 'Put', state: { x: [n, 2e9] } }]);
  expect((await run(5)).status).toBe(0);
  expect((await run(9)).status).toBe(1);
  expect((await run(2e9)).status).toBe(2);
});

it('reports the error of a step that creates the first function on 0..N-1', async () => {
  const definitions = `Init == x = <<>>
Put == x' \\in [0..1 -> Nat] /\\ 1000 * x'[0] < 9000
Next == Put`;
  const run = (n: number): Promise<Run> =>
    validate(definitions, [], [{ action: 'Put', state: { x: [n, 1] } }]);
  expect((await run(5)).status).toBe(0);
  const { status, stdout, stderr } = await run(2e9);
  expect(status).toBe(2);
  expect(stdout + stderr).toContain('does not fit in 32 bits');
});
