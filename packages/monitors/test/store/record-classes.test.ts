import { expect, test } from 'vitest';
import { recordClasses } from '../../src/store/records/classes.js';
import { fromStart, Script } from './segment-script.js';

test('traces without records conform, and the report lists each class as not recorded', async () => {
  const { verdict, unchecked = [] } = await fromStart().validate();
  expect(verdict).toBe('conforms');
  expect(unchecked).toMatchObject(recordClasses.map(({ subject }) => ({ name: subject, status: 'waived' })));
});

test('an unknown class or record is inconclusive', async () => {
  const report = await new Script().configuration(1, { records: ['later'] }).validate();
  expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringContaining('"later"') });
  expect(await fromStart().event('a1', 'Later', {}).outcome()).toBe('could not tell');
});

test.each([
  ['Ask', {}],
  ['Confirm', { b: 0 }],
  ['Read', { seen: 1, applied: 1, index: 1 }],
  ['LocalRead', { seen: 1, applied: 1 }],
  ['Sync', { by: 'fdatasync' }],
  ['Commands', { runs: [] }],
  ['Retry', { session: 1, sequence: 1, index: 2 }],
  ['SessionsRestored', {}],
  ['Restored', { index: 1, digest: 1 }],
  ['LeaseExpired', { lease: 1, index: 2, ttl: 1, expiredAt: 1, exact: false }],
  ['Watch', { watch: 1, protocol: 'etcd', start: 1, from: 1, through: 1, matched: [1], sent: [1] }],
])('an unknown field of %s is inconclusive', async (action, fields) => {
  expect(await fromStart().event('a2', action, fields).outcome()).toBe('conforms');
  expect(
    await fromStart()
      .event('a2', action, { ...fields, later: 1 })
      .outcome(),
  ).toBe('could not tell');
});

test('an unknown field of a header or its checkpoint is inconclusive', async () => {
  expect(await fromStart().header('a3', 'rotation').outcome()).toBe('conforms');
  expect(await fromStart().header('a3', 'rotation', {}, { later: 1 }).outcome()).toBe('could not tell');
  expect(await fromStart().header('a3', 'rotation', { later: 1 }).outcome()).toBe('could not tell');
});
