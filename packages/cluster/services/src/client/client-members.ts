import { RuntimeError } from '@synod/runtime';
import { unmetBy } from '../server/member-condition.js';
import { closed, newCluster } from '../service-errors.js';
import { type Dial, type Link, statusOver } from './member-link.js';
import {
  leaderIn,
  type MembersTiming,
  otherCluster,
  type Reached,
  rankOf,
  type Scout,
  scoutFor,
} from './scout.js';

/** The members of a service, as a client sees them. */
export interface Members {
  /**
   * The connection to the leader, or to the best member that can be reached.
   *
   * @throws RuntimeError if none can be; ServiceError after `close`, and `new-cluster` if there is a `successor`
   */
  link(): Link | Promise<Link>;
  /** The members of the new cluster that has taken the place of this one. */
  readonly successor?: Members | undefined;
  /** Called when there is one. */
  onSuccessor?: () => void;
  /** Returns the reason for which there was no connection the last time. */
  readonly problem?: () => RuntimeError | undefined;
  /** Returns a sentence that says why the member to which this client is connected can answer nothing, if that is known. */
  readonly why?: () => string | undefined;
  /** Returns the size limit for log entries that the last member reported. */
  readonly maxCommandBytes?: () => number | undefined;
  close(): Promise<void>;
}

const standard: MembersTiming = { grace: 250, patience: 5000, look: 1000, doubt: 250 };

/**
 * Keeps a connection to the leader. All members answer, but the others must ask it first. It learns from them who the present
 * members are, and never goes to another cluster that has taken their place.
 *
 * @param given the addresses of all members, or of some of them
 */
export function membersAt(given: readonly string[], dial: Dial, timing: MembersTiming = standard): Members {
  return membersOf(scoutFor(given, dial, timing), timing);
}

/** The members of one cluster, until only those of a new one answer at their addresses. */
function membersOf(scout: Scout, timing: MembersTiming): Members {
  const one = connectionTo(scout, timing);
  let successor: Members | undefined;
  const passOver = (error: unknown): never => {
    if (!(error instanceof RuntimeError) || error.code !== otherCluster) throw error;
    if (successor === undefined) {
      successor = membersOf(scout.next(), timing);
      void one.close();
      made.onSuccessor?.();
    }
    throw newCluster();
  };
  const made: Members = {
    ...one,
    get successor() {
      return successor;
    },
    link() {
      if (successor !== undefined) return Promise.reject(newCluster());
      const found = one.link();
      return found instanceof Promise ? found.catch(passOver) : found;
    },
  };
  return made;
}

function connectionTo(scout: Scout, timing: MembersTiming): Members {
  const eyes = looker(scout, timing);
  let current: Reached | undefined;
  let finding: Promise<Link> | undefined;
  let isUsed = false;
  let isClosed = false;
  const take = (reached: Reached): Link => {
    if (isClosed) {
      void reached.link.close();
      throw closed();
    }
    // Who is silent, or knows no leader, can answer nothing soon: what it was asked is asked elsewhere.
    if (current?.rank === 0) void current.link.close();
    else current?.link.retire();
    current = reached;
    reached.link.onNews = () => {
      isUsed = true;
      void looking.now();
    };
    scout.learn(reached.status);
    // The count begins anew.
    looking.later(true);
    if (reached.rank !== 2) looking.later(false);
    return reached.link;
  };
  /** @returns whether all is well */
  const lookNow = async (): Promise<boolean> => {
    const seen = current;
    if (seen?.link.isOpen !== true || !(isUsed || seen.link.isBusy)) return true;
    isUsed = false;
    const { present, better, isWell } = await eyes.look(seen);
    if (isClosed || current?.link !== seen.link) {
      void better?.link.close();
      return false;
    }
    current = present;
    if (better !== undefined) take(better);
    return isWell;
  };
  const looking = lookout(eyes, timing, () => current, lookNow);
  return {
    link() {
      if (isClosed) return Promise.reject(closed());
      isUsed = true;
      looking.listen();
      if (current?.link.isOpen === true) return current.link;
      finding ??= scout
        .best()
        .then(take)
        .finally(() => {
          finding = undefined;
        });
      return finding;
    },
    problem: () => scout.problem,
    maxCommandBytes: () => current?.status.maxCommandBytes,
    why: () => (current?.link.isOpen === true ? unmetBy(current.status) : undefined),
    async close() {
      isClosed = true;
      looking.end();
      await current?.link.close();
    },
  };
}

/** The time until the next look, after so many that found no leader. */
function waitAfter(futile: number, current: Reached | undefined, { look: usual }: MembersTiming): number {
  if (futile === 0) return usual;
  // A member that knows the leader does its work, even if this client can't reach that one. Any other may be cut off.
  const most = current?.rank === 1 ? 10 * usual : usual;
  return Math.min(2 ** futile * (usual / 20), most);
}

