import { expect, it } from 'vitest';
import { createFixture, slow } from './fixtures.js';

const { write, validate } = createFixture();

it.each([
  ['{"pen", "ink"}', ['pen', 'ink'], ['pen']],
  ['"a b"', 'a b', 'a'],
  ['{"1"}', { '#set': ['1'] }, [1]],
  ['{{"pen"}, {"ink", m}}', [['pen'], ['m', 'ink']], [['pen', 'm'], ['ink']]],
  ['<<"pen", "ink">>', ['pen', 'ink'], ['ink', 'pen']],
  ['{<<"pen", 1>>}', [['pen', 1]], [[1, 'pen']]],
  ['[items |-> {"pen"}, owner |-> m]', { items: ['pen'], owner: 'm' }, { items: ['pen'] }],
  ['[x \\in {m} |-> {"pen"}]', { m: ['pen'] }, { m: ['pen', 'ink'] }],
])('the constant %s matches %j, and not %j', slow, async (value, same, other) => {
  write('Cart.tla', [
    '---- MODULE Cart ----',
    'CONSTANT Item, m',
    'VARIABLE full',
    `Given == ${value}`,
    'Init == full = FALSE',
    "Add == full' = TRUE",
    'Next == Add',
    '====',
  ]);
  write(
    'Cart.cfg',
    `CONSTANT m = m Item ${/[[<]/.test(value) ? '<- Given' : `= ${value}`} INIT Init NEXT Next`,
  );
  const refusal = { status: 2, stderr: expect.stringContaining('constants.Item: the trace has') };
  const event = '{"action":"Add"}';
  for (const Item of [same, other]) {
    const header = { spec: 'Cart', constants: { Item } };
    const trace = write('run.ndjson', [JSON.stringify({ trace: 1, ...header }), event]);
    const map = write('map.json', JSON.stringify({ map: 1, ...header, lines: [{ action: '$.action' }] }));
    for (const input of [[trace], [write('run.log', [event]), '--map', map]])
      expect(await validate([...input, '--spec', 'Cart.tla'])).toMatchObject(
        Item === same ? { status: 0, stderr: '' } : refusal,
      );
  }
});
