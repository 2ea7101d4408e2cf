import type { NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import type { Configuration, MemberChange, MemberPlace } from './configuration.js';

/** What the leader must know to validate a membership change. */
export interface ChangeContext {
  readonly configuration: Configuration;
  /** The reachable members, including the leader. */
  readonly live: ReadonlySet<NodeId>;
  /** The members whose version does not support membership changes. */
  readonly outdated: readonly NodeId[];
  /** The status of the joining node. */
  readonly node?: {
    readonly member: NodeId;
    readonly disk?: string | undefined;
    readonly isWaiting: boolean;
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
  const unknown = Object.keys(members).find((id) => members[id]?.disk === '');
  if (unknown !== undefined) throw changeRejected(`${unknown} has never been there: start it first.`);
  if (outdated.length > 0) {
    const name = outdated.join(' and ');
    throw changeRejected(`the program of ${name} is too old to know of changes: upgrade it first.`);
  }
  const next = { number: number + 1, identity, members: applyChange(context, change) };
  checkQuorumRemains(context, next);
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
      `${id} is a member already. If its disk is lost, or it has moved: synod member replace ${id}${addressArgument}`,
    );
  }
  if (type !== 'add' && existing === undefined)
    throw changeRejected(`${id} is no member: there are ${Object.keys(members).join(', ')}.`);
  const { [id]: _, ...others } = members;
  if (type === 'remove') {
    if (Object.keys(others).length === 0) throw changeRejected(`${id} is the only member.`);
    return others;
  }
  return { ...members, [id]: joiningMember(change, existing, node) };
}

function joiningMember(
  { id, address = '' }: MemberChange & { readonly address?: string },
  existing: MemberPlace | undefined,
  node: ChangeContext['node'],
): MemberPlace {
  const target = address === '' ? (existing?.address ?? '') : address;
  if (node === undefined)
    throw changeRejected(`nobody answers at ${target}: start ${id} there first, with an empty folder.`);
  if (node.member !== id) throw changeRejected(`at ${target} there is ${node.member}, not ${id}.`);
  const { disk = '', isWaiting } = node;
  if (disk === existing?.disk && target !== existing.address) return { address: target, disk };
  if (disk === existing?.disk) throw changeRejected(`${id} is there, with the disk that it had.`);
  if (!isWaiting || disk === '')
    throw changeRejected(`${id} at ${target} does not wait to be added: start it with an empty folder.`);
  return { address: target, disk };
}

/**
 * Rejects a change that would leave no available quorum. A joining node does not count, because it has no state yet. It
 * may be needed for the quorum only if all other members are reachable.
 */
function checkQuorumRemains({ live, configuration }: ChangeContext, { members }: Configuration): void {
  const ids = Object.keys(members);
  const available = ids.filter((id) => live.has(id) && members[id]?.disk === configuration.members[id]?.disk);
  const joining = ids.filter((id) => members[id]?.disk !== configuration.members[id]?.disk);
  const needed = Math.floor(ids.length / 2) + 1;
  if (available.length >= needed || available.length + joining.length === ids.length) return;
  const missing = ids.filter((id) => !available.includes(id) && !joining.includes(id));
  throw changeRejected(
    `afterwards only ${available.length} of ${ids.length} members would answer and have the state, and ${needed} are needed: start or remove ${missing.join(' or ')} first.`,
  );
}

function changeRejected(reason: string): RuntimeError {
  return new RuntimeError('members', `The members stay as they are: ${reason}`);
}
