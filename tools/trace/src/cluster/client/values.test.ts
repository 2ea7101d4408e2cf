import { expect, it } from 'vitest';
import { readTransaction } from './values.js';

it('accepts binary values as base64, and rejects invalid base64 and comments', () => {
  const read = (value: string): unknown =>
    readTransaction(`{ "success": [{ "type": "put", "key": "a", "value": ${value} }] }`, 'txn.json');
  const success = [{ type: 'put', key: 'a', value: Buffer.of(0, 255) }];
  expect(read('{ "base64": "AP8=" }')).toEqual({ success });
  const place = { file: 'txn.json' };
  expect(() => read('{ "base64": "?" }')).toThrow(expect.objectContaining({ code: 'base64', place }));
  const message = expect.stringContaining('comments are not allowed');
  expect(() => read('// b')).toThrow(
    expect.objectContaining({ message, place: { ...place, line: 1, column: 53 } }),
  );
});
