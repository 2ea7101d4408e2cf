import { expect, test } from 'vitest';
import { Script } from './segment-script.js';

const script = (): Script => new Script().configuration(1, { records: ['leases'] });
const expiry = { lease: 7, index: 9, ttl: 10_000, expiredAt: 50_000 };

test.each([
  ['exactly after its TTL', { renewedAt: 40_000, exact: true }, 'conforms'],
  ['within the tolerance for clock rates', { renewedAt: 40_009, exact: true }, 'conforms'],
  ['at an unknown time after its renewal', { exact: false }, 'conforms'],
  ['too soon after its renewal', { grantedAt: 0, renewedAt: 40_100, exact: true }, 'a3:2 NeverEarly'],
  ['too soon after an earlier proposal', { renewedAt: 45_000, exact: false }, 'a3:2 NeverEarly'],
  ['at a time that is not a number', { renewedAt: '45000', exact: true }, 'could not tell'],
  ['exactly, but without a time', { exact: true }, 'could not tell'],
])('a lease that expires %s', async (_, times, outcome) => {
  const trace = script().event('a3', 'LeaseExpired', { ...expiry, ...times });
  expect(await trace.outcome()).toBe(outcome);
});

test('each lease counts once, as checked if some member knows when it was renewed', async () => {
  const trace = script();
  for (const member of ['a1', 'a2', 'a3']) {
    trace.event(member, 'LeaseExpired', { ...expiry, renewedAt: 0, exact: member === 'a2' });
    trace.event(member, 'LeaseExpired', { ...expiry, lease: 8, exact: false });
  }
  const { covered } = await trace.validate();
  expect(covered?.records?.find(({ name }) => name === 'leases')).toMatchObject({ examined: 1, skipped: 1 });
});
