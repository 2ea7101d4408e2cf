import { setTimeout as sleep } from 'node:timers/promises';
import { connectLog, type LogClient, LogError, type LogStatus, type MemberChange } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import type { EtcdMember } from './etcd-member.js';
import { addressIn, type MemberNote } from './member-notes.js';
import type { Call } from './wire/call.js';
import { etcdError } from './wire/etcd-errors.js';

export async function note(member: EtcdMember, { id, ...rest }: MemberNote, call?: Call): Promise<void> {
  await member.execute({ type: 'note', name: `member ${id}`, text: JSON.stringify(rest) }, call);
}

async function withLog<T>(
  member: EtcdMember,
  address: string,
  work: (client: LogClient) => Promise<T>,
): Promise<T> {
  const client = await connectLog(address, {
    ...member.parts.others,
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

/** Has the leader change the members, whoever that is. @throws RuntimeError `members` if it refuses, or EtcdError */
export async function change(member: EtcdMember, wanted: MemberChange, call?: Call): Promise<void> {
  for (
    const until = performance.now() + member.timeouts.requestMs;
    performance.now() < until;
    await sleep(50)
  ) {
    const leader = await member.led(call, until);
    try {
      return void (await withLog(member, member.status.addresses[leader] ?? '', (client) =>
        client.changeMembers(wanted),
      ));
    } catch (error) {
      if (error instanceof RuntimeError && error.code === 'members') throw error;
      if (error instanceof LogError && error.code === 'outcome-unknown') break;
    }
  }
  throw etcdError('timed-out');
}

/** Makes a member of the server that is expected, or moves it, if it answers at its first address. @returns whether it has */
export async function admit(
  member: EtcdMember,
  { id, name, peerURLs = [] }: MemberNote,
  call?: Call,
): Promise<boolean> {
  const address = addressIn(peerURLs[0]) ?? '';
  const nameThere = (): string | undefined =>
    Object.entries(member.look().addresses).find(([, own]) => own === address)?.[0];
  let found = nameThere();
  if (found === undefined) {
    const server = await statusAt(member, address);
    if (server === undefined || (name === undefined ? server.joining === undefined : server.member !== name))
      return false;
    // This member may not have heard yet that the note is gone.
    await member.current(call);
    if (!member.notes().members.some((one) => one.id === id && one.peerURLs?.[0] === peerURLs[0]))
      return false;
    found = server.member;
    if (nameThere() === undefined)
      await change(member, { type: name === undefined ? 'add' : 'replace', id: found, address }, call);
  }
  await note(member, { id, name: name ?? found }, call);
  return true;
}

/** Says where this member answers. The first note has the members upgrade, which needs all of them. */
export async function announce(member: EtcdMember): Promise<void> {
  const { url, service } = member.parts;
  const { member: own, ledger = 1 } = member.status;
  // A note would wait for all members to know it, and the commands of clients behind it.
  if (!service.machine.isUpgraded && ledger < 3) return;
  if (member.notes().of('url').get(own) !== url)
    await member.execute({ type: 'note', name: `url ${own}`, text: url });
}

/** Keeps the notes true: says where this member answers, admits those who are expected, and forgets those who are gone. */
export async function tend(member: EtcdMember): Promise<void> {
  if (member.status.leader === undefined) return;
  await announce(member);
  if (staleNotes(member).length > 0) {
    await member.current();
    member.look();
    for (const name of staleNotes(member)) await member.execute({ type: 'note', name });
  }
  const expected = member
    .notes()
    .members.filter(({ peerURLs, isLearner }) => peerURLs !== undefined && isLearner !== true);
  await Promise.all(expected.map((one) => admit(member, one)));
}

/** The names of the notes of members that are gone, and of learners that are none any more. */
function staleNotes(member: EtcdMember): readonly string[] {
  const notes = member.notes();
  const { members } = notes;
  const isGone = (name: string | undefined): boolean =>
    name !== undefined && !Object.hasOwn(member.status.addresses, name);
  const isLearner = (id: string): boolean =>
    members.some((one) => String(one.id) === id && one.isLearner === true);
  return [
    ...[...notes.of('url').keys()].filter(isGone).map((name) => `url ${name}`),
    ...[...notes.of('learner').keys()].filter((id) => !isLearner(id)).map((id) => `learner ${id}`),
    ...members.filter(({ name }) => isGone(name)).map(({ id }) => `member ${id}`),
  ];
}

/**
 * Refuses to announce a new member if the members that answer now would not be a quorum with it. The leader makes its
 * own check for every change, but an addition reaches it only when the new member starts.
 */
export async function checkHealthy(member: EtcdMember): Promise<void> {
  const addresses = Object.values(member.status.addresses);
  const there = (await Promise.all(addresses.map((address) => statusAt(member, address)))).filter(
    Boolean,
  ).length;
  if (there < addresses.length && 2 * there <= addresses.length + 1) throw etcdError('unhealthy');
}

/** Waits a moment until the members that answer have all that this one has. */
export async function untilKnown(member: EtcdMember): Promise<void> {
  const { addresses, applied } = member.look();
  const until = performance.now() + 1000;
  const wait = async (address: string): Promise<void> => {
    while (((await statusAt(member, address))?.applied ?? applied) < applied && performance.now() < until)
      await sleep(10);
  };
  await Promise.all(Object.values(addresses).map(wait));
}

export function unhealthy(error: unknown): never {
  throw error instanceof RuntimeError && error.message.includes('members would answer')
    ? etcdError('unhealthy')
    : error;
}

function statusAt(member: EtcdMember, address: string): Promise<LogStatus | undefined> {
  return withLog(member, address, (client) => client.status()).catch(() => undefined);
}
