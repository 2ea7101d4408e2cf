import type { Json } from '../store/etcd-requests.js';

/**
 * A named request to etcd's JSON gateway. A string body is sent verbatim, and an array is a stream of messages. A case
 * with only the name of an earlier request collects the new responses to that request.
 */
export type EdgeCase =
  readonly [name: string, path: string, body: Json | readonly Json[] | string] | readonly [name: string];

export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export const key = (text: string, overrides?: Json): Json => ({ key: base64(text), ...overrides });

export const keyValue = (text: string, value: string, overrides?: Json): Json =>
  key(text, { value: base64(value), ...overrides });

export const keyRange = (from: string, to: string, overrides?: Json): Json =>
  key(from, { range_end: base64(to), ...overrides });

export const put = (text: string, value = '1', overrides?: Json): Json => ({
  request_put: keyValue(text, value, overrides),
});

const get = (keys: Json): Json => ({ request_range: keys });

export const deleteRange = (keys: Json): Json => ({ request_delete_range: keys });

export const nestedTxn = (txn: Json): Json => ({ request_txn: txn });

const letterRange = (overrides?: Json): Json => keyRange('a', 'z', overrides);

const exists = (keys: Json): Json => ({ ...keys, target: 'VERSION', result: 'GREATER', version: 0 });

const compareCase = (name: string, condition: Json): EdgeCase => [name, 'kv/txn', { compare: [condition] }];

const txnCase = (name: string, ...success: readonly Json[]): EdgeCase => [name, 'kv/txn', { success }];

const getRequests = (count: number): readonly Json[] =>
  Array.from({ length: count }, () => get(key('none', { count_only: true })));

const deeplyNested = (depth: number): Json =>
  depth === 0 ? put('deep') : nestedTxn({ success: [deeplyNested(depth - 1)] });

const mebibyte = 1024 * 1024;

export const keyCases: readonly EdgeCase[] = [
  ['first revision', 'kv/range', key('a')],
  ['put a', 'kv/put', keyValue('a', '1', { prev_kv: true })],
  ['put without a key', 'kv/put', keyValue('', '1')],
  ['range without a key', 'kv/range', {}],
  ['range with only an end', 'kv/range', keyRange('', 'z')],
  ['delete without a key', 'kv/deleterange', {}],
  ['keep the value of a missing key', 'kv/put', key('none', { ignore_value: true })],
  ['keep the lease of a missing key', 'kv/put', keyValue('none', '1', { ignore_lease: true })],
  ['ignore_value with a value', 'kv/put', keyValue('a', '1', { ignore_value: true })],
  ['ignore_lease with a lease', 'kv/put', keyValue('a', '1', { ignore_lease: true, lease: 5 })],
  ['keep the value', 'kv/put', key('a', { ignore_value: true, prev_kv: true })],
  ['keep the lease', 'kv/put', keyValue('a', '2', { ignore_lease: true, prev_kv: true })],
  ['put b', 'kv/put', keyValue('b', '0')],
  ['put c', 'kv/put', keyValue('c', '5')],
  ['put an empty value', 'kv/put', key('d')],
  ['all keys', 'kv/range', keyRange('\0', '\0')],
  ['all keys from c', 'kv/range', keyRange('c', '\0')],
  ['negative limit', 'kv/range', letterRange({ limit: -1 })],
  ['maximum limit', 'kv/range', letterRange({ limit: '9223372036854775806', keys_only: true })],
  ['limit of all keys', 'kv/range', letterRange({ limit: 4, keys_only: true })],
  ['negative revision', 'kv/range', key('a', { revision: -1 })],
  ['future revision', 'kv/range', key('a', { revision: 1000 })],
  ['maximum revision', 'kv/range', key('a', { revision: '9223372036854775807' })],
  ['serializable', 'kv/range', key('a', { serializable: true })],
  ['min mod revision', 'kv/range', letterRange({ min_mod_revision: 5 })],
  ['max mod revision, at a revision', 'kv/range', letterRange({ max_mod_revision: 4, revision: 5 })],
  ['min mod revision, with a limit', 'kv/range', letterRange({ min_mod_revision: 6, limit: 1 })],
  ['max create revision, with a limit', 'kv/range', letterRange({ max_create_revision: 5, limit: 1 })],
  [
    'max create revision, all within the limit',
    'kv/range',
    letterRange({ max_create_revision: 5, limit: 2 }),
  ],
  ['min create revision, count only', 'kv/range', letterRange({ min_create_revision: 5, count_only: true })],
  ['negative max create revision', 'kv/range', letterRange({ max_create_revision: -1 })],
  [
    'newest key up to a create revision',
    'kv/range',
    letterRange({ max_create_revision: 6, sort_target: 'CREATE', sort_order: 'DESCEND', limit: 1 }),
  ],
  ['sort by value', 'kv/range', letterRange({ sort_target: 'VALUE' })],
  [
    'sort by value, keys only',
    'kv/range',
    letterRange({ sort_target: 'VALUE', sort_order: 'ASCEND', keys_only: true }),
  ],
  [
    'sort by value, descending',
    'kv/range',
    letterRange({ sort_target: 'VALUE', sort_order: 'DESCEND', limit: 2 }),
  ],
  ['sort by version', 'kv/range', letterRange({ sort_target: 'VERSION', sort_order: 'DESCEND', limit: 1 })],
  [
    'sort by mod revision',
    'kv/range',
    letterRange({ sort_target: 'MOD', sort_order: 'DESCEND', keys_only: true }),
  ],
  ['unknown sort target', 'kv/range', letterRange({ sort_target: 7 })],
  ['unknown sort order', 'kv/range', letterRange({ sort_order: 7 })],
  ['end before the key', 'kv/range', keyRange('z', 'a')],
  ['end at the key', 'kv/range', keyRange('a', 'a')],
  ['delete with the end before the key', 'kv/deleterange', keyRange('z', 'a')],
  ['keys only and count only', 'kv/range', letterRange({ keys_only: true, count_only: true, limit: 1 })],
  ['oversized value', 'kv/put', keyValue('big', 'x'.repeat(1.5 * mebibyte))],
  ['a large value', 'kv/put', keyValue('big', 'x'.repeat(1.49 * mebibyte))],
  ['delete the large value', 'kv/deleterange', key('big')],
];

