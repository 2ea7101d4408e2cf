import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectLog, type LogClient, LogError, type MemberChange } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import { addressIn, type EtcdMember, type MemberNote, numberFor, requestTime } from './etcd-member.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Handlers } from './wire/etcd-methods.js';

/** A member as etcd's tools see it. One without a name was added, and its server has not joined yet. */
interface Listed {
  readonly ID: number;
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly clientURLs: readonly string[];
  readonly isLearner: boolean;
}

/** Members that are expected at once: each is called again and again. */
const mostExpected = 16;

type ClusterHandlers = Pick<
  Handlers,
  'MemberList' | 'MemberAdd' | 'MemberRemove' | 'MemberUpdate' | 'MemberPromote' | 'MoveLeader'
>;

/**
 * etcd's service Cluster. There a member is added first, and started then; the log takes only a server that waits. So a note says
 * where one is expected, and `admit` changes the members when it is there. Until then it counts for no majority.
 */
export function clusterHandlers(member: EtcdMember): ClusterHandlers {
  const find = async (id: number, call: Call): Promise<Listed> => {
    await member.current(call);
    const found = listOf(member).find(({ ID }) => ID === id);
    if (found === undefined) throw etcdError('member-not-found');
    return found;
  };
  const all = (): Awaited<ReturnType<Handlers['MemberList']>> => ({
    header: member.header(),
    members: listOf(member),
  });
  return {
    async MemberList({ linearizable }, call) {
      if (linearizable) await member.current(call);
      return all();
    },
    async MemberAdd({ peerURLs, isLearner }, call) {
      const id = numberFor(randomUUID());
      checkUrls(peerURLs);
      await member.current(call);
      checkUnused(member, peerURLs, id);
      if (listOf(member).filter(({ name }) => name === '').length >= mostExpected)
        throw new EtcdError(
          'precondition',
          `synod: ${mostExpected} members were added and have not started: start or remove them first.`,
        );
      await note(member, { id, peerURLs, isLearner }, call);
      return { ...all(), member: { ID: id, peerURLs, isLearner } };
    },
    async MemberUpdate({ ID: id, peerURLs }, call) {
      checkUrls(peerURLs);
      const { name, isLearner } = await find(id, call);
      checkUnused(member, peerURLs, id);
      await note(member, { id, name: name || undefined, peerURLs, isLearner }, call);
      return all();
    },
    async MemberPromote({ ID: id }, call) {
      const { peerURLs, isLearner } = await find(id, call);
      if (!isLearner) throw etcdError('no-learner');
      if (!(await admit(member, { id, peerURLs }, call))) throw etcdError('learner-not-ready');
      return all();
    },
    async MemberRemove({ ID: id }, call) {
      const { name } = await find(id, call);
      const members = listOf(member).filter(({ ID }) => ID !== id);
      if (members.every((one) => one.name === '')) throw etcdError('too-few-members');
      // `tend` takes the notes of a member away once it is gone: this one may be it, and can write none afterwards.
      if (name === '') await member.execute({ type: 'note', name: `member ${id}` }, call);
      else await change(member, { type: 'remove', id: name }, call);
      return { header: member.header(), members };
    },
    MoveLeader: ({ targetID }, call) => moveLeader(member, targetID, call),
  };
}

async function moveLeader(member: EtcdMember, id: number, call: Call): ReturnType<Handlers['MoveLeader']> {
  if (member.look().role !== 'leading') throw etcdError('not-leader');
  const { name = '' } = listOf(member).find(({ ID }) => ID === id) ?? {};
  if (name === '') throw etcdError('bad-transferee');
  for (const until = performance.now() + requestTime; member.look().leader !== name; await sleep(20)) {
    if (call.isOver || performance.now() > until) throw etcdError('timed-out');
    await member.parts.handOver(name);
  }
  return { header: member.header() };
}

