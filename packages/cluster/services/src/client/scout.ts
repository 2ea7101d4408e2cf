import { setMaxListeners } from 'node:events';
import { RuntimeError } from '@synod/runtime';
import type { ServiceStatus } from '../server/answer-clients.js';
import { type Dial, type Link, linkOver, statusOver } from './member-link.js';

/** Times in milliseconds. */
export interface MembersTiming {
  /** Once a member has answered that does not lead, the others have so long. */
  readonly grace: number;
  /** The time that a member has to say how it is. */
  readonly patience: number;
  /** The time between two looks at who leads. */
  readonly look: number;
  /** A member that says nothing for so long, although it was asked something, is asked how it is, and has as long for that. */
  readonly doubt: number;
}

/** A member that has answered. */
export interface Reached {
  readonly address: string;
  readonly link: Link;
  readonly status: ServiceStatus;
  /** 2: it leads. 1: it knows who does. 0: it can answer nothing now. */
  readonly rank: 0 | 1 | 2;
}

/** Finds members, and remembers what they say of their cluster. */
export interface Scout {
  learn(status: ServiceStatus): void;
  /** Makes one for the new cluster that has taken the place of this one, to which it never comes back. */
  next(): Scout;
  /** The best member of all, or the one at this address. @throws RuntimeError if nobody can be reached */
  best(address?: string): Promise<Reached>;
  /** The reason for which the last one was not found. */
  readonly problem: RuntimeError | undefined;
}

/** @param old the identities of the clusters before this one */
export function scoutFor(
  given: readonly string[],
  dial: Dial,
  timing: MembersTiming,
  old: ReadonlySet<string> = new Set(),
): Scout {
  let known = new Set(given);
  let identity: string | undefined;
  let problem: RuntimeError | undefined;
  const find = async (addresses: Iterable<string>): Promise<Reached> => {
    try {
      const found = await findBest(addresses, dial, { ...timing, identity, old });
      problem = undefined;
      return found;
    } catch (error) {
      if (error instanceof RuntimeError) problem = error;
      throw error;
    }
  };
  return {
    learn(status) {
      known = new Set([...Object.values(status.addresses), ...given]);
      identity ??= status.identity;
    },
    next: () => scoutFor([...known], dial, timing, new Set([...old, identity ?? ''])),
    best: (address) => find(address === undefined ? known : [address]),
    get problem() {
      return problem;
    },
  };
}

export function rankOf({ role, leader }: ServiceStatus): Reached['rank'] {
  if (role === 'leading') return 2;
  return leader === undefined ? 0 : 1;
}

export function leaderIn({ leader, addresses }: ServiceStatus): string | undefined {
  return leader === undefined ? undefined : addresses[leader];
}

interface Wanted extends MembersTiming {
  /** That of the cluster. Members of another one are passed over. */
  readonly identity: string | undefined;
  readonly old?: ReadonlySet<string>;
}

/**
 * Asks members how they are, all at once: one that is paused takes the call and says nothing. The first one that leads is
 * taken; or, where none does, the best of those that have answered by then.
 *
 * @throws RuntimeError if nobody can be reached
 */
async function findBest(addresses: Iterable<string>, dial: Dial, wanted: Wanted): Promise<Reached> {
  const asked = new Set<string>();
  let underWay = 0;
  const reached: Reached[] = [];
  const failures: unknown[] = [];
  // A call to a member that says nothing would keep the process alive for seconds.
  const decided = new AbortController();
  setMaxListeners(0, decided.signal);
  return new Promise((resolve, reject) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const decide = (): void => {
      if (decided.signal.aborted) return;
      decided.abort();
      clearTimeout(timer);
      const [best, ...others] = reached.toSorted((one, other) => other.rank - one.rank);
      for (const { link } of others) void link.close();
      if (best === undefined) reject(nobody([...asked], failures));
      else resolve(best);
    };
    const ask = async (address: string): Promise<void> => {
      if (asked.has(address)) return;
      asked.add(address);
      underWay += 1;
      try {
        const found = await reach(address, dial, { ...wanted, signal: decided.signal });
        if (decided.signal.aborted) {
          void found.link.close();
          return;
        }
        reached.push(found);
        const leader = leaderIn(found.status);
        if (found.rank === 2) decide();
        else {
          if (leader !== undefined) void ask(leader);
          timer ??= setTimeout(decide, wanted.grace);
        }
      } catch (error) {
        failures.push(error);
      }
      underWay -= 1;
      if (underWay === 0) decide();
    };
    for (const address of addresses) void ask(address);
    if (underWay === 0) decide();
  });
}

/** The code of the error where only members of a new cluster answer. */
export const otherCluster = 'new-cluster';

/** Says that a member belongs to another cluster than the one that a client wants. */
function clusterError(
  status: ServiceStatus,
  { identity, old }: Pick<Wanted, 'identity' | 'old'>,
  member: string,
): RuntimeError | undefined {
  const { identity: found } = status;
  if (found === identity) return undefined;
  if (found !== undefined && old?.has(found) === true)
    return new RuntimeError(
      'old-cluster',
      `${member} belongs to an old cluster, which has a successor: stop it.`,
    );
  if (identity === undefined) return undefined;
  // One whose disk was replaced takes itself for a member of another cluster, until it meets those of its own. One that waits to be
  // added may join a new cluster, and what it was asked would run there.
  if (rankOf(status) === 0)
    return new RuntimeError('other-cluster', `${member} belongs to no cluster that works.`);
  // Earlier programs don't say it.
  if (found === undefined) return undefined;
  const began = 'which began with a backup or with one survivor';
  return new RuntimeError(otherCluster, `${member} belongs to a new cluster by now, ${began}.`);
}

/** @param wanted its `signal` ends the connection, as long as the member has not said how it is */
export async function reach(
  address: string,
  dial: Dial,
  {
    patience,
    signal,
    ...wanted
  }: Pick<Wanted, 'patience' | 'identity' | 'old'> & { readonly signal: AbortSignal },
): Promise<Reached> {
  const channel = await dial(address, signal);
  const link = linkOver(channel);
  const giveUp = (): void => void link.close();
  const timer = setTimeout(giveUp, patience);
  if (signal.aborted) giveUp();
  signal.addEventListener('abort', giveUp, { once: true });
  const status = await statusOver(link);
  clearTimeout(timer);
  signal.removeEventListener('abort', giveUp);
  if (status !== undefined) {
    const problem = clusterError(status, wanted, `${channel.node} at ${address}`);
    if (problem === undefined) return { address, link, status, rank: rankOf(status) };
    void link.close();
    throw problem;
  }
  throw new RuntimeError('not-a-service', `${channel.node} at ${address} answers no clients of services.`);
}

function nobody(asked: readonly string[], failures: readonly unknown[]): unknown {
  const other = failures.find((error) => error instanceof RuntimeError && error.code === otherCluster);
  if (other !== undefined) return other;
  const [first] = failures;
  if (asked.length < 2 || !(first instanceof RuntimeError)) return first;
  return new RuntimeError(first.code, `No member answers at ${asked.join(', ')}. ${first.message}`);
}
