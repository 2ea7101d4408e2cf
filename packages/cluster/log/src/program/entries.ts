import type { LogEffect } from '@synod/replica';
import { RuntimeError } from '@synod/runtime';
import type { SnapshotPlace, StoredSnapshot } from '../log-store.js';
import { type Piece, type Pieces, pieces, type Source } from './pieces.js';

/** Something that a program gets of the log, in the order of the log. */
export type LogEntry =
  /** The command at this place. Every member has the same one there. */
  | { readonly type: 'command'; readonly index: number; readonly command: Uint8Array }
  /**
   * The state of a program that has applied the first `index` commands. It comes where these commands are gone: the
   * program puts it in the place of its own state.
   */
  | { readonly type: 'snapshot'; readonly index: number; readonly chunks: AsyncIterable<Uint8Array> };

export interface EntriesOptions {
  /** The number of commands that the program's own, durable state has already. They are left out. */
  readonly after?: number;
  /**
   * Called where a member has gone on alone, without what only the lost ones had. So many indexes are left out before the next
   * entry: a program that gives out other numbers raises them as much, that nobody gets one twice.
   */
  readonly skipped?: (count: number) => void;
}

interface Failure {
  readonly error?: unknown;
}

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The way from the log to its program. */
export class Program {
  readonly #queue: Pieces;
  #isRead = false;
  #source: Source | undefined;
  /** The last command that the program has applied. */
  #given = 0;
  /** The slots that it has applied as a whole. */
  #place: SnapshotPlace = { slot: 0, index: 0 };
  /** The bytes of commands since the last snapshot: infinitely many if somebody wants one. */
  #bytes = 0;
  /** Those who wait until a command is applied, by its index: thousands may wait at once. */
  readonly #waiting = new Map<number, Waiting[]>();
  /** Set when there will be no more entries. */
  #ended: Failure | undefined;

  /** @param unread the bytes of commands that may wait for the program */
  constructor(unread: number) {
    this.#queue = pieces(unread);
  }

  execute(effect: LogEffect & { readonly type: 'execute' }, source: Source): void {
    this.#queue.add(effect, source);
  }

  restore(place: SnapshotPlace, source: Source): void {
    this.#queue.replace(place, source);
  }

  /** Goes on with another log, behind so many commands. */
  begin(source: Source, index: number, skipped?: number): void {
    this.#queue.begin(source, index, skipped);
  }

