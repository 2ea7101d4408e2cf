import type { Service } from '../../../server/service.js';
import type { TraceRecords } from '../../../server/trace-records.js';
import type {
  TracedSubscription,
  TracedWatch,
  WatchDescription,
  WatchTracer,
} from '../../../server/watch-tracer.js';
import type { SessionStateMachine } from '../../../state/machine.js';
import { toBinaryString } from '../../keys.js';
import type { State } from '../../state.js';
import { stateQuery } from '../../state-machine.js';
import { type Budget, Sample, type WatchRequest } from './sample.js';
import { traceSubscription } from './subscription.js';

/** Samples are examined and recorded between commands, at this interval. */
const intervalMs = 250;

/** The number of places for new watches, and again for those that take turns. Neither kind can crowd out the other. */
const places = 8;

/** After this many intervals, a watch gives up its place if there are more watches than places. */
const intervalsPerTurn = 20;

/** The changes that all samples together examine per interval. If all of them match, this takes about 10 ms. */
const changesPerInterval = 16_384;

/** Every sample but the oldest pays this much for each match, so that a write is not recorded many times under load. */
const matchCost = 16;

type Machine = Pick<SessionStateMachine, 'query' | 'index' | 'failed'>;

interface Watch {
  readonly request: WatchRequest;
  readonly isSynced: () => boolean;
  /** The revision up to which the watch should have been sent all events. */
  sentThrough: number;
  place: Place | undefined;
}

interface Place {
  readonly sample: Sample;
  /** Whether the watch got this place when it was created. */
  isNew: boolean;
  intervals: number;
}

/** Adds a sampler to a store's service, if tracing is on. */
export function sampleWatches(service: Service): Service {
  return { ...service, watchTracer: service.trace && new WatchSampler(service.machine, service.trace) };
}

/** Chooses the watches that are recorded. A watch without a place costs one small object, and no work per change. */
export class WatchSampler implements WatchTracer {
  readonly #machine: Machine;
  readonly #records: Pick<TraceRecords, 'write' | 'beforeClose'>;
  /** The sampled watches, oldest sample first. */
  readonly #sampled = new Map<Watch, Place>();
  /** The other watches, in the order of their turns. */
  readonly #waiting = new Set<Watch>();
  readonly #budget: Budget = { left: changesPerInterval };
  #timer: NodeJS.Timeout | undefined;
  #lastId = 0;

  constructor(machine: Machine, records: Pick<TraceRecords, 'write' | 'beforeClose'>) {
    this.#machine = machine;
    this.#records = records;
    records.beforeClose(() => this.#flush());
  }

  trace({ key, rangeEnd, isSynced, ...rest }: WatchDescription): TracedWatch {
    this.#lastId += 1;
    const request = {
      ...rest,
      id: this.#lastId,
      key: toBinaryString(key),
      rangeEnd: toBinaryString(rangeEnd),
    };
    const watch: Watch = { request, isSynced, sentThrough: request.start - 1, place: undefined };
    if (this.#isStable && this.#count(true) < places) this.#startSample(watch, true);
    else this.#waiting.add(watch);
    this.#timer ??= setInterval(() => this.#tick(), intervalMs).unref();
    return {
      onEvents(revision, count) {
        watch.place?.sample.onSent(revision, count);
        watch.sentThrough = Math.max(watch.sentThrough, revision);
      },
      onProgress(revision) {
        watch.sentThrough = Math.max(watch.sentThrough, revision);
      },
      onEnd: () => this.#end(watch),
    };
  }

  traceSubscription(query: unknown): TracedSubscription | undefined {
    return traceSubscription(this, this.#state.revision, query);
  }

  /** Records what has happened since the last interval. */
  #flush(): void {
    if (!this.#isStable) return;
    this.#budget.left = changesPerInterval;
    for (const [watch, { sample }] of this.#sampled) {
      this.#catchUp(watch);
      if (!this.#record(watch, sample, this.#isOldest(watch))) this.#requeue(watch);
    }
  }

  get #state(): State {
    return this.#machine.query(stateQuery) as State;
  }

  /** False while a snapshot is being restored, and after a command has failed halfway. Watches may then lack events. */
  get #isStable(): boolean {
    return this.#machine.index !== undefined;
  }

  #tick(): void {
    const total = this.#sampled.size + this.#waiting.size;
    if (total === 0) {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
    if (!this.#isStable) return;
    this.#flush();
    for (const [watch, place] of this.#sampled) {
      place.intervals += 1;
      if (place.intervals < intervalsPerTurn) continue;
      if (total > places) this.#requeue(watch);
      else place.isNew = false;
    }
    for (let free = Math.min(places - this.#count(false), this.#waiting.size); free > 0; free -= 1) {
      const watch = this.#waiting.values().next().value as Watch;
      this.#waiting.delete(watch);
      this.#catchUp(watch);
      this.#startSample(watch, false);
    }
  }

  /** A synced watch should have all events, even if it was told nothing. This is what reveals a skipped last event. */
  #catchUp(watch: Watch): void {
    if (watch.isSynced()) watch.sentThrough = Math.max(watch.sentThrough, this.#state.revision);
  }

  #isOldest(watch: Watch): boolean {
    return this.#sampled.keys().next().value === watch;
  }

  #count(isNew: boolean): number {
    let count = 0;
    for (const place of this.#sampled.values()) if (place.isNew === isNew) count += 1;
    return count;
  }

  #startSample(watch: Watch, isNew: boolean): void {
    const state = this.#state;
    const from = watch.sentThrough + 1;
    if (from < state.compacted) return void this.#waiting.add(watch);
    watch.place = { sample: new Sample(watch.request, state, from), isNew, intervals: 0 };
    this.#sampled.set(watch, watch.place);
  }

  /** @returns whether the sample can continue */
  #record(watch: Watch, sample: Sample, isOldest: boolean): boolean {
    const canContinue = sample.match(this.#state, this.#budget, isOldest ? 0 : matchCost);
    for (const fields of sample.takeRecords(watch.sentThrough)) this.#records.write('Watch', fields);
    return canContinue;
  }

  #requeue(watch: Watch): void {
    this.#remove(watch);
    this.#waiting.add(watch);
  }

  #remove(watch: Watch): void {
    watch.place?.sample.release();
    watch.place = undefined;
    this.#sampled.delete(watch);
    this.#waiting.delete(watch);
  }

  #end(watch: Watch): void {
    const sample = watch.place?.sample;
    if (sample === undefined || this.#machine.failed.aborted) return this.#remove(watch);
    const { index } = this.#machine;
    const state = this.#state;
    // A watch that a snapshot has just ended looks synced, but only with the state that was replaced.
    const syncedAt = this.#isStable && state === sample.state && watch.isSynced() ? state.revision : 0;
    const isOldest = this.#isOldest(watch);
    this.#sampled.delete(watch);
    queueMicrotask(() => {
      // If a command was being applied, the watch ended before that command's revision was due.
      const dueRevision = this.#machine.index === index ? syncedAt : syncedAt - 1;
      watch.sentThrough = Math.max(watch.sentThrough, dueRevision);
      if (!this.#machine.failed.aborted) this.#record(watch, sample, isOldest);
      this.#remove(watch);
    });
  }
}
