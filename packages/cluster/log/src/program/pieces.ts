import type { LogEffect } from '@synod/replica';
import { RuntimeError } from '@synod/runtime';
import type { SnapshotPlace, StoredSnapshot } from '../log-store.js';

/** The log that pieces come from: members that change begin a new one, whose slots begin at 1 again. */
export interface Source {
  readonly open: () => Promise<StoredSnapshot | undefined>;
  /**
   * Called when the program has applied everything up to the end of a slot, and before it gets more. Takes a snapshot
   * if it is time for one.
   *
   * @param bytes the size of the commands since the last snapshot
   * @returns whether there is a new one
   */
  readonly atRest: (place: SnapshotPlace, bytes: number) => Promise<boolean>;
}

/** The commands of a slot, the place of a snapshot, or the place at which another log goes on. */
export type Piece = { readonly source: Source; readonly size: number } & (
  | (LogEffect & { readonly type: 'execute' })
  | ({ readonly type: 'restore' } & SnapshotPlace)
  | ({ readonly type: 'begin'; readonly skipped: number } & SnapshotPlace)
);

/**
 * The pieces of the log that wait for the program, in their order. A log with which another one has gone on may still learn
 * of commands: they are left out, for the other one has them.
 */
export interface Pieces {
  add(effect: LogEffect & { readonly type: 'execute' }, source: Source): void;
  /**
   * Another log goes on behind everything that waits.
   *
   * @param index the commands before it, with those that were skipped
   * @throws RuntimeError `damaged-ledger` if commands before it are missing
   */
  begin(source: Source, index: number, skipped?: number): void;
  /** Puts a snapshot in the place of everything that waits: it has all of that. */
  replace(snapshot: SnapshotPlace, source: Source): void;
  readonly first: Piece | undefined;
  /** Takes the first piece away, unless a snapshot has replaced it. */
  remove(piece: Piece): void;
  /** Resolves when there is something new, or after `wake`. */
  more(): Promise<void>;
  wake(): void;
  /** True from when more bytes wait than may, until half of them are read. */
  readonly isFull: boolean;
}

/** The memory that a command or a batch takes besides its bytes, roughly. */
const overhead = 64;

/** After so many pieces that were read, the room for them is freed. */
const most = 1000;

/** @param limit the bytes that may wait */
export function pieces(limit: number): Pieces {
  let all: Piece[] = [];
  let next = 0;
  let bytes = 0;
  let isFull = false;
  let last = 0;
  let count = 0; // the last command that was given
  let current: Source | undefined;
  const left = new WeakSet<Source>();
  let wake: (() => void) | undefined;
  const push = (piece: Piece): void => {
    all.push(piece);
    bytes += piece.size;
    if (bytes > limit) isFull = true;
    wake?.();
  };
  const isLeft = (source: Source): boolean => {
    if (left.has(source)) return true;
    if (current !== undefined && current !== source) left.add(current);
    current = source;
    return false;
  };
  return {
    add(effect, source) {
      if (isLeft(source)) return;
      // Another order would make another log of it: better none at all.
      if (effect.slot !== last + 1) throw new Error(`slot ${effect.slot} comes after slot ${last}`);
      last = effect.slot;
      count = effect.index + effect.batch.commands.length - 1;
      const size = effect.batch.commands.reduce((sum, { length }) => sum + length + overhead, overhead);
      // Written out: V8 takes a slow way for `{ ...effect, size }`.
      const { type, slot, index, batch } = effect;
      push({ type, slot, index, batch, size, source });
    },
    begin(source, index, skipped = 0) {
      if (isLeft(source)) return;
      if (index !== count + skipped) throw incomplete(count, index - skipped);
      [last, count] = [0, index];
      push({ type: 'begin', slot: 0, index, skipped, size: 0, source });
    },
    replace({ slot, index }, source) {
      if (isLeft(source)) return;
      count = index;
      [all, next, bytes, isFull, last] = [[], 0, 0, false, slot];
      push({ type: 'restore', slot, index, size: 0, source });
    },
    get first() {
      return all[next];
    },
    remove(piece) {
      if (all[next] !== piece) return;
      next += 1;
      if (next >= most || next === all.length) {
        all = all.slice(next);
        next = 0;
      }
      bytes -= piece.size;
      if (bytes <= limit / 2) isFull = false;
    },
    more: () =>
      new Promise((resolve) => {
        wake = resolve;
      }),
    wake: () => wake?.(),
    get isFull() {
      return isFull;
    },
  };
}

function incomplete(count: number, index: number): RuntimeError {
  return new RuntimeError(
    'damaged-ledger',
    `The members have changed after ${index} commands, and only ${count} of them are on this disk: give the node back its data, or replace it as a member.`,
  );
}
