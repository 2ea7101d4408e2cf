import { hasCode } from '../service-errors.js';
import { checkReadable } from '../store/answer-range.js';
import type { RangeReply } from '../store/commands.js';
import type {
  AnyRange,
  FullAnswer,
  FullComparison,
  FullOperation,
  FullTransaction,
} from '../store/full-commands.js';
import { withBounds } from '../store/range-pages.js';
import { type Range, readCommand, readRange, type Transaction } from '../store/read-command.js';
import { checkAlarms, checkSpace, refuseForSpace } from './etcd-alarms.js';
import { type EtcdMember, keyValueOf } from './etcd-member.js';
import { addReads, readsOf, withoutReads } from './ranges/deferred-reads.js';
import { RangeReader, reserveFor, streamed } from './ranges/large-reads.js';
import { hasFewKeys, readSmallRange, readSmallTxn } from './ranges/small-reads.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Incoming, Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

type Write = Exclude<FullOperation, AnyRange>;
type Answer<Type> = FullAnswer & { readonly type: Type };

/** The limit on calls bounds responses of this size, so they never wait for unread responses to drain. */
const tinyReadBytes = 2048;

/** etcd's service KV. */
export function kvHandlers(
  member: EtcdMember,
): Pick<Handlers, 'Range' | 'Put' | 'DeleteRange' | 'Txn' | 'Compact'> {
  return {
    async Range(request, call) {
      const range = readRange({ ...rangeOf(request) });
      checkAlarms(member);
      if (!request.serializable) await member.currentToRead(call);
      const tiny = call.lacksRoom ? readSmallRange(member.state(), range, tinyReadBytes) : undefined;
      if (tiny === undefined) await call.roomToRespond();
      const reply = tiny ?? readSmallRange(member.state(), range);
      if (reply !== undefined) return rangeResponse(reply, member.header(reply.revision));
      await reserveFor(member, call, [range]);
      checkReadable(member.state(), range.revision);
      const reader = new RangeReader(member, call, [range]);
      const found = await reader.read(range, reader.revision);
      return streamed(call, { header: member.header(reader.revision), ...found });
    },
    async Put(request, call) {
      const answer = await write(member, putOf(request), call);
      return putResponse(answer, member.header(answer.revision));
    },
    async DeleteRange(request, call) {
      const command = deleteOf(request);
      const answer = await writeIfSmall(member, command, call);
      if (answer !== undefined) return deleteResponse(answer, member.header(answer.revision));
      const { header, response } = await writeThenRead(member, command, call);
      return streamed(call, { ...response.response_delete_range, header });
    },
    async Txn(request, call) {
      const txn = txnOf(request);
      const operations = [...request.success, ...request.failure];
      if (operations.every((one) => one.request_range !== undefined)) {
        checkAlarms(member);
        const isSerializable = operations.every((one) => one.request_range?.serializable === true);
        if (operations.length === 0 || !isSerializable) await member.currentToRead(call);
        await call.roomToRespond();
        return readTxn(member, txn, call);
      }
      const answer = await writeIfSmall(member, txn, call);
      if (answer !== undefined) return txnResponse(answer, member.header(answer.revision));
      const { header, response } = await writeThenRead(member, txn, call);
      return streamed(call, { ...response.response_txn, header });
    },
    async Compact({ revision }, call) {
      checkAlarms(member);
      if (revision < 0) throw etcdError('compacted');
      // There is nothing before the first revision.
      if (revision === 0 && member.size().compacted === 0) return { header: member.header() };
      return { header: member.header((await member.execute({ type: 'compact', revision }, call)).revision) };
    },
  };
}

/** Answers a transaction whose operations are all ranges. */
async function readTxn(member: EtcdMember, txn: FullTransaction, call: Call): ReturnType<Handlers['Txn']> {
  const parsed = readCommand(txn, member.state().settings) as Transaction;
  const answer = readSmallTxn(member.state(), parsed) as Answer<'txn'> | undefined;
  if (answer !== undefined) return txnResponse(answer, member.header(answer.revision));
  await reserveFor(member, call, [...parsed.success, ...parsed.failure] as Range[]);
  const { succeeded, revision } = member.ask({ ...txn, success: [], failure: [] }) as Answer<'txn'>;
  const ranges = (succeeded ? parsed.success : parsed.failure) as readonly Range[];
  for (const range of ranges) checkReadable(member.state(), range.revision);
  const reader = new RangeReader(member, call, ranges);
  const responses: Outgoing<'ResponseOp'>[] = [];
  for (const range of ranges)
    responses.push({ response_range: { header: { revision }, ...(await reader.read(range, revision)) } });
  return streamed(call, { header: member.header(revision), succeeded, responses });
}

/** Runs a write whose response the state machine can build. @returns undefined, with nothing written, if it is too large */
async function writeIfSmall<Type extends Write['type']>(
  member: EtcdMember,
  command: Write & { readonly type: Type },
  call: Call,
): Promise<Answer<Type> | undefined> {
  if (!hasFewKeys(member.state(), readsOf(command, 'spans'))) return undefined;
  try {
    return await write<Type>(member, command, call);
  } catch (error) {
    if (!hasCode(error, 'too-large') || (error as Error).message.startsWith('a request')) throw error;
    return undefined;
  }
}

