import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { Keep } from '../model/model.js';
import { openSpecification } from '../model/open-specification.js';

const folder = mkdtempSync(join(tmpdir(), 'synod-keep-'));
afterAll(() => rmSync(folder, { recursive: true }));

const kept = new Map<string, unknown>();
const keep: Keep = async <T>(inputs: Parameters<Keep>[0], make: () => T | Promise<T>): Promise<T> => {
  if (!kept.has(inputs.join())) kept.set(inputs.join(), structuredClone(await make()));
  return kept.get(inputs.join()) as T;
};

/** The constant of a counter, and how many states it has. */
async function counter(extended: string, most: string, cfg: string): Promise<readonly unknown[]> {
  const spec = join(folder, 'Counter.tla');
  const body = `CONSTANT N VARIABLE x Most == ${most} Init == x = 0 Next == x < N /\\ x' = x + 1`;
  writeFileSync(spec, `---- MODULE Counter ----\nEXTENDS ${extended}\n${body}\n====`);
  writeFileSync(join(folder, 'Counter.cfg'), `INIT Init NEXT Next CONSTANT ${cfg}`);
  const model = await openSpecification({ spec, keep });
  return [model.constants?.['N'], model.graph().size];
}

it('takes nothing over from another module or other constants', async () => {
  expect(await counter('Naturals', '1', 'N = 2')).toEqual([2, 3]);
  expect(await counter('Naturals', '1', 'N = 3')).toEqual([3, 4]);
  expect(await counter('Naturals', '1', 'N <- Most')).toEqual([1, 2]);
  expect(await counter('Naturals', '4', 'N <- Most')).toEqual([4, 5]);
});

it('keeps no value of a module that reads a file', async () => {
  const file = join(folder, 'most.json');
  for (const most of [2, 3]) {
    writeFileSync(file, `{"most": ${most}}`);
    const read = `JsonDeserialize(${JSON.stringify(file)}).most`;
    expect(await counter('Naturals, Json', read, 'N <- Most')).toEqual([most, most + 1]);
  }
});

it('parses no module whose syntax is kept', async () => {
  await counter('Naturals', '5', 'N <- Most');
  // A process parses a text once by itself: this one is new to it, and only what is kept has the 5.
  const [inputs, syntax] = [...kept].findLast(([name]) => name.startsWith('module,')) as [string, unknown];
  kept.set(inputs.replace('Most == 5', 'Most == 6'), syntax);
  expect(await counter('Naturals', '6', 'N <- Most')).toEqual([5, 6]);
});
