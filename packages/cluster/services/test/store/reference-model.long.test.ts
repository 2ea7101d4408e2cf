import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CommandRejectedError, type KeyRange, type StoreReply, type WatchReply } from '../../src/index.js';
import type { CommandV2 } from '../../src/store/commands-v2.js';
import { storeV2 as store } from '../../src/store/state-machine.js';
import { type Step, step } from './arbitraries.js';
import { ReferenceStore } from './reference-store.js';

type Store = ReturnType<typeof store>;

it('behaves like the reference model, including on members that were restored from a snapshot', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), expectMatchesModel),
    // Each run has about thirty commands, and shrinking a failure would take minutes.
    { numRuns: Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / 4), endOnFailure: true },
  );
});

async function expectMatchesModel(steps: readonly Step[]): Promise<void> {
  const model = new ReferenceStore(new Set([7, 8]));
  const first = store();
  const watchers: Watcher[] = [];
  let snapshot: PendingSnapshot = { chunks: first.snapshot(), laterCommands: [] };
  for (const [i, action] of [...steps, { type: 'copy' as const }].entries()) {
    const index = 100 + i;
    if (action.type === 'subscribe') watchers.push(new Watcher(first, model, action));
    else if (action.type === 'copy') {
      // The snapshot's chunks are read only now. They must not reflect commands that ran after it was taken.
      const other = await restoreFrom(snapshot);
      for (const query of [
        { type: 'status' },
        { type: 'lease', lease: 7 },
        { type: 'grants' },
        allKeys,
        { ...allKeys, revision: model.compacted },
      ] as const)
        expectSame(other.query(query), first.query(query));
      snapshot = { chunks: first.snapshot(), laterCommands: [] };
    } else if (action.type === 'range' || action.type === 'filtered-range') {
      // A non-zero generated revision is relative: 1 is the next revision, 2 the current one, and so on.
      const rangeQuery = {
        ...action,
        revision: action.revision && Math.max(1, model.revision + 2 - action.revision),
      };
      expectSame(
        attempt(() => first.query(rangeQuery)),
        model.query(rangeQuery),
      );
    } else {
      const expected = action.type === 'end' ? model.endLease(action.lease) : model.apply(action, index);
      expectSame(run(first, action, index), expected);
      snapshot.laterCommands.push({ command: action, index, expected });
      const { compacted, history, historyQuota } = first.query({ type: 'status' }) as StoreStatus;
      expectSame(compacted === model.revision || history <= historyQuota, true);
      model.compacted = compacted;
    }
    for (const watcher of watchers) watcher.resume();
  }
  for (const watcher of watchers) watcher.finish();
}

const allKeys = { type: 'range', key: Buffer.of(0), rangeEnd: Buffer.of(0) } as const;

type StoreStatus = Extract<StoreReply, { readonly quota: number }>;
type LeaseEnd = { readonly type: 'end'; readonly lease: number };

/** An unread snapshot, and the commands after it. */
interface PendingSnapshot {
  readonly chunks: ReturnType<Store['snapshot']>;
  readonly laterCommands: {
    readonly command: CommandV2 | LeaseEnd;
    readonly index: number;
    readonly expected: unknown;
  }[];
}

async function restoreFrom({ chunks, laterCommands }: PendingSnapshot): Promise<Store> {
  const member = store();
  await member.restore(rechunk(chunks));
  for (const { command, index, expected } of laterCommands) expectSame(run(member, command, index), expected);
  return member;
}

/** Splits the snapshot at different boundaries than the store did. */
async function* rechunk(chunks: PendingSnapshot['chunks']): AsyncGenerator<Uint8Array> {
  let all = Buffer.of();
  for await (const chunk of chunks) all = Buffer.concat([all, Buffer.from(chunk as Uint8Array)]);
  for (let i = 0; i < all.length; i += 501) yield all.subarray(i, i + 501);
}

function run(member: Store, command: CommandV2 | LeaseEnd, index: number): unknown {
  if (command.type === 'end') return member.ended?.(command.lease, 1);
  return attempt(() => member.apply(command, { index, session: 7, isOpen: (lease) => lease !== 9 }));
}

/** The result, or the code of the rejection. */
function attempt(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    if (error instanceof CommandRejectedError) return error.code;
    throw error;
  }
}

interface WatchSpec {
  readonly range: KeyRange;
  readonly revision: number;
  /** The watcher unsubscribes after this many replies. */
  readonly repliesPerSubscription: number;
}

/** Watches a range, and checks all events against the model. It periodically unsubscribes and resumes later. */
class Watcher {
  private readonly member: Store;
  private readonly model: ReferenceStore;
  private readonly spec: WatchSpec;
  private next: number;
  private replyCount = 0;
  private isSubscribed = false;
  private isCompacted = false;

  constructor(member: Store, model: ReferenceStore, spec: WatchSpec) {
    [this.member, this.model, this.spec] = [member, model, spec];
    this.next = spec.revision === 0 ? model.revision + 1 : spec.revision;
  }

  resume(): void {
    if (this.isSubscribed || this.isCompacted) return;
    this.isSubscribed = true;
    const query = { type: 'watch', ...this.spec.range, revision: this.next, prevKv: true } as const;
    const rejection = attempt(
      () => void this.member.subscribe?.(query, (event) => this.onReply(event as WatchReply)),
    );
    this.isCompacted = rejection === 'compacted';
    expectSame(this.isCompacted, this.next < this.model.compacted);
  }

  private onReply({ revision, events }: WatchReply): boolean {
    expectSame(this.isSubscribed, true);
    this.expectNothingUntil(events.length === 0 ? revision : revision - 1);
    if (events.length > 0) {
      expectSame(revision >= this.next, true);
      expectSame(events, this.model.events(this.spec.range, revision));
    }
    this.next = Math.max(this.next, revision + 1);
    this.replyCount += 1;
    this.isSubscribed = this.replyCount % this.spec.repliesPerSubscription !== 0;
    return this.isSubscribed;
  }

  finish(): void {
    while (!this.isSubscribed && !this.isCompacted && this.next <= this.model.revision) this.resume();
    this.expectNothingUntil(this.model.revision);
  }

  private expectNothingUntil(revision: number): void {
    if (this.isCompacted) return;
    for (; this.next <= revision; this.next += 1)
      expectSame(this.model.events(this.spec.range, this.next), []);
  }
}

function expectSame(actual: unknown, expected: unknown): void {
  expect(actual).toEqual(expected);
}
