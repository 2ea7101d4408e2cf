import { hasCode, RequestTooLargeError } from '../protocol/errors.js';
import type { RangeReply } from '../store/commands.js';
import type { AnyRange, ComparisonV2, OperationV2, ResultV2, TransactionV2 } from '../store/commands-v2.js';
import { withRevisionFilters } from '../store/pagination.js';
import { parseCommand, parseRange, type Range, type Transaction } from '../store/parse-command.js';
import { checkReadable } from '../store/range.js';
import { defaultSettings } from '../store/settings.js';
import { checkAlarms, checkSpace, raiseNoSpace } from './alarms.js';
import { type EtcdMember, toEtcdKeyValue } from './member.js';
import { addReads, readsOf, withoutReads } from './ranges/deferred-reads.js';
import { RangeReader, reserveRangeMemory, streamResponse } from './ranges/large-reads.js';
import { isWithinKeyLimits, readSmallRange, readSmallTxn } from './ranges/small-reads.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';
import type { Incoming, Outgoing } from './wire/schema.js';

type Write = Exclude<OperationV2, AnyRange>;
type ResultOf<Type> = ResultV2 & { readonly type: Type };

/** Responses up to this size are exempt from backpressure, because the limit on concurrent calls bounds their memory. */
const tinyReadBytes = 2048;

/** The etcd KV service. */
export function kvHandlers(
  member: EtcdMember,
): Pick<Handlers, 'Range' | 'Put' | 'DeleteRange' | 'Txn' | 'Compact'> {
  const { machine, trace } = member.context.service;
  return {
    async Range(request, call) {
      const range = parseRange({ ...toRange(request) });
      checkAlarms(member);
      const read = request.serializable ? undefined : trace?.reads.arrive();
      if (!request.serializable) await member.keyReadBarrier(call);
      read?.respond(machine.index);
      const tinyReply = call.lacksCapacity ? readSmallRange(member.state(), range, tinyReadBytes) : undefined;
      if (tinyReply === undefined) await call.waitToRespond();
      const reply = tinyReply ?? readSmallRange(member.state(), range);
      if (reply !== undefined) return rangeResponse(reply, member.header(reply.revision));
      await reserveRangeMemory(member, call, [range]);
      checkReadable(member.state(), range.revision);
      const reader = new RangeReader(member, call, [range]);
      const selection = await reader.read(range, reader.revision);
      return streamResponse(call, { header: member.header(reader.revision), ...selection });
    },
    async Put(request, call) {
      const result = await write(member, toPut(request), call);
      return putResponse(result, member.header(result.revision));
    },
    async DeleteRange(request, call) {
      const command = toDelete(request);
      const result = await writeIfSmall(member, command, call);
      if (result !== undefined) return deleteResponse(result, member.header(result.revision));
      const { header, response } = await writeThenRead(member, command, call);
      return streamResponse(call, { ...response.response_delete_range, header });
    },
    async Txn(request, call) {
      const txn = toTxn(request);
      const operations = [...request.success, ...request.failure];
      if (operations.every((op) => op.request_range !== undefined)) {
        checkAlarms(member);
        const isSerializable = operations.every((op) => op.request_range?.serializable === true);
        const read = operations.length === 0 || !isSerializable ? trace?.reads.arrive() : undefined;
        if (operations.length === 0 || !isSerializable) await member.keyReadBarrier(call);
        await call.waitToRespond();
        read?.respond(machine.index);
        return readTxn(member, txn, call);
      }
      const result = await writeIfSmall(member, txn, call);
      if (result !== undefined) return txnResponse(result, member.header(result.revision));
      const { header, response } = await writeThenRead(member, txn, call);
      return streamResponse(call, { ...response.response_txn, header });
    },
    async Compact({ revision }, call) {
      checkAlarms(member);
      if (revision < 0) throw etcdError('compacted');
      // If nothing has been compacted yet, compacting to revision 0 is a no-op: there is no earlier history.
      if (revision === 0 && member.size().compacted === 0) return { header: member.header() };
      const result = await member.execute({ type: 'compact', revision }, call);
      // The barrier waits until the previous values of this revision are dropped, so that a defragmentation omits them.
      await member.readBarrier(call);
      return { header: member.header(result.revision) };
    },
  };
}

