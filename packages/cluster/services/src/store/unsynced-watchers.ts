import { paced } from '@synod/log';
import { encodeData } from '../data.js';
import { longestAnswer } from '../server/service-wire.js';
import { Refusal } from '../service-errors.js';
import { encodedResults, refusalOf } from '../state/application.js';
import type { StoreEvent, WatchReply } from './commands.js';
import { type Arrays, sizeAt } from './items.js';
import { copyArrays } from './slabs.js';
import { bytesFrom, changeFrom, type History, historyNow, revisionOf } from './store-history.js';
import type { State } from './store-state.js';
import {
  type Change,
  catchUp,
  changeAt,
  eventOf,
  isWatched,
  missedFrom,
  sendTo,
  tellChanges,
  type Watcher,
} from './store-watcher.js';

/** Watchers that have so much to hear that everything else would wait for it. They hear it little by little, one after the other. */
export interface UnsyncedWatchers {
  /** @param first what it hears before anything else, also if the store has forgotten it by then */
  add(state: State, watcher: Watcher, first?: Copy | News): void;
  remove(watcher: Watcher): void;
  clear(): void;
}

/** A history that stays as it is, whatever commands do. */
export interface Copy {
  readonly history: History;
  readonly arrays: Arrays;
}

/** A change that a watcher of one key has not heard of yet, with the items as they were then. */
export interface News {
  readonly arrays: Arrays;
  readonly revision: number;
  readonly change: Change;
}

/** The changes that a watcher hears of at once. */
export const mostAtOnce = 1000;

/** The bytes that the changes may have then, with the values before them: some want to hear those, too. */
const mostBytes = 4_194_304;

/** The changes after which others may have their turn. */
const stepLength = 250;

/** The next news for some watchers, as they were found last: often many watch the same. */
interface LatestReply {
  latest?: { readonly name: string } & Next;
}

/** The reply that a watcher gets next, if there is any, and the place in the history after it. */
interface Next {
  readonly reply: WatchReply | undefined;
  readonly end: number;
}

/** @param caughtUp called with each watcher that has heard everything */
export function unsyncedWatchers(caughtUp: (state: State, watcher: Watcher) => void): UnsyncedWatchers {
  const all = new Map<Watcher, { readonly state: State; readonly first: Copy | News | undefined }>();
  const isLate = (watcher: Watcher): boolean => all.has(watcher);
  let isAtWork = false;

  /** Brings all up to date. Each step is short. */
  function* work(): Generator<string, void> {
    const told: LatestReply = {};
    for (const [watcher, { state, first }] of all) {
      let copy = first !== undefined && 'history' in first ? first : undefined;
      if (first !== undefined && 'change' in first) {
        const { arrays, revision, change } = first;
        if (!tellChanges(arrays, watcher, revision, [change])) all.delete(watcher);
        watcher.from = Math.max(watcher.from, revision + 1);
      }
      while (isLate(watcher) && (copy !== undefined || isFar(state, watcher))) {
        if (!(yield* tellCopy(copy ?? copyOf(state), watcher, isLate, told))) all.delete(watcher);
        copy = undefined;
      }
      if (!all.delete(watcher)) continue;
      // The store may have forgotten what came after the copy: then the client hears that when it asks again.
      if (watcher.from < state.compacted) watcher.end();
      else if (catchUp(state, watcher)) caughtUp(state, watcher);
      yield '';
    }
  }

  const begin = async (): Promise<void> => {
    isAtWork = true;
    // Some may come just when the work is done.
    while (all.size > 0) for await (const _ of paced(work()));
    isAtWork = false;
  };
  return {
    add(state, watcher, first) {
      all.set(watcher, { state, first });
      if (!isAtWork) void begin();
    },
    remove: (watcher) => void all.delete(watcher),
    clear: () => all.clear(),
  };
}

export function copyOf({ history, slabs }: State): Copy {
  return { history: historyNow(history), arrays: copyArrays(slabs) };
}

/** Tells a watcher everything that there was at one moment. @returns false if nothing more can be sent */
function* tellCopy(
  copy: Copy,
  watcher: Watcher,
  isLate: (watcher: Watcher) => boolean,
  told: LatestReply,
): Generator<string, boolean> {
  const { history } = copy;
  for (let at = changeFrom(history, watcher.from); at < history.end; ) {
    const { reply, end } = yield* nextFor(copy, watcher, at, told);
    if (!isLate(watcher) || (reply !== undefined && !sendTo(watcher, reply))) return false;
    watcher.from = revisionOf(history, end - 1) + 1;
    at = end;
  }
  return true;
}