function listOf(member: EtcdMember): readonly Listed[] {
  const { addresses, member: own } = member.look();
  const { url, others } = member.parts;
  const notes = member.memberNotes();
  const urls = new Map([...member.notes('url'), [own, url]]);
  const present = Object.entries(addresses).map(([name, address]): Listed => {
    const ID = member.idOf(name);
    const peerURLs = notes.find(({ id }) => id === ID)?.peerURLs ?? [
      `${others.tls ? 'https' : 'http'}://${address}`,
    ];
    return { ID, name, peerURLs, clientURLs: [urls.get(name) ?? []].flat(), isLearner: false };
  });
  const expected = notes
    .filter(({ id, name }) => name === undefined && !present.some(({ ID }) => ID === id))
    .map(({ id, peerURLs = [], isLearner = false }) => ({
      ID: id,
      name: '',
      peerURLs,
      clientURLs: [],
      isLearner,
    }));
  return [...present, ...expected].sort((one, other) => one.ID - other.ID);
}

function checkUrls(urls: readonly string[]): void {
  if (urls.length === 0 || urls.length > 8 || urls.some((url) => addressIn(url) === undefined))
    throw etcdError('bad-urls');
}

function checkUnused(member: EtcdMember, urls: readonly string[], id: number): void {
  const used = new Set(
    listOf(member).flatMap(({ ID, peerURLs }) => (ID === id ? [] : peerURLs.map(addressIn))),
  );
  if (urls.some((url) => used.has(addressIn(url)))) throw etcdError('urls-exist');
}

async function note(member: EtcdMember, { id, ...rest }: MemberNote, call?: Call): Promise<void> {
  await member.execute({ type: 'note', name: `member ${id}`, text: JSON.stringify(rest) }, call);
}

async function withLog<T>(
  member: EtcdMember,
  address: string,
  work: (client: LogClient) => Promise<T>,
): Promise<T> {
  const client = await connectLog(address, {
    ...member.parts.others,
    connectTimeout: 1000,
    requestTimeout: requestTime,
  });
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

/** Has the leader change the members, whoever that is. @throws RuntimeError `members` if it refuses, or EtcdError */
async function change(member: EtcdMember, wanted: MemberChange, call?: Call): Promise<void> {
  for (const until = performance.now() + requestTime; performance.now() < until; await sleep(50)) {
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
async function admit(
  member: EtcdMember,
  { id, name, peerURLs = [] }: MemberNote,
  call?: Call,
): Promise<boolean> {
  const address = addressIn(peerURLs[0] ?? '') ?? '';
  const nameThere = (): string | undefined =>
    Object.entries(member.look().addresses).find(([, own]) => own === address)?.[0];
  let found = nameThere();
  if (found === undefined) {
    const server = await withLog(member, address, (client) => client.status()).catch(() => undefined);
    if (server === undefined || (name === undefined ? server.joining === undefined : server.member !== name))
      return false;
    // This member may not have heard yet that the note is gone.
    await member.current(call);
    if (!member.memberNotes().some((one) => one.id === id && one.peerURLs?.[0] === peerURLs[0])) return false;
    found = server.member;
    if (nameThere() === undefined)
      await change(member, { type: name === undefined ? 'add' : 'replace', id: found, address }, call);
  }
  await note(member, { id, name: name ?? found }, call);
  return true;
}

/** Keeps the notes true: says where this member answers, admits those who are expected, and forgets those who are gone. */
export async function tend(member: EtcdMember): Promise<void> {
  const { url, service } = member.parts;
  const { member: own, leader, ledger = 1 } = member.status;
  // A note would wait for all members to know it, and the commands of clients behind it.
  if (leader === undefined || (!service.machine.isUpgraded && ledger < 3)) return;
  if (!member.notes('url').some(([name, text]) => name === own && text === url))
    await member.execute({ type: 'note', name: `url ${own}`, text: url });
  const stale = (): readonly string[] => {
    const isGone = (name: string | undefined): boolean =>
      name !== undefined && !Object.hasOwn(member.status.addresses, name);
    return [
      ...member.notes('url').flatMap(([name]) => (isGone(name) ? [`url ${name}`] : [])),
      ...member.memberNotes().flatMap(({ id, name }) => (isGone(name) ? [`member ${id}`] : [])),
    ];
  };
  if (stale().length > 0) {
    await member.current();
    member.look();
    for (const name of stale()) await member.execute({ type: 'note', name });
  }
  const expected = member
    .memberNotes()
    .filter(({ peerURLs, isLearner }) => peerURLs !== undefined && isLearner !== true);
  await Promise.all(expected.map((one) => admit(member, one)));
}