/** Runs a read-only transaction: one whose operations are all range requests. */
async function readTxn(member: EtcdMember, txn: TransactionV2, call: Call): ReturnType<Handlers['Txn']> {
  const parsed = parseCommand(txn, member.state().settings) as Transaction;
  const result = readSmallTxn(member.state(), parsed) as ResultOf<'txn'> | undefined;
  if (result !== undefined) return txnResponse(result, member.header(result.revision));
  await reserveRangeMemory(member, call, [...parsed.success, ...parsed.failure] as Range[]);
  const { succeeded, revision } = member.query({ ...txn, success: [], failure: [] }) as ResultOf<'txn'>;
  const ranges = (succeeded ? parsed.success : parsed.failure) as readonly Range[];
  for (const range of ranges) checkReadable(member.state(), range.revision);
  const reader = new RangeReader(member, call, ranges);
  const responses: Outgoing<'ResponseOp'>[] = [];
  for (const range of ranges)
    responses.push({ response_range: { header: { revision }, ...(await reader.read(range, revision)) } });
  return streamResponse(call, { header: member.header(revision), succeeded, responses });
}

/**
 * Runs a write if its response is small enough for the state machine to build.
 *
 * @returns undefined if the response would be too large, in which case nothing was written
 */
async function writeIfSmall<Type extends Write['type']>(
  member: EtcdMember,
  command: Write & { readonly type: Type },
  call: Call,
): Promise<ResultOf<Type> | undefined> {
  if (!isWithinKeyLimits(member.state(), readsOf(command, 'multi-key'))) return undefined;
  try {
    return await write<Type>(member, command, call);
  } catch (error) {
    if (!hasCode(error, 'too-large') || error instanceof RequestTooLargeError) throw error;
    return undefined;
  }
}

/** Runs a write with its read operations removed, and then serves those reads from the local MVCC history. */
async function writeThenRead(
  member: EtcdMember,
  command: Write,
  call: Call,
): Promise<{ readonly header: Header; readonly response: Outgoing<'ResponseOp'> }> {
  const ranges = readsOf(command, 'all');
  await call.withTimeout(member.timeouts.requestMs, reserveRangeMemory(member, call, ranges));
  const reader = new RangeReader(member, call, ranges);
  const result = await write(member, withoutReads(command), call);
  reader.advanceTo(result.revision);
  return {
    header: member.header(result.revision),
    response: await addReads(reader, command, toResponseOp(result)),
  };
}

/** Runs a command that writes keys. */
export async function write<Type extends Write['type']>(
  member: EtcdMember,
  command: Write & { readonly type: Type },
  call?: Call,
): Promise<ResultOf<Type>> {
  const growth = maxGrowthBytes(command);
  // An oversized put must not raise NOSPACE. The limit may just have been raised through another member.
  if (growth > (member.state().settings.maxRequestBytes ?? defaultSettings.maxRequestBytes)) {
    await member.readBarrier(call);
    parseCommand(command, member.state().settings);
  }
  if (growth === 0) checkAlarms(member);
  else await checkSpace(member, growth);
  try {
    return await member.execute<Type>(command, call);
  } catch (error) {
    if (hasCode(error, 'no-space')) return raiseNoSpace(member);
    // A replicated rejection has only its code. If the request itself is too large, parsing it says so.
    if (hasCode(error, 'too-large')) parseCommand(command, member.state().settings);
    throw error;
  }
}

/** An upper bound on the bytes that an operation writes. */
function maxGrowthBytes(operation: OperationV2): number {
  if (operation.type === 'put') return operation.key.length + operation.value.length;
  if (operation.type !== 'txn') return 0;
  const { success, failure = [] } = operation;
  return Math.max(
    ...[success, failure].map((branch) => branch.reduce((sum, op) => sum + maxGrowthBytes(op), 0)),
  );
}

function requireKey({ key }: { readonly key: Uint8Array }): Uint8Array {
  if (key.length === 0) throw etcdError('no-key');
  return key;
}

const sortTargets = { KEY: 'key', VERSION: 'version', CREATE: 'create', MOD: 'mod', VALUE: 'value' } as const;

export function toRange(request: Incoming<'RangeRequest'>): AnyRange {
  const key = requireKey(request);
  const { sort_order: order, sort_target: target } = request;
  if (order === undefined || target === undefined) throw etcdError('bad-sort');
  return withRevisionFilters({
    type: 'range',
    key,
    rangeEnd: request.range_end,
    revision: Math.max(0, request.revision),
    limit: Math.max(0, request.limit),
    keysOnly: request.keys_only,
    countOnly: request.count_only,
    sort: sortTargets[target],
    descending: order === 'DESCEND',
    minModRevision: request.min_mod_revision,
    maxModRevision: request.max_mod_revision,
    minCreateRevision: request.min_create_revision,
    maxCreateRevision: request.max_create_revision,
  });
}

