import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEngine } from '@synod/state-space/node/internal';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { exploreCompiled } from './compiled.js';

const text = `---- MODULE Up ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Next == n < 4 /\\ n' = n + 1
Fine == n < 9
Low == n < 3
FromOne == n = 1
NeverTwo == [](n # 2)
NoFour == [][n' # 4]_n
Upwards == [](n >= 0) /\\ [][n' > n]_n /\\ n = 0
====
`;

let dir = '';
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'synod-'));
  await writeFile(join(dir, 'Up.tla'), text);
  const cfg = 'INIT Init NEXT Next INVARIANTS Fine Low PROPERTIES FromOne NeverTwo NoFour Upwards';
  await writeFile(join(dir, 'Up.cfg'), cfg);
});
afterAll(() => rm(dir, { recursive: true }));

it('each violation in a compiled specification is reported once, with a count', async () => {
  const { engine } = await openEngine({ spec: join(dir, 'Up.tla') });
  const { broken } = exploreCompiled(engine, { expected: 5, operators: [], domain: () => [] });
  const reported = broken.map(({ path, ...violation }) => ({
    ...violation,
    through: [path.initial, ...path.steps.map(({ state }) => state)].map(({ n }) => n),
  }));
  expect(reported).toMatchObject([
    { type: 'invariant', invariant: 'Low', side: 'compiled', through: [0, 1, 2, 3], count: 2 },
    { type: 'property', property: 'FromOne', through: [0], count: 1 },
    { type: 'property', property: 'NeverTwo', through: [0, 1, 2], count: 1 },
    { type: 'property', property: 'NoFour', through: [0, 1, 2, 3], target: { n: 4 }, count: 1 },
  ]);
  expect(reported).toHaveLength(4);
});
