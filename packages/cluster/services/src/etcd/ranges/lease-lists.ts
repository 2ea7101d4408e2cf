import { fromBinaryString } from '../../store/keys.js';
import { compare } from '../../store/range.js';
import type { YieldingTask } from '../../util/time-slices.js';
import type { EtcdMember } from '../member.js';
import type { Call } from '../wire/call.js';
import type { LazyList } from '../wire/schema.js';
import { lazyList, runCancellable } from './large-reads.js';
import { sortIncrementally } from './merge-sort.js';
import { smallReadLimits } from './small-reads.js';

/** Memory per list entry: a reference to the lease ID or key, a sort key, and two indices. */
const bytesPerEntry = 24;

const leasesPerStep = 4096;

function sequentialIndices(length: number): Uint32Array {
  return new Uint32Array(length).map((_, index) => index);
}

/** Reserves memory for a long list from the budget for range reads. Short lists are exempt, so they never wait. */
async function reserveList(member: EtcdMember, call: Call, length: number): Promise<void> {
  if (length > smallReadLimits.keys) await member.context.budget.reserve(call, bytesPerEntry * length);
}

/** The IDs of all detached leases (those not tied to a client session), sorted by remaining TTL. */
export async function listLeases(member: EtcdMember, call: Call): Promise<LazyList<{ readonly ID: string }>> {
  await reserveList(member, call, member.state().detachedLeases.size);
  function* list(): YieldingTask<LazyList<{ readonly ID: string }>> {
    const { detachedLeases } = member.state();
    const ids = [...detachedLeases.keys()];
    const remainingMs = new Float64Array(ids.length);
    for (const [i, id] of ids.entries()) {
      const lease = detachedLeases.get(id);
      if (lease !== undefined)
        remainingMs[i] = member.context.service.machine.timeToLive(lease.session) ?? lease.ttl;
      if ((i + 1) % leasesPerStep === 0) yield;
    }
    const order = yield* sortIncrementally(
      sequentialIndices(ids.length),
      (a, b) => (remainingMs[a] as number) - (remainingMs[b] as number),
    );
    return lazyList(order, (i) => ({ ID: ids[i] as string }));
  }
  return runCancellable(call, list());
}

/** The keys attached to a lease, sorted. */
export async function listLeasedKeys(
  member: EtcdMember,
  call: Call,
  id: string,
): Promise<LazyList<Uint8Array>> {
  const currentKeys = (): ReadonlySet<string> => {
    const { detachedLeases, keysByLease } = member.state();
    return keysByLease.get(detachedLeases.get(id)?.session ?? 0) ?? new Set();
  };
  await reserveList(member, call, currentKeys().size);
  function* list(): YieldingTask<LazyList<Uint8Array>> {
    const keys = [...currentKeys()];
    const order = yield* sortIncrementally(sequentialIndices(keys.length), (a, b) =>
      compare(keys[a] as string, keys[b] as string),
    );
    return lazyList(order, (i) => fromBinaryString(keys[i] as string));
  }
  return runCancellable(call, list());
}
