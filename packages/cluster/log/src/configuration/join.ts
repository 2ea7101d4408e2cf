import { clusterOf } from '@synod/roles';
import { type NodeLog, type Transport, tcpTransport } from '@synod/runtime';
import { decodeRequest, encodeResponse } from '../client/wire.js';
import { parseMemberAddress } from '../options.js';
import type { ServiceLogOptions } from '../service-options.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { tcpLimits } from '../transport.js';
import type { ConfigurationStart } from './configuration.js';
import { isInitialMemberBeforeHandshake, probeLatestConfiguration } from './probe-peers.js';
import { logWaitingToJoin, waitingStatus } from './state.js';

/** The configuration that added this node, and the transport that it listened on while waiting. */
export interface JoinResult {
  readonly logStart: ConfigurationStart;
  readonly transport: Transport;
  /** Stops that transport. Call it once the node runs as a member. */
  readonly close: () => Promise<void>;
}

/**
 * How often a waiting node checks whether it has been added. The leader fetches a node's status just before it adds it,
 * and the new quorum may depend on the node, so the node polls faster for a while after each status request.
 */
const pollMs = { normal: 250, fast: 20, fastFor: 3000 };

/**
 * For a node with an empty data directory: if the cluster already exists, waits until the node is added as a member.
 *
 * @returns undefined if the node is an initial member of a new cluster
 */
export async function waitToJoin(
  options: ServiceLogOptions,
  disk: MemberDisk,
  log: NodeLog,
): Promise<JoinResult | undefined> {
  const { id, cluster = 'log', members, listen, tls, insecure } = options;
  if (options.transport !== undefined || typeof options.data !== 'string' || Array.isArray(members))
    return undefined;
  const addresses = members as Readonly<Record<string, string>>;
  const peerAddresses = new Set(
    Object.keys(addresses).flatMap((member) => (member === id ? [] : [addresses[member] ?? ''])),
  );
  let latest = await probeLatestConfiguration(peerAddresses, options);
  if (latest === undefined || isInitialMemberBeforeHandshake(latest, id)) return undefined;
  const ownAddress = addresses[id] ?? '';
  const identity = await disk.identity();
  const transport = tcpTransport({
    id,
    cluster: clusterOf([id], { name: cluster }),
    addresses: { [id]: parseMemberAddress(ownAddress, id) },
    // Use a member's limits, because they still apply to this port after the node has joined.
    limits: tcpLimits,
    logConfiguration: 0,
    insecure,
    log,
    ...(listen && { listen: parseMemberAddress(listen, id) }),
    ...(tls && { tls }),
  });
  const poll = createPollTimer();
  transport.channel.onRequest = (bytes, respond) => {
    const request = decodeRequest(bytes);
    if (request === undefined) return;
    const { id: requestId, type } = request;
    if (type !== 'status') respond(encodeResponse({ id: requestId, type: 'not-executed' }));
    else {
      poll.speedUp();
      const status = JSON.stringify(waitingStatus(options, cluster, identity));
      respond(encodeResponse({ id: requestId, type: 'status', status }));
    }
  };
  await transport.start();
  if (latest.members[id]?.disk !== identity) logWaitingToJoin(log, id, ownAddress, latest);
  while (latest.members[id]?.disk !== identity) {
    await poll.next();
    latest = (await probeLatestConfiguration(peerAddresses, options)) ?? latest;
    for (const { address } of Object.values(latest.members))
      if (address !== ownAddress) peerAddresses.add(address);
  }
  const { reportedBy: _, ...configuration } = latest;
  return { logStart: { configuration, index: 0 }, transport, close: () => transport.stop() };
}

/** The pauses between polls. `speedUp` ends the current pause and shortens the following ones. */
function createPollTimer(): { readonly next: () => Promise<void>; readonly speedUp: () => void } {
  let fastUntil = 0;
  let wake: (() => void) | undefined;
  return {
    next: () =>
      new Promise((resolve) => {
        wake = resolve;
        setTimeout(resolve, performance.now() < fastUntil ? pollMs.fast : pollMs.normal);
      }),
    speedUp() {
      fastUntil = performance.now() + pollMs.fastFor;
      wake?.();
    },
  };
}
