import { Refusal } from '../service-errors.js';
import { checkRevision } from './answer-range.js';
import { itemAt, keyOf } from './items.js';
import { fieldsOf, flag, readSpan, whole } from './request-fields.js';
import { getItem } from './sorted-items.js';
import { changeFrom } from './store-history.js';
import { oldestWatchable, type State } from './store-state.js';
import {
  type Change,
  catchUp,
  changeAt,
  isWatched,
  lastChangeOf,
  sendTo,
  tellChanges,
  type Watcher,
} from './store-watcher.js';
import {
  copyOf,
  isFar,
  isMuch,
  mostAtOnce,
  type UnsyncedWatchers,
  unsyncedWatchers,
} from './unsynced-watchers.js';

/**
 * Those who watch keys. None of them has a queue here: one that does not keep up is let go, and comes again with the next
 * revision that it wants. The history of the store has it.
 */
export interface Watchers {
  /**
   * @param end called when the client must ask again
   * @throws Refusal if the question is none, or asks for forgotten revisions
   */
  follow(state: State, question: unknown, send: Watcher['send'], end?: () => void): () => void;
  /** Tells all whom it concerns of a new revision, if there is one. It runs after each command. */
  tell(state: State, isNew: boolean): void;
  clear(): void;
}

export function watchers(): Watchers {
  const all: Listeners = new Map();
  /** Everybody has heard how the store was at this revision, or a later one. */
  let told = 0;
  const join = (state: State, watcher: Watcher): void => {
    if (all.size === 0) told = state.revision;
    const key = keyWatched(watcher);
    all.set(key, (all.get(key) ?? new Set()).add(watcher));
  };
  const late: Late = { ofRange: unsyncedWatchers(join), ofKey: unsyncedWatchers(join) };
  return {
    follow(state, question, to, end = () => {}) {
      const watcher = readWatcher(state, question, to, end);
      if (isFar(state, watcher)) late.ofRange.add(state, watcher);
      else if (catchUp(state, watcher)) join(state, watcher);
      else return () => {};
      return () => {
        for (const some of [late.ofRange, late.ofKey]) some.remove(watcher);
        remove(all, watcher);
      };
    },
    tell(state, isNew) {
      if (all.size === 0) return;
      const { history } = state;
      const start = isNew ? changeFrom(history, state.revision) : history.end;
      if (isMuch(history, start, all.get(undefined)?.size)) tellSlowly(all, state, late);
      else if (start < history.end) tellAll(all, state, start);
      // A watcher whose line breaks must find the next revision that it wants still there.
      if (told >= (oldestWatchable(state) + state.revision) / 2) return;
      told = state.revision;
      for (const some of all.values()) for (const watcher of some) tellOne(all, state, watcher, []);
    },
    clear() {
      for (const some of [late.ofRange, late.ofKey, all]) some.clear();
      told = 0;
    },
  };
}

/**
 * Those who have heard everything so far, by the key that they watch; undefined for those of a range. Most watch one key: a change must
 * not go through them all.
 */
type Listeners = Map<string | undefined, Set<Watcher>>;

function keyWatched({ span }: Watcher): string | undefined {
  return span.to === undefined ? span.from : undefined;
}

function remove(all: Listeners, watcher: Watcher): void {
  const key = keyWatched(watcher);
  const others = all.get(key);
  if (others?.delete(watcher) === true && others.size === 0) all.delete(key);
}

/** Those of one key have little to hear, and do not wait for the others. */
interface Late {
  readonly ofRange: UnsyncedWatchers;
  readonly ofKey: UnsyncedWatchers;
}

function tellOne(all: Listeners, state: State, watcher: Watcher, changes: readonly Change[]): void {
  if (!tellChanges(state.slabs.arrays, watcher, state.revision, changes)) remove(all, watcher);
}

/** Tells all whom it concerns of the changes from this place of the history on, which are one revision. */
function tellAll(all: Listeners, state: State, start: number): void {
  const { history, slabs } = state;
  const changes = Array.from({ length: history.end - start }, (_, at) => changeAt(history, start + at));
  const { arrays } = slabs;
  const ofRange = all.get(undefined);
  if (all.size > (ofRange === undefined ? 0 : 1))
    for (const change of changes) {
      const key = keyOf(arrays, change[0] || change[1]);
      for (const watcher of all.get(key) ?? []) tellOne(all, state, watcher, [change]);
    }
  for (const watcher of ofRange ?? []) {
    const own = changes.filter((change) => isWatched(arrays, watcher, change));
    if (own.length > 0) tellOne(all, state, watcher, own);
  }
}

/** The same for a revision with many changes: nobody else may wait until all have heard of them. */
function tellSlowly(all: Listeners, state: State, late: Late): void {
  const { revision } = state;
  // The store may forget the revision before all have heard of it.
  const copy = copyOf(state);
  const due: (readonly [Watcher, Change])[] = [];
  const fallBehind = (watcher: Watcher): boolean => {
    remove(all, watcher);
    return (
      watcher.inProcess !== true || sendTo(watcher, { revision: revision - 1, events: [], isBehind: true })
    );
  };
  for (const [key, some] of all) {
    const change = key === undefined ? undefined : lastChange(state, key);
    if (change !== undefined) for (const watcher of some) due.push([watcher, change]);
  }
  if (due.length <= mostAtOnce) for (const [watcher, change] of due) tellOne(all, state, watcher, [change]);
  else
    for (const [watcher, change] of due)
      if (fallBehind(watcher)) late.ofKey.add(state, watcher, { arrays: copy.arrays, revision, change });
  for (const watcher of all.get(undefined) ?? []) {
    watcher.from = Math.max(watcher.from, revision);
    if (fallBehind(watcher)) late.ofRange.add(state, watcher, copy);
  }
}

/** The change of a key in the present revision, if there is one. */
function lastChange(state: State, key: string): Change | undefined {
  const { live, gone, slabs, revision } = state;
  if (lastChangeOf(state, key) !== revision) return undefined;
  const item = getItem(live, key);
  return item === 0 ? [0, getItem(gone, key)] : [item, itemAt(slabs.arrays, item, 0, revision - 1)];
}

function readWatcher(state: State, question: unknown, send: Watcher['send'], end: () => void): Watcher {
  const fields = fieldsOf(question, 'The question');
  if (fields['type'] !== 'watch')
    throw new Refusal('bad-request', 'only questions of type watch are followed.');
  const revision = whole(fields, 'revision', '');
  const [prevKv, inProcess] = [flag(fields, 'prevKv', ''), flag(fields, 'inProcess', '')];
  const watcher = { span: readSpan(fields), prevKv, inProcess, send, end };
  // As in etcd, a watch may begin with a revision that is still to come.
  if (revision <= state.revision) checkRevision(state, revision);
  if (revision !== 0 && revision < state.restoredAt) {
    const message = `a watch cannot start before the restore: the oldest revision for it is ${state.restoredAt}.`;
    throw new Refusal('compacted', message);
  }
  return { ...watcher, from: revision === 0 ? state.revision + 1 : revision };
}
