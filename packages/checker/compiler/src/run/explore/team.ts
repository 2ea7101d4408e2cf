import type { MessagePort, Worker } from 'node:worker_threads';
import type { EngineExploreOptions, ThreadOptions } from './exploration.js';
import type { StateTable, TableMemory } from './state-table.js';

export interface WorkerStart {
  readonly options: ThreadOptions;
  readonly search: { readonly check: EngineExploreOptions['check'] | undefined; readonly steps: boolean };
  readonly port: MessagePort;
  /** Changes with each result. */
  readonly results: Int32Array;
  readonly table: TableMemory;
}

/** Rows that a thread is to expand. */
export interface Piece {
  readonly from: number;
  readonly end: number;
  /** The memory that the table has grown to, if it has. */
  readonly table?: TableMemory | undefined;
}

/** The successors of a piece's rows that were not known yet, or all if steps are kept, as {@link entry} says. */
export interface Ahead {
  readonly generated: number;
  readonly entries: Int32Array;
}

interface Member {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** The room of the table that it knows. */
  room: number;
  /** How many results were not waited for. */
  late: number;
}

/** As long as it takes to expand a piece. Milliseconds. */
const soon = 2;

/** Not imported, so that the package can be bundled for a browser, where no team is made. */
const threads = (): typeof import('node:worker_threads') => process.getBuiltinModule('node:worker_threads');

/** Whether a thread is still at work on rows that were not waited for. */
function isLate(member: Member): boolean {
  while (member.late > 0 && threads().receiveMessageOnPort(member.port) !== undefined) member.late--;
  return member.late > 0;
}

/**
 * Other threads, which expand rows of a level ahead of their turn. One thread takes what they found in the order of the rows, so that it
 * does not matter who found it, or when.
 */
export class Team {
  /** Resolves when all are ready. */
  readonly start: Promise<unknown>;
  /** The error that has ended one of them. */
  failure: { readonly error: unknown } | undefined;
  readonly #table: StateTable;
  readonly #members: Member[];
  readonly #ready: Member[] = [];
  /** The pieces that are at work, or wait for it, in the order of the rows, and who has them. */
  readonly #given: (Piece & { readonly member: Member })[] = [];
  readonly #results = new Int32Array(new SharedArrayBuffer(4));
  #pieces = 0;

  constructor(options: ThreadOptions, search: WorkerStart['search'], table: StateTable) {
    const { MessageChannel, Worker } = threads();
    this.#table = table;
    this.#members = Array.from({ length: options.count - 1 }, () => {
      const { port1, port2 } = new MessageChannel();
      const data: WorkerStart = { options, search, port: port2, results: this.#results, table: table.memory };
      const url = new URL('./worker.js', import.meta.url);
      const worker = new Worker(url, { workerData: data, transferList: [port2] });
      worker.on('error', (error) => {
        this.failure ??= { error };
      });
      return { worker, port: port1, room: table.room, late: 0 };
    });
    this.start = Promise.allSettled(
      this.#members.map(async (member) => {
        await process.getBuiltinModule('node:events').once(member.worker, 'message');
        this.#ready.push(member);
      }),
    );
  }

  /** How many of them are ready. */
  get ready(): number {
    return this.#ready.length;
  }

  /** The next rows that others expand. */
  get next(): Piece | undefined {
    return this.#given[0];
  }

  /**
   * Gives rows of a level away, so many in a piece: each thread has one at work and one that waits. After a piece for each of them, one is
   * left out for the thread that asks.
   */
  give(next: number, end: number, size: number): void {
    const members = this.#ready;
    // It must be worth to wake them.
    if (members.length === 0 || (this.#given.length === 0 && end - next < 4 * size)) return;
    while (this.#given.length < 2 * members.length) {
      const turn = this.#pieces % members.length;
      const from = (this.#given.at(-1)?.end ?? next) + (turn === 0 ? size : 0);
      if (from >= end) return;
      const member = members[turn] as Member;
      if (isLate(member)) return;
      const piece: Piece = { from, end: Math.min(from + size, end) };
      const isGrown = member.room !== this.#table.room;
      member.port.postMessage(isGrown ? { ...piece, table: this.#table.memory } : piece);
      member.room = this.#table.room;
      this.#given.push({ ...piece, member });
      this.#pieces++;
    }
  }

  /** The successors of the next rows; undefined if they must be expanded now: it is not there soon, or something is to be said of them. */
  take(): Ahead | undefined {
    const { member } = this.#given.shift() as { readonly member: Member };
    const before = Atomics.load(this.#results, 0);
    let received = isLate(member) ? undefined : threads().receiveMessageOnPort(member.port);
    if (received === undefined && member.late === 0) {
      Atomics.wait(this.#results, 0, before, soon);
      received = threads().receiveMessageOnPort(member.port);
    }
    if (received === undefined) member.late++;
    return received?.message as Ahead | undefined;
  }

  async end(): Promise<void> {
    await Promise.all(this.#members.map(async ({ worker }) => worker.terminate()));
  }
}
