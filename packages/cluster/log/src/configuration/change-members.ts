import { setTimeout as after } from 'node:timers/promises';
import type { Outcome } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import { refuseUnknown } from '@synod/runtime/internal';
import { LogError } from '../log-errors.js';
import { timingOf } from '../log-timing.js';
import { statusAt } from './ask-others.js';
import {
  type Configuration,
  encodeConfiguration,
  type MemberChange,
  nextConfiguration,
} from './configuration.js';
import { configurationOf, type Eras } from './era.js';

/**
 * Has the log end, and others go on with it. Only a leader does it: it knows how all members are.
 *
 * @param ask asks the node that joins how it is
 * @throws RuntimeError `members` if the change is refused, LogError if it may not have taken place
 */
export async function changeMembers(
  eras: Eras,
  change: MemberChange,
  ask: typeof statusAt = statusAt,
): Promise<Configuration> {
  refuseUnknown(change, { type: true, id: true, address: true }, 'A change of members');
  const { options, present, transport } = eras;
  const { id, snapshot } = options;
  const near = await heard(eras);
  const { replica, versions } = present.member;
  if (replica.role !== 'leading' || replica.hasEnded) {
    const { leader = 'the next leader' } = replica;
    throw new LogError('not-executed', `${id} does not lead: ask ${leader} to change the members.`);
  }
  if (snapshot === undefined || transport.next === undefined)
    throw new RuntimeError('members', 'The members of this log stay as they are: it takes no snapshots.');
  const configuration = configurationOf(eras);
  const { members } = configuration;
  const address = 'address' in change && change.address !== '' ? change.address : members[change.id]?.address;
  const found = change.type === 'remove' || address === undefined ? undefined : await ask(address, options);
  const next = nextConfiguration(
    {
      configuration,
      live: new Set([id, ...near]),
      older: near.filter((other) => versions.versionsOf(other).ledger < 2),
      ...(found && {
        node: { member: found.member, disk: found.disk, isWaiting: found.joining !== undefined },
      }),
    },
    change,
  );
  // Another change may have come in between. In the log of its members, this one would name a number that was there already.
  if (eras.present !== present)
    throw new LogError('not-executed', `The members have just changed: ask ${id} again.`);
  return propose(eras, { ...next, first: firstIn(next, configuration, [id, ...near]) });
}

/** The time in which each member should give a sign of life and say which versions it knows, in milliseconds. */
const signsOfLife = 1500;

/**
 * The other members that acknowledge a heartbeat sent after this call. Earlier replies do not count, because their
 * sender may have crashed since. A slow member has time to reply and to report its versions.
 */
async function heard({ options, present: { member } }: Eras): Promise<readonly NodeId[]> {
  const found = new Set<NodeId>();
  const end = performance.now() + timingOf(options).heartbeatIntervalMs + signsOfLife;
  const { round = 0 } = member.replica;
  while (member.replica.role === 'leading' && !member.replica.hasEnded) {
    const { members } = member.replica;
    for (const { id, confirmed = 0 } of members) if (confirmed > round) found.add(id);
    const isClear = members.every(({ id }) => found.has(id) && member.versions.versionsOf(id).ledger > 1);
    if (isClear || performance.now() > end) break;
    await after(20);
  }
  return [...found];
}

/** The member that leads next: this one, if it stays. It must have the state. */
function firstIn(next: Configuration, now: Configuration, near: readonly NodeId[]): NodeId {
  const stays = (id: NodeId): boolean => {
    const place = next.members[id];
    return place !== undefined && place.disk === now.members[id]?.disk;
  };
  return near.find(stays) ?? (Object.keys(next.members)[0] as NodeId);
}

function propose({ options: { id }, present }: Eras, next: Configuration): Promise<Configuration> {
  return new Promise((resolve, reject) => {
    const settle = ({ type }: Outcome): void => {
      if (type === 'executed') resolve(next);
      else if (type === 'not-executed')
        reject(new LogError(type, `${id} could not change the members: ask again.`));
      else reject(new LogError('outcome-unknown', `${id} cannot tell whether the members have changed.`));
    };
    present.member.ask(encodeConfiguration(next), settle, true);
  });
}
