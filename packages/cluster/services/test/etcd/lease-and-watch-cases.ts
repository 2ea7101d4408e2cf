import type { Json } from '../store/etcd-requests.js';
import { base64, deleteRange, type EdgeCase, key, keyRange, keyValue, nestedTxn, put } from './key-cases.js';

/** No lease with this TTL expires during a test. */
const hour = 3600;

/** Two ids that round to the same JavaScript number, and the limits of int64. */
const [largeId, nextId, maxId, minId] = [
  '7587869134694332167',
  '7587869134694332168',
  '9223372036854775807',
  '-9223372036854775808',
];

const grant = (id: number | string): EdgeCase => [`grant ${id}`, 'lease/grant', { TTL: hour, ID: id }];

const revoke = (id: number | string): EdgeCase => [`revoke ${id}`, 'lease/revoke', { ID: id }];

const leaseIs = (result: string, lease: number | string, keyName: string): EdgeCase => [
  `lease of ${keyName} ${result} ${lease}`,
  'kv/txn',
  { compare: [key(keyName, { target: 'LEASE', result, lease })] },
];

export const leaseCases: readonly EdgeCase[] = [
  ['no leases', 'lease/leases', {}],
  ['unknown lease', 'kv/put', keyValue('l/1', '1', { lease: 1234 })],
  ['lease with the id of a session', 'kv/put', keyValue('l/1', '1', { lease: 1 })],
  [
    'unknown lease, nested',
    'kv/txn',
    { success: [put('l/1'), nestedTxn({ success: [put('l/2', '1', { lease: 1234 })] })] },
  ],
  ['unknown lease, not taken', 'kv/txn', { failure: [put('l/1', '1', { lease: 1234 })] }],
  ...[77, -5, largeId, nextId, maxId, minId].map(grant),
  ['grant an id twice', 'lease/grant', { TTL: 60, ID: 77 }],
  ['a large id as a number', 'lease/timetolive', `{"ID":${largeId}}`],
  ['all leases', 'lease/leases', {}],
  ...[77, 77, -5, largeId, maxId, minId].map(
    (lease, i): EdgeCase => [`put l/${i}`, 'kv/put', keyValue(`l/${i}`, '1', { lease })],
  ),
  ['keys with leases', 'kv/range', keyRange('l/', 'l0')],
  leaseIs('EQUAL', 77, 'l/0'),
  leaseIs('LESS', 0, 'l/2'),
  leaseIs('EQUAL', largeId, 'l/3'),
  leaseIs('EQUAL', nextId, 'l/3'),
  leaseIs('LESS', nextId, 'l/3'),
  leaseIs('GREATER', minId, 'l/4'),
  leaseIs('EQUAL', 0, 'none'),
  ['time to live', 'lease/timetolive', { ID: 77, keys: true }],
  ['time to live, by the older path', 'kv/lease/timetolive', { ID: -5 }],
  ['time to live of an unknown lease', 'lease/timetolive', { ID: 78, keys: true }],
  ['keep alive', 'lease/keepalive', { ID: largeId }],
  ['keep an unknown lease alive', 'lease/keepalive', { ID: 78 }],
  ['keep several alive', 'lease/keepalive', [{ ID: 77 }, { ID: 0 }, { ID: minId }]],
  ['watch keys with leases', 'watch', { create_request: keyRange('l/', 'l0', { prev_kv: true }) }],
  ['another value, the same lease', 'kv/put', keyValue('l/0', '2', { ignore_lease: true })],
  ['the same value, another lease', 'kv/put', key('l/2', { ignore_value: true, lease: 77 })],
  ['the same value, no lease', 'kv/put', key('l/4', { ignore_value: true })],
  ['delete a key with a lease', 'kv/deleterange', key('l/5', { prev_kv: true })],
  ['keys of a lease that has lost them', 'lease/timetolive', { ID: -5, keys: true }],
  ...[-5, nextId, maxId, minId, 77, largeId, 0].map(revoke),
  ['watch keys with leases'],
  ['revoke twice', 'kv/lease/revoke', { ID: 77 }],
  ['remaining keys', 'kv/range', keyRange('l/', 'l0')],
  ['grant an id that was revoked', 'lease/grant', { TTL: hour, ID: 77 }],
  ['the new lease has no keys', 'lease/timetolive', { ID: 77, keys: true }],
  ['grant without an id', 'lease/grant', { TTL: hour }],
  ...[1, 0, -1, 9_000_000_000, 9_000_000_001].map(
    (TTL, i): EdgeCase => [`grant ${TTL} seconds`, 'lease/grant', { TTL, ID: 80 + i }],
  ),
  ['time to live of the maximum TTL', 'lease/timetolive', { ID: 83 }],
];

const watch = (name: string, keys: Json): EdgeCase => [name, 'watch', { create_request: keys }];

const watchedRange = (overrides?: Json): Json => keyRange('w/', 'w0', overrides);

/**
 * These watches receive the changes made in `watchCases`. The last change matches every watch, so any unexpected event
 * would arrive before it.
 */
