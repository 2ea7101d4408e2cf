import { join } from 'node:path';
import { openEngine } from '@synod/state-space/node/internal';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { exploreCompiled } from './compiled.js';

const text = `---- MODULE Up ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Next == n < 4 /\\ n' = n + 1
Fine == n < 9
BelowTwo == n < 2
Low == n < 3
FromOne == n = 1
NeverTwo == [](n # 2)
NoFour == [][n' # 4]_n
Upwards == [](n >= 0) /\\ [][n' > n]_n /\\ n = 0
====
`;

it('each violation in a compiled specification is reported once, with a count', async () => {
  const cfg = 'INIT Init NEXT Next INVARIANTS Fine Low PROPERTIES FromOne NeverTwo NoFour Upwards';
  const dir = writeFiles({ 'Up.tla': text, 'Up.cfg': cfg });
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

it('a property is checked in a state that a constraint excludes', async () => {
  const cfg = 'INIT Init NEXT Next CONSTRAINT BelowTwo PROPERTIES NeverTwo Upwards';
  const { engine } = await openEngine({
    spec: join(writeFiles({ 'Up.tla': text, 'Up.cfg': cfg }), 'Up.tla'),
  });
  const { broken } = exploreCompiled(engine, { expected: 2, operators: [], domain: () => [] });
  expect(broken).toMatchObject([{ property: 'NeverTwo', path: { steps: [{}, { state: { n: 2 } }] } }]);
});
