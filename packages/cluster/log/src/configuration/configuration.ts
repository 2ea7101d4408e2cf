import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';

/** A member of a log, as its configuration names it. */
export interface MemberPlace {
  /** `HOST:PORT`, at which others and clients reach it. Empty where the transport needs none. */
  readonly address: string;
  /** The identity of its disk. Whoever has lost it has forgotten what it promised, and is no member. */
  readonly disk: string;
}

/** The members of a log, from one change of them to the next. */
export interface Configuration {
  /** The first one has the number 1. */
  readonly number: number;
  /** No other cluster has the same: not even one that began with a backup of this one. */
  readonly identity: string;
  readonly members: Readonly<Record<NodeId, MemberPlace>>;
  /** The member that leads first: nobody needs to wait until the others give it up. */
  readonly first?: NodeId;
  /** The commands before it count so many more than there are: others may have had some, whose places nobody gets again. */
  readonly skipped?: number;
}

/** The place at which members go on with what others, or they themselves, have ended. */
export interface Beginning {
  readonly configuration: Configuration;
  /** The number of commands before it, with those that its configuration skips. */
  readonly index: number;
  /**
   * The number of the configuration before, if this member has the state in what it kept of that one. It needs it until it
   * has a snapshot. If it is missing, the member must get the state from others.
   */
  readonly earlier?: number;
}

/** The commands that count as if they had been before a log, and never were. */
export function skippedBefore(beginning: Beginning | undefined): number {
  return beginning?.configuration.skipped ?? 0;
}

/** The members of a cluster with these rules. Their order gives them their ballots, so it depends on nothing else. */
export function clusterIn({ members }: Pick<Configuration, 'members'>, name: string): Cluster {
  return clusterOf(Object.keys(members).toSorted(), { name });
}

export function encodeConfiguration(configuration: Configuration): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(configuration));
}

/** @returns undefined for anything else */
export function parseConfiguration(value: unknown): Configuration | undefined {
  if (!isObject(value) || !isObject(value['members'])) return undefined;
  const { number, identity, members } = value;
  if (!Number.isSafeInteger(number) || (number as number) < 1 || typeof identity !== 'string')
    return undefined;
  const isWhole = Object.values(members as object).every(
    (place) => isObject(place) && typeof place['address'] === 'string' && typeof place['disk'] === 'string',
  );
  return isWhole ? (value as unknown as Configuration) : undefined;
}

/** @returns undefined for anything else */
export function parseBeginning(value: unknown): Beginning | undefined {
  if (!isObject(value)) return undefined;
  const { configuration: given, index, earlier } = value;
  const configuration = parseConfiguration(given);
  if (configuration === undefined || !Number.isSafeInteger(index)) return undefined;
  if (earlier !== undefined && !Number.isSafeInteger(earlier)) return undefined;
  return value as unknown as Beginning;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export type MemberChange =
  /** A node joins that waits to be added: it has been started with an empty folder. */
  | { readonly type: 'add'; readonly id: NodeId; readonly address: string }
  /** The same, in the place of a member whose disk is lost. Or a member is at another address now. */
  | { readonly type: 'replace'; readonly id: NodeId; readonly address?: string }
  | { readonly type: 'remove'; readonly id: NodeId };

/** Everything that a leader must know before members change. */
export interface Situation {
  readonly configuration: Configuration;
  /** The members that answer now, the leader included. */
  readonly live: ReadonlySet<NodeId>;
  /** Members whose program knows no change of members. */
  readonly older: readonly NodeId[];
  /** The node that joins, as it has answered. */
  readonly node?: {
    readonly member: NodeId;
    readonly disk?: string | undefined;
    readonly isWaiting: boolean;
  };
}

/**
 * The configuration that comes of a change.
 *
 * @throws RuntimeError `members` with the reason, if the change is impossible or would stop the log
 */
export function nextConfiguration(situation: Situation, change: MemberChange): Configuration {
  const { configuration, older } = situation;
  const { number, identity, members } = configuration;
  const unknown = Object.keys(members).find((id) => members[id]?.disk === '');
  if (unknown !== undefined) throw refusal(`${unknown} has never been there: start it first.`);
  if (older.length > 0) {
    const name = older.join(' and ');
    throw refusal(`the program of ${name} is too old to know of changes: upgrade it first.`);
  }
  const next = { number: number + 1, identity, members: changed(situation, change) };
  checkLive(situation, next);
  return next;
}

function changed(
  { configuration: { members }, node }: Situation,
  change: MemberChange,
): Configuration['members'] {
  const { type, id } = change;
  const present = members[id];
  if (change.type === 'add' && present !== undefined) {
    const where = change.address === present.address ? '' : ` ${change.address}`;
    throw refusal(
      `${id} is a member already. If its disk is lost, or it has moved: synod member replace ${id}${where}`,
    );
  }
  if (type !== 'add' && present === undefined)
    throw refusal(`${id} is no member: there are ${Object.keys(members).join(', ')}.`);
  const { [id]: _, ...others } = members;
  if (type === 'remove') {
    if (Object.keys(others).length === 0) throw refusal(`${id} is the only member.`);
    return others;
  }
  return { ...members, [id]: placeOf(change, present, node) };
}

function placeOf(
  { id, address = '' }: MemberChange & { readonly address?: string },
  present: MemberPlace | undefined,
  node: Situation['node'],
): MemberPlace {
  const where = address === '' ? (present?.address ?? '') : address;
  if (node === undefined)
    throw refusal(`nobody answers at ${where}: start ${id} there first, with an empty folder.`);
  if (node.member !== id) throw refusal(`at ${where} there is ${node.member}, not ${id}.`);
  const { disk = '', isWaiting } = node;
  if (disk === present?.disk && where !== present.address) return { address: where, disk };
  if (disk === present?.disk) throw refusal(`${id} is there, with the disk that it had.`);
  if (!isWaiting || disk === '')
    throw refusal(`${id} at ${where} does not wait to be added: start it with an empty folder.`);
  return { address: where, disk };
}

/**
 * Refuses a change after which the log would stand still. A node that joins does not count: it has no state yet. Only where all
 * others are there, it may be needed at once.
 */
function checkLive({ live, configuration }: Situation, { members }: Configuration): void {
  const ids = Object.keys(members);
  const there = ids.filter((id) => live.has(id) && members[id]?.disk === configuration.members[id]?.disk);
  const joining = ids.filter((id) => members[id]?.disk !== configuration.members[id]?.disk);
  const needed = Math.floor(ids.length / 2) + 1;
  if (there.length >= needed || there.length + joining.length === ids.length) return;
  const missing = ids.filter((id) => !there.includes(id) && !joining.includes(id));
  throw refusal(
    `afterwards only ${there.length} of ${ids.length} members would answer and have the state, and ${needed} are needed: start or remove ${missing.join(' or ')} first.`,
  );
}

function refusal(reason: string): RuntimeError {
  return new RuntimeError('members', `The members stay as they are: ${reason}`);
}
