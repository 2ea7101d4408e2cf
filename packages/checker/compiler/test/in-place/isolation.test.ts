import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compile } from '../../src/in-place/code/generate.js';
import { plus } from '../../src/in-place/code/operators.js';
import { call, newName } from '../../src/in-place/code/terms.js';
import { attempt, Budget, budget } from '../../src/in-place/values/budget.js';
import { inUniverse, universe } from '../../src/in-place/values/values.js';
import { modelOf, pairOf } from './pair.js';

const folder = new URL('../../src/in-place/', import.meta.url);

it('exports no value that a run could change', async () => {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /(?<!test)\.ts$/.test(name),
  );
  const shared = [];
  for (const file of files) shared.push(...Object.entries(await import(new URL(file, folder).href)));
  // The maps are tables of operators, and their types are read-only.
  const objects = shared.filter(([, value]) => typeof value === 'object' && !(value instanceof Map));
  expect(objects.length).toBeGreaterThan(3);
  expect(objects.filter(([, value]) => !Object.isFrozen(value)).map(([name]) => name)).toEqual([]);
});

it('leaves no universe or budget behind', async () => {
  const { inPlace, run } = await pairOf(modelOf(`VARIABLE x\nInit == x = <<0>>\nNext == x' = <<1>>`), 2);
  inPlace.credit = 100;
  const state = run({ action: 'Next' });
  expect([state?.parts, typeof state?.key]).toEqual([1, 'string']);
  expect([universe, budget]).toEqual([undefined, undefined]);
});

it('gives up before it generates exponentially long code', async () => {
  const { inPlace, run } = await pairOf(modelOf(`VARIABLE x\nInit == x = 0\nNext == x' = 1`), 2);
  inPlace.credit = 100;
  const spent = new Budget(Infinity);
  const doubled = (levels: number) =>
    inUniverse(run({ action: 'Next' })?.universe, spent, () => {
      const x = newName();
      const sum = Array.from({ length: levels }).reduce((part) => call(plus, part, part), x);
      return attempt(() => compile([x], sum)(1));
    });
  expect([doubled(10), doubled(60), spent.reason]).toEqual([1024, undefined, 'too much code']);
});

it('evaluates a conjunct that recurs once', async () => {
  const levels = Array.from({ length: 14 }, (_, i) => String.raw`P${i + 1} == P${i} /\ P${i} /\ P${i}`);
  const text = `VARIABLE x\nInit == x = 0\nNext == x' = 1\nP0 == x < 2\n${levels.join('\n')}`;
  const { inPlace, run } = await pairOf(modelOf(text, 'INVARIANT P14'), 2);
  inPlace.credit = 100;
  expect(run({ action: 'Next' })?.values).toEqual([1]);
});
