import { hasCode } from '../service-errors.js';
import type { FullQuestion, GrantReply } from '../store/full-commands.js';
import { randomLeaseId } from '../store/request-fields.js';
import { checkAlarms, checkSpace } from './etcd-alarms.js';
import type { EtcdMember } from './etcd-member.js';
import { streamed } from './ranges/large-reads.js';
import { listLeasedKeys, listLeases } from './ranges/lease-lists.js';
import type { Call, Listener } from './wire/call.js';
import { etcdError } from './wire/etcd-errors.js';
import type { Incoming, Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

/** etcd's limit for the TTL of a lease, in seconds. */
const maxTtl = 9_000_000_000;

type LeaseHandlers = Pick<
  Handlers,
  'LeaseGrant' | 'LeaseRevoke' | 'LeaseTimeToLive' | 'LeaseLeases' | 'LeaseKeepAlive'
>;

/** etcd's service Lease. Its leases are those of `grant`: no id reaches the session of a client of the store. */
export function leaseHandlers(member: EtcdMember): LeaseHandlers {
  return {
    async LeaseGrant({ ID, TTL }, call) {
      if (TTL > maxTtl) throw etcdError('ttl-too-large');
      // A shorter lease could expire during an election.
      const minTtl = Math.ceil(member.timeouts.minLeaseTtlMs / 1000);
      const [id, ttl] = [ID === '0' ? randomLeaseId() : ID, Math.max(minTtl, TTL)];
      await checkSpace(member, 1);
      const { revision } = await member.execute({ type: 'grant', id, ttl: 1000 * ttl }, call);
      return { header: member.header(revision), ID: id, TTL: ttl };
    },
    async LeaseRevoke({ ID }, call) {
      checkAlarms(member);
      if (ID === '0') throw etcdError('lease-not-found');
      return { header: member.header((await member.execute({ type: 'revoke', id: ID }, call)).revision) };
    },
    async LeaseTimeToLive({ ID, keys }, call) {
      const found = await unlessEnded(ID, () => askLeader(member, { type: 'grant', id: ID }, call));
      if (found === undefined) return { header: member.header(), ID, TTL: -1 };
      // etcd cuts the rest of a second, and some of the time is always gone.
      const TTL = Math.max(0, Math.ceil(found.left / 1000) - 1);
      const response = { header: member.header(found.revision), ID, TTL, grantedTTL: secondsOf(found) };
      return keys ? streamed(call, { ...response, keys: await listLeasedKeys(member, call, ID) }) : response;
    },
    async LeaseLeases(_, call) {
      await member.current(call);
      return streamed(call, { header: member.header(), leases: await listLeases(member, call) });
    },
    LeaseKeepAlive: (call) => keepAlive(member, call),
  };
}

/** The concurrent renewals of one stream. A client may send those of all its leases; the rest wait in the call's buffer. */
const maxRenewals = 256;

/** Answers renewals in their order. */
function keepAlive(member: EtcdMember, call: Call<Outgoing<'LeaseResponse'>>): Listener<Incoming<'Lease'>> {
  let answered = Promise.resolve();
  let waiting = 0;
  const answer = async (ID: string, before: Promise<void>): Promise<void> => {
    try {
      const response = await renew(member, ID, call);
      await before;
      call.send(response);
      waiting -= 1;
      call.resume();
    } catch (error) {
      call.fail(error);
    }
  };
  return {
    take({ ID }) {
      waiting += 1;
      if (waiting >= maxRenewals) call.pause();
      answered = answer(ID, answered);
    },
    end: () => void answered.then(() => call.end()),
  };
}

async function renew(member: EtcdMember, ID: string, call: Call): Promise<Outgoing<'LeaseResponse'>> {
  const found = await unlessEnded(ID, () => member.execute({ type: 'renew', id: ID }, call));
  return { header: member.header(found?.revision), ID, TTL: found && secondsOf(found) };
}

function secondsOf({ ttl }: { readonly ttl: number }): number {
  return Math.floor(ttl / 1000);
}

/** @returns undefined if there is no such lease */
async function unlessEnded<T>(id: string, work: () => Promise<T>): Promise<T | undefined> {
  try {
    return id === '0' ? undefined : await work();
  } catch (error) {
    if (hasCode(error, 'lease-not-found')) return undefined;
    throw error;
  }
}

/** The leader's clock ends leases. Another member counts from its own start, and could promise more time than there is. */
async function askLeader(member: EtcdMember, question: FullQuestion, call: Call): Promise<GrantReply> {
  await member.current(call);
  const { leader, member: own } = member.look();
  // It refuses a lease that is not there.
  const here = member.ask(question) as GrantReply;
  return leader === own ? here : ((await member.askLeader(question)) as GrantReply);
}
