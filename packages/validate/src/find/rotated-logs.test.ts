import { expect, it } from 'vitest';
import { groupRotatedLogs } from './rotated-logs.js';

it.each([
  ['a.log a.log.1 a.log.2.gz', 'a.log.2.gz a.log.1 a.log'],
  ['a.log a.log.1 b.log b.log.1', 'a.log.1 a.log | b.log.1 b.log'],
  ['a.log a.log-20260302 a.log-20260301.gz', 'a.log-20260301.gz a.log-20260302 a.log'],
  ['a-2026-03-01.log a-2026-03-02.log a.log', 'a-2026-03-01.log a-2026-03-02.log a.log'],
  ['node.1 node.2', 'node.1 | node.2'],
])('groups and orders the files %s as %s', (files, expected) => {
  const logs = groupRotatedLogs(files.split(' '));
  expect(logs.map((log) => log.files.join(' ')).join(' | ')).toBe(expected);
  expect(logs.flatMap(({ warning }) => warning ?? [])).toEqual([]);
});

it('keeps an explicit order, and warns if it is unusual', () => {
  const files = ['a.log.1', 'a.log.2', 'a.log'];
  expect(groupRotatedLogs(files)).toEqual([
    { files, warning: expect.stringContaining('a.log.2 is usually') },
  ]);
});

it('rejects a gap in the rotation numbers', () => {
  expect(() => groupRotatedLogs(['a.log.3', 'a.log.1', 'a.log'])).toThrow('a.log.2 is missing');
});
