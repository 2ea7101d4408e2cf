import type { ServiceAnswer } from '../server/service-wire.js';
import { type Dial, type Link, statusOver } from './member-link.js';
import { reach } from './scout.js';
import { within } from './service-client-options.js';

/** Reads for a client that has one question after the other. */
export interface QuickReads {
  /**
   * Asks the leader, and at the same time another member whether it still leads: so a read takes one way there and back, where
   * the leader would take a second one to ask for itself. As long as no other member can be asked, the leader does that.
   *
   * @returns the answer of the leader, as to `read`
   */
  read(leader: Link, question: Uint8Array): Promise<ServiceAnswer | undefined>;
  close(): Promise<void>;
}

/** Connections to the leader and to another member of the same cluster. */
interface Two {
  readonly leader: Link;
  readonly other: Link;
}

/** A client that reads more rarely needs no second connection. All times are in milliseconds. */
const often = 1000;

/** The time that the second member has at least. */
const patience = 5;

/** The shortest and the longest time for which it is left alone after it was no help. */
const least = 5;
const most = 5000;

/** The time that a member has to say how it is. */
const greeting = 5000;

export function quickReads(dial: Dial): QuickReads {
  let two: Two | undefined;
  let last = -Infinity;
  let next = 0;
  let pause = least;
  let calls = 0;
  const closing = new AbortController();
  const wait = (): void => {
    next = performance.now() + pause;
    pause = Math.min(2 * pause, most);
  };
  const call = async (leader: Link): Promise<void> => {
    next = Infinity;
    void two?.other.close();
    two = undefined;
    calls += 1;
    const other = await memberBeside(leader, dial, { turn: calls, signal: closing.signal }).catch(
      () => undefined,
    );
    wait();
    if (other === undefined) return;
    if (closing.signal.aborted) void other.close();
    else {
      two = { leader, other };
      next = 0;
    }
  };
  return {
    async read(leader, question) {
      const now = performance.now();
      const isOften = now - last < often;
      last = now;
      if (now < next || !isOften) return leader.ask('read', question);
      if (two?.leader !== leader || !two.other.isOpen) {
        void call(leader);
        return leader.ask('read', question);
      }
      const answer = await readFromTwo(two, question);
      if (answer !== 'unconfirmed') {
        pause = least;
        return answer;
      }
      // Perhaps the third member is nearer.
      if (pause === most) void two.other.close();
      wait();
      return leader.ask('read', question);
    },
    async close() {
      closing.abort();
      await two?.other.close();
    },
  };
}

/**
 * Reads from the leader, and has another member confirm that it leads. Both are asked after the call. If the other one takes part
 * in no higher ballot, then at the time of the call no quorum did, because any two members are one. So nobody can have acknowledged
 * anything by then that the leader's state lacks. Reads.tla has these steps: `Look` and `Confirm` may come in any order.
 */
async function readFromTwo(
  { leader, other }: Two,
  question: Uint8Array,
): Promise<ServiceAnswer | 'unconfirmed' | undefined> {
  const begun = performance.now();
  // The leader has more to do.
  const answering = leader.ask('glance', question);
  const confirming = other.ask('confirm');
  const answer = await answering;
  if (answer?.type !== 'glanced') return answer;
  // The leader's own question to others would take about as long as its answer.
  const time = Math.max(patience, performance.now() - begun);
  const said = await within(time, confirming, () => undefined).catch(() => undefined);
  const { id, body, configuration, ballot } = answer;
  const isConfirmed =
    said?.type === 'glanced' && said.configuration === configuration && said.ballot <= ballot;
  return isConfirmed ? { type: 'result', id, body } : 'unconfirmed';
}

/**
 * Connects to another member than the one at the end of this connection.
 *
 * @param wanted another `turn` leads to another member; `signal` gives up the call
 * @returns undefined if there is none that could help
 */
async function memberBeside(
  leader: Link,
  dial: Dial,
  { turn, signal }: { readonly turn: number; readonly signal: AbortSignal },
): Promise<Link | undefined> {
  const status = await statusOver(leader);
  // Older programs would not answer.
  if (status?.glances !== true || status.identity === undefined) return undefined;
  const { member, identity, addresses } = status;
  const others = Object.entries(addresses).flatMap(([id, address]) => (id === member ? [] : [address]));
  const address = others[turn % others.length];
  // Of more than three members, two are no majority.
  if (address === undefined || others.length > 2) return undefined;
  const { link, status: found } = await reach(address, dial, { patience: greeting, identity, signal });
  if (found.glances !== true || found.identity !== identity || found.member === member) {
    void link.close();
    return undefined;
  }
  // Another member leads by now, and it may be this one.
  link.onNews = () => void link.close();
  return link;
}
