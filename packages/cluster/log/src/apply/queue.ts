import type { LogEffect } from '@synod/replica';
import { RuntimeError } from '@synod/runtime';
import type { SnapshotMeta, StoredSnapshot } from '../store.js';

/** The log that an item comes from. Each membership configuration has its own log, with slots starting at 1. */
export interface LogSource {
  /** Opens the log's latest snapshot. */
  readonly open: () => Promise<StoredSnapshot | undefined>;
  /**
   * Called when the application has applied a whole slot, before the next entry. Takes a snapshot if one is due.
   *
   * @param bytes the size of the commands since the last snapshot
   * @returns whether there is a new snapshot
   */
  readonly onSlotApplied: (meta: SnapshotMeta, bytes: number) => Promise<boolean>;
}

/** The commands of a slot, a snapshot to restore, or the start of the next configuration's log. */
export type ApplyItem = { readonly source: LogSource; readonly size: number } & (
  | (LogEffect & { readonly type: 'execute' })
  | ({ readonly type: 'restore' } & SnapshotMeta)
  | ({ readonly type: 'begin'; readonly skipped: number } & SnapshotMeta)
);

/**
 * The items that are waiting to be applied, in order. Commands that still arrive from an earlier configuration's log
 * are dropped, because the state of the newer configuration already includes them.
 */
export interface ApplyQueue {
  add(effect: LogEffect & { readonly type: 'execute' }, source: LogSource): void;
  /**
   * Enqueues a switch to the next configuration's log.
   *
   * @param index the number of commands before that log, including skipped indexes
   * @param skipped the number of indexes skipped after a forced recovery, because lost members may have used them
   * @throws RuntimeError `damaged-ledger` if earlier commands are missing
   */
  begin(source: LogSource, index: number, skipped?: number): void;
  /** Replaces all queued items with a snapshot, which covers them. */
  replace(snapshot: SnapshotMeta, source: LogSource): void;
  readonly first: ApplyItem | undefined;
  /** Removes the first item, unless a snapshot has replaced it. */
  remove(item: ApplyItem): void;
  /** Resolves when an item is added, or after `wake`. */
  changed(): Promise<void>;
  wake(): void;
  /** True from when the queue exceeds its limit until it has shrunk to half the limit. */
  readonly isFull: boolean;
}

/** The approximate memory overhead of a command or a batch. */
const overheadBytes = 64;

/** The array is compacted after this many items have been consumed. */
const maxConsumedItems = 1000;

/** @param maxBytes the queue's size limit, in bytes */
export function createApplyQueue(maxBytes: number): ApplyQueue {
  let items: ApplyItem[] = [];
  let head = 0;
  let bytes = 0;
  let isFull = false;
  let lastSlot = 0;
  let lastIndex = 0; // the index of the last queued command
  let current: LogSource | undefined;
  const superseded = new WeakSet<LogSource>();
  let wake: (() => void) | undefined;
  const push = (item: ApplyItem): void => {
    items.push(item);
    bytes += item.size;
    if (bytes > maxBytes) isFull = true;
    wake?.();
  };
  const isSuperseded = (source: LogSource): boolean => {
    if (superseded.has(source)) return true;
    if (current !== undefined && current !== source) superseded.add(current);
    current = source; // side effect: a new source supersedes the previous one
    return false;
  };
  return {
    add(effect, source) {
      if (isSuperseded(source)) return;
      // Fail rather than apply slots out of order, which would make this replica diverge.
      if (effect.slot !== lastSlot + 1)
        throw new Error(`slot ${effect.slot} is out of order: the previous slot was ${lastSlot}`);
      lastSlot = effect.slot;
      lastIndex = effect.index + effect.batch.commands.length - 1;
      const size = memoryBytes(effect.batch.commands);
      // The fields are listed because V8 takes a slow path for `{ ...effect, size }`.
      const { type, slot, index, batch } = effect;
      push({ type, slot, index, batch, size, source });
    },
    begin(source, index, skipped = 0) {
      if (isSuperseded(source)) return;
      if (index !== lastIndex + skipped) throw missingCommandsError(lastIndex, index - skipped);
      [lastSlot, lastIndex] = [0, index];
      push({ type: 'begin', slot: 0, index, skipped, size: 0, source });
    },
    replace({ slot, index }, source) {
      if (isSuperseded(source)) return;
      lastIndex = index;
      [items, head, bytes, isFull, lastSlot] = [[], 0, 0, false, slot];
      push({ type: 'restore', slot, index, size: 0, source });
    },
    get first() {
      return items[head];
    },
    remove(item) {
      if (items[head] !== item) return;
      head += 1;
      if (head >= maxConsumedItems || head === items.length) {
        items = items.slice(head);
        head = 0;
      }
      bytes -= item.size;
      if (bytes <= maxBytes / 2) isFull = false;
    },
    changed: () =>
      new Promise((resolve) => {
        wake = resolve;
      }),
    wake: () => wake?.(),
    get isFull() {
      return isFull;
    },
  };
}

function memoryBytes(commands: readonly Uint8Array[]): number {
  return commands.reduce((sum, { length }) => sum + length + overheadBytes, overheadBytes);
}

function missingCommandsError(lastIndex: number, index: number): RuntimeError {
  return new RuntimeError(
    'damaged-ledger',
    `Membership changed after ${index} commands, but only ${lastIndex} of them are on this disk. ` +
      'Replace the member. It is not safe to start it from an older copy of its data directory.',
  );
}
