import { hasCode } from '../service-errors.js';
import type { KeyRange, KeyValue, RangeReply, WatchReply } from '../store/commands.js';
import type { FullOperation } from '../store/full-commands.js';
import { randomLeaseId } from '../store/request-fields.js';
import { prefixEnd } from '../store/store-bytes.js';
import { checkAlarms } from './etcd-alarms.js';
import { write } from './etcd-kv.js';
import { type EtcdMember, keyValueOf } from './etcd-member.js';
import type { Call } from './wire/call.js';
import { asEtcdError, EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Incoming, Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

type LockHandlers = Pick<
  Handlers,
  'Lock' | 'Unlock' | 'Campaign' | 'Proclaim' | 'Resign' | 'Leader' | 'Observe'
>;

/**
 * etcd's services Lock and Election. Their keys are those that etcd's clients make by themselves, so both kinds exclude each other:
 * each who waits has a key `NAME/LEASE`, and the oldest one holds the lock, or leads.
 */
export function lockHandlers(member: EtcdMember): LockHandlers {
  const handlers: LockHandlers = {
    async Lock(request, call) {
      const { key } = await waitInLine(member, request, call);
      return { header: member.header(), key };
    },
    async Unlock({ key }, call) {
      if (key.length === 0) throw etcdError('no-key');
      return { header: member.header((await write(member, { type: 'delete', key }, call)).revision) };
    },
    async Campaign(request, call) {
      const { entered, ...leader } = await waitInLine(member, request, call);
      return { header: member.header(entered), leader: { name: request.name, ...leader } };
    },
    async Proclaim({ leader, value }, call) {
      const { key, lease } = needLeader(leader);
      const put = { type: 'put', key, value, lease: lease === '0' ? 'keep' : lease } as const;
      const { succeeded, revision } = await asLong(member, needLeader(leader), put, call);
      if (!succeeded) throw new EtcdError('unknown', 'election: not leader');
      return { header: member.header(revision) };
    },
    async Resign({ leader }, call) {
      const { key } = needLeader(leader);
      return {
        header: member.header(
          (await asLong(member, needLeader(leader), { type: 'delete', key }, call)).revision,
        ),
      };
    },
    async Leader({ name }, call) {
      checkAlarms(member);
      await member.current(call);
      const [kv] = oldest(member, lineOf(name)).kvs;
      if (kv === undefined) throw new EtcdError('unknown', 'election: no leader');
      return { header: member.header(), kv: keyValueOf(kv) };
    },
    Observe: (call) => ({
      take: ({ name }) =>
        void observe(member, lineOf(name), call).catch((error: unknown) => call.fail(error)),
    }),
  };
  const { Lock, Unlock, Campaign, Proclaim, Resign } = handlers;
  return {
    ...handlers,
    Lock: plain(Lock),
    Unlock: plain(Unlock),
    Campaign: plain(Campaign),
    Proclaim: plain(Proclaim),
    Resign: plain(Resign),
  };
}

/** In these services, etcd's errors have their words and no code. Those after which a client may ask another member keep theirs. */
function plain<Request, Response>(work: (request: Request, call: Call) => Promise<Response>): typeof work {
  return (request, call) =>
    work(request, call).catch((error: unknown) => {
      const found = asEtcdError(error);
      throw found.http === 503 ? found : new EtcdError('unknown', found.message);
    });
}

function needLeader(leader: Incoming<'LeaderKey'> | undefined): Incoming<'LeaderKey'> {
  if (leader === undefined) throw new EtcdError('unknown', '"leader" field must be provided');
  if (leader.key.length === 0) throw etcdError('no-key');
  return leader;
}

/** The keys of all who want a lock. */
function lineOf(name: Uint8Array): KeyRange {
  const key = Buffer.concat([name, Buffer.from('/')]);
  return { key, rangeEnd: prefixEnd(key) };
}

function oldest(member: EtcdMember, line: KeyRange, revision = 0): RangeReply {
  return member.ask({ type: 'range', ...line, sort: 'create', limit: 1, revision }) as RangeReply;
}

/** A key in a line, with the revision that created it. */
interface Place {
  readonly key: Uint8Array;
  readonly rev: number;
}

/** Does something if a key is still the one that this revision created. */
function asLong(
  member: EtcdMember,
  { key, rev }: Place,
  work: FullOperation,
  call?: Call,
): Promise<{ readonly succeeded: boolean; readonly revision: number }> {
  return write(
    member,
    { type: 'txn', compare: [{ key, target: 'create', result: '=', value: rev }], success: [work] },
    call,
  );
}

/** The life of the lease for one who brings none, in milliseconds: as in etcd, nobody renews it. */
const ownTtl = 60_000;

/** Takes a place, or finds the one that the lease has, and waits until it is the first. @returns it, and the revision of its entry */
async function waitInLine(
  member: EtcdMember,
  { name, lease: given, value }: Incoming<'LockRequest'> & { readonly value?: Uint8Array },
  call: Call,
): Promise<Place & { readonly lease: string; readonly entered: number }> {
  const lease = given === '0' ? randomLeaseId() : given;
  if (given === '0') await member.execute({ type: 'grant', id: lease, ttl: ownTtl }, call);
  const line = lineOf(name);
  const key = Buffer.concat([line.key, Buffer.from(BigInt(lease).toString(16))]);
  const put = { type: 'put', key, value: value ?? new Uint8Array(), lease } as const;
  const compare = [{ key, target: 'create', result: '=', value: 0 }] as const;
  const own = { type: 'range', key } as const;
  const { revision, responses } = await write(
    member,
    { type: 'txn', compare, success: [put, own], failure: [own] },
    call,
  );
  const found = (responses.at(-1) as RangeReply).kvs[0] as KeyValue;
  const place = { key, rev: found.createRevision };
  try {
    if (value !== undefined && Buffer.compare(found.value, value) !== 0)
      await asLong(member, place, put, call);
    await untilFirst(member, line, place, call);
    return { ...place, lease, entered: revision };
  } catch (error) {
    // Where this member stops, its client asks another one, and keeps its place.
    if (call.isOver && !member.isStopping) await asLong(member, place, { type: 'delete', key });
    throw error;
  }
}

/** Each waits for the end of the key before its own, so a release wakes one. */
async function untilFirst(
  member: EtcdMember,
  line: KeyRange,
  { key, rev }: Place,
  call: Call,
): Promise<void> {
  const before = {
    ...line,
    maxCreateRevision: rev - 1,
    sort: 'create',
    descending: true,
    keysOnly: true,
  } as const;
  for (;;) {
    if (call.isOver) throw etcdError('timed-out');
    await member.current(call);
    const { kvs, revision } = member.ask({ type: 'filtered-range', ...before, limit: 1 }) as RangeReply;
    const [own] = (member.ask({ type: 'range', key }) as RangeReply).kvs;
    if (own?.createRevision !== rev) throw new EtcdError('unknown', 'mutex: session is expired');
    const [other] = kvs;
    if (other === undefined) return;
    await nextChange(member, { key: other.key }, revision + 1, call);
  }
}

/** Tells of each leader, and of all that it proclaims. */
async function observe(
  member: EtcdMember,
  line: KeyRange,
  call: Call<Outgoing<'LeaderResponse'>>,
): Promise<void> {
  checkAlarms(member);
  await member.current(call);
  let told: number | undefined;
  for (let revision = 0; !call.isOver; ) {
    if (call.isCongested) {
      await new Promise<void>((resolve) => call.whenFree(resolve));
      continue;
    }
    const { compacted, revision: now } = member.size();
    if (revision <= compacted) revision = now;
    const [kv] = oldest(member, line, revision).kvs;
    if (kv !== undefined && kv.modRevision !== told)
      call.send({ header: member.header(revision), kv: keyValueOf(kv) });
    told = kv?.modRevision;
    revision = await nextChange(member, line, revision + 1, call);
  }
}

/** Waits for the first change of keys from a revision on. @returns its revision; 0 if the call is over, or nobody can tell */
function nextChange(member: EtcdMember, keys: KeyRange, revision: number, call: Call): Promise<number> {
  return new Promise((resolve) => {
    let leave: (() => void) | undefined;
    const end = (found = 0): false => {
      // The store may be in the middle of telling all who watch, or this one of what it has missed.
      setImmediate(() => {
        leave?.();
        forget();
        resolve(found);
      });
      return false;
    };
    const forget = call.whenOver(end);
    const hear = (reply: unknown): boolean =>
      (reply as WatchReply).events.length === 0 || end((reply as WatchReply).revision);
    try {
      leave = member.parts.service.machine.follow(
        { type: 'watch', ...keys, revision, inProcess: true },
        hear,
        end,
      );
    } catch (error) {
      if (!hasCode(error, 'compacted')) throw error;
      end();
    }
  });
}