const watches: readonly EdgeCase[] = [
  watch('watch a key', key('w/1')),
  watch('watch a range, with previous values', watchedRange({ prev_kv: true })),
  watch('watch an open-ended range', keyRange('w/2', '\0')),
  watch('watch deletions', watchedRange({ filters: ['NOPUT'] })),
  watch('watch puts, with an id', watchedRange({ filters: [1], watch_id: 7 })),
  watch('watch in fragments', watchedRange({ fragment: true, watchId: '9223372036854775807' })),
  watch('watch without a key', keyRange('', '\0')),
];

export const watchCases: readonly EdgeCase[] = [
  watch('watch with the end before the key', keyRange('b', 'a')),
  watch('watch with the end at the key', keyRange('b', 'b')),
  watch('watch from a negative revision', key('b', { start_revision: -1 })),
  watch('watch from the first revision', key('a', { start_revision: 1, prev_kv: true })),
  watch('watch old deletions', keyRange('a', 'k', { start_revision: 10, filters: ['NOPUT'] })),
  watch('watch from a future revision', watchedRange({ start_revision: 1000 })),
  ['two watches', 'watch', [{ create_request: key('x') }, { createRequest: key('y') }]],
  ['two watches with one id', 'watch', [1, 2].map(() => ({ create_request: key('x', { watch_id: 3 }) }))],
  [
    'cancel a watch',
    'watch',
    [{ create_request: key('x') }, { cancel_request: { watch_id: 9 } }, { cancel_request: {} }],
  ],
  ...watches,
  ['put w/1', 'kv/put', keyValue('w/1', '1')],
  ['put outside the watched range', 'kv/put', keyValue('v', '1')],
  [
    'change several watched keys',
    'kv/txn',
    { success: [put('w/3'), nestedTxn({ success: [put('w/1', '2')] }), put('w/2')] },
  ],
  ['delete a missing key in the watched range', 'kv/deleterange', key('w/9')],
  ['delete and put watched keys', 'kv/txn', { success: [deleteRange(keyRange('w/1', 'w/3')), put('w/4')] }],
  ...watches.map(([name]): EdgeCase => [name]),
];

const lockRequest = (lease: number | string): Json => ({ name: base64('door'), lease });

const leader = (id: number, rev?: number): Json => ({
  name: base64('vote'),
  key: base64(`vote/${id.toString(16)}`),
  lease: id,
  rev,
});

const campaign = (lease: number, value: string): Json => ({
  name: base64('vote'),
  lease,
  value: base64(value),
});

/** A blocked call has no response at first. A watch confirms that it is queued before the next one is sent. */
export const lockCases: readonly EdgeCase[] = [
  ...[161, 162, 163, -164].map(grant),
  watch('the lock queue', keyRange('door/', 'door0')),
  ['lock with an unknown lease', 'lock/lock', lockRequest(1234)],
  ['first contender', 'lock/lock', lockRequest(161)],
  ['lock twice', 'lock/lock', lockRequest(161)],
  ['second contender', 'lock/lock', lockRequest(162)],
  ['the lock queue'],
  ['third contender', 'lock/lock', lockRequest(-164)],
  ['the lock queue'],
  ['unlock', 'lock/unlock', key('door/a1')],
  ['second contender'],
  ['unlock twice', 'lock/unlock', key('door/a1')],
  ['unlock without a key', 'lock/unlock', {}],
  revoke(162),
  ['third contender'],
  ['the lock queue'],
];

/** The create revision of the first candidate's key. It depends on all earlier cases. */
const electedRevision = 43;

export const electionCases: readonly EdgeCase[] = [
  ['no leader', 'election/leader', { name: base64('vote') }],
  ['campaign with an unknown lease', 'election/campaign', campaign(1234, 'nobody')],
  ['first candidate', 'election/campaign', campaign(161, 'ada')],
  ['observe', 'election/observe', { name: base64('vote') }],
  watch('the candidates', keyRange('vote/', 'vote0')),
  ['second candidate', 'election/campaign', campaign(163, 'bob')],
  ['the candidates'],
  ['the leader', 'election/leader', { name: base64('vote') }],
  ['proclaim', 'election/proclaim', { leader: leader(161, electedRevision), value: base64('ada again') }],
  ['observe'],
  ['campaign again', 'election/campaign', campaign(161, 'ada once more')],
  ['observe'],
  ['proclaim with another revision', 'election/proclaim', { leader: leader(161, 2), value: base64('no') }],
  ['proclaim without a leader', 'election/proclaim', { value: base64('no') }],
  ['resign without a leader', 'election/resign', {}],
  ['resign with another revision', 'election/resign', { leader: leader(161, 2) }],
  ['resign', 'election/resign', { leader: leader(161, electedRevision) }],
  ['second candidate'],
  ['observe'],
  ['proclaim too late', 'election/proclaim', { leader: leader(161, electedRevision), value: base64('no') }],
  revoke(163),
  ['no leader again', 'election/leader', { name: base64('vote') }],
];
