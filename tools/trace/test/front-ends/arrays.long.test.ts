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
  return synod(['validate', join(dir, 'run.ndjson'), '--spec', module, '--strict', ...options]);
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