/** The result of a look at who leads. */
interface Seen {
  /** The present member, as it is now. */
  readonly present: Reached;
  /** A better one to go to, if there is one. */
  readonly better?: Reached;
  /** Whether the leader is found. */
  readonly isWell: boolean;
}

/** Looks who leads, and for how long a member may say nothing. */
interface Looker {
  /**
   * Looks whether somebody else leads by now. A member that says nothing may be paused, and its followers have another leader
   * soon: then any other one is better, unless it speaks before one is found.
   */
  look(present: Reached): Promise<Seen>;
  readonly doubt: number;
}

/** A member that leads may say nothing for so many times as long as others. Had it failed, another one would lead by then. */
const busy = 8;

/** After so many milliseconds, a member that was left counts no more. */
const calm = 10_000;

function looker(scout: Scout, timing: MembersTiming): Looker {
  let left = { times: 0, at: 0 };
  // Where the next member says nothing either, a slow line may be the reason, and something long on it.
  const times = (): number => (performance.now() - left.at < calm ? left.times : 0);
  const made: Looker = {
    get doubt() {
      return timing.doubt * 2 ** Math.min(times(), 5);
    },
    async look(present) {
      const { doubt } = made;
      const status = await soon(statusOver(present.link), doubt);
      if (status !== 'late') return compare(present, status, scout);
      // It is called, too: if it answers that, only the connection is dead.
      const other = await scout.best().catch(() => undefined);
      const { member } = present.status;
      // Whom the others still follow may be busy, and they would have to ask it, too.
      const isFollowed = other?.status.member !== member && other?.status.leader === member;
      const isBetter = isSilent(present.link, isFollowed ? busy * doubt : doubt);
      const seen = choose({ ...present, rank: 0 }, present, other, isBetter);
      if (seen.better !== undefined) left = { times: times() + 1, at: performance.now() };
      return seen;
    },
  };
  return made;
}

async function compare(present: Reached, status: Reached['status'] | undefined, scout: Scout): Promise<Seen> {
  if (status === undefined) return { present, isWell: false };
  scout.learn(status);
  const now = { ...present, status, rank: rankOf(status) };
  if (now.rank === 2) return { present: now, isWell: true };
  const other = await scout.best(leaderIn(status)).catch(() => undefined);
  return choose(now, now, other, other !== undefined && other.rank > now.rank);
}

/** @param left the present member, if the other one is better; otherwise it is `kept` */
function choose(left: Reached, kept: Reached, other: Reached | undefined, isBetter: boolean): Seen {
  const isWell = other?.rank === 2;
  if (other !== undefined && isBetter) return { present: left, better: other, isWell };
  void other?.link.close();
  return { present: kept, isWell };
}

/** @returns `late` if it takes longer. What has come while this process stood still is read before that */
function soon<T>(work: Promise<T>, time: number): Promise<T | 'late'> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => setImmediate(() => resolve('late')), time);
    const end = (): void => clearTimeout(timer);
    work.then(resolve, reject).finally(end);
  });
}

function isSilent({ silence = 0 }: Link, doubt: number): boolean {
  return silence >= doubt;
}

/** Looks who leads: now and then, and at once when there is reason to. */
interface Lookout {
  now(): Promise<void>;
  later(isWell: boolean): void;
  /** Something is asked: until all is answered, a member that says nothing is a reason. */
  listen(): void;
  end(): void;
}

/**
 * @param current returns the member that is used now
 * @param work returns whether all is well
 */
function lookout(
  eyes: Looker,
  timing: MembersTiming,
  current: () => Reached | undefined,
  work: () => Promise<boolean>,
): Lookout {
  let next: ReturnType<typeof setTimeout> | undefined;
  let listening: ReturnType<typeof setTimeout> | undefined;
  let underWay = 0;
  let futile = 0;
  let isOver = false;
  const heed = (): void => {
    listening = undefined;
    const present = current()?.link;
    if (isOver || present?.silence === undefined) return;
    if (underWay === 0 && isSilent(present, eyes.doubt)) void made.now();
    made.listen();
  };
  const made: Lookout = {
    async now() {
      underWay += 1;
      const isWell = await work();
      underWay -= 1;
      made.later(isWell);
    },
    later(isWell) {
      clearTimeout(next);
      if (isOver) return;
      futile = isWell ? 0 : futile + 1;
      next = setTimeout(() => void made.now(), waitAfter(futile, current(), timing)).unref();
    },
    listen() {
      listening ??= setTimeout(heed, eyes.doubt / 2).unref();
    },
    end() {
      isOver = true;
      clearTimeout(next);
      clearTimeout(listening);
    },
  };
  return made;
}
