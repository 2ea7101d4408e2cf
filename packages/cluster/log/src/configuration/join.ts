import { clusterOf } from '@synod/roles';
import { type NodeLog, type Transport, tcpTransport } from '@synod/runtime';
import { decodeRequest, encodeAnswer } from '../client/client-wire.js';
import { addressOf, type LogOptions } from '../log-options.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { latestAt } from './ask-others.js';
import type { Beginning } from './configuration.js';
import { sayWaiting, waitingStatus } from './era.js';
import { isFirstMeeting } from './succession.js';

/** A node that was added, and the way on which it has waited. */
export interface Joined {
  readonly beginning: Beginning;
  readonly transport: Transport;
  /** Closes what was only for waiting. Call it when the node is a member. */
  readonly over: () => Promise<void>;
}

/**
 * The time between two looks whether the node was added, in milliseconds. The leader asks how a node is just before it adds it,
 * and others may have to wait for that node: so for a while, it looks more often.
 */
const look = { usually: 250, soon: 20, hurry: 3000 };

/**
 * Lets a node wait until it is added to a log, if there is one that does not know its disk. Its folder is empty.
 *
 * @returns undefined if it belongs to the first members, who meet for the first time
 */
export async function joinOthers(
  options: LogOptions,
  disk: MemberDisk,
  log: NodeLog,
): Promise<Joined | undefined> {
  const { id, cluster = 'log', members, listen, tls } = options;
  if (options.transport !== undefined || typeof options.data !== 'string' || Array.isArray(members))
    return undefined;
  const addresses = members as Readonly<Record<string, string>>;
  const others = new Set(
    Object.keys(addresses).flatMap((each) => (each === id ? [] : [addresses[each] ?? ''])),
  );
  let latest = await latestAt(others, options);
  if (latest === undefined || isFirstMeeting(latest, id)) return undefined;
  const own = addresses[id] ?? '';
  const identity = await disk.identity();
  const transport = tcpTransport({
    id,
    cluster: clusterOf([id], { name: cluster }),
    addresses: { [id]: addressOf(own, id) },
    logConfiguration: 0,
    log,
    ...(listen && { listen: addressOf(listen, id) }),
    ...(tls && { tls }),
  });
  const rest = pauses();
  transport.channel.onRequest = (bytes, answer) => {
    const request = decodeRequest(bytes);
    if (request === undefined) return;
    const { id: number, type } = request;
    if (type !== 'status') answer(encodeAnswer({ id: number, type: 'not-executed' }));
    else {
      rest.hurry();
      const status = JSON.stringify(waitingStatus(id, cluster, identity));
      answer(encodeAnswer({ id: number, type: 'status', status }));
    }
  };
  await transport.start();
  if (latest.members[id]?.disk !== identity) sayWaiting(log, id, own, latest);
  while (latest.members[id]?.disk !== identity) {
    await rest.next();
    latest = (await latestAt(others, options)) ?? latest;
    for (const { address } of Object.values(latest.members)) if (address !== own) others.add(address);
  }
  const { by: _, ...configuration } = latest;
  return { beginning: { configuration, index: 0 }, transport, over: () => transport.stop() };
}

/** The pauses between looks: shorter ones after `hurry`, which ends the present one. */
function pauses(): { readonly next: () => Promise<void>; readonly hurry: () => void } {
  let until = 0;
  let end: (() => void) | undefined;
  return {
    next: () =>
      new Promise((resolve) => {
        end = resolve;
        setTimeout(resolve, performance.now() < until ? look.soon : look.usually);
      }),
    hurry() {
      until = performance.now() + look.hurry;
      end?.();
    },
  };
}
