import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

async function explore(name: string, ...options: readonly string[]) {
  const cwd = join(import.meta.dirname, 'vacuity');
  const { status, stdout } = await synod(['explore', `${name}.tla`, '--json', ...options], { cwd });
  const { unchecked } = JSON.parse(stdout) as { unchecked: Record<string, string>[] };
  return { status, unchecked };
}

it('lists seven checks that cannot fail, each with its line', async () => {
  const names = 'Misspelt OldName NeverWritten Placeholder HalfWritten TrueAtOnce WrongSubscript'.split(' ');
  const unchecked = names.map((name, index) => ({
    name,
    waiver: 'cannot-fail',
    reason: expect.stringContaining(`Bay.tla, line ${10 + index}`),
  }));
  expect(await explore('Bay')).toMatchObject({ status: 2, unchecked });
  expect(await explore('Bay', '--allow', 'cannot-fail')).toMatchObject({ status: 0 });
  expect(await explore('Bay', '--allow', 'cannot-fail Misspelt')).toMatchObject({ status: 2 });
});

it.each([
  ['unreached-premise', []],
  ['never-enabled', ['Void']],
  ['suspicious', ['Void', 'SellPair']],
])('lists what the model leaves out, and --deny %s refuses %j', async (deny, denied) => {
  const { status, unchecked } = await explore('Seats', '--deny', deny);
  expect(unchecked).toHaveLength(2);
  expect(unchecked.filter((check) => 'deniedWaiver' in check).map(({ name }) => name)).toEqual(denied);
  expect(status).toBe(denied.length === 0 ? 0 : 2);
});

it('lists three slips that hide the violation of an invariant', async () => {
  expect(await explore('Mirror', '--invariant', 'Right')).toMatchObject({ status: 1 });
  const names = ['SameIndex', 'SameName', 'Exists'];
  const options = names.flatMap((name) => ['--invariant', name]);
  const unchecked = names.map((name, index) => ({
    name,
    waiver: 'cannot-fail',
    reason: expect.stringContaining(`Mirror.tla, line ${14 + index}`),
  }));
  expect(await explore('Mirror', ...options)).toMatchObject({ status: 2, unchecked });
});

it.each(['Keys', 'Pick'])('lists nothing for the correct model %s', async (name) => {
  expect(await explore(name, '--deny', 'suspicious')).toEqual({ status: 0, unchecked: [] });
});

it.each([
  String.raw`\A d \in DOMAIN data : data[d] # d`,
  String.raw`\A d \in Disk : data[d] = (CHOOSE v \in Value : TRUE) \/ data[d] = (CHOOSE v \in Value : v # CHOOSE w \in Value : TRUE)`,
])('does not list the type %s', async (invariant) => {
  expect(await explore('Mirror', '--invariant', invariant)).toEqual({ status: 0, unchecked: [] });
});

it.each([
  ['MCVoting', 'chosen'],
  ['MCPaxosTiny', 'V!chosen'],
])('does not list the agreement of %s under symmetry', async (model, chosen) => {
  const agreement = String.raw`\A v, w \in ${chosen} : v = w`;
  const result = await explore(`../../../../../specs/${model}`, '--symmetry', '--invariant', agreement);
  expect(result).toEqual({ status: 0, unchecked: [] });
});
