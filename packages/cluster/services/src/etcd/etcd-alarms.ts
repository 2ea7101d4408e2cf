import type { RetentionReply } from '../store/full-commands.js';
import type { EtcdMember } from './etcd-member.js';
import { untilKnown } from './member-changes.js';
import type { Alarm } from './member-notes.js';
import { etcdError } from './wire/etcd-errors.js';
import type { Handlers } from './wire/etcd-methods.js';

/** The alarms that are raised. They stand in the notes of the store, and concern etcd's clients only. */
function raised(member: EtcdMember): readonly Alarm[] {
  return member.notes().alarms;
}

/** The same, and one for each member whose state differs from that of the others. */
export function alarmsOf(member: EtcdMember): readonly Alarm[] {
  const differing = member.status.different?.members ?? [];
  return [
    ...raised(member),
    ...differing.map((name) => ({ memberID: String(member.idOf(name)), alarm: 'CORRUPT' }) as const),
  ];
}

function noteFor({ alarm, memberID }: Alarm): string {
  return `alarm ${alarm} ${memberID}`;
}

/** @throws EtcdError if an alarm forbids all requests for keys and leases */
export function checkAlarms(member: EtcdMember): void {
  const { different, member: name } = member.status;
  if (different?.members.includes(name) === true || raised(member).some(({ alarm }) => alarm === 'CORRUPT'))
    throw etcdError('corrupt');
}

/** The size of the store as etcd reports it: older revisions count, too. */
export function usedBy(member: EtcdMember): number {
  const { bytes, history } = member.size();
  return bytes + history;
}

/** Under automatic retention the history is compacted to make room, so only the store's own check of the quota applies. */
function historyCounts(member: EtcdMember): boolean {
  const { fixedLimit, settings } = member.ask({ type: 'retention' }) as RetentionReply;
  return fixedLimit !== undefined || settings.autoCompaction === false;
}

/**
 * Refuses so many bytes more where they have no room, and raises the alarm for that.
 *
 * @throws EtcdError
 */
export async function checkSpace(member: EtcdMember, bytes: number): Promise<void> {
  const hasRoom = (): boolean =>
    raised(member).length === 0 && (usedBy(member) + bytes <= member.size().quota || !historyCounts(member));
  checkAlarms(member);
  if (hasRoom()) return;
  // Room may have been made through another member just now.
  await member.current();
  if (!hasRoom()) await refuseForSpace(member);
}

/** Raises the alarm NOSPACE. @throws EtcdError always */
export async function refuseForSpace(member: EtcdMember): Promise<never> {
  if (raised(member).length > 0) throw etcdError('no-space');
  await member.execute({
    type: 'note',
    name: noteFor({ alarm: 'NOSPACE', memberID: String(member.idOf(member.status.member)) }),
    text: '',
  });
  throw etcdError('no-space');
}

export function alarmHandlers(member: EtcdMember): Pick<Handlers, 'Alarm'> {
  return {
    async Alarm({ action, alarm, memberID }, call) {
      await member.current(call);
      if (action === 'GET') {
        const alarms = alarmsOf(member).filter((one) => alarm === 'NONE' || one.alarm === alarm);
        return { header: member.header(), alarms };
      }
      if (action === undefined || alarm === undefined || alarm === 'NONE') return { header: member.header() };
      const name = noteFor({ alarm, memberID });
      const isDone = action === 'ACTIVATE' || raised(member).some((one) => noteFor(one) === name);
      await member.execute({ type: 'note', name, text: action === 'ACTIVATE' ? '' : undefined }, call);
      // Each member checks writes against the alarms that it knows of.
      if (action === 'ACTIVATE') await untilKnown(member);
      return { header: member.header(), alarms: isDone ? [{ alarm, memberID }] : [] };
    },
  };
}