  async *entries({ after = 0, skipped }: EntriesOptions = {}): AsyncGenerator<LogEntry, void, undefined> {
    if (this.#isRead) throw twoReaders();
    this.#isRead = true;
    this.#given = Math.max(this.#given, after);
    this.#settleAll();
    try {
      for (let piece = await this.#next(); piece !== undefined; piece = await this.#next()) {
        if (piece.source !== this.#source) this.#turnTo(piece);
        // Each generator in between takes as long as a short command, so there is one only.
        if (piece.type === 'execute') for (const entry of this.#commandsOf(piece)) yield entry;
        else if (piece.type === 'begin') this.#skip(piece, skipped);
        else if (piece.slot > this.#place.slot) yield* this.#restored(piece);
        this.#queue.remove(piece);
        if (this.#ended === undefined) await this.#rest();
      }
    } finally {
      this.#isRead = false;
    }
  }

  /** Resolves when the program has applied this command: it has asked for a later one. */
  applied(index: number): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#ended !== undefined) reject(this.#ended.error ?? stopped());
      else if (index <= this.#given) resolve();
      else this.#waiting.set(index, [...(this.#waiting.get(index) ?? []), { resolve, reject }]);
    });
  }

  /** Has a snapshot taken when the program is at rest, whatever came since the last one. */
  takeSnapshot(): void {
    this.#bytes = Infinity;
    this.#queue.wake();
  }

  /** Whether more waits for the program than may. It is false again when half of that is read. */
  get isBehind(): boolean {
    return this.#queue.isFull;
  }

  /** The last command that the program has applied. */
  get index(): number {
    return this.#given;
  }

  /** Ends the entries: as if the log were over, or with the reason for which the member has failed. */
  end(failure: Failure = {}): void {
    if (this.#ended !== undefined) return;
    this.#ended = failure;
    for (const { reject } of [...this.#waiting.values()].flat()) reject(failure.error ?? stopped());
    this.#queue.wake();
  }

  async #next(): Promise<Piece | undefined> {
    while (this.#ended === undefined) {
      const piece = this.#queue.first;
      if (piece !== undefined) return piece;
      if (this.#bytes === Infinity) await this.#rest();
      await this.#queue.more();
    }
    if ('error' in this.#ended) throw this.#ended.error;
    return undefined;
  }

  /** Goes on with another log, of which there should soon be a snapshot: until then the one before is needed, too. */
  #turnTo({ type, index, source }: Piece): void {
    this.#bytes = this.#source === undefined ? this.#bytes : Infinity;
    this.#source = source;
    this.#place = { slot: type === 'begin' ? 0 : -1, index };
  }

  /** Leaves out what counts as if there had been commands. */
  #skip({ index, skipped }: Piece & { readonly type: 'begin' }, tell: EntriesOptions['skipped']): void {
    if (skipped === 0 || index <= this.#given) return;
    tell?.(skipped);
    this.#given = index;
    this.#settleAll();
  }

  async *#restored({ slot, index, source }: Piece): AsyncGenerator<LogEntry, void, undefined> {
    if (index <= this.#given) {
      this.#place = { slot, index };
      return;
    }
    const stored = await source.open();
    if (stored === undefined)
      throw new RuntimeError('damaged-snapshot', 'the snapshot that the log names is gone.');
    try {
      yield { type: 'snapshot', index: stored.index, chunks: chunksOf(stored) };
    } finally {
      await stored.close();
    }
    this.#place = { slot: stored.slot, index: stored.index };
    this.#given = stored.index;
    this.#bytes = 0;
    this.#settleAll();
  }

  *#commandsOf(piece: Piece & { readonly type: 'execute' }): Generator<LogEntry> {
    if (piece.slot <= this.#place.slot) return;
    let { index } = piece;
    for (const command of piece.batch.commands) {
      if (index > this.#given) {
        try {
          yield { type: 'command', index, command };
        } finally {
          // A program that ends its loop has applied it, too.
          this.#given = index;
          this.#settle(index);
        }
      }
      index += 1;
    }
    this.#bytes += piece.size;
    this.#place = { slot: piece.slot, index: index - 1 };
  }

  /** Lets those go on who wait for this command. */
  #settle(index: number): void {
    const all = this.#waiting.get(index);
    if (all === undefined) return;
    this.#waiting.delete(index);
    for (const { resolve } of all) resolve();
  }

  /** Lets all go on who wait for a command that is applied by now, after more than one was. */
  #settleAll(): void {
    for (const index of this.#waiting.keys()) if (index <= this.#given) this.#settle(index);
  }

  /** Takes a snapshot, if it is time for one. */
  async #rest(): Promise<void> {
    // A program that keeps its own state may be ahead of what it is given.
    if (this.#given > this.#place.index) return;
    if ((await this.#source?.atRest(this.#place, this.#bytes)) === true) this.#bytes = 0;
  }
}

/** The number of bytes that are read of a snapshot in one piece. */
const pieceLength = 262_144;

async function* chunksOf(stored: StoredSnapshot): AsyncGenerator<Uint8Array, void, undefined> {
  for (let from = 0; from < stored.size; from += pieceLength) yield await stored.read(from, pieceLength);
}

function twoReaders(): RuntimeError {
  const message = 'the entries of a log are for one reader: let its loop end before another one begins.';
  return new RuntimeError('two-readers', message);
}

function stopped(): RuntimeError {
  return new RuntimeError('stopping', 'the log has stopped before the command was applied.');
}
