import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { ResultCache } from '../model/model.js';
import { openSpecification } from '../model/open-specification.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-keep-'));
afterAll(() => rmSync(dir, { recursive: true }));

const cache = new Map<string, unknown>();
const keep: ResultCache = async <T>(
  inputs: Parameters<ResultCache>[0],
  make: () => T | Promise<T>,
): Promise<T> => {
  if (!cache.has(inputs.join())) cache.set(inputs.join(), structuredClone(await make()));
  return cache.get(inputs.join()) as T;
};

/** Writes and opens a Counter module. Returns the value of its constant N and its number of states. */
async function counter(extended: string, max: string, cfg: string): Promise<readonly unknown[]> {
  const spec = join(dir, 'Counter.tla');
  const body = `CONSTANT N VARIABLE x Most == ${max} Init == x = 0 Next == x < N /\\ x' = x + 1`;
  writeFileSync(spec, `---- MODULE Counter ----\nEXTENDS ${extended}\n${body}\n====`);
  writeFileSync(join(dir, 'Counter.cfg'), `INIT Init NEXT Next CONSTANT ${cfg}`);
  const model = await openSpecification({ spec, keep });
  return [model.constants?.['N'], model.graph().size];
}

it('does not reuse cache entries of another module or other constants', async () => {
  expect(await counter('Naturals', '1', 'N = 2')).toEqual([2, 3]);
  expect(await counter('Naturals', '1', 'N = 3')).toEqual([3, 4]);
  expect(await counter('Naturals', '1', 'N <- Most')).toEqual([1, 2]);
  expect(await counter('Naturals', '4', 'N <- Most')).toEqual([4, 5]);
});

it('does not cache the values of a module that reads a file', async () => {
  const file = join(dir, 'most.json');
  for (const max of [2, 3]) {
    writeFileSync(file, `{"most": ${max}}`);
    const read = `JsonDeserialize(${JSON.stringify(file)}).most`;
    expect(await counter('Naturals, Json', read, 'N <- Most')).toEqual([max, max + 1]);
  }
});

it('does not parse a module whose syntax tree is cached', async () => {
  await counter('Naturals', '5', 'N <- Most');
  // Parsing is also memoized per process. This text is new to the process, so a 5 can only come from the cache.
  const [inputs, syntax] = [...cache].findLast(([name]) => name.startsWith('module,')) as [string, unknown];
  cache.set(inputs.replace('Most == 5', 'Most == 6'), syntax);
  expect(await counter('Naturals', '6', 'N <- Most')).toEqual([5, 6]);
});
