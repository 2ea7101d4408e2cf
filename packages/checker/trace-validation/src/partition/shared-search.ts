import {
  isStressTest,
  once,
  type Renewal,
  renewalOf,
  type SavedState,
} from '@synod/state-space/core/internal';
import { interruptible, type StateSpace, type TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { LineOrderChecker } from '../line-order.js';
import { hasWildcard, usesWildcard } from '../pattern/empty-objects.js';
import { ScanTally } from '../report/slow-formula.js';
import { bindHeader } from '../run/validate.js';
import { type InvariantOptions, monitoredSpace, safetyEvaluatorOf } from '../safety/invariants.js';
import type { MonitoredSpace } from '../safety/monitored-space.js';
import type { SafetyEvaluator } from '../safety/safety-evaluator.js';
import { Binder, type EventKind } from '../search/bind.js';
import type { Matcher } from '../search/matcher.js';
import { defaultStrategyThreshold } from '../search/search.js';
import { Frontiers, initialFrontier, noFrontier } from '../search/total/frontiers.js';
import { InPlaceMatcher } from '../stream/in-place.js';
import { maxKeptEvents } from '../stream/sizes.js';
import type { TraceEvent } from '../trace.js';

/** Stands for a frontier that the shared search could not compute. */
export const unknownFrontier = -2;

/** What the events that differ only in their line and `seq` have in common. */
interface Shape {
  /** Unlike an index of the binder, it is not reused after a renewal. */
  readonly kind: number;
  readonly event: TraceEvent;
}

/** The progress of one instance in a `SharedSearch`. */
export interface Run {
  readonly search: SharedSearch;
  /** The states that the events allow. */
  frontier: number;
  /** The same, without the behaviours that violate an invariant or an enforced property. */
  safeFrontier: number;
  /** Its only state, while it is matched in place. Both frontiers are then those of an earlier event. */
  inPlace: SavedState | undefined;
  /** How many of its last events have led where no run had been. */
  novelEvents: number;
  /** Whether the events match, with nothing to warn about. Any other run needs a validation of its own. */
  isClean: boolean;
  /** Whether the kinds of its events determine its verdict. */
  isPlain: boolean;
  /** A shape, a line and a `seq` per event, which takes a tenth of the memory of the event. */
  readonly history: (Shape | number | undefined)[];
  /** Created for the first event with a timestamp or a clock. */
  lineOrder: LineOrderChecker | undefined;
  /** The keys of its steps of repeatable actions, if there are such actions. */
  readonly taken: Set<string> | undefined;
  markRepeat: ReturnType<Binder['markRepeats']>;
}

/** Everything that grows while events are matched. */
interface Tables {
  readonly space: MonitoredSpace;
  readonly renewal: Renewal;
  readonly binder: Binder;
  readonly evaluator: SafetyEvaluator;
  readonly frontiers: Frontiers;
  /** Undefined if there is no invariant or property to evaluate. */
  readonly safeFrontiers: Frontiers | undefined;
  /** By kind, then by process. */
  readonly shapes: Map<string | undefined, Shape>[];
  /** By kind: whether it has a `{}`, which may match by accident. */
  readonly hasWildcard: boolean[];
  /** The transitions that could not be computed, which are too expensive to try for every run. */
  readonly abandoned: Set<string>;
}

const entrySize = 3;

/** A run that has shared nothing with the others for this many events is matched in place. */
const minNovelEvents = isStressTest ? 1 : 16;

/** The number of entries that the tables may have beyond one for each thing that a renewal must move. */
const maxEntries = isStressTest ? 4 : 40_000;

/**
 * Matches many totally ordered runs event by event. They share the event kinds and the frontiers, so an event usually
 * costs one table lookup.
 */
export class SharedSearch {
  /** The number of entries in its tables. */
  size = 0;
  readonly #header: TraceHeader;
  readonly #options: InvariantOptions;
  readonly #original: StateSpace;
  readonly #prototype: Matcher;
  readonly #startsClean: boolean;
  readonly #inPlace = once(() => InPlaceMatcher.open(this.#header, this.#original, this.#tables.evaluator));
  #tables: Tables;
  #events = 0;
  /** The number of kinds before the last renewal. */
  #earlierKinds = 0;
  /** The number of runs and states that the last renewal moved. */
  #moved = 0;
  /** The number of transitions that were computed in the last batch. */
  #misses = 0;
  /** Whether the deadline interrupts the current batch as a whole. */
  #isGuarded = false;

  /** @throws InputError if the header does not fit the specification */
  constructor(header: TraceHeader, original: StateSpace, options: InvariantOptions) {
    const space = monitoredSpace(original, options);
    const { matcher, starts } = bindHeader(header, space, options);
    const evaluator = safetyEvaluatorOf(space, options);
    const safeStarts = starts.filter((state) => evaluator.failuresAtStart(state).length === 0);
    this.#original = original;
    this.#header = header;
    this.#options = options;
    this.#prototype = matcher;
    this.#tables = this.#createTables(
      { space, binder: new Binder(original, header), evaluator },
      starts,
      safeStarts,
    );
    this.#startsClean = safeStarts.length === starts.length && ![...header.init.values()].some(hasWildcard);
  }

  /** A message for each part of the events that could not be compared since the last renewal. */
  get warnings(): readonly string[] {
    return this.#tables.binder.warnings;
  }

  get scans(): ScanTally {
    return new ScanTally().add(this.#original);
  }

  /** Whether it has gathered enough garbage to pay for a renewal. */
  get isFull(): boolean {
    const { renewal, binder } = this.#tables;
    // Events with timestamps have no shapes, and hidden steps generate many transitions per entry.
    const size = Math.max(this.size, binder.kinds.length, renewal.size() / 10);
    return size > maxEntries + this.#moved || (size > 4 + this.#moved / 10 && renewal.isFull());
  }

  /** @throws InputError if the header lists an unknown action as repeatable */
  start(): Run {
    const taken = (this.#header.repeatable?.length ?? 0) > 0 ? new Set<string>() : undefined;
    return {
      search: this,
      frontier: initialFrontier,
      safeFrontier: initialFrontier,
      inPlace: undefined,
      novelEvents: 0,
      isClean: this.#startsClean,
      isPlain: true,
      history: [],
      lineOrder: undefined,
      taken,
      markRepeat: this.#tables.binder.markRepeats(this.#header, taken),
    };
  }

  /** The possible states after a run's events; undefined if there are none, or they are unknown. */
  states({ frontier }: Pick<Run, 'frontier'>): readonly number[] | undefined {
    const { frontiers, space } = this.#tables;
    const states = frontier < 0 ? undefined : frontiers.states(frontier);
    return space.originalOf === undefined ? states : states?.map(space.originalOf);
  }

  save(frontier: number): readonly SavedState[] {
    const { frontiers, renewal } = this.#tables;
    return frontiers.states(frontier).map(renewal.save);
  }

  /**
   * Continues in a new space, with empty tables. Only the given runs remain valid.
   *
   * @returns a function that translates any other frontier
   */
  renew(runs: readonly Run[]): (frontier: number) => number {
    const old = this.#tables;
    const space = old.renewal.renew();
    const { load } = renewalOf(space);
    this.#moved = runs.length;
    const copy = (from: Frontiers | undefined, frontier: number): readonly number[] => {
      const states = from?.states(frontier) ?? [];
      this.#moved += states.length;
      return states.map((state) => load(old.renewal.save(state)));
    };
    const mover = (
      from: Frontiers | undefined,
      to: Frontiers | undefined,
    ): ((frontier: number) => number) => {
      const ids = new Map<number, number>();
      return (id) =>
        id < 0 || to === undefined ? id : ids.getOrInsertComputed(id, () => to.intern(copy(from, id)));
    };
    const binder = new Binder(this.#original, this.#header);
    this.#tables = this.#createTables(
      { space, binder, evaluator: old.evaluator.movedTo(space) },
      copy(old.frontiers, initialFrontier),
      copy(old.safeFrontiers, initialFrontier),
    );
    this.#earlierKinds += old.binder.kinds.length;
    this.size = 0;
    const move = mover(old.frontiers, this.#tables.frontiers);
    const moveSafe = mover(old.safeFrontiers, this.#tables.safeFrontiers);
    for (const run of runs) {
      run.frontier = move(run.frontier);
      run.safeFrontier = moveSafe(run.safeFrontier);
      run.markRepeat = binder.markRepeats(this.#header, run.taken);
    }
    return move;
  }

  /**
   * Runs work that pushes many events. Arming the deadline costs as much as matching dozens of them, so it is armed once
   * for the batch if the events keep leading to new states, and otherwise only for those that do.
   *
   * @throws InputError `limit` if the work was interrupted
   */
  inBatch(work: () => void): void {
    this.#isGuarded = this.#misses > 1;
    this.#misses = 0;
    try {
      interruptible(this.#isGuarded ? this.#options.expired : undefined, work);
    } finally {
      this.#isGuarded = false;
    }
  }

  push(run: Run, event: TraceEvent): void {
    const isInPlace = ++this.#events > maxKeptEvents && this.#advanceInPlace(run, event);
    const kind = isInPlace ? undefined : this.#kindOf(run, event);
    const isPlain = kind !== undefined && (event.start ?? event.end ?? event.clock) === undefined;
    run.history.push(isPlain ? this.#shapeOf(kind, event) : { kind: -1, event }, event.place.line, event.seq);
    if (!isPlain) {
      run.isPlain = false;
      (run.lineOrder ??= new LineOrderChecker(this.#header)).add(event);
      if ((kind === undefined && !isInPlace) || run.lineOrder.warnings.length > 0) run.isClean = false;
    }
    if (isInPlace || this.frontierOf(run) < 0) return;
    const misses = this.#misses;
    if (kind === undefined) run.frontier = unknownFrontier;
    else this.#advance(run, kind);
    run.novelEvents = this.#misses > misses ? run.novelEvents + 1 : 0;
  }

  /** The frontier after all events of a run, which is no longer matched in place. */
  frontierOf(run: Run): number {
    if (run.inPlace === undefined) return run.frontier;
    const { renewal, frontiers, safeFrontiers } = this.#tables;
    const states = [renewal.load(run.inPlace)];
    run.inPlace = undefined;
    run.novelEvents = 0;
    run.safeFrontier = safeFrontiers?.intern(states) ?? run.safeFrontier;
    return (run.frontier = frontiers.intern(states));
  }

  #advanceInPlace(run: Run, event: TraceEvent): boolean {
    const matcher = run.isClean && run.novelEvents >= minNovelEvents ? this.#inPlace() : '';
    if (typeof matcher === 'string') return false;
    const mayEnter = (): boolean => run.novelEvents >= matcher.entryCost && this.states(run)?.length === 1;
    const from = run.inPlace ?? (mayEnter() ? this.save(run.frontier)[0] : undefined);
    if (from === undefined) return false;
    const { evaluator, space } = this.#tables;
    const checks = { invariants: evaluator.names, hasExcluded: true, allowsEmptyObject: false };
    // The run must not pass if its step is interrupted.
    run.isClean = false;
    const next = interruptible(this.#isGuarded ? undefined : this.#options.expired, () =>
      matcher.advance(from, [event], checks, () => space),
    );
    run.isClean = true;
    if (next === undefined) return false;
    run.inPlace = next;
    this.size += 1;
    this.#misses += 1;
    return true;
  }

  #createTables(
    parts: Pick<Tables, 'space' | 'binder' | 'evaluator'>,
    starts: readonly number[],
    safeStarts: readonly number[],
  ): Tables {
    const { space, binder, evaluator } = parts;
    const frontiersIn = (allowed: StateSpace, initial: readonly number[]): Frontiers =>
      new Frontiers(this.#prototype.restricted(allowed, binder.kinds), initial, this.#options);
    const safeSpace = evaluator.isEmpty ? undefined : evaluator.restrict(space, () => true);
    return {
      ...parts,
      renewal: renewalOf(space),
      frontiers: frontiersIn(space, starts),
      safeFrontiers: safeSpace && frontiersIn(safeSpace, safeStarts),
      shapes: [],
      hasWildcard: [],
      abandoned: new Set(),
    };
  }

  #advance(run: Run, kind: number): void {
    const { frontiers, safeFrontiers: safe, binder, evaluator } = this.#tables;
    const { frontier: before, isClean: wasClean } = run;
    // The run must not pass if its step is interrupted.
    run.isClean = false;
    run.frontier = this.#next(frontiers, before, kind);
    if (run.frontier < 0 || run.safeFrontier < 0) return;
    if (safe !== undefined) {
      run.safeFrontier = this.#next(safe, run.safeFrontier, kind);
      if (run.safeFrontier < 0) return;
      if (safe.states(run.safeFrontier).length !== frontiers.states(run.frontier).length) return;
      // A state that is reached safely may also be reached by a violating step from another state.
      if (evaluator.findings.hasStepFailures && frontiers.states(before).length > 1) return;
    }
    const eventKind = binder.kinds[kind] as EventKind;
    run.isClean = wasClean && !(this.#tables.hasWildcard[kind] ??= usesWildcard(eventKind));
  }

  /** Undefined if the event uses a name that the specification lacks. The run's own validation reports that. */
  #kindOf({ markRepeat }: Run, event: TraceEvent): number | undefined {
    try {
      return markRepeat(this.#tables.binder.kind(event), () => event);
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }

  #shapeOf(kind: number, event: TraceEvent): Shape {
    const byProcess = (this.#tables.shapes[kind] ??= new Map<string | undefined, Shape>());
    const known = byProcess.get(event.process);
    if (known !== undefined && known.event.place.file === event.place.file) return known;
    this.size += 1;
    const shape = { kind: this.#earlierKinds + kind, event };
    byProcess.set(event.process, shape);
    return shape;
  }

  #next(frontiers: Frontiers, frontier: number, kind: number): number {
    const cached = frontiers.cached(frontier, kind);
    if (cached !== undefined) return cached;
    const name = `${frontiers === this.#tables.frontiers} ${frontier} ${kind}`;
    if (this.#tables.abandoned.has(name)) return unknownFrontier;
    this.size += 1;
    this.#misses += 1;
    const { expired, patience = defaultStrategyThreshold } = this.#options;
    try {
      const next = interruptible(this.#isGuarded ? undefined : expired, () =>
        frontiers.compute(frontier, kind, patience),
      );
      if (next !== undefined) return next;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
    this.#tables.abandoned.add(name);
    return unknownFrontier;
  }
}

/** Whether no behaviour matches a run, or none that satisfies the invariants and enforced properties. */
export function isRejected({ frontier, safeFrontier }: Run): boolean {
  return frontier === noFrontier || safeFrontier === noFrontier;
}

/** Removes the events from a run's history, and rebuilds them a few at a time. */
export function* drainEvents(run: Run): Generator<readonly TraceEvent[]> {
  const all = run.history.splice(0);
  const step = 1000 * entrySize;
  for (let from = 0; from < all.length; from += step)
    yield eventsOf({ history: all.slice(from, from + step) });
}

/** Rebuilds the events in a run's history. */
export function eventsOf({ history }: Pick<Run, 'history'>): TraceEvent[] {
  return Array.from({ length: history.length / entrySize }, (_, index) => {
    const { event } = history[index * entrySize] as Shape;
    const line = history[index * entrySize + 1] as number | undefined;
    const seq = history[index * entrySize + 2] as number | undefined;
    return { ...event, seq, place: { ...event.place, line } };
  });
}

/** The longest run that has a signature. Longer ones rarely repeat. */
const maxSignedEvents = 200;

/** A text that is equal for the runs of one search that have the same verdict. Undefined if there is none. */
export function signatureOf({ history, isPlain }: Run): string | undefined {
  if (!isPlain || history.length > maxSignedEvents * entrySize) return undefined;
  let text = '';
  for (let index = 0; index < history.length; index += entrySize)
    text += `${(history[index] as Shape).kind} `;
  return text;
}
