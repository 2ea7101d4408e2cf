// The state machine builds a command's whole result on the heap of every member, and cannot pause. So a write that also returns
// many keys is proposed without its reads, and the member that serves the call reads the keys from the revision history afterwards.
import type { OperationV2 } from '../../store/commands-v2.js';
import type { KeyInterval } from '../../store/keys.js';
import { parseRange, type Range } from '../../store/parse-command.js';
import type { Outgoing } from '../wire/schema.js';
import type { RangeReader } from './large-reads.js';

type Response = Outgoing<'ResponseOp'>;

/** The keys that an operation reads or writes. */
function rangeFor(operation: Exclude<OperationV2, { readonly type: 'txn' }>): Range {
  if (operation.type === 'put') return parseRange({ type: 'range', key: operation.key });
  return parseRange(operation.type === 'delete' ? { ...operation, type: 'range' } : { ...operation });
}

/**
 * The key ranges that an operation may read in any branch, including reads of previous values (`prevKv`).
 *
 * @param scope `multi-key` omits reads of a single key, so that ordinary writes are not parsed twice
 */
export function readsOf(operation: OperationV2, scope: 'all' | 'multi-key'): readonly Range[] {
  if (operation.type === 'txn')
    return [...operation.success, ...(operation.failure ?? [])].flatMap((child) => readsOf(child, scope));
  if (scope === 'multi-key' && (operation.type === 'put' || (operation.rangeEnd?.length ?? 0) === 0))
    return [];
  const isWrite = operation.type === 'put' || operation.type === 'delete';
  return isWrite && operation.prevKv !== true ? [] : [rangeFor(operation)];
}

/** Returns an operation that has the same effects and errors, but returns no keys. */
export function withoutReads<Operation extends OperationV2>(operation: Operation): Operation {
  if (operation.type === 'put' || operation.type === 'delete') return { ...operation, prevKv: undefined };
  if (operation.type !== 'txn') return { ...operation, countOnly: true };
  const { success, failure = [] } = operation;
  return { ...operation, success: success.map(withoutReads), failure: failure.map(withoutReads) };
}

/**
 * Takes the response to `withoutReads(operation)`, and adds the omitted keys and values.
 *
 * @param written collects the key ranges that the transaction has changed so far
 */
export async function addReads(
  reader: RangeReader,
  operation: OperationV2,
  response: Response,
  written: KeyInterval[] = [],
): Promise<Response> {
  const {
    response_txn: txn,
    response_range: range,
    response_put: put,
    response_delete_range: deletion,
  } = response;
  if (operation.type === 'txn') {
    const branch = (txn?.succeeded === true ? operation.success : operation.failure) ?? [];
    const responses: Response[] = [];
    for (const child of txn?.responses ?? [])
      responses.push(await addReads(reader, branch[responses.length] as OperationV2, child, written));
    return { response_txn: { ...txn, responses } };
  }
  // Each response has the store's revision after its operation. From the first write on, this is the transaction's revision.
  const revision = (range ?? put ?? deletion)?.header?.revision ?? 0;
  const keys = rangeFor(operation);
  if (operation.type !== 'put' && operation.type !== 'delete') {
    const result = await reader.read(keys, written.length > 0 ? revision - 1 : revision, written);
    return { response_range: { ...range, ...result } };
  }
  if (deletion?.deleted === 0) return response;
  const { kvs } = operation.prevKv === true ? await reader.read(keys, revision - 1, written) : {};
  written.push(keys.interval);
  if (deletion !== undefined) return { response_delete_range: { ...deletion, prev_kvs: kvs } };
  const [previous] = kvs ?? [];
  return { response_put: { ...put, prev_kv: previous } };
}