/** Runs a write without its reads, and then reads their results from this member's history. */
async function writeThenRead(
  member: EtcdMember,
  command: Write,
  call: Call,
): Promise<{ readonly header: Header; readonly response: Outgoing<'ResponseOp'> }> {
  const ranges = readsOf(command, 'all');
  await call.within(member.timeouts.requestMs, reserveFor(member, call, ranges));
  const reader = new RangeReader(member, call, ranges);
  const answer = await write(member, withoutReads(command), call);
  reader.advanceTo(answer.revision);
  return {
    header: member.header(answer.revision),
    response: await addReads(reader, command, responseOf(answer)),
  };
}

/** Runs a command that writes keys. */
export async function write<Type extends Write['type']>(
  member: EtcdMember,
  command: Write & { readonly type: Type },
  call?: Call,
): Promise<Answer<Type>> {
  const growth = growthOf(command);
  if (growth === 0) checkAlarms(member);
  else await checkSpace(member, growth);
  try {
    return await member.execute<Type>(command, call);
  } catch (error) {
    if (hasCode(error, 'no-space')) return refuseForSpace(member);
    throw error;
  }
}

/** The most bytes that an operation puts. */
function growthOf(operation: FullOperation): number {
  if (operation.type === 'put') return operation.key.length + operation.value.length;
  if (operation.type !== 'txn') return 0;
  const { success, failure = [] } = operation;
  return Math.max(...[success, failure].map((part) => part.reduce((sum, one) => sum + growthOf(one), 0)));
}

function keyOf({ key }: { readonly key: Uint8Array }): Uint8Array {
  if (key.length === 0) throw etcdError('no-key');
  return key;
}

const sorts = { KEY: 'key', VERSION: 'version', CREATE: 'create', MOD: 'mod', VALUE: 'value' } as const;

export function rangeOf(request: Incoming<'RangeRequest'>): AnyRange {
  const key = keyOf(request);
  const { sort_order: order, sort_target: target } = request;
  if (order === undefined || target === undefined) throw etcdError('bad-sort');
  return withBounds({
    type: 'range',
    key,
    rangeEnd: request.range_end,
    revision: Math.max(0, request.revision),
    limit: Math.max(0, request.limit),
    keysOnly: request.keys_only,
    countOnly: request.count_only,
    sort: sorts[target],
    descending: order === 'DESCEND',
    minModRevision: request.min_mod_revision,
    maxModRevision: request.max_mod_revision,
    minCreateRevision: request.min_create_revision,
    maxCreateRevision: request.max_create_revision,
  });
}

function putOf(request: Incoming<'PutRequest'>): Write & { readonly type: 'put' } {
  const key = keyOf(request);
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

function deleteOf(request: Incoming<'DeleteRequest'>): Write & { readonly type: 'delete' } {
  return { type: 'delete', key: keyOf(request), rangeEnd: request.range_end, prevKv: request.prev_kv };
}

function txnOf({ compare, success, failure }: Incoming<'TxnRequest'>, depth = 0): FullTransaction {
  // The store refuses less than this. So deep a one could not be sent to it.
  if (depth > 40) throw etcdError('too-many-operations');
  const operationOf = (one: Incoming<'RequestOp'>): FullOperation => {
    if (one.request_range !== undefined) return rangeOf(one.request_range);
    if (one.request_put !== undefined) return putOf(one.request_put);
    if (one.request_delete_range !== undefined) return deleteOf(one.request_delete_range);
    if (one.request_txn !== undefined) return txnOf(one.request_txn, depth + 1);
    throw etcdError('key-not-found');
  };
  return {
    type: 'txn',
    compare: compare.map(conditionOf),
    success: success.map(operationOf),
    failure: failure.map(operationOf),
  };
}

const results = { EQUAL: '=', GREATER: '>', LESS: '<', NOT_EQUAL: '!=' } as const;
const targets = {
  VERSION: ['version', 'version'],
  CREATE: ['create', 'create_revision'],
  MOD: ['mod', 'mod_revision'],
  VALUE: ['value', 'value'],
  LEASE: ['lease', 'lease'],
} as const;

function conditionOf(compare: Incoming<'Compare'>): FullComparison {
  const key = keyOf(compare);
  // etcd takes such a condition for true, and writes.
  if (compare.target === undefined || compare.result === undefined)
    throw new EtcdError('invalid', 'synod: a condition has a target or a result that etcd does not have.');
  const [target, field] = targets[compare.target];
  return { key, rangeEnd: compare.range_end, target, result: results[compare.result], value: compare[field] };
}

type Header = Outgoing<'Header'>;

export function rangeResponse({ kvs, more, count }: RangeReply, header: Header): Outgoing<'RangeResponse'> {
  return { header, kvs: kvs.map(keyValueOf), more, count };
}

function putResponse({ prevKv }: Answer<'put'>, header: Header): Outgoing<'PutResponse'> {
  return { header, prev_kv: prevKv && keyValueOf(prevKv) };
}

function deleteResponse({ deleted, prevKvs }: Answer<'delete'>, header: Header): Outgoing<'DeleteResponse'> {
  return { header, deleted, prev_kvs: prevKvs?.map(keyValueOf) };
}

function txnResponse({ succeeded, responses }: Answer<'txn'>, header: Header): Outgoing<'TxnResponse'> {
  return { header, succeeded, responses: responses.map(responseOf) };
}

/** As in etcd, inner headers have only a revision, and those of transactions nothing. */
function responseOf(answer: FullAnswer): Outgoing<'ResponseOp'> {
  const header = { revision: answer.revision };
  if (answer.type === 'range') return { response_range: rangeResponse(answer, header) };
  if (answer.type === 'put') return { response_put: putResponse(answer, header) };
  if (answer.type === 'delete') return { response_delete_range: deleteResponse(answer, header) };
  return { response_txn: txnResponse(answer as Answer<'txn'>, {}) };
}
