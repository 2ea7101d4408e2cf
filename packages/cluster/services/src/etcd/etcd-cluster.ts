import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EtcdMember } from './etcd-member.js';
import { admit, change, checkHealthy, note, unhealthy } from './member-changes.js';
import { addressIn, numberFor } from './member-notes.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Handlers } from './wire/etcd-methods.js';

/** A member as etcd's tools see it. One that was added and has not started has no name. */
interface Listed {
  readonly ID: number;
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly clientURLs: readonly string[];
  readonly isLearner: boolean;
  /** Whether the log has it. */
  readonly hasJoined: boolean;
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
      if (listOf(member).filter(({ hasJoined }) => !hasJoined).length >= mostExpected)
        throw new EtcdError(
          'precondition',
          `synod: ${mostExpected} members were added and have not started: start or remove them first.`,
        );
      if (!isLearner) await checkHealthy(member);
      await note(member, { id, peerURLs, isLearner }, call);
      return { ...all(), member: { ID: id, peerURLs, isLearner } };
    },
    async MemberUpdate({ ID: id, peerURLs }, call) {
      checkUrls(peerURLs);
      const { name, isLearner, hasJoined } = await find(id, call);
      checkUnused(member, peerURLs, id);
      await note(member, { id, name: hasJoined ? name : undefined, peerURLs, isLearner }, call);
      return all();
    },
    async MemberPromote({ ID: id }, call) {
      const { peerURLs, isLearner } = await find(id, call);
      if (!isLearner) throw etcdError('no-learner');
      if (!(await admit(member, { id, peerURLs }, call))) throw etcdError('learner-not-ready');
      return all();
    },
    async MemberRemove({ ID: id }, call) {
      const { name, hasJoined } = await find(id, call);
      const members = listOf(member).filter(({ ID }) => ID !== id);
      if (members.every((one) => !one.hasJoined)) throw etcdError('too-few-members');
      // `tend` takes the notes of a member away once it is gone: this one may be it, and can write none afterwards.
      if (hasJoined) await change(member, { type: 'remove', id: name }, call).catch(unhealthy);
      else await member.execute({ type: 'note', name: `member ${id}` }, call);
      return { header: member.header(), members };
    },
    MoveLeader: ({ targetID }, call) => moveLeader(member, targetID, call),
  };
}

async function moveLeader(member: EtcdMember, id: number, call: Call): ReturnType<Handlers['MoveLeader']> {
  if (member.look().role !== 'leading') throw etcdError('not-leader');
  const { name } = listOf(member).find(({ ID, hasJoined }) => ID === id && hasJoined) ?? {};
  if (name === undefined) throw etcdError('bad-transferee');
  for (
    const until = performance.now() + member.timeouts.requestMs;
    member.look().leader !== name;
    await sleep(20)
  ) {
    if (call.isOver || performance.now() > until) throw etcdError('timed-out');
    await member.parts.handOver(name);
  }
  return { header: member.header() };
}

function listOf(member: EtcdMember): readonly Listed[] {
  const { addresses, member: own } = member.look();
  const { url, others } = member.parts;
  const notes = member.notes().members;
  const learners = member.notes().of('learner');
  const urls = new Map([...member.notes().of('url'), [own, url]]);
  const present = Object.entries(addresses).map(([name, address]): Listed => {
    const ID = member.idOf(name);
    const peerURLs = notes.find(({ id }) => id === ID)?.peerURLs ?? [
      `${others.tls ? 'https' : 'http'}://${address}`,
    ];
    return {
      ID,
      name,
      peerURLs,
      clientURLs: [urls.get(name) ?? []].flat(),
      isLearner: false,
      hasJoined: true,
    };
  });
  const expected = notes
    .filter(({ id, name }) => name === undefined && !present.some(({ ID }) => ID === id))
    .map(({ id, peerURLs = [], isLearner = false }) => {
      const [name = '', ...clientURLs] = learners.get(String(id))?.split(' ') ?? [];
      return { ID: id, name, peerURLs, clientURLs, isLearner, hasJoined: false };
    });
  return [...present, ...expected].sort((one, other) => one.ID - other.ID);
}

/** As in etcd, a URL may name a socket of Unix, although no server of synod ever answers there. */
function placeIn(url: string): string | undefined {
  return addressIn(url) ?? (addressIn(url.replace(/^unix/, 'http')) && url);
}

function checkUrls(urls: readonly string[]): void {
  if (urls.length === 0 || urls.length > 8 || urls.some((url) => placeIn(url) === undefined))
    throw etcdError('bad-urls');
}

function checkUnused(member: EtcdMember, urls: readonly string[], id: number): void {
  const used = new Set(
    listOf(member).flatMap(({ ID, peerURLs }) => (ID === id ? [] : peerURLs.map(placeIn))),
  );
  if (urls.some((url) => used.has(placeIn(url)))) throw etcdError('urls-exist');
}
