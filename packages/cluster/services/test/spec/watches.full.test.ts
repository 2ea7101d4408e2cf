import { setImmediate as turn } from 'node:timers/promises';
import { it } from 'vitest';
import { encodeEntry } from '../../src/protocol/entry.js';
import { hasCode } from '../../src/protocol/errors.js';
import type { StateMachine } from '../../src/state/application.js';
import { createStateMachine } from '../../src/state/machine.js';
import type { StoreSize } from '../../src/store/commands.js';
import type { WatchReplyV2 } from '../../src/store/commands-v2.js';
import { store } from '../../src/store/state-machine.js';
import { commandEntry } from '../applications.js';
import { expectAllTransitions } from './all-transitions.js';

/** The constants of MCWatches.cfg. */
const maxRevision = 4;
const window = 2;

const bytes = (text: string): Buffer => Buffer.from(text);
const put = (key: string): object => ({ type: 'put', key: bytes(key), value: bytes('') });

/** The registry delivers to single keys, to ranges, and asynchronously, each by its own path. */
interface Variant {
  readonly keys: object;
  /** Whether there are so many changes and other watchers that the registry delivers each revision asynchronously. */
  readonly isLarge?: boolean;
}

/**
 * Runs the store with one watch. The driver is the watch's connection: it refuses revisions while the window is full,
 * and resubscribes after the last one that it accepted. The store decides what is sent, and what is compacted.
 */
class WatchDriver {
  readonly #machine = createStateMachine(store() as StateMachine);
  readonly #variant: Variant;
  readonly #watch = { status: 'none', start: 0, next: 0, sent: [] as number[], unread: 0 };
  readonly #matching: number[] = [];
  #sequence = 0;
  #isCatchingUp = false;
  #unsubscribe = (): void => {};

  constructor(variant: Variant) {
    this.#variant = variant;
    this.#machine.apply(1, encodeEntry({ type: 'open', ttl: 1 }));
  }

  /** @returns whether the action is enabled */
  async step(action: string, parameter: unknown): Promise<boolean> {
    const watch = this.#watch;
    switch (action) {
      case 'Write':
        return this.#size().revision < maxRevision && this.#write(parameter === true);
      case 'Compact': {
        const before = this.#size().oldest;
        this.#execute({ type: 'compact', revision: parameter });
        return this.#size().oldest !== before;
      }
      case 'Create':
        if (watch.status !== 'none') return false;
        watch.start = watch.next = parameter as number;
        return this.#subscribe();
      case 'Resume':
        return watch.status === 'behind' && watch.unread < window && this.#subscribe();
      case 'Read':
        if (watch.unread === 0) return false;
        watch.unread = 0;
        return true;
      default:
        if (watch.status !== 'synced') return false;
        await this.#machine.restore(
          this.#machine.snapshot() as AsyncIterable<Uint8Array>,
          this.#machine.index,
        );
        return true;
    }
  }

  #execute(command: object): void {
    this.#sequence += 1;
    this.#machine.apply(this.#sequence + 1, commandEntry(1, this.#sequence, command, this.#sequence - 1));
  }

  /** Matching writes alternately put and delete the watched key. The other key is the end of the watched range. */
  async #write(matches: boolean): Promise<true> {
    const { isLarge = false } = this.#variant;
    const change = this.#matching.length % 2 === 1 ? { type: 'delete', key: bytes('k') } : put('k');
    if (matches) this.#matching.push(this.#size().revision + 1);
    const padding = Array.from({ length: isLarge ? 100 : 0 }, (_, i) => put(`p${i}`));
    const others = Array.from({ length: isLarge ? 10 : 0 }, () =>
      this.#machine.subscribe(
        { type: 'watch', key: bytes('y'), rangeEnd: bytes('z') },
        () => true,
        () => {},
      ),
    );
    this.#execute({ type: 'txn', success: [matches ? change : put('l'), ...padding] });
    if (isLarge && this.#watch.status === 'synced' && !this.#isCatchingUp)
      throw new Error('the revision was delivered synchronously');
    for (const unsubscribe of others) unsubscribe();
    while (this.#isCatchingUp) await turn();
    return true;
  }

  #subscribe(): true {
    const watch = this.#watch;
    const query = { type: 'watch', ...this.#variant.keys, revision: watch.next, inProcess: true };
    this.#unsubscribe();
    try {
      const onReply = (reply: unknown): boolean => this.#onReply(reply as WatchReplyV2);
      this.#unsubscribe = this.#machine.subscribe(query, onReply, () => (watch.status = 'behind'));
    } catch (error) {
      if (!hasCode(error, 'compacted')) throw error;
      watch.status = 'compacted';
    }
    return true;
  }

  #onReply({ revision, events, isBehind }: WatchReplyV2): boolean {
    const watch = this.#watch;
    if (events.length === 0) {
      this.#isCatchingUp = isBehind === true;
      // The specification has only the progress notification that ends a subscription's catch-up.
      if (watch.status !== 'synced') watch.next = Math.max(watch.next, revision + 1);
      watch.status = 'synced';
      return true;
    }
    if (watch.unread === window) {
      watch.status = 'behind';
      this.#isCatchingUp = false;
      return false;
    }
    watch.sent.push(...events.map(({ kv }) => kv.modRevision));
    watch.unread += 1;
    watch.next = revision + 1;
    return true;
  }

  #size(): { readonly revision: number; readonly oldest: number } {
    const { revision, compacted } = this.#machine.query({ type: 'status' }) as StoreSize;
    return { revision, oldest: Math.max(1, compacted) };
  }

  observe(): ReturnType<typeof JSON.parse> {
    return structuredClone({ ...this.#size(), ...this.#watch, matching: { '#set': this.#matching } });
  }
}

const range = { key: bytes('k'), rangeEnd: bytes('l') };

it.each<[string, Variant]>([
  ['a key', { keys: { key: bytes('k') } }],
  ['a range', { keys: range }],
  ['a range, with asynchronous delivery', { keys: range, isLarge: true }],
])('a watch on %s takes every step of Watches.tla, and no other', async (_, variant) => {
  let driver = new WatchDriver(variant);
  await expectAllTransitions('MCWatches', {
    reset() {
      driver = new WatchDriver(variant);
    },
    step: (action, parameters) => driver.step(action, parameters[0]),
    observe: () => driver.observe(),
  });
});
