import { isStressTest } from '@synod/state-space/core/internal';
import { createSequenceChecker } from '../read/sequence-numbers.js';
import type { EventArchive } from '../stream/history.js';
import type { RunValidator } from '../stream/run-validator.js';
import { maxKeptEvents } from '../stream/sizes.js';
import type { TraceEvent } from '../trace.js';
import { EarlierEvents } from './earlier-events.js';
import type { OpenInstance } from './open-instance.js';
import { drainEvents, eventsOf, type Run } from './shared-search.js';

/** The length at which an archive takes about as much memory as a validator. */
const maxArchivedEvents = isStressTest ? 8 : 1_000_000;

/** Fewer events are not worth an archive. */
const minArchivedEvents = isStressTest ? 2 : 16;

/**
 * Decides where the events of the open instances are kept: in the shared search while they repeat, then in an archive,
 * and at last with a validator, which drops them.
 */
export class Histories {
  readonly #createArchive: (() => EventArchive) | undefined;
  readonly #createValidator: () => RunValidator | undefined;
  /** The number of open instances that have a validator. */
  #validators = 0;

  /**
   * @param createArchive undefined if the events must stay where they are
   * @param createValidator returns undefined if an instance must be validated as a whole
   */
  constructor(
    createArchive: (() => EventArchive) | undefined,
    createValidator: () => RunValidator | undefined,
  ) {
    this.#createArchive = createArchive;
    this.#createValidator = createValidator;
  }

  /** Takes an instance's events out of the shared search, unless they are few. */
  compact(instance: OpenInstance): void {
    if (instance.length - (instance.earlier?.length ?? 0) >= minArchivedEvents) this.#drain(instance);
  }

  /**
   * Call it at intervals as an instance grows.
   *
   * @param isCleared whether it is likely to need no validation of its own
   */
  limit(instance: OpenInstance, isCleared: boolean): void {
    // A validator is large, so only one instance at a time gets a head start.
    const maxLength = isCleared || this.#validators > 0 ? maxArchivedEvents : maxKeptEvents;
    if (instance.length > maxLength) this.#handOver(instance);
    if (instance.earlier?.validator !== undefined || !(instance.run as Run).isPlain) this.#drain(instance);
  }

  /** Returns the events to validate. Those of a long instance go to its validator instead. */
  prepare(instance: OpenInstance): readonly TraceEvent[] {
    const { run } = instance;
    if (Array.isArray(run)) return run;
    if (instance.length > maxKeptEvents) this.#handOver(instance);
    if (instance.earlier?.validator !== undefined) this.#drain(instance);
    return [...(instance.earlier?.read() ?? []), ...eventsOf(run)];
  }

  release(instance: OpenInstance): void {
    if (instance.earlier?.validator !== undefined) this.#validators -= 1;
    instance.earlier = undefined;
  }

  #handOver(instance: OpenInstance): void {
    if (this.#createArchive === undefined || instance.earlier?.validator !== undefined) return;
    const validator = this.#createValidator();
    if (validator === undefined) return;
    this.#validators += 1;
    (instance.earlier ??= new EarlierEvents(this.#createArchive)).handOver(validator);
  }

  #drain(instance: OpenInstance): void {
    if (this.#createArchive === undefined) return;
    const earlier = (instance.earlier ??= new EarlierEvents(this.#createArchive));
    // These events have no `seq`, but they decide which one a later event may have.
    const sequence = instance.sequence === undefined ? createSequenceChecker('total') : undefined;
    instance.sequence ??= sequence;
    for (const events of drainEvents(instance.run as Run)) {
      for (const event of events) sequence?.add(event);
      earlier.add(events);
    }
  }
}
