import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type KeyRange, Refusal, type StoreReply, type WatchReply } from '../../src/index.js';
import type { FullCommand } from '../../src/store/full-commands.js';
import { fullStore as store } from '../../src/store/key-value-store.js';
import { DumbStore } from './dumb-store.js';
import { type Step, step } from './store-steps.js';

type Store = ReturnType<typeof store>;

it('answers as a list of all changes would, also on members that began with a snapshot', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 60, size: 'max' }), expectLikeModel),
    // Each run has some thirty commands, and making a failing one shorter would take minutes.
    { numRuns: Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / 4), endOnFailure: true },
  );
});

async function expectLikeModel(steps: readonly Step[]): Promise<void> {
  const model = new DumbStore(new Set([7, 8]));
  const first = store();
  const watchers: Watcher[] = [];
  let copy: Copy = { pieces: first.snapshot(), since: [] };
  for (const [at, one] of [...steps, { type: 'copy' as const }].entries()) {
    const index = 100 + at;
    if (one.type === 'follow') watchers.push(new Watcher(first, model, one));
    else if (one.type === 'copy') {
      // All commands since then came before the pieces are read, and are in none of them.
      const other = await restored(copy);
      for (const question of [
        { type: 'status' },
        { type: 'lease', lease: 7 },
        { type: 'grants' },
        everything,
        { ...everything, revision: model.compacted },
      ] as const)
        expectSame(other.query(question), first.query(question));
      copy = { pieces: first.snapshot(), since: [] };
    } else if (one.type === 'range' || one.type === 'filtered-range') {
      // Here revisions count back, from one that is still to come.
      const asked = { ...one, revision: one.revision && Math.max(1, model.revision + 2 - one.revision) };
      expectSame(
        tried(() => first.query(asked)),
        model.ask(asked),
      );
    } else {
      const expected = one.type === 'end' ? model.end(one.lease) : model.apply(one, index);
      expectSame(run(first, one, index), expected);
      copy.since.push({ command: one, index, expected });
      const { compacted, history, historyQuota } = first.query({ type: 'status' }) as StoreStatus;
      expectSame(compacted === model.revision || history <= historyQuota, true);
      model.compacted = compacted;
    }
    for (const watcher of watchers) watcher.resume();
  }
  for (const watcher of watchers) watcher.finish();
}

const everything = { type: 'range', key: Buffer.of(0), rangeEnd: Buffer.of(0) } as const;

type StoreStatus = Extract<StoreReply, { readonly quota: number }>;
type Ending = { readonly type: 'end'; readonly lease: number };

/** A snapshot that nobody has read yet, and the commands after it. */
interface Copy {
  readonly pieces: ReturnType<Store['snapshot']>;
  readonly since: {
    readonly command: FullCommand | Ending;
    readonly index: number;
    readonly expected: unknown;
  }[];
}

async function restored({ pieces, since }: Copy): Promise<Store> {
  const member = store();
  await member.restore(cut(pieces));
  for (const { command, index, expected } of since) expectSame(run(member, command, index), expected);
  return member;
}

/** Cuts pieces elsewhere than the store did. */
async function* cut(pieces: Copy['pieces']): AsyncGenerator<Uint8Array> {
  let all = Buffer.of();
  for await (const piece of pieces) all = Buffer.concat([all, Buffer.from(piece as Uint8Array)]);
  for (let at = 0; at < all.length; at += 501) yield all.subarray(at, at + 501);
}

function run(member: Store, command: FullCommand | Ending, index: number): unknown {
  if (command.type === 'end') return member.ended?.(command.lease, 1);
  return tried(() => member.apply(command, { index, session: 7, isOpen: (lease) => lease !== 9 }));
}

/** The result, or the code of the refusal. */
function tried(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

interface Wish {
  readonly range: KeyRange;
  readonly revision: number;
  /** It lets go after so many messages. */
  readonly patience: number;
}

/** Watches a range, and holds all that it hears to the model. It lets go now and then, and comes again later. */
class Watcher {
  private readonly member: Store;
  private readonly model: DumbStore;
  private readonly wish: Wish;
  private next: number;
  private heard = 0;
  private isFollowing = false;
  private isOver = false;

  constructor(member: Store, model: DumbStore, wish: Wish) {
    [this.member, this.model, this.wish] = [member, model, wish];
    this.next = wish.revision === 0 ? model.revision + 1 : wish.revision;
  }

  resume(): void {
    if (this.isFollowing || this.isOver) return;
    this.isFollowing = true;
    const question = { type: 'watch', ...this.wish.range, revision: this.next, prevKv: true } as const;
    const refusal = tried(
      () => void this.member.follow?.(question, (event) => this.hear(event as WatchReply)),
    );
    this.isOver = refusal === 'compacted';
    expectSame(this.isOver, this.next < this.model.compacted);
  }

  private hear({ revision, events }: WatchReply): boolean {
    expectSame(this.isFollowing, true);
    this.expectNothingUntil(events.length === 0 ? revision : revision - 1);
    if (events.length > 0) {
      expectSame(revision >= this.next, true);
      expectSame(events, this.model.events(this.wish.range, revision));
    }
    this.next = Math.max(this.next, revision + 1);
    this.heard += 1;
    this.isFollowing = this.heard % this.wish.patience !== 0;
    return this.isFollowing;
  }

  finish(): void {
    while (!this.isFollowing && !this.isOver && this.next <= this.model.revision) this.resume();
    this.expectNothingUntil(this.model.revision);
  }

  private expectNothingUntil(revision: number): void {
    if (this.isOver) return;
    for (; this.next <= revision; this.next += 1)
      expectSame(this.model.events(this.wish.range, this.next), []);
  }
}

function expectSame(actual: unknown, expected: unknown): void {
  expect(actual).toEqual(expected);
}
