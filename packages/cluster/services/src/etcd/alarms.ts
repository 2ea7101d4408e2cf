import { hasCode } from '../protocol/errors.js';
import type { Alarm } from '../store/cluster-metadata.js';
import type { RetentionReply } from '../store/commands-v2.js';
import type { EtcdMember } from './member.js';
import { waitForPeersToApply } from './reconfiguration.js';
import type { Call } from './wire/call.js';
import { etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';

/** The raised alarms. They are stored as notes (replicated metadata records), and affect only etcd clients. */
function raisedAlarms(member: EtcdMember): readonly Alarm[] {
  return member.metadata().alarms;
}

/**
 * The raised alarms, plus a CORRUPT alarm for each member that has diverged. As in etcd, the member ID is 0 if there is
 * no majority.
 */
export function activeAlarms(member: EtcdMember): readonly Alarm[] {
  const { different: divergence, quarantined = [] } = member.status;
  const isDisputed = divergence?.isDisputed === true;
  const diverged = new Set([...quarantined, ...(isDisputed ? [] : (divergence?.members ?? []))]);
  const ids = [...Array.from(diverged, (name) => member.idOf(name)), ...(isDisputed ? [0] : [])];
  return [...raisedAlarms(member), ...ids.map((id) => ({ memberID: String(id), alarm: 'CORRUPT' }) as const)];
}

function alarmNoteName({ alarm, memberID }: Alarm): string {
  return `alarm ${alarm} ${memberID}`;
}

/** @throws EtcdError if an alarm blocks all key and lease requests */
export function checkAlarms(member: EtcdMember): void {
  const { different: divergence, member: name } = member.status;
  if (
    divergence?.members.includes(name) === true ||
    raisedAlarms(member).some(({ alarm }) => alarm === 'CORRUPT')
  )
    throw etcdError('corrupt');
}

/** The size of the store as etcd reports it, including the history. */
export function usedBytes(member: EtcdMember): number {
  const { bytes, history, sessionBytes = 0 } = member.size();
  return bytes + history + sessionBytes;
}

/** Under automatic retention the history is compacted to free space, so only the store's own quota check applies. */
function historyCountsAgainstQuota(member: EtcdMember): boolean {
  const { fixedLimit, settings } = member.query({ type: 'retention' }) as RetentionReply;
  return fixedLimit !== undefined || settings.autoCompaction === false;
}

/** The size that counts against the quota. It excludes history that is compacted automatically to free space. */
export function bytesAgainstQuota(member: EtcdMember): number {
  return usedBytes(member) - (historyCountsAgainstQuota(member) ? 0 : member.size().history);
}

/**
 * Rejects a write while any alarm is raised. If a write of this size would exceed the quota, rejects it and raises the
 * NOSPACE alarm.
 *
 * @throws EtcdError
 */
export async function checkSpace(member: EtcdMember, bytes: number): Promise<void> {
  const hasSpace = (): boolean =>
    raisedAlarms(member).length === 0 &&
    (usedBytes(member) + bytes <= member.size().quota || !historyCountsAgainstQuota(member));
  checkAlarms(member);
  if (hasSpace()) return;
  // Space may just have been freed through another member.
  await member.readBarrier();
  if (!hasSpace()) await raiseNoSpace(member);
}

/** Grants a lease, unless an alarm is raised or the lease does not fit. @returns the revision @throws EtcdError */
export async function grantLease(member: EtcdMember, id: string, ttl: number, call: Call): Promise<number> {
  await checkSpace(member, 1);
  try {
    return (await member.execute({ type: 'grant', id, ttl }, call)).revision;
  } catch (error) {
    if (hasCode(error, 'no-space')) return raiseNoSpace(member);
    throw error;
  }
}

/** Raises the NOSPACE alarm. @throws EtcdError always */
export async function raiseNoSpace(member: EtcdMember): Promise<never> {
  if (raisedAlarms(member).length > 0) throw etcdError('no-space');
  await member.execute({
    type: 'note',
    name: alarmNoteName({ alarm: 'NOSPACE', memberID: String(member.idOf(member.status.member)) }),
    text: '',
  });
  throw etcdError('no-space');
}

export function alarmHandlers(member: EtcdMember): Pick<Handlers, 'Alarm'> {
  return {
    async Alarm({ action, alarm, memberID }, call) {
      await member.readBarrier(call);
      if (action === 'GET') {
        const alarms = activeAlarms(member).filter((active) => alarm === 'NONE' || active.alarm === alarm);
        return { header: member.header(), alarms };
      }
      if (action === undefined || alarm === undefined || alarm === 'NONE') return { header: member.header() };
      const name = alarmNoteName({ alarm, memberID });
      const isAffected =
        action === 'ACTIVATE' || raisedAlarms(member).some((active) => alarmNoteName(active) === name);
      await member.execute({ type: 'note', name, text: action === 'ACTIVATE' ? '' : undefined }, call);
      // Each member checks writes against its local alarms, so wait until the others have applied this one.
      if (action === 'ACTIVATE') await waitForPeersToApply(member);
      return { header: member.header(), alarms: isAffected ? [{ alarm, memberID }] : [] };
    },
  };
}