export const transactionCases: readonly EdgeCase[] = [
  ['empty transaction', 'kv/txn', {}],
  txnCase('empty operation', {}),
  compareCase('condition without a key', exists(key(''))),
  compareCase('condition with only a key', key('none')),
  compareCase('version above -1', key('none', { target: 'VERSION', result: 'GREATER', version: -1 })),
  compareCase(
    'mod revision below the maximum',
    key('a', { target: 'MOD', result: 'LESS', mod_revision: '9223372036854775807' }),
  ),
  compareCase('operand of another target', key('a', { target: 'MOD', result: 'GREATER', version: 1000 })),
  compareCase('value of a missing key', keyValue('none', '1', { target: 'VALUE', result: 'NOT_EQUAL' })),
  compareCase('empty value', key('d', { target: 'VALUE' })),
  compareCase('versions of an empty range', keyRange('x', 'y', { target: 'VERSION', version: 0 })),
  txnCase('put without a key, in a transaction', put('')),
  ['put without a key, not taken', 'kv/txn', { failure: [put('')] }],
  txnCase('delete and put', deleteRange(key('a')), put('a')),
  txnCase('put, and delete a range', put('b'), deleteRange(letterRange())),
  txnCase('delete twice', deleteRange(key('d', { prev_kv: true })), deleteRange(key('d', { prev_kv: true }))),
  txnCase('read before and after', get(key('e')), put('e'), get(key('e'))),
  txnCase('put, and read a future revision', put('f'), get(key('a', { revision: 1000 }))),
  txnCase('keep the value, in a transaction', put('a', '', { ignore_value: true, prev_kv: true })),
  txnCase('put, and keep the value of a missing key', put('f'), put('none', '', { ignore_value: true })),
  [
    'keep the value of a missing key, not taken',
    'kv/txn',
    { failure: [put('none', '', { ignore_value: true })] },
  ],
  ['128 operations', 'kv/txn', { failure: getRequests(128) }],
  ['129 operations', 'kv/txn', { failure: getRequests(129) }],
  ['129 conditions', 'kv/txn', { compare: Array.from({ length: 129 }, () => exists(key('a'))) }],
  txnCase('nested, empty', nestedTxn({})),
  txnCase(
    'nested, fails',
    nestedTxn({ compare: [exists(key('none'))], failure: [put('f'), get(key('a'))] }),
    put('g'),
  ),
  txnCase('nested, on a range', nestedTxn({ compare: [exists(letterRange())], success: [put('h')] })),
  txnCase('nested, read-only', nestedTxn({ success: [get(key('h'))] }), get(key('g'))),
  txnCase(
    'nested condition after a put',
    put('i'),
    nestedTxn({ compare: [exists(key('i'))], failure: [get(key('i'))] }),
  ),
  txnCase(
    'nested condition after a deletion',
    deleteRange(key('i')),
    nestedTxn({ compare: [exists(key('i'))], success: [get(key('i'))] }),
  ),
  txnCase('nested, same key', nestedTxn({ success: [put('j')] }), put('j')),
  txnCase('nested, same key not taken', nestedTxn({ failure: [put('j')] }), put('j')),
  txnCase(
    'nested, same key in both branches',
    nestedTxn({ success: [put('j', '1')], failure: [put('j', '2')] }),
  ),
  txnCase('nested twice, same key', nestedTxn({ success: [put('j')] }), nestedTxn({ failure: [put('j')] })),
  txnCase('nested put, and a deletion', deleteRange(keyRange('j', 'k')), nestedTxn({ success: [put('j')] })),
  txnCase('nested deletion, and a put', nestedTxn({ success: [deleteRange(key('j'))] }), put('j')),
  txnCase(
    'nested put or deletion',
    nestedTxn({ success: [put('j', '3')], failure: [deleteRange(key('j'))] }),
  ),
  txnCase('nested put without a key', nestedTxn({ failure: [put('')] })),
  txnCase('nested future revision', put('k'), nestedTxn({ success: [get(key('a', { revision: 1000 }))] })),
  txnCase('nested, 127 operations', nestedTxn({ failure: getRequests(127) })),
  txnCase('nested, 128 operations', nestedTxn({ failure: getRequests(128) })),
  txnCase('nested five times', deeplyNested(5)),
  ['after the transactions', 'kv/range', letterRange()],
];

