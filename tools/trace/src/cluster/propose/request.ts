import { setTimeout as delay } from 'node:timers/promises';
import type { Client, TlsFiles } from '@synod/runtime';
import { InputError } from '@synod/tla';
import { isUserError } from '../user-errors.js';

/** The nodes to try, and the overall timeout. */
export interface RequestTarget {
  readonly cluster: string;
  readonly nodes: readonly {
    readonly id: string;
    readonly address: { readonly host: string; readonly port: number };
  }[];
  /** In milliseconds. */
  readonly timeout: number;
  /** The client's certificates, if the nodes use TLS. */
  readonly tls?: TlsFiles;
}

/**
 * A response and the node that sent it, or a timeout if no reachable node responded. `failed` means that the Paxos
 * instance failed on at least one node.
 */
export type RequestResult<T> =
  | { readonly type: 'response'; readonly node: string; readonly response: T }
  /**
   * `errors` lists each node's error, if the requests failed before the deadline. `waitingNodes` lists the nodes
   * that are not participating yet, and the peers that they are waiting for.
   */
  | {
      readonly type: 'time-out';
      readonly errors?: string;
      readonly failed?: true;
      readonly waitingNodes?: string;
    };

/** Error codes of a node that cannot continue a Paxos instance, and so does not know the chosen value. */
const instanceFailureCodes = ['exhausted', 'instance-failed'];

/** Error codes for which the request is retried on the next node. */
const retryableCodes = new Set([
  'cannot-connect',
  'connection-lost',
  'time-out',
  'stopping',
  'too-many-clients',
  'too-many',
  'no-proposer',
  'no-learner',
  'certificate',
  'tls',
  ...instanceFailureCodes,
]);

/** The timeout of the status request that follows a timed-out request. */
const statusTimeoutMs = 500;

/** The longest delay that `setTimeout` supports: about 24 days. */
const maxTimeoutMs = 2 ** 31 - 1;

/**
 * Sends a request to each node in turn until one responds.
 *
 * @throws InputError if no node is reachable, or the request is rejected
 */
export async function sendToAnyNode<T>(
  target: RequestTarget,
  request: (client: Client) => Promise<T>,
): Promise<RequestResult<T>> {
  const { nodes, timeout } = target;
  const deadline = performance.now() + Math.min(timeout, maxTimeoutMs);
  const failures: string[] = [];
  const waitingNodes: string[] = [];
  let isAnyReachable = false;
  let timedOut = false;
  let failed = false;
  for (const [index, node] of nodes.entries()) {
    const nodeTimeoutMs = Math.max(1, Math.ceil((deadline - performance.now()) / (nodes.length - index)));
    try {
      const client = await connectTo(target, node, nodeTimeoutMs);
      isAnyReachable = true;
      const onWaiting = (peers: string): void => void waitingNodes.push(`${node.id} is waiting for ${peers}`);
      return { type: 'response', node: node.id, response: await requestAndClose(client, request, onWaiting) };
    } catch (error) {
      if (!isUserError(error) || !retryableCodes.has(error.code)) throw error;
      if (error.code === 'time-out') timedOut = true;
      if (instanceFailureCodes.includes(error.code)) failed = true;
      failures.push(`${node.id}: ${error.message.replace(/\.$/, '')}`);
    }
  }
  const errors = failures.join('; ');
  if (failed) return { type: 'time-out', errors, failed };
  if (waitingNodes.length > 0) return { type: 'time-out', waitingNodes: waitingNodes.join('; ') };
  if (isAnyReachable) return timedOut ? { type: 'time-out' } : { type: 'time-out', errors };
  throw new InputError('no-node', `the request failed on every node: ${errors}.`);
}

async function connectTo(
  { cluster, tls }: RequestTarget,
  { address }: RequestTarget['nodes'][number],
  requestTimeout: number,
): Promise<Client> {
  const { connect } = await import('@synod/runtime');
  const connectTimeout = Math.min(requestTimeout, 2000);
  return connect(address, { cluster, connectTimeout, requestTimeout, ...(tls && { tls }) });
}

/** @param onWaiting called with the peers that the node is waiting for, if that caused the timeout */
async function requestAndClose<T>(
  client: Client,
  request: (client: Client) => Promise<T>,
  onWaiting: (peers: string) => void,
): Promise<T> {
  try {
    return await request(client);
  } catch (error) {
    if (isUserError(error) && error.code === 'time-out') {
      const status = await Promise.race([
        client.status().catch(() => undefined),
        delay(statusTimeoutMs, undefined),
      ]);
      const peers = status?.['waitsFor'];
      if (typeof peers === 'string') onWaiting(peers);
    }
    throw error;
  } finally {
    await client.close();
  }
}
