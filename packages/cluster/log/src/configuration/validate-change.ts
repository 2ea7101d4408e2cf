import type { NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import type { Configuration, MemberChange, MemberInfo } from './configuration.js';

/** The information that the leader needs to validate a membership change. */
export interface ChangeContext {
  readonly configuration: Configuration;
  /** The reachable members, including the leader. */
  readonly live: ReadonlySet<NodeId>;
  /** The members whose version does not support membership changes. */
  readonly outdated: readonly NodeId[];
  /** The members whose state is known to be wrong. */
  readonly quarantined?: readonly NodeId[];
  /** The reachable quarantined members whose version would still send their state to a new member. */
  readonly unconfined?: readonly NodeId[];
  /** The status of the joining node. */
  readonly node?: {
    readonly member: NodeId;
    /** The unique ID of the node's data directory. */
    readonly disk?: string | undefined;
    readonly isWaitingToJoin: boolean;
  };
}

/**
 * Validates a change and returns the resulting configuration.
 *
 * @throws RuntimeError `members` if the change is invalid or would make the log unavailable
 */
export function nextConfiguration(context: ChangeContext, change: MemberChange): Configuration {
  const { configuration, outdated } = context;
  const { number, identity, members } = configuration;
  const neverStarted = Object.keys(members).find((id) => members[id]?.disk === '');
  if (neverStarted !== undefined)
    throw changeRejected(`${neverStarted} has never been started. Start it first.`);
  if (outdated.length > 0) {
    const name = outdated.join(' and ');
    throw changeRejected(
      `the version running on ${name} does not support membership changes. Upgrade it first.`,
    );
  }
  const next = { number: number + 1, identity, members: applyChange(context, change) };
  checkQuorumRemains(context, next);
  checkCorrectStateRemains(context, change, next);
  return next;
}

function applyChange(
  { configuration: { members }, node }: ChangeContext,
  change: MemberChange,
): Configuration['members'] {
  const { type, id } = change;
  const existing = members[id];
  if (change.type === 'add' && existing !== undefined) {
    const addressArgument = change.address === existing.address ? '' : ` ${change.address}`;
    throw changeRejected(
      `${id} is already a member. If it has lost its disk or moved, run: ` +
        `synod member replace ${id}${addressArgument}`,
    );
  }
  if (type !== 'add' && existing === undefined)
    throw changeRejected(`${id} is not a member. The members are ${Object.keys(members).join(', ')}.`);
  const { [id]: _, ...remaining } = members;
  if (type === 'remove') {
    if (Object.keys(remaining).length === 0) throw changeRejected(`${id} is the only member.`);
    return remaining;
  }
  return { ...members, [id]: joiningMember(change, existing, node) };
}

function joiningMember(
  { id, address = '' }: MemberChange & { readonly address?: string },
  existing: MemberInfo | undefined,
  node: ChangeContext['node'],
): MemberInfo {
  const target = address === '' ? (existing?.address ?? '') : address;
  if (node === undefined)
    throw changeRejected(`${target} is unreachable. Start ${id} there first, with an empty data directory.`);
  if (node.member !== id) throw changeRejected(`the node at ${target} is ${node.member}, not ${id}.`);
  const { disk = '', isWaitingToJoin } = node;
  if (disk === existing?.disk && target !== existing.address) return { address: target, disk };
  if (disk === existing?.disk)
    throw changeRejected(`${id} is running with its original disk and does not need to be replaced.`);
  if (!isWaitingToJoin || disk === '')
    throw changeRejected(
      `${id} at ${target} is not waiting to be added. Start it with an empty data directory.`,
    );
  return { address: target, disk };
}

/**
 * Rejects a change that would leave no available quorum. A joining node does not count, because it has no state yet. The
 * new quorum may depend on that node only if all other members are reachable.
 */
function checkQuorumRemains({ live, configuration }: ChangeContext, { members }: Configuration): void {
  const ids = Object.keys(members);
  const available = ids.filter((id) => live.has(id) && members[id]?.disk === configuration.members[id]?.disk);
  const joining = ids.filter((id) => members[id]?.disk !== configuration.members[id]?.disk);
  const quorumSize = Math.floor(ids.length / 2) + 1;
  if (available.length >= quorumSize || available.length + joining.length === ids.length) return;
  const missing = ids.filter((id) => !available.includes(id) && !joining.includes(id));
  // The etcd API of this and earlier versions recognizes this error by the words "members would answer".
  throw changeRejected(
    `after the change, only ${available.length} of ${ids.length} members would answer requests and have ` +
      `a copy of the state, but a quorum requires ${quorumSize}. ` +
      `Start or remove ${missing.join(' or ')} first.`,
  );
}

/** Rejects a change that would leave only wrong copies of the state, or could spread one. */
function checkCorrectStateRemains(
  { live, configuration, quarantined = [], unconfined = [] }: ChangeContext,
  change: MemberChange,
  { members }: Configuration,
): void {
  if (quarantined.length === 0) return;
  const hasCorrectState = (id: NodeId): boolean =>
    live.has(id) && !quarantined.includes(id) && members[id]?.disk === configuration.members[id]?.disk;
  if (!Object.keys(members).some(hasCorrectState))
    throw changeRejected(
      `no running member with a correct state would remain. Replace the quarantined ${quarantined.join(' and ')} first.`,
    );
  if (change.type !== 'remove' && unconfined.length > 0)
    throw changeRejected(
      `${unconfined.join(' and ')} has diverged, and its version could send its state to ${change.id}. Stop or remove it first.`,
    );
}

function changeRejected(reason: string): RuntimeError {
  return new RuntimeError('members', `Membership change rejected: ${reason}`);
}
