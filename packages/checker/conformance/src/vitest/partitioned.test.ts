import { readMappedLog } from '@synod/trace-validation/internal';
import { readMapping } from '@synod/trace-validation/schemas/internal';
import { expect, it } from 'vitest';
import { constants, counter } from '../../../state-space/test/counter.js';
import { openSpecification } from './index.js';

const model = await openSpecification({ model: counter(), constants });
const lines = [{ action: 'Add', params: { by: '$.by' }, state: { n: '$.n' } }];
const mapping = readMapping(
  JSON.stringify({ map: 1, spec: 'Counter', partitionBy: '$.id', lines }),
  'map.json',
);
const read = (...steps: readonly (readonly [id: string, by: number, n: number])[]) =>
  readMappedLog(mapping, {
    file: 'log',
    chunks: steps.map(([id, by, n]) => `${JSON.stringify({ id, by, n })}\n`),
  });

it('toConformTo validates every instance of a partitioned log', async () => {
  expect(await read(['a', 1, 1], ['b', 2, 2], ['a', 1, 2])).toConformTo(model);
  const asOneRun = await read(['a', 1, 1], ['b', 2, 3]);
  expect(() => expect(asOneRun).toConformTo(model)).toThrow('instance b');
});

it('toCover adds up the instances', async () => {
  const log = await read(['a', 1, 1], ['b', 2, 2]);
  expect(() => expect([log]).toCover(model, { steps: 100 })).toThrow(/transitions: 2 of/);
});
