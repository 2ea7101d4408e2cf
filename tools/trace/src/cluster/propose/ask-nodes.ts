import { setTimeout as delay } from 'node:timers/promises';
import type { Client, TlsFiles } from '@synod/runtime';
import { InputError } from '@synod/tla';
import { isUserError } from '../user-errors.js';

/** Which nodes are asked, and how long all of it may take. */
export interface Asking {
  readonly cluster: string;
  readonly nodes: readonly {
    readonly id: string;
    readonly address: { readonly host: string; readonly port: number };
  }[];
  /** In milliseconds. */
  readonly timeout: number;
  /** The certificates of the client, if nodes have some. */
  readonly tls?: TlsFiles;
}

/** The outcome of asking: an answer and whose it is, or that those who were reached knew nothing in time; one of them because it `failed`. */
export type Asked<T> =
  | { readonly type: 'answer'; readonly node: string; readonly answer: T }
  /**
   * `why`: what each of those who were asked said instead, where the time did not run out. `waits`: which nodes take no part yet, and for
   * whom they wait.
   */
  | { readonly type: 'time-out'; readonly why?: string; readonly failed?: true; readonly waits?: string };

/** A node that cannot go on in an instance does not know what is chosen there. */
const failing = ['exhausted', 'instance-failed'];

/** After these, another node may still answer. */
const passing = new Set([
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
  ...failing,
]);

/** How long a node that did not answer in time may take to say how it is, in milliseconds. */
const patience = 500;

/** More no timer takes, in milliseconds: 24 days. */
const longest = 2 ** 31 - 1;

/**
 * Asks nodes, one after the other, until one answers.
 *
 * @throws InputError if none could be reached, or what is asked is refused
 */
export async function askNodes<T>(asking: Asking, ask: (client: Client) => Promise<T>): Promise<Asked<T>> {
  const { nodes, timeout } = asking;
  const end = performance.now() + Math.min(timeout, longest);
  const failures: string[] = [];
  const waits: string[] = [];
  let reached = false;
  let late = false;
  let failed = false;
  for (const [at, node] of nodes.entries()) {
    const left = Math.max(1, Math.ceil((end - performance.now()) / (nodes.length - at)));
    try {
      const client = await connectTo(asking, node, left);
      reached = true;
      const waiting = (who: string): void => void waits.push(`${node.id} waits for ${who}`);
      return { type: 'answer', node: node.id, answer: await answerOf(client, ask, waiting) };
    } catch (error) {
      if (!isUserError(error) || !passing.has(error.code)) throw error;
      if (error.code === 'time-out') late = true;
      if (failing.includes(error.code)) failed = true;
      failures.push(`${node.id}: ${error.message.replace(/\.$/, '')}`);
    }
  }
  const why = failures.join('; ');
  if (failed) return { type: 'time-out', why, failed };
  if (waits.length > 0) return { type: 'time-out', waits: waits.join('; ') };
  if (reached) return late ? { type: 'time-out' } : { type: 'time-out', why };
  throw new InputError('no-node', `no node could be asked: ${why}.`);
}

async function connectTo(
  { cluster, tls }: Asking,
  { address }: Asking['nodes'][number],
  requestTimeout: number,
): Promise<Client> {
  const { connect } = await import('@synod/runtime');
  const connectTimeout = Math.min(requestTimeout, 2000);
  return connect(address, { cluster, connectTimeout, requestTimeout, ...(tls && { tls }) });
}

/** @param waiting told for whom the node waits, if that is why it did not answer in time */
async function answerOf<T>(
  client: Client,
  ask: (client: Client) => Promise<T>,
  waiting: (who: string) => void,
): Promise<T> {
  try {
    return await ask(client);
  } catch (error) {
    if (isUserError(error) && error.code === 'time-out') {
      const status = await Promise.race([client.status().catch(() => undefined), delay(patience, undefined)]);
      const who = status?.['waitsFor'];
      if (typeof who === 'string') waiting(who);
    }
    throw error;
  } finally {
    await client.close();
  }
}
