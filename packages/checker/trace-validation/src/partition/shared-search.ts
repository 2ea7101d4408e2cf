import { interruptible, type StateSpace, type TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { type InvariantOptions, monitoredSpace, safetyEvaluatorOf } from '../invariants.js';
import { LineOrderChecker } from '../line-order.js';
import { exactKind, hasWildcard } from '../pattern/empty-objects.js';
import type { SafetyEvaluator } from '../safety-evaluator.js';
import type { Binder, EventKind } from '../search/bind.js';
import { Frontiers, initialFrontier, noFrontier } from '../search/frontiers.js';
import { defaultStrategyThreshold } from '../search/search.js';
import type { TraceEvent } from '../trace.js';
import { bindHeader } from '../validate.js';

/** Stands for a frontier that the shared search could not compute. */
export const unknownFrontier = -2;

/** What the events that differ only in their line and `seq` have in common. */
interface Shape {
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
  /** Whether the events match, with nothing to warn about. Any other run needs a validation of its own. */
  isClean: boolean;
  /** Whether the kinds of its events determine its verdict. */
  isPlain: boolean;
  /** A shape, a line and a `seq` per event, which takes a tenth of the memory of the event. */
  readonly history: (Shape | number | undefined)[];
  /** Created for the first event with a timestamp or a clock. */
  lineOrder: LineOrderChecker | undefined;
  readonly markRepeat: ReturnType<Binder['markRepeats']>;
}

const entrySize = 3;

/**
 * Matches many totally ordered runs event by event. They share the event kinds and the frontiers, so an event usually
 * costs one table lookup.
 */
export class SharedSearch {
  /** The number of entries in its tables. */
  size = 0;
  readonly #header: TraceHeader;
  readonly #options: InvariantOptions;
  readonly #originalOf: ((state: number) => number) | undefined;
  readonly #binder: Binder;
  readonly #evaluator: SafetyEvaluator;
  readonly #frontiers: Frontiers;
  /** Undefined if there is no invariant or property to evaluate. */
  readonly #safeFrontiers: Frontiers | undefined;
  readonly #startsClean: boolean;
  /** By kind, then by process. */
  readonly #shapes: Map<string | undefined, Shape>[] = [];
  /** By kind: whether it has a `{}`, which may match by accident. */
  readonly #hasWildcard: boolean[] = [];
  /** The transitions that could not be computed, which are too expensive to try for every run. */
  readonly #abandoned = new Set<string>();

  /** @throws InputError if the header does not fit the specification */
  constructor(header: TraceHeader, original: StateSpace, options: InvariantOptions) {
    const space = monitoredSpace(original, options);
    const { binder, matcher, starts } = bindHeader(header, space, options);
    const evaluator = safetyEvaluatorOf(space, options);
    const safeStarts = starts.filter((state) => evaluator.failuresAtStart(state).length === 0);
    this.#originalOf = space.originalOf;
    this.#header = header;
    this.#options = options;
    this.#binder = binder;
    this.#evaluator = evaluator;
    this.#frontiers = new Frontiers(matcher, starts, options);
    this.#safeFrontiers = evaluator.isEmpty
      ? undefined
      : new Frontiers(matcher.restricted(evaluator.restrict(space, () => true)), safeStarts, options);
    this.#startsClean = safeStarts.length === starts.length && ![...header.init.values()].some(hasWildcard);
  }

  /** A message for each part of the events that could not be compared. */
  get warnings(): readonly string[] {
    return this.#binder.warnings;
  }

  /** @throws InputError if the header lists an unknown action as repeatable */
  start(): Run {
    return {
      search: this,
      frontier: initialFrontier,
      safeFrontier: initialFrontier,
      isClean: this.#startsClean,
      isPlain: true,
      history: [],
      lineOrder: undefined,
      markRepeat: this.#binder.markRepeats(this.#header),
    };
  }

  /** The possible states after a run's events; undefined if there are none, or they are unknown. */
  states({ frontier }: Run): readonly number[] | undefined {
    const states = frontier < 0 ? undefined : this.#frontiers.states(frontier);
    return this.#originalOf === undefined ? states : states?.map(this.#originalOf);
  }

  push(run: Run, event: TraceEvent): void {
    const kind = this.#kindOf(run, event);
    const isPlain = kind !== undefined && (event.start ?? event.end ?? event.clock) === undefined;
    run.history.push(isPlain ? this.#shapeOf(kind, event) : { kind: -1, event }, event.place.line, event.seq);
    if (!isPlain) {
      run.isPlain = false;
      (run.lineOrder ??= new LineOrderChecker(this.#header)).add(event);
      if (kind === undefined || run.lineOrder.warnings.length > 0) run.isClean = false;
    }
    if (run.frontier < 0) return;
    if (kind === undefined) run.frontier = unknownFrontier;
    else this.#advance(run, kind);
  }

  #advance(run: Run, kind: number): void {
    const before = run.frontier;
    run.frontier = this.#next(this.#frontiers, before, kind);
    const eventKind = this.#binder.kinds[kind] as EventKind;
    if (run.frontier < 0 || (this.#hasWildcard[kind] ??= exactKind(eventKind) !== eventKind))
      run.isClean = false;
    const safe = this.#safeFrontiers;
    if (safe === undefined || run.frontier < 0 || run.safeFrontier < 0) return;
    run.safeFrontier = this.#next(safe, run.safeFrontier, kind);
    run.isClean &&=
      run.safeFrontier >= 0 &&
      safe.states(run.safeFrontier).length === this.#frontiers.states(run.frontier).length &&
      // A state that is reached safely may also be reached by a violating step from another state.
      !(this.#evaluator.findings.hasStepFailures && this.#frontiers.states(before).length > 1);
  }

  /** Undefined if the event uses a name that the specification lacks. The run's own validation reports that. */
  #kindOf({ markRepeat }: Run, event: TraceEvent): number | undefined {
    try {
      return markRepeat(this.#binder.kind(event), () => event);
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }

  #shapeOf(kind: number, event: TraceEvent): Shape {
    const byProcess = (this.#shapes[kind] ??= new Map<string | undefined, Shape>());
    const known = byProcess.get(event.process);
    if (known !== undefined && known.event.place.file === event.place.file) return known;
    this.size += 1;
    const shape = { kind, event };
    byProcess.set(event.process, shape);
    return shape;
  }

  #next(frontiers: Frontiers, frontier: number, kind: number): number {
    const cached = frontiers.cached(frontier, kind);
    if (cached !== undefined) return cached;
    const name = `${frontiers === this.#frontiers} ${frontier} ${kind}`;
    if (this.#abandoned.has(name)) return unknownFrontier;
    this.size += 1;
    const { expired, patience = defaultStrategyThreshold } = this.#options;
    try {
      const next = interruptible(expired, () => frontiers.compute(frontier, kind, patience));
      if (next !== undefined) return next;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
    this.#abandoned.add(name);
    return unknownFrontier;
  }
}

/** Whether no behaviour matches a run, or none that satisfies the invariants and enforced properties. */
export function isRejected({ frontier, safeFrontier }: Run): boolean {
  return frontier === noFrontier || safeFrontier === noFrontier;
}

/** Rebuilds the events of a run. */
export function eventsOf({ history }: Run): TraceEvent[] {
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
