import { encodeEntry } from '../state/entry.js';
import type { Send } from './command-queue.js';
import { gate } from './service-client-options.js';

/** A session that gets signs of life. */
export interface Kept {
  readonly id: number;
  readonly ttl: number;
  /** The time at which the last one was sent that has surely arrived. */
  readonly confirmed: number;
  /** Called when another one has arrived, with the time at which it was sent. */
  alive(sent: number): void;
  /** Called when the log says that it has ended, with its last command if that is known. */
  ended(last: number | undefined): void;
}

/** Gives signs of life for all sessions of a client: one entry of the log has those of many. */
export interface Renewals {
  add(one: Kept): void;
  delete(one: Kept): void;
  /** All of them have ended. */
  end(): void;
  /** Lets few be opened at once: the life of a session counts from when that was sent, and not from when the log comes to it. */
  readonly opening: ReturnType<typeof gate>;
}

/** The sessions that may be opened at once. */
const mostOpening = 32;

/** The longest time between two signs of life, in milliseconds. So the owner of a long lease hears in time that it has ended. */
const most = 60_000;

const all = new WeakMap<Send, Renewals>();

/** The one for all sessions that talk to the log in this way. */
export function renewalsOver(send: Send): Renewals {
  const found = all.get(send) ?? renewals(send);
  all.set(send, found);
  return found;
}

function renewals(send: Send): Renewals {
  const kept = new Set<Kept>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let next = Infinity;
  const lookAfter = (time: number): void => {
    const at = performance.now() + time;
    if (at >= next) return;
    clearTimeout(timer);
    next = at;
    timer = setTimeout(look, time).unref();
  };
  const look = (): void => {
    next = Infinity;
    const now = performance.now();
    const isOver = ({ confirmed, ttl }: Kept, part: number): boolean =>
      now - confirmed >= Math.min(ttl, 3 * most) / part;
    const sessions = [...kept];
    // Those whose turn would come next go with them.
    if (sessions.some((one) => isOver(one, 3))) void renew(sessions.filter((one) => isOver(one, 6)));
    const [first] = sessions;
    // An earlier program says only of the first of them whether it has ended, so each is the first one at times.
    if (first !== undefined) {
      kept.delete(first);
      kept.add(first);
    }
    lookAfter(sessions.reduce((least, { ttl }) => Math.min(least, ttl / 6), most / 2));
  };
  const renew = async (sessions: readonly Kept[]): Promise<void> => {
    const sent = performance.now();
    const outcome = await send(encodeEntry({ type: 'renew', sessions: sessions.map(({ id }) => id) }));
    if (outcome.type === 'open') for (const one of sessions) one.alive(sent);
    if (outcome.type !== 'ended') return;
    if (sessions.length === 1) sessions[0]?.ended(outcome.last);
    else {
      const half = Math.ceil(sessions.length / 2);
      await Promise.all([renew(sessions.slice(0, half)), renew(sessions.slice(half))]);
    }
  };
  return {
    add(one) {
      kept.add(one);
      lookAfter(Math.min(one.ttl / 6, most / 2));
    },
    delete(one) {
      kept.delete(one);
      if (kept.size > 0) return;
      clearTimeout(timer);
      next = Infinity;
    },
    end() {
      for (const one of kept) one.ended(undefined);
    },
    opening: gate(mostOpening),
  };
}
