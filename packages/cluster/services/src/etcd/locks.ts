import { hasCode } from '../protocol/errors.js';
import type { KeyRange, KeyValue, RangeReply, WatchReply } from '../store/commands.js';
import type { OperationV2 } from '../store/commands-v2.js';
import { prefixEnd } from '../store/keys.js';
import { randomLeaseId } from '../store/parse-fields.js';
import { checkAlarms, grantLease } from './alarms.js';
import { write } from './kv.js';
import { type EtcdMember, toEtcdKeyValue } from './member.js';
import type { Call } from './wire/call.js';
import { asEtcdError, EtcdError, etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';
import type { Incoming, Outgoing } from './wire/schema.js';

type LockHandlers = Pick<
  Handlers,
  'Lock' | 'Unlock' | 'Campaign' | 'Proclaim' | 'Resign' | 'Leader' | 'Observe'
>;

/**
 * The etcd Lock and Election services. They use the same keys as etcd's client-side recipes, so mutual exclusion
 * also holds against clients of those recipes. Each contender has a key `NAME/LEASE`, and the owner of the oldest key
 * is the lock holder or leader.
 */
export function lockHandlers(member: EtcdMember): LockHandlers {
  const handlers: LockHandlers = {
    async Lock(request, call) {
      const { key } = await enqueueAndWait(member, request, call);
      return { header: member.header(), key };
    },
    async Unlock({ key }, call) {
      if (key.length === 0) throw etcdError('no-key');
      return { header: member.header((await write(member, { type: 'delete', key }, call)).revision) };
    },
    async Campaign(request, call) {
      const { enqueueRevision, ...leader } = await enqueueAndWait(member, request, call);
      return { header: member.header(enqueueRevision), leader: { name: request.name, ...leader } };
    },
    async Proclaim({ leader, value }, call) {
      const { key, lease } = requireLeaderKey(leader);
      const put = { type: 'put', key, value, lease: lease === '0' ? 'keep' : lease } as const;
      const { succeeded, revision } = await writeIfOwner(member, requireLeaderKey(leader), put, call);
      if (!succeeded) throw new EtcdError('unknown', 'election: not leader');
      return { header: member.header(revision) };
    },
    async Resign({ leader }, call) {
      const { key } = requireLeaderKey(leader);
      return {
        header: member.header(
          (await writeIfOwner(member, requireLeaderKey(leader), { type: 'delete', key }, call)).revision,
        ),
      };
    },
    async Leader({ name }, call) {
      checkAlarms(member);
      await member.readBarrier(call);
      const [kv] = firstInQueue(member, queueRange(name)).kvs;
      if (kv === undefined) throw new EtcdError('unknown', 'election: no leader');
      return { header: member.header(), kv: toEtcdKeyValue(kv) };
    },
    Observe: (call) => ({
      onRequest: ({ name }) =>
        void observe(member, queueRange(name), call).catch((error: unknown) => call.fail(error)),
    }),
  };
  const { Lock, Unlock, Campaign, Proclaim, Resign } = handlers;
  return {
    ...handlers,
    Lock: withUnknownErrorCode(Lock),
    Unlock: withUnknownErrorCode(Unlock),
    Campaign: withUnknownErrorCode(Campaign),
    Proclaim: withUnknownErrorCode(Proclaim),
    Resign: withUnknownErrorCode(Resign),
  };
}

/**
 * As in etcd's Lock and Election services, an error keeps its message but gets the gRPC code `Unknown`, unless the
 * client may retry the request on another member.
 */
function withUnknownErrorCode<Request, Response>(
  run: (request: Request, call: Call) => Promise<Response>,
): typeof run {
  return (request, call) =>
    run(request, call).catch((error: unknown) => {
      const etcdFailure = asEtcdError(error);
      throw etcdFailure.http === 503 ? etcdFailure : new EtcdError('unknown', etcdFailure.message);
    });
}

function requireLeaderKey(leader: Incoming<'LeaderKey'> | undefined): Incoming<'LeaderKey'> {
  if (leader === undefined) throw new EtcdError('unknown', '"leader" field must be provided');
  if (leader.key.length === 0) throw etcdError('no-key');
  return leader;
}

/** The key range of a lock's queue. */
function queueRange(name: Uint8Array): KeyRange {
  const key = Buffer.concat([name, Buffer.from('/')]);
  return { key, rangeEnd: prefixEnd(key) };
}

function firstInQueue(member: EtcdMember, queue: KeyRange, revision = 0): RangeReply {
  return member.query({ type: 'range', ...queue, sort: 'create', limit: 1, revision }) as RangeReply;
}

/** A key in a queue, with its create revision. */
interface QueueEntry {
  readonly key: Uint8Array;
  readonly rev: number;
}

/** Runs an operation if the key still has this create revision. */
function writeIfOwner(
  member: EtcdMember,
  { key, rev }: QueueEntry,
  operation: OperationV2,
  call?: Call,
): Promise<{ readonly succeeded: boolean; readonly revision: number }> {
  return write(
    member,
    { type: 'txn', compare: [{ key, target: 'create', result: '=', value: rev }], success: [operation] },
    call,
  );
}

/** The TTL of the lease that is granted when a request specifies no lease. As in etcd, that lease is never renewed. */
const defaultLeaseTtlMs = 60_000;

/**
 * Joins the queue, or finds the lease's existing entry, and waits until that entry is first.
 *
 * @returns the entry, and the revision of the transaction that enqueued or found it
 */
async function enqueueAndWait(
  member: EtcdMember,
  { name, lease: requestedLease, value }: Incoming<'LockRequest'> & { readonly value?: Uint8Array },
  call: Call,
): Promise<QueueEntry & { readonly lease: string; readonly enqueueRevision: number }> {
  const lease = requestedLease === '0' ? randomLeaseId() : requestedLease;
  if (requestedLease === '0') await grantLease(member, lease, defaultLeaseTtlMs, call);
  const queue = queueRange(name);
  const key = Buffer.concat([queue.key, Buffer.from(BigInt(lease).toString(16))]);
  const put = { type: 'put', key, value: value ?? new Uint8Array(), lease } as const;
  const compare = [{ key, target: 'create', result: '=', value: 0 }] as const;
  const readOwnKey = { type: 'range', key } as const;
  const { revision, responses } = await write(
    member,
    { type: 'txn', compare, success: [put, readOwnKey], failure: [readOwnKey] },
    call,
  );
  const stored = (responses.at(-1) as RangeReply).kvs[0] as KeyValue;
  const entry = { key, rev: stored.createRevision };
  try {
    if (value !== undefined && Buffer.compare(stored.value, value) !== 0)
      await writeIfOwner(member, entry, put, call);
    await waitUntilFirst(member, queue, entry, call);
    return { ...entry, lease, enqueueRevision: revision };
  } catch (error) {
    // If this member is stopping, the client retries on another member, and keeps its position in the queue.
    if (call.hasEnded && !member.isStopping) await writeIfOwner(member, entry, { type: 'delete', key });
    throw error;
  }
}

/** Each contender watches only the key before its own, so a release wakes one waiter. */
async function waitUntilFirst(
  member: EtcdMember,
  queue: KeyRange,
  { key, rev }: QueueEntry,
  call: Call,
): Promise<void> {
  const predecessorQuery = {
    ...queue,
    maxCreateRevision: rev - 1,
    sort: 'create',
    descending: true,
    keysOnly: true,
  } as const;
  for (;;) {
    if (call.hasEnded) throw etcdError('timed-out');
    await member.readBarrier(call);
    const { kvs, revision } = member.query({
      type: 'filtered-range',
      ...predecessorQuery,
      limit: 1,
    }) as RangeReply;
    const [ownKey] = (member.query({ type: 'range', key }) as RangeReply).kvs;
    if (ownKey?.createRevision !== rev) throw new EtcdError('unknown', 'mutex: session is expired');
    const [predecessor] = kvs;
    if (predecessor === undefined) return;
    await nextChange(member, { key: predecessor.key }, revision + 1, call);
  }
}

/** Streams each new leader, and each value that it proclaims. */
async function observe(
  member: EtcdMember,
  queue: KeyRange,
  call: Call<Outgoing<'LeaderResponse'>>,
): Promise<void> {
  checkAlarms(member);
  await member.readBarrier(call);
  let lastSentRevision: number | undefined;
  for (let revision = 0; !call.hasEnded;) {
    if (call.isCongested) {
      await new Promise<void>((resolve) => call.whenWritable(resolve));
      continue;
    }
    const { compacted, revision: currentRevision } = member.size();
    if (revision <= compacted) revision = currentRevision;
    const [kv] = firstInQueue(member, queue, revision).kvs;
    if (kv !== undefined && kv.modRevision !== lastSentRevision)
      call.send({ header: member.header(revision), kv: toEtcdKeyValue(kv) });
    lastSentRevision = kv?.modRevision;
    revision = await nextChange(member, queue, revision + 1, call);
  }
}

/**
 * Waits for the first change to the keys at or after `revision`.
 *
 * @returns the revision of the change, or 0 if the call has ended, the watch was interrupted or `revision` is compacted
 */
function nextChange(member: EtcdMember, keys: KeyRange, revision: number, call: Call): Promise<number> {
  return new Promise((resolve) => {
    let unsubscribe: (() => void) | undefined;
    const end = (changedAt = 0): false => {
      // The store may still be notifying its watchers, or replaying history to this watcher.
      setImmediate(() => {
        unsubscribe?.();
        removeListener();
        resolve(changedAt);
      });
      return false;
    };
    const removeListener = call.onEnd(end);
    const onReply = (reply: unknown): boolean =>
      (reply as WatchReply).events.length === 0 || end((reply as WatchReply).revision);
    try {
      unsubscribe = member.context.service.machine.subscribe(
        { type: 'watch', ...keys, revision, inProcess: true },
        onReply,
        end,
      );
    } catch (error) {
      if (!hasCode(error, 'compacted')) throw error;
      end();
    }
  });
}