export const jsonSyntaxCases: readonly EdgeCase[] = [
  [
    'camel case',
    'kv/range',
    key('a', { rangeEnd: base64('c'), keysOnly: true, sortOrder: 'DESCEND', minModRevision: 1 }),
  ],
  [
    'camel case in a transaction',
    'kv/txn',
    {
      compare: [key('a', { target: 'MOD', result: 'GREATER', modRevision: 1000 })],
      failure: [{ requestRange: key('a') }],
    },
  ],
  ['numeric enums', 'kv/range', keyRange('a', 'd', { sort_target: 4, sort_order: 2 })],
  compareCase('numeric enums in a condition', key('a', { target: 1, result: 2, create_revision: '3' })),
  ['quoted integers', 'kv/range', letterRange({ limit: '1', revision: '3' })],
  ['a number with an exponent', 'kv/range', `{"key":"YQ==","revision":3e0}`],
  ['null', 'kv/range', key('a', { range_end: null, limit: null, keys_only: null, sort_order: null })],
  ['an unknown field', 'kv/range', key('a', { colour: 'red' })],
  ['base64 without padding', 'kv/range', { key: 'YQ' }],
  ['URL-safe base64', 'kv/put', { key: '-_8=', value: '-_8' }],
  ['standard base64', 'kv/deleterange', { key: '+/8=', prev_kv: true }],
  ['invalid base64', 'kv/range', { key: 'a b!' }],
  ['a number as a key', 'kv/range', { key: 1 }],
  ['a fraction', 'kv/range', key('a', { limit: 1.5 })],
  ['a non-numeric string as an integer', 'kv/range', key('a', { limit: 'many' })],
  ['int64 overflow', 'kv/range', key('a', { limit: '9223372036854775808' })],
  ['a string as a boolean', 'kv/range', key('a', { keys_only: 'true' })],
  ['not a list', 'kv/txn', { success: put('a') }],
  txnCase('two operations in one', { ...put('a'), ...get(key('a')) }),
  ['invalid JSON', 'kv/range', '{"key":'],
  ['not an object', 'kv/range', '[]'],
  ['empty body', 'kv/txn', ''],
  ['no such path', 'kv/nothing', {}],
  ['alarms', 'maintenance/alarm', {}],
  ['defragment', 'maintenance/defragment', {}],
];

export const compactionCases: readonly EdgeCase[] = [
  ['compact 0', 'kv/compaction', { revision: 0 }],
  ['compact -1', 'kv/compaction', { revision: -1 }],
  ['compact', 'kv/compaction', { revision: 6, physical: true }],
  ['compact again', 'kv/compaction', { revision: 6 }],
  ['compact an older revision', 'kv/compaction', { revision: 5 }],
  ['compact a future revision', 'kv/compaction', { revision: 1000 }],
  ['compacted revision', 'kv/range', key('a', { revision: 5 })],
  ['oldest revision', 'kv/range', letterRange({ revision: 6 })],
  txnCase('nested compacted revision', put('k'), nestedTxn({ success: [get(key('a', { revision: 5 }))] })),
  ['watch from a compacted revision', 'watch', { create_request: key('a', { start_revision: 5 }) }],
  [
    'watch from the oldest revision',
    'watch',
    { create_request: keyRange('c', 'f', { start_revision: 6, prev_kv: true }) },
  ],
];
