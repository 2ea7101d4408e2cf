import { hasCode } from '../protocol/errors.js';
import type { DetachedLeaseReply, QueryV2 } from '../store/commands-v2.js';
import { randomLeaseId } from '../store/parse-fields.js';
import { checkAlarms, grantLease } from './alarms.js';
import type { EtcdMember } from './member.js';
import { streamResponse } from './ranges/large-reads.js';
import { listLeasedKeys, listLeases } from './ranges/lease-lists.js';
import type { Call, Listener } from './wire/call.js';
import { etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';
import type { Incoming, Outgoing } from './wire/schema.js';

/** etcd's limit for the TTL of a lease, in seconds. */
const maxTtlSeconds = 9_000_000_000;

type LeaseHandlers = Pick<
  Handlers,
  'LeaseGrant' | 'LeaseRevoke' | 'LeaseTimeToLive' | 'LeaseLeases' | 'LeaseKeepAlive'
>;

/**
 * The etcd Lease service. It uses only detached leases (leases that are not tied to a client session), so a lease ID
 * never refers to a native client's session.
 */
export function leaseHandlers(member: EtcdMember): LeaseHandlers {
  return {
    async LeaseGrant({ ID, TTL }, call) {
      if (TTL > maxTtlSeconds) throw etcdError('ttl-too-large');
      // A shorter lease could expire during an election.
      const minTtl = Math.ceil(member.timeouts.minLeaseTtlMs / 1000);
      const [id, ttl] = [ID === '0' ? randomLeaseId() : ID, Math.max(minTtl, TTL)];
      const revision = await grantLease(member, id, 1000 * ttl, call);
      return { header: member.header(revision), ID: id, TTL: ttl };
    },
    async LeaseRevoke({ ID }, call) {
      checkAlarms(member);
      if (ID === '0') throw etcdError('lease-not-found');
      return { header: member.header((await member.execute({ type: 'revoke', id: ID }, call)).revision) };
    },
    async LeaseTimeToLive({ ID, keys }, call) {
      const lease = await ifLeaseExists(ID, () =>
        readLeaseFromLeader(member, { type: 'grant', id: ID }, call),
      );
      if (lease === undefined) return { header: member.header(), ID, TTL: -1 };
      // etcd rounds down to seconds, and some of the TTL has always elapsed.
      const TTL = Math.max(0, Math.ceil(lease.left / 1000) - 1);
      const response = { header: member.header(lease.revision), ID, TTL, grantedTTL: ttlSeconds(lease) };
      return keys
        ? streamResponse(call, { ...response, keys: await listLeasedKeys(member, call, ID) })
        : response;
    },
    async LeaseLeases(_, call) {
      await member.readBarrier(call);
      return streamResponse(call, { header: member.header(), leases: await listLeases(member, call) });
    },
    LeaseKeepAlive: (call) => keepAlive(member, call),
  };
}

/**
 * The limit on concurrent keep-alives of one stream. A client may renew all its leases at once; further requests wait
 * in the call's buffer.
 */
const maxRenewals = 256;

/** Responds to keep-alives in request order. */
function keepAlive(member: EtcdMember, call: Call<Outgoing<'LeaseResponse'>>): Listener<Incoming<'Lease'>> {
  let lastResponse = Promise.resolve();
  let pending = 0;
  const respond = async (ID: string, previous: Promise<void>): Promise<void> => {
    try {
      const response = await renew(member, ID, call);
      await previous;
      call.send(response);
      pending -= 1;
      call.resume();
    } catch (error) {
      call.fail(error);
    }
  };
  return {
    onRequest({ ID }) {
      pending += 1;
      if (pending >= maxRenewals) call.pause();
      lastResponse = respond(ID, lastResponse);
    },
    end: () => void lastResponse.then(() => call.end()),
  };
}

async function renew(member: EtcdMember, ID: string, call: Call): Promise<Outgoing<'LeaseResponse'>> {
  const { leaseRecorder, machine } = member.context.service;
  const arrivedAt = performance.now();
  const lease = await ifLeaseExists(ID, () => member.execute({ type: 'renew', id: ID }, call));
  if (lease !== undefined && machine.index !== undefined)
    leaseRecorder?.onAcknowledged(member.state().detachedLeases.get(ID)?.session ?? 0, arrivedAt);
  return { header: member.header(lease?.revision), ID, TTL: lease && ttlSeconds(lease) };
}

function ttlSeconds({ ttl }: { readonly ttl: number }): number {
  return Math.floor(ttl / 1000);
}

/** @returns undefined if there is no such lease */
async function ifLeaseExists<T>(id: string, work: () => Promise<T>): Promise<T | undefined> {
  try {
    return id === '0' ? undefined : await work();
  } catch (error) {
    if (hasCode(error, 'lease-not-found')) return undefined;
    throw error;
  }
}

/**
 * Reads a lease from the leader, whose clock decides when leases expire. A follower measures the TTL from its own
 * startup, and could report more time than is left.
 */
async function readLeaseFromLeader(
  member: EtcdMember,
  query: QueryV2,
  call: Call,
): Promise<DetachedLeaseReply> {
  await member.readBarrier(call);
  const { leader, member: localName } = member.refreshStatus();
  // This throws if the lease does not exist.
  const localReply = member.query(query) as DetachedLeaseReply;
  return leader === localName ? localReply : ((await member.queryLeader(query)) as DetachedLeaseReply);
}
