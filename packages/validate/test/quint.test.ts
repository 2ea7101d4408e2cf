import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { validateTraces } from '../src/index.js';

const directory = mkdtempSync(join(tmpdir(), 'synod-quint-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function validate(definitions: string, ...states: readonly [object, ...object[]]): Promise<string> {
  const spec = join(directory, 'Job.tla');
  const trace = join(directory, 'run.itf.json');
  writeFileSync(spec, `---- MODULE Job ----\nEXTENDS Naturals, Variants\n${definitions}\n====`);
  writeFileSync(join(directory, 'Job.cfg'), 'INIT Init NEXT Next');
  writeFileSync(
    trace,
    JSON.stringify({ '#meta': { source: 'job.qnt' }, vars: Object.keys(states[0]), states }),
  );
  return (await validateTraces([trace], { spec, allow: ['no-steps'] })).verdict;
}

const variant = (tag: string, value: unknown = { '#tup': [] }): object => ({ tag, value });

it.each<[string, (tag: string) => unknown]>([
  ['Variant("A", 1)', (tag) => variant(tag, { '#bigint': '1' })],
  ['[tag |-> "A", value |-> 1]', (tag) => variant(tag, 1)],
  ['Variant("A", UNIT)', variant],
  ['Variant("A", [tag |-> "UNIT"])', variant],
  ['{Variant("A", UNIT), Variant("List", <<>>)}', (tag) => ({ '#set': [variant(tag), variant('List', [])] })],
  ['Variant("Some", Variant("A", 1))', (tag) => variant('Some', variant(tag, 1))],
])('matches %s, but not with another tag', async (value, json) => {
  const definitions = `VARIABLE job\nInit == job = Variant("Idle", 0)\nNext == job' = ${value}`;
  const initial = { job: variant('Idle', 0) };
  expect(await validate(definitions, initial, { job: json('A') })).toBe('conforms');
  expect(await validate(definitions, initial, { job: json('B') })).toBe('diverges');
});

it('infers a parameter from a record that looks like a variant', async () => {
  const definitions = `VARIABLE job\nInit == job = [tag |-> "A", value |-> 0]\nNext == \\E n \\in Nat : job' = [tag |-> "A", value |-> n]`;
  expect(await validate(definitions, { job: variant('A', 0) }, { job: variant('A', 7) })).toBe('conforms');
});

it.each([
  ['main::counter::n', 'main::counter::m', 'n', 'm'],
  ['main::a::n', 'main::b::n', 'main_a_n', 'main_b_n'],
  ['n', 'b::n', 'n', 'b_n'],
])('reads the variables %s and %s as %s and %s', async (first, second, x, y) => {
  const definitions = `VARIABLES ${x}, ${y}\nInit == ${x} = 0 /\\ ${y} = 1\nNext == UNCHANGED <<${x}, ${y}>>`;
  expect(await validate(definitions, { [first]: 0, [second]: 1 })).toBe('conforms');
  expect(await validate(definitions, { [first]: 1, [second]: 1 })).toBe('diverges');
});
