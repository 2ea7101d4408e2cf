import type { LogEffect, LogInput, LogStep, Replica } from '@synod/replica';
import type { LogStore } from '../store.js';
import type { MemberTrace } from '../trace/rotating-trace.js';

/** An effect that the host passes to `perform`. The host handles `action` (a trace event) and `remind` (a timer request) itself. */
export type ExternalEffect = Exclude<LogEffect, { readonly type: 'action' | 'remind' }>;

/** The delay of the replica's `remind` timer, which detects slow followers. */
const slowPeerTimerMs = 8;

export interface HostOptions {
  readonly id: string;
  readonly replica: Replica;
  readonly store: Pick<LogStore, 'append' | 'sync' | 'checkpoint'>;
  readonly recorder: Pick<MemberTrace, 'observe' | 'onInput'>;
  /** Runs an effect. Its trace event is already buffered, but the trace must be flushed before anything is sent. */
  readonly perform: (effect: ExternalEffect) => void;
  readonly beforeAppend?: (records: LogStep['records']) => void;
  readonly beforeSync: () => void;
  /** Called when the disk, the trace or an effect has failed. No effect runs afterwards. */
  readonly fail: (error: unknown) => void;
}

/** An effect of the replica, or a callback that is ordered among the effects. */
type Task = LogEffect | { readonly type: 'call'; readonly call: () => void };

/** Effects that run once `requiredRecords` records are durable. */
interface WaitingGroup {
  readonly requiredRecords: number;
  readonly effects: Task[];
}

/**
 * Feeds inputs to a replica and runs its effects: `atOnce` effects without waiting for the disk, and `afterSync` effects
 * once all earlier WAL records are durable. The replica keeps running during a sync, and one sync covers all records
 * appended before it (group commit).
 */
export class Host {
  readonly #options: HostOptions;
  /** Inputs that the replica has not processed yet. */
  #inputs: LogInput[] = [];
  /** Effects that are ready to run. */
  #ready: Task[] = [];
  readonly #waiting: WaitingGroup[] = [];
  /** If set, a waiting group that no later effect may overtake. Immediate effects are appended to it. */
  #fence: WaitingGroup | undefined;
  /** The number of records appended to the store, and how many of them are durable. */
  #appended = 0;
  #durable = 0;
  #isScheduled = false;
  #isSyncing = false;
  #isStopped = false;
  /** Settles when the current sync loop has finished. */
  #synced: Promise<void> = Promise.resolve();

  constructor(options: HostOptions) {
    this.#options = options;
  }

  start(start: LogStep): void {
    this.#guard(() => this.#apply(start));
  }

  /** Queues an input. All inputs of one turn of the event loop go into one step. */
  step(input: LogInput): void {
    this.#options.recorder.onInput?.(input);
    this.#inputs.push(input);
    this.#schedule();
  }

  /**
   * Processes an input whose effects run after all earlier ones, so that the trace records votes before the
   * compaction that discards them.
   *
   * @param onDone called when its effects have run
   */
  stepInOrder(input: LogInput, onDone: () => void): void {
    this.#guard(() => {
      this.#processInputs();
      this.#apply(this.#options.replica.step(input), onDone);
    });
  }

  /** Writes a checkpoint, which supersedes the older WAL segments. */
  checkpoint(): void {
    this.#guard(() => {
      const records = this.#options.replica.checkpoint();
      this.#options.store.checkpoint(records);
      this.#appended += records.length;
    });
  }

  /**
   * Syncs all records, even those that no effect waits for. Resolves when everything so far is durable and its effects
   * have run, or after a failure.
   */
  flush(): Promise<void> {
    // More records may be appended during the sync. This call does not wait for those.
    const done = new Promise<void>((resolve) => {
      this.#waiting.push({ requiredRecords: this.#appended, effects: [{ type: 'call', call: resolve }] });
    });
    this.#run();
    return Promise.race([done, this.#synced]);
  }

  /** True after `stop`, and after a failure. */
  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** No effect runs after this call. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Runs `work` unless the host has stopped. An exception stops it. */
  #guard(work: () => void): void {
    if (this.#isStopped) return;
    try {
      work();
    } catch (error) {
      this.#isStopped = true;
      this.#options.fail(error);
    }
  }

  #apply({ atOnce, records, afterSync }: LogStep, onDone?: () => void): void {
    if (onDone !== undefined && this.#waiting.length > 0) {
      this.#fence = { requiredRecords: this.#appended, effects: [] };
      this.#waiting.push(this.#fence);
    }
    const immediate = this.#fence?.effects ?? this.#ready;
    for (const effect of atOnce) immediate.push(effect);
    if (onDone !== undefined) immediate.push({ type: 'call', call: onDone });
    if (records.length > 0) {
      this.#options.beforeAppend?.(records);
      this.#options.store.append(records);
      this.#appended += records.length;
    }
    if (afterSync.length > 0)
      this.#waiting.push({ requiredRecords: this.#appended, effects: [...afterSync] });
    this.#schedule();
  }

  /** Defers processing, so that commands from the same event loop turn share one batch, one sync and one trace write. */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#run());
  }

  #processInputs(): void {
    if (this.#inputs.length === 0) return;
    const inputs = this.#inputs;
    this.#inputs = [];
    this.#apply(this.#options.replica.step(...inputs));
  }

  /** Runs all effects that are ready. */
  #run(): void {
    this.#guard(() => {
      this.#processInputs();
      this.#release();
      while (this.#ready.length > 0 && !this.#isStopped) {
        const effects = this.#ready;
        this.#ready = [];
        let next = 0;
        for (const effect of effects) {
          next += 1;
          const nextEffect = effects[next];
          if (effect.type !== 'call')
            this.#options.recorder.observe(effect, nextEffect?.type === 'call' ? undefined : nextEffect);
        }
        for (const effect of effects) this.#perform(effect);
        this.#processInputs();
        this.#release();
      }
    });
    this.#isScheduled = false;
    if (this.#waiting.length > 0 && !this.#isStopped && !this.#isSyncing) this.#synced = this.#sync();
  }

  #perform(effect: Task): void {
    if (effect.type === 'action') return;
    if (effect.type === 'call') effect.call();
    else if (effect.type === 'remind') setTimeout(() => this.#onSlowPeerTimer(), slowPeerTimerMs).unref();
    else if (effect.type === 'send' && effect.to === this.#options.id)
      this.#inputs.push({ type: 'message', from: this.#options.id, message: effect.message });
    else this.#options.perform(effect);
  }

  #onSlowPeerTimer(): void {
    this.#inputs.push({ type: 'reminded' });
    this.#schedule();
  }

  /** Syncs for as long as effects are waiting for records to become durable. */
  async #sync(): Promise<void> {
    this.#isSyncing = true;
    try {
      while (this.#waiting.length > 0 && !this.#isStopped) {
        const appended = this.#appended;
        if (appended > this.#durable) {
          this.#options.beforeSync();
          await this.#options.store.sync();
          this.#durable = appended;
        }
        this.#run();
      }
    } catch (error) {
      this.#guard(() => {
        throw error;
      });
    } finally {
      this.#isSyncing = false;
    }
  }

  /** Moves the effects whose records are durable to the ready queue. */
  #release(): void {
    const waiting = this.#waiting;
    const firstBlocked = waiting.findIndex(({ requiredRecords }) => requiredRecords > this.#durable);
    for (const group of waiting.splice(0, firstBlocked < 0 ? waiting.length : firstBlocked)) {
      if (group === this.#fence) this.#fence = undefined;
      for (const effect of group.effects) this.#ready.push(effect);
    }
  }
}
