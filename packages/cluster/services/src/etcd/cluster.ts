import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { hashToId, urlToAddress } from './ids.js';
import type { EtcdMember } from './member.js';
import {
  admitMember,
  changeMembers,
  checkHealthy,
  rethrowAsUnhealthy,
  writeMemberNote,
} from './reconfiguration.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';

/** A member as etcd clients see it. One that was added but has not started has no name. */
interface ListedMember {
  readonly ID: number;
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly clientURLs: readonly string[];
  readonly isLearner: boolean;
  /** Whether it is in the replicated log's membership configuration. */
  readonly hasJoined: boolean;
}

/** The maximum number of added but unstarted members. There is a limit because each of them is polled. */
const maxUnstartedMembers = 16;

type ClusterHandlers = Pick<
  Handlers,
  'MemberList' | 'MemberAdd' | 'MemberRemove' | 'MemberUpdate' | 'MemberPromote' | 'MoveLeader'
>;

/**
 * The etcd Cluster service. In etcd a member is added first and started afterwards, whereas Synod can add only a node
 * that is already running and waiting to join. So `MemberAdd` records the expected address in a note (a replicated
 * metadata record), and `admitMember` reconfigures the log once the node is up. Until then the member does not count
 * towards the quorum.
 */
export function clusterHandlers(member: EtcdMember): ClusterHandlers {
  const find = async (id: number, call: Call): Promise<ListedMember> => {
    await member.readBarrier(call);
    const listed = listMembers(member).find(({ ID }) => ID === id);
    if (listed === undefined) throw etcdError('member-not-found');
    return listed;
  };
  const listResponse = (): Awaited<ReturnType<Handlers['MemberList']>> => ({
    header: member.header(),
    members: listMembers(member),
  });
  return {
    async MemberList({ linearizable }, call) {
      if (linearizable) await member.readBarrier(call);
      return listResponse();
    },
    async MemberAdd({ peerURLs, isLearner }, call) {
      const id = hashToId(randomUUID());
      checkUrls(peerURLs);
      await member.readBarrier(call);
      checkUnused(member, peerURLs, id);
      if (listMembers(member).filter(({ hasJoined }) => !hasJoined).length >= maxUnstartedMembers)
        throw new EtcdError(
          'precondition',
          `synod: ${maxUnstartedMembers} members have been added but not started. ` +
            'Start or remove them first.',
        );
      if (!isLearner) await checkHealthy(member);
      await writeMemberNote(member, { id, peerURLs, isLearner }, call);
      return { ...listResponse(), member: { ID: id, peerURLs, isLearner } };
    },
    async MemberUpdate({ ID: id, peerURLs }, call) {
      checkUrls(peerURLs);
      const { name, isLearner, hasJoined } = await find(id, call);
      checkUnused(member, peerURLs, id);
      await writeMemberNote(member, { id, name: hasJoined ? name : undefined, peerURLs, isLearner }, call);
      return listResponse();
    },
    async MemberPromote({ ID: id }, call) {
      const { peerURLs, isLearner } = await find(id, call);
      if (!isLearner) throw etcdError('not-learner');
      if (!(await admitMember(member, { id, peerURLs }, call))) throw etcdError('learner-not-ready');
      return listResponse();
    },
    async MemberRemove({ ID: id }, call) {
      const { name, hasJoined } = await find(id, call);
      const members = listMembers(member).filter(({ ID }) => ID !== id);
      if (members.every((remaining) => !remaining.hasJoined)) throw etcdError('too-few-members');
      // `reconcileMetadata` deletes a removed member's notes later. They cannot be deleted here, because the local
      // member may be the one removed, and could then no longer write.
      if (hasJoined)
        await changeMembers(member, { type: 'remove', id: name }, call).catch(rethrowAsUnhealthy);
      else await member.execute({ type: 'note', name: `member ${id}` }, call);
      return { header: member.header(), members };
    },
    MoveLeader: ({ targetID }, call) => moveLeader(member, targetID, call),
  };
}

async function moveLeader(member: EtcdMember, id: number, call: Call): ReturnType<Handlers['MoveLeader']> {
  if (member.refreshStatus().role !== 'leading') throw etcdError('not-leader');
  const { name } = listMembers(member).find(({ ID, hasJoined }) => ID === id && hasJoined) ?? {};
  if (name === undefined || member.status.quarantined?.includes(name) === true)
    throw etcdError('bad-transferee');
  for (
    const deadline = performance.now() + member.timeouts.requestMs;
    member.refreshStatus().leader !== name;
    await sleep(20)
  ) {
    if (call.hasEnded || performance.now() > deadline) throw etcdError('timed-out');
    await member.context.transferLeadership(name);
  }
  return { header: member.header() };
}

function listMembers(member: EtcdMember): readonly ListedMember[] {
  const { addresses, member: localName } = member.refreshStatus();
  const { url, peerOptions } = member.context;
  const notes = member.metadata().members;
  const learners = member.metadata().ofKind('learner');
  const urls = new Map([...member.metadata().ofKind('url'), [localName, url]]);
  const joined = Object.entries(addresses).map(([name, address]): ListedMember => {
    const ID = member.idOf(name);
    const peerURLs = notes.find(({ id }) => id === ID)?.peerURLs ?? [
      `${peerOptions.tls ? 'https' : 'http'}://${address}`,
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
  const unstarted = notes
    .filter(({ id, name }) => name === undefined && !joined.some(({ ID }) => ID === id))
    .map(({ id, peerURLs = [], isLearner = false }) => {
      const [name = '', ...clientURLs] = learners.get(String(id))?.split(' ') ?? [];
      return { ID: id, name, peerURLs, clientURLs, isLearner, hasJoined: false };
    });
  return [...joined, ...unstarted].sort((a, b) => a.ID - b.ID);
}

/** As in etcd, a URL may name a Unix socket, although Synod never listens on one. */
function endpointOf(url: string): string | undefined {
  return urlToAddress(url) ?? (urlToAddress(url.replace(/^unix/, 'http')) && url);
}

function checkUrls(urls: readonly string[]): void {
  if (urls.length === 0 || urls.length > 8 || urls.some((url) => endpointOf(url) === undefined))
    throw etcdError('bad-urls');
}

function checkUnused(member: EtcdMember, urls: readonly string[], id: number): void {
  const used = new Set(
    listMembers(member).flatMap(({ ID, peerURLs }) => (ID === id ? [] : peerURLs.map(endpointOf))),
  );
  if (urls.some((url) => used.has(endpointOf(url)))) throw etcdError('urls-exist');
}
