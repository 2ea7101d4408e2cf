import type { Recorder } from '@synod/recorder';
import type { LogEffect, LogInput, LogStep, Replica } from '@synod/replica';
import type { LogStore } from '../log-store.js';

/** An effect that leaves the member. The host deals with the others itself. */
export type OuterEffect = Exclude<LogEffect, { readonly type: 'action' | 'remind' }>;

/** The milliseconds after which a member looks whether an answer is late. */
const reminder = 8;

export interface HostOptions {
  readonly id: string;
  readonly replica: Replica;
  readonly store: Pick<LogStore, 'append' | 'sync' | 'checkpoint'>;
  readonly recorder: Recorder;
  /** Lets an effect take place. Its step is recorded; whoever tells others of it must flush the trace first. */
  readonly perform: (effect: OuterEffect) => void;
  readonly syncing: () => void;
  /** Called when the disk, the trace or an effect has failed. Nothing takes place any more. */
  readonly fail: (error: unknown) => void;
}

/** Effects of the member, and calls of the host that have their place among them. */
type Due = LogEffect | { readonly type: 'call'; readonly call: () => void };

/** Effects that take place when so many records are durable. */
interface Waiting {
  readonly after: number;
  readonly effects: Due[];
}

/**
 * Gives inputs to a member, and keeps the order in which its effects must take place (see `LogStep`). Steps go on while
 * the disk writes, and one sync serves all records that came before it.
 */
export class Host {
  readonly #options: HostOptions;
  /** Inputs that the member has not taken yet. */
  #inputs: LogInput[] = [];
  /** Effects that may take place now. */
  #due: Due[] = [];
  readonly #waiting: Waiting[] = [];
  /** One of them that all later effects must stay behind: they are added to it. */
  #fence: Waiting | undefined;
  /** The number of records that the store has been given, and of those that it has written. */
  #appended = 0;
  #durable = 0;
  #isScheduled = false;
  #isSyncing = false;
  #hasEnded = false;
  /** Settled when the current sync is over. */
  #synced: Promise<void> = Promise.resolve();

  constructor(options: HostOptions) {
    this.#options = options;
  }

  begin(start: LogStep): void {
    this.#attempt(() => this.#apply(start));
  }

  /** Gives it an input, together with all others of this turn of the event loop. */
  take(input: LogInput): void {
    this.#inputs.push(input);
    this.#schedule();
  }

  /**
   * Gives it an input whose effects come after everything that the member has done so far: what it has voted for
   * is in the trace before the step that forgets it.
   *
   * @param then called when they have taken place
   */
  takeInTurn(input: LogInput, then: () => void): void {
    this.#attempt(() => {
      this.#takeInputs();
      this.#apply(this.#options.replica.step(input), then);
    });
  }

  /** Begins a new piece of the ledger, which makes the older ones superfluous. */
  checkpoint(): void {
    this.#attempt(() => {
      const records = this.#options.replica.checkpoint();
      this.#options.store.checkpoint(records);
      this.#appended += records.length;
    });
  }

  /**
   * Writes also what nobody waits for. Resolves when all that was done so far is durable and has taken place, or
   * after a failure.
   */
  flush(): Promise<void> {
    // More may come while the disk writes, and nobody here waits for that.
    const done = new Promise<void>((resolve) => {
      this.#waiting.push({ after: this.#appended, effects: [{ type: 'call', call: resolve }] });
    });
    this.#run();
    return Promise.race([done, this.#synced]);
  }

  /** Nothing takes place after the call. */
  end(): void {
    this.#hasEnded = true;
  }

  /** Does something unless the member has ended. If it throws, the member ends. */
  #attempt(work: () => void): void {
    if (this.#hasEnded) return;
    try {
      work();
    } catch (error) {
      this.#hasEnded = true;
      this.#options.fail(error);
    }
  }

  #apply({ atOnce, records, afterSync }: LogStep, then?: () => void): void {
    if (then !== undefined && this.#waiting.length > 0) {
      this.#fence = { after: this.#appended, effects: [] };
      this.#waiting.push(this.#fence);
    }
    const now = this.#fence?.effects ?? this.#due;
    for (const effect of atOnce) now.push(effect);
    if (then !== undefined) now.push({ type: 'call', call: then });
    if (records.length > 0) {
      this.#options.store.append(records);
      this.#appended += records.length;
    }
    if (afterSync.length > 0) this.#waiting.push({ after: this.#appended, effects: [...afterSync] });
    this.#schedule();
  }

  /** Commands of many clients come in one turn. They share a batch, a sync, and a write to the trace. */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#run());
  }

  #takeInputs(): void {
    if (this.#inputs.length === 0) return;
    const inputs = this.#inputs;
    this.#inputs = [];
    this.#apply(this.#options.replica.step(...inputs));
  }

  /** Lets all effects take place that may. */
  #run(): void {
    this.#attempt(() => {
      this.#takeInputs();
      this.#release();
      while (this.#due.length > 0 && !this.#hasEnded) {
        const effects = this.#due;
        this.#due = [];
        let next = 0;
        for (const effect of effects) {
          next += 1;
          if (effect.type !== 'action') continue;
          const { action, params } = effect;
          const meta = action === 'Execute' ? endIn(effects[next]) : undefined;
          this.#options.recorder.record({ action, params, meta });
        }
        for (const effect of effects) this.#perform(effect);
        this.#takeInputs();
        this.#release();
      }
    });
    this.#isScheduled = false;
    if (this.#waiting.length > 0 && !this.#hasEnded && !this.#isSyncing) this.#synced = this.#sync();
  }

  #perform(effect: Due): void {
    if (effect.type === 'action') return;
    if (effect.type === 'call') effect.call();
    else if (effect.type === 'remind') setTimeout(() => this.#remind(), reminder).unref();
    else if (effect.type === 'send' && effect.to === this.#options.id)
      this.#inputs.push({ type: 'message', from: this.#options.id, message: effect.message });
    else this.#options.perform(effect);
  }

  #remind(): void {
    this.#inputs.push({ type: 'reminded' });
    this.#schedule();
  }

  /** Writes records as long as effects wait for them. */
  async #sync(): Promise<void> {
    this.#isSyncing = true;
    try {
      while (this.#waiting.length > 0 && !this.#hasEnded) {
        const appended = this.#appended;
        if (appended > this.#durable) {
          this.#options.syncing();
          await this.#options.store.sync();
          this.#durable = appended;
        }
        this.#run();
      }
    } catch (error) {
      this.#attempt(() => {
        throw error;
      });
    } finally {
      this.#isSyncing = false;
    }
  }

  /** Makes the effects due whose records are durable. */
  #release(): void {
    const waiting = this.#waiting;
    const kept = waiting.findIndex(({ after }) => after > this.#durable);
    for (const released of waiting.splice(0, kept < 0 ? waiting.length : kept)) {
      if (released === this.#fence) this.#fence = undefined;
      for (const effect of released.effects) this.#due.push(effect);
    }
  }
}

/** For the trace: the execution of a stop tells where the log ends, and who goes on. */
function endIn(effect: Due | undefined): unknown {
  if (effect?.type !== 'end') return undefined;
  const { index, next } = effect;
  return { ends: { index, next: JSON.parse(new TextDecoder().decode(next)) as unknown } };
}