function toPut(request: Incoming<'PutRequest'>): Write & { readonly type: 'put' } {
  const key = requireKey(request);
  const { value, lease, ignore_value: keepsValue, ignore_lease: keepsLease } = request;
  if (keepsValue && value.length > 0) throw etcdError('value-provided');
  if (keepsLease && lease !== '0') throw etcdError('lease-provided');
  return {
    type: 'put',
    key,
    value: keepsValue ? 'keep' : value,
    lease: keepsLease ? 'keep' : lease === '0' ? undefined : lease,
    prevKv: request.prev_kv || undefined,
  };
}

function toDelete(request: Incoming<'DeleteRequest'>): Write & { readonly type: 'delete' } {
  return { type: 'delete', key: requireKey(request), rangeEnd: request.range_end, prevKv: request.prev_kv };
}

function toTxn({ compare, success, failure }: Incoming<'TxnRequest'>, depth = 0): TransactionV2 {
  // The store enforces a lower depth limit itself, but a transaction this deep could not be encoded as a command for it.
  if (depth > 40) throw etcdError('too-many-operations');
  const toOperation = (op: Incoming<'RequestOp'>): OperationV2 => {
    if (op.request_range !== undefined) return toRange(op.request_range);
    if (op.request_put !== undefined) return toPut(op.request_put);
    if (op.request_delete_range !== undefined) return toDelete(op.request_delete_range);
    if (op.request_txn !== undefined) return toTxn(op.request_txn, depth + 1);
    throw etcdError('key-not-found');
  };
  return {
    type: 'txn',
    compare: compare.map(toComparison),
    success: success.map(toOperation),
    failure: failure.map(toOperation),
  };
}

const compareResults = { EQUAL: '=', GREATER: '>', LESS: '<', NOT_EQUAL: '!=' } as const;
const compareTargets = {
  VERSION: ['version', 'version'],
  CREATE: ['create', 'create_revision'],
  MOD: ['mod', 'mod_revision'],
  VALUE: ['value', 'value'],
  LEASE: ['lease', 'lease'],
} as const;

function toComparison(compare: Incoming<'Compare'>): ComparisonV2 {
  const key = requireKey(compare);
  // Reject an unknown target or result. etcd treats such a comparison as true and performs the writes.
  if (compare.target === undefined || compare.result === undefined)
    throw new EtcdError('invalid', 'synod: unknown compare target or result.');
  const [target, field] = compareTargets[compare.target];
  return {
    key,
    rangeEnd: compare.range_end,
    target,
    result: compareResults[compare.result],
    value: compare[field],
  };
}

type Header = Outgoing<'Header'>;

export function rangeResponse({ kvs, more, count }: RangeReply, header: Header): Outgoing<'RangeResponse'> {
  return { header, kvs: kvs.map(toEtcdKeyValue), more, count };
}

function putResponse({ prevKv }: ResultOf<'put'>, header: Header): Outgoing<'PutResponse'> {
  return { header, prev_kv: prevKv && toEtcdKeyValue(prevKv) };
}

function deleteResponse(
  { deleted, prevKvs }: ResultOf<'delete'>,
  header: Header,
): Outgoing<'DeleteResponse'> {
  return { header, deleted, prev_kvs: prevKvs?.map(toEtcdKeyValue) };
}

function txnResponse({ succeeded, responses }: ResultOf<'txn'>, header: Header): Outgoing<'TxnResponse'> {
  return { header, succeeded, responses: responses.map(toResponseOp) };
}

/** As in etcd, the header of a nested response has only a revision, and the header of a nested transaction is empty. */
function toResponseOp(result: ResultV2): Outgoing<'ResponseOp'> {
  const header = { revision: result.revision };
  if (result.type === 'range') return { response_range: rangeResponse(result, header) };
  if (result.type === 'put') return { response_put: putResponse(result, header) };
  if (result.type === 'delete') return { response_delete_range: deleteResponse(result, header) };
  return { response_txn: txnResponse(result as ResultOf<'txn'>, {}) };
}