/** Finds the next revision that concerns a watcher. Most do not: nothing must be done for each of them. */
function* nextFor(
  { history, arrays }: Copy,
  watcher: Watcher,
  from: number,
  told: LatestReply,
): Generator<string, Next> {
  const { span, prevKv, inProcess = false } = watcher;
  // Where a snapshot has taken the place of the state, the same place has another revision.
  const name = JSON.stringify([from, revisionOf(history, from), span, prevKv, inProcess]);
  if (told.latest?.name === name) return told.latest;
  const changes: Change[] = [];
  let revision = 0;
  let end = from;
  for (; end < history.end && (revision === 0 || revisionOf(history, end) === revision); end += 1) {
    const change = changeAt(history, end);
    if (isWatched(arrays, watcher, change)) {
      revision = revisionOf(history, end);
      changes.push(change);
    }
    if ((end - from) % stepLength === stepLength - 1) yield '';
  }
  const make = inProcess ? plainReply : longReply;
  const reply = revision === 0 ? undefined : yield* make(arrays, { revision, prevKv, changes });
  told.latest = { name, reply, end };
  return told.latest;
}

/** Whether a watcher has more to hear than it may at once. */
export function isFar(state: State, watcher: Watcher): boolean {
  return watcher.from >= state.compacted && isMuch(state.history, missedFrom(state, watcher));
}

/** Whether there is too much to tell at once from the first change of a revision on. @param watchers those who want to hear it */
export function isMuch(history: History, start: number, watchers = 1): boolean {
  const count = history.end - start;
  // A hundred changes are told at once to ten watchers, but not to a thousand.
  if (count >= mostAtOnce / 10 && count * watchers > mostAtOnce) return true;
  return count > 1 && bytesFrom(history, start) > mostBytes;
}

/** The changes of one revision, which must not change any more. */
interface LongRevision {
  readonly revision: number;
  readonly prevKv: boolean;
  readonly changes: readonly Change[];
}

/** A reply that is made little by little. */
function* plainReply(
  arrays: Arrays,
  { revision, prevKv, changes }: LongRevision,
): Generator<string, WatchReply> {
  const events: StoreEvent[] = [];
  for (const change of changes)
    if (events.push(eventOf(arrays, { prevKv }, revision, change)) % stepLength === 0) yield '';
  return { revision, events };
}

/** MessagePack's first byte of a list whose length follows in four bytes. An empty list is one byte. */
const longList = 0xdd;

/** About the bytes of the events that are encoded in one step. */
const stepBytes = 262_144;

/**
 * A reply that is encoded little by little: all at once, everybody else would wait for it.
 *
 * @returns the reply, which can be sent when all steps are done
 */
function* longReply(
  arrays: Arrays,
  { revision, prevKv, changes }: LongRevision,
): Generator<string, WatchReply> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  const eventsFrom = (from: number, to?: number): WatchReply['events'] =>
    changes.slice(from, to).map((change) => eventOf(arrays, { prevKv }, revision, change));
  for (let at = 0; at < changes.length && bytes <= longestAnswer; ) {
    const from = at;
    for (let size = 0; at < changes.length && at - from < stepLength && size < stepBytes; at += 1)
      for (const item of changes[at] ?? []) size += item === 0 ? 0 : sizeAt(arrays, item);
    const list = encodeData(eventsFrom(from, at));
    // Its own head says how many there are, in one byte or three.
    const part = list.subarray(at - from < 16 ? 1 : 3);
    parts.push(part);
    bytes += part.length;
    yield '';
  }
  const reply = {
    revision,
    get events() {
      return eventsFrom(0);
    },
  };
  encodedResults.set(
    reply,
    bytes > longestAnswer ? tooLong(revision) : joined(revision, changes.length, parts),
  );
  return reply;
}

function tooLong(revision: number): Uint8Array {
  const message = `the changes of revision ${revision} have more than ${longestAnswer} bytes.`;
  return encodeData(refusalOf(new Refusal('too-large', message)));
}

function joined(revision: number, count: number, events: readonly Uint8Array[]): Uint8Array {
  const head = encodeData({ answer: { revision, events: [] } });
  const length = Buffer.alloc(5, longList);
  length.writeUInt32BE(count, 1);
  return Buffer.concat([head.subarray(0, -1), length, ...events]);
}
