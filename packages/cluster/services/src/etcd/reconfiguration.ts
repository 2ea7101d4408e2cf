import { setTimeout as sleep } from 'node:timers/promises';
import { connectLog, type LogClient, LogError, type LogStatus, type MemberChange } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import type { MemberNote } from '../store/cluster-metadata.js';
import { urlToAddress } from './ids.js';
import type { EtcdMember } from './member.js';
import type { Call } from './wire/call.js';
import { etcdError } from './wire/errors.js';

/** Stores a member's etcd metadata in a note, which is a named string in the replicated state (see `ClusterMetadata`). */
export async function writeMemberNote(
  member: EtcdMember,
  { id, ...rest }: MemberNote,
  call?: Call,
): Promise<void> {
  await member.execute({ type: 'note', name: `member ${id}`, text: JSON.stringify(rest) }, call);
}

async function withLogClient<T>(
  member: EtcdMember,
  address: string,
  work: (client: LogClient) => Promise<T>,
): Promise<T> {
  const client = await connectLog(address, {
    ...member.context.peerOptions,
    admin: true,
    connectTimeout: 1000,
    requestTimeout: member.timeouts.requestMs,
  });
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

/**
 * Asks the current leader to change the membership.
 *
 * @throws RuntimeError `members` if the leader rejects the change, or EtcdError
 */
export async function changeMembers(member: EtcdMember, change: MemberChange, call?: Call): Promise<void> {
  for (
    const deadline = performance.now() + member.timeouts.requestMs;
    performance.now() < deadline;
    await sleep(50)
  ) {
    const leader = await member.waitForLeader(call, deadline);
    try {
      return void (await withLogClient(member, member.status.addresses[leader] ?? '', (client) =>
        client.changeMembers(change),
      ));
    } catch (error) {
      if (error instanceof RuntimeError && error.code === 'members') throw error;
      if (error instanceof LogError && error.code === 'outcome-unknown') break;
    }
  }
  throw etcdError('timed-out');
}

/**
 * Completes a pending MemberAdd or MemberUpdate, if the node responds at its first peer URL.
 *
 * @returns whether the change was completed
 */
export async function admitMember(
  member: EtcdMember,
  { id, name, peerURLs = [] }: MemberNote,
  call?: Call,
): Promise<boolean> {
  const address = urlToAddress(peerURLs[0]) ?? '';
  const memberAtAddress = (): string | undefined =>
    Object.entries(member.refreshStatus().addresses).find(
      ([, memberAddress]) => memberAddress === address,
    )?.[0];
  let admitted = memberAtAddress();
  if (admitted === undefined) {
    const nodeStatus = await fetchStatus(member, address);
    if (
      nodeStatus === undefined ||
      (name === undefined ? nodeStatus.joining === undefined : nodeStatus.member !== name)
    )
      return false;
    // The pending change may have been removed by a command that this member has not applied yet.
    await member.readBarrier(call);
    if (!member.metadata().members.some((note) => note.id === id && note.peerURLs?.[0] === peerURLs[0]))
      return false;
    admitted = nodeStatus.member;
    if (memberAtAddress() === undefined)
      await changeMembers(
        member,
        { type: name === undefined ? 'add' : 'replace', id: admitted, address },
        call,
      );
  }
  await writeMemberNote(member, { id, name: name ?? admitted }, call);
  return true;
}

/**
 * Publishes this member's client URL. Writing the first note upgrades the cluster's command set, so all members must
 * support the new one.
 */
export async function publishUrl(member: EtcdMember): Promise<void> {
  const { url, service } = member.context;
  if (service.quarantine.isActive) return;
  const { member: localName, ledger: formatVersion = 1 } = member.status;
  // Notes need WAL format 3. Until all members support it, this write would wait, and block the client commands queued behind it.
  if (!service.machine.isUpgraded && formatVersion < 3) return;
  if (member.metadata().ofKind('url').get(localName) !== url)
    await member.execute({ type: 'note', name: `url ${localName}`, text: url });
}

/** Publishes this member's URL, admits pending members, and deletes the notes of removed members. */
export async function reconcileMetadata(member: EtcdMember): Promise<void> {
  if (member.status.leader === undefined || member.context.service.quarantine.isActive) return;
  await publishUrl(member);
  if (staleNotes(member).length > 0) {
    await member.readBarrier();
    member.refreshStatus();
    for (const name of staleNotes(member)) await member.execute({ type: 'note', name });
  }
  const pendingMembers = member
    .metadata()
    .members.filter(({ peerURLs, isLearner }) => peerURLs !== undefined && isLearner !== true);
  await Promise.all(pendingMembers.map((note) => admitMember(member, note)));
}

/** The names of the notes of removed members, and of former learners. */
function staleNotes(member: EtcdMember): readonly string[] {
  const notes = member.metadata();
  const { members } = notes;
  const isRemoved = (name: string | undefined): boolean =>
    name !== undefined && !Object.hasOwn(member.status.addresses, name);
  const isLearner = (id: string): boolean =>
    members.some((note) => String(note.id) === id && note.isLearner === true);
  return [
    ...[...notes.ofKind('url').keys()].filter(isRemoved).map((name) => `url ${name}`),
    ...[...notes.ofKind('learner').keys()].filter((id) => !isLearner(id)).map((id) => `learner ${id}`),
    ...members.filter(({ name }) => isRemoved(name)).map(({ id }) => `member ${id}`),
  ];
}

/**
 * Rejects a new member if the reachable members would not form a quorum of the enlarged cluster. The leader checks
 * every change itself, but it learns of an addition only when the new member starts.
 */
export async function checkHealthy(member: EtcdMember): Promise<void> {
  const addresses = Object.values(member.status.addresses);
  const reachable = (await Promise.all(addresses.map((address) => fetchStatus(member, address)))).filter(
    Boolean,
  ).length;
  if (reachable < addresses.length && 2 * reachable <= addresses.length + 1) throw etcdError('unhealthy');
}

/** Waits up to a second until all reachable members have caught up with this member's applied index. */
export async function waitForPeersToApply(member: EtcdMember): Promise<void> {
  const { addresses, applied } = member.refreshStatus();
  const deadline = performance.now() + 1000;
  const wait = async (address: string): Promise<void> => {
    while (
      ((await fetchStatus(member, address))?.applied ?? applied) < applied &&
      performance.now() < deadline
    )
      await sleep(10);
  };
  await Promise.all(Object.values(addresses).map(wait));
}

/** Rethrows an error. If the leader rejected a change that would lose the quorum, throws etcd's `unhealthy` instead. */
export function rethrowAsUnhealthy(error: unknown): never {
  throw error instanceof RuntimeError && error.message.includes('members would answer')
    ? etcdError('unhealthy')
    : error;
}

function fetchStatus(member: EtcdMember, address: string): Promise<LogStatus | undefined> {
  return withLogClient(member, address, (client) => client.status()).catch(() => undefined);
}
