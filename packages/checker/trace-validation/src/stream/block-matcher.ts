import { type Access, type Footprint, InPlaceState } from '@synod/compiler/internal';
import { memoize, once, renewalOf, type SavedState } from '@synod/state-space/core/internal';
import type { ExtendedSpace, TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { partialOrderOf } from '../order.js';
import { exactChecks, hasWildcard, usesWildcard } from '../pattern/empty-objects.js';
import { ScanTally } from '../report/slow-formula.js';
import { bindHeader } from '../run/validate.js';
import {
  type InvariantOptions,
  monitoredSpace,
  propagateViolations,
  safetyEvaluatorOf,
  violationAt,
} from '../safety/invariants.js';
import type { SafetyEvaluator } from '../safety/safety-evaluator.js';
import { Binder, type EventKind, satisfiesChecks } from '../search/bind.js';
import type { Matcher } from '../search/matcher.js';
import { eventFootprints } from '../search/partial/event-footprints.js';
import { PartialOrderSearch } from '../search/partial/partial-order.js';
import {
  defaultMaxFrontier,
  defaultStrategyThreshold,
  locatedLimit,
  timeoutError,
} from '../search/search.js';
import { BestFirstSearch } from '../search/total/best-first.js';
import { noFrontier } from '../search/total/frontiers.js';
import type { TraceEvent } from '../trace.js';
import {
  anyFailure,
  type Checkpoint,
  exactMatching,
  type MatchFailure,
  type Restriction,
  type Violation,
  violationOf,
} from './checkpoint.js';
import { Epoch } from './epoch.js';
import { greedyOrder } from './greedy-order.js';
import { InPlaceMatcher } from './in-place.js';
import { TakenSteps } from './taken-steps.js';

/** Consecutive events, and the checkpoint before them. */
interface BoundBlock {
  readonly from: Checkpoint;
  readonly events: readonly TraceEvent[];
  readonly kinds: readonly number[];
  readonly lookahead?: readonly number[];
  readonly maxStates?: number | undefined;
}

/** How to choose among hidden steps that are too many to enumerate. */
export interface Guess {
  /** Later events that the chosen state must match too. */
  readonly lookahead: readonly TraceEvent[];
  /** Hidden steps may never end, so a search from a wrong guess must give up early. */
  readonly maxStates: number;
}

/** The states after a block. */
interface Reached {
  readonly states: readonly number[];
  /** False if hidden steps reach too many states to find them all. */
  readonly isExhaustive: boolean;
  readonly hiddenBudget: number;
}

/**
 * Why a block has no checkpoint. `rejected`: no behaviour matches the run. `undecided`: the checkpoint before the block
 * has too little information, so the search must start earlier.
 */
export type BlockFailure = 'rejected' | 'undecided';

/** This many states are likely to include one twice, if a run has few enough states for an epoch. */
const maxSampledStates = 300;
/** A state that recurs after fewer events may only mean that the system was idle. */
const minCycle = 1000;

/** Matches a run block by block, and evaluates its invariants and properties in the same pass. */
export class BlockMatcher {
  /** The checkpoint before the first event. Undefined if no initial state matches. */
  readonly start: Checkpoint | undefined;
  /** The number of transitions that the last block generated. */
  cost = 0;
  /** The event at which the last block failed. */
  rejected: TraceEvent | undefined;
  /** Set once the run is known to be long enough to pay for the in-place engine. */
  isLong = false;
  readonly #inPlace = once(() => InPlaceMatcher.open(this.#header, this.#space, this.#epoch.evaluator));
  readonly #header: TraceHeader;
  readonly #space: ExtendedSpace;
  readonly #options: InvariantOptions;
  readonly #prototype: Matcher;
  readonly #scans = new ScanTally();
  readonly #warnings = new Set<string>();
  #epoch: Epoch;
  #epochs = 0;
  /** The position from which memoizing is tried again, after the events did not repeat. */
  #memoizesFrom = 0;
  #hasReordered = false;
  /** Some states that were reached in place, with their positions. Once one recurs, memoizing gets its turn. */
  readonly #sampled = new Map<string, number>();
  #hasRecurred = false;
  /** By the names in an event. */
  readonly #mayNeedHidden = new Map<string, boolean>();
  /** What has last kept a block from the in-place engine. */
  #obstacle = '';

  /** @throws InputError if the header does not fit the specification */
  constructor(header: TraceHeader, original: ExtendedSpace, options: InvariantOptions) {
    const checks = { invariants: options.invariants };
    const space = monitoredSpace(original, checks);
    const evaluator = safetyEvaluatorOf(space, checks);
    const { binder, matcher, starts } = bindHeader(header, space, options);
    const { save, renew, hasExcluded } = renewalOf(space);
    this.#header = header;
    this.#space = original;
    this.#options = options;
    this.#prototype = matcher;
    this.#epoch = this.#createEpoch(renew(), evaluator, true);
    if (starts.length === 0) return;
    const violations = starts.map((state) => violationAt(evaluator.failuresAtStart(state), () => header));
    const restricted = new Map<string, readonly SavedState[] | MatchFailure>();
    const restrict = (key: string, states: readonly number[]): void =>
      void restricted.set(key, states.length === 0 ? { event: undefined } : states.map(save));
    for (const { key, excludes } of restrictionsOf(evaluator))
      restrict(
        key,
        starts.filter((_, index) => violations[index]?.failures.some(excludes) !== true),
      );
    if ([...header.init.values()].some(hasWildcard)) {
      const exact = exactChecks(binder.observation(header.init, header.place, 'init'));
      restrict(
        exactMatching,
        starts.filter((state) => satisfiesChecks(exact, state)),
      );
    }
    this.start = {
      position: 0,
      states: starts.map(save),
      isExhaustive: header.order === 'total',
      hiddenBudget: options.patience ?? defaultStrategyThreshold,
      hasExcluded: hasExcluded(),
      restricted,
      violations: { inStates: violations, inSteps: violations },
      findings: evaluator.findings,
      firstWildcard: undefined,
      taken: new TakenSteps(),
    };
  }

  /** A message for each part of the events that could not be compared. */
  get warnings(): readonly string[] {
    return [...new Set([...this.#warnings, ...this.#epoch.binder.warnings])];
  }

  /** A warning if a formula has made these events slow. */
  slowFormula(events: number, isAtLimit?: boolean): readonly string[] {
    const cause = this.#obstacle === '' ? '' : ` (not matched in place: ${this.#obstacle})`;
    return this.#scans
      .add(this.#epoch.space)
      .warnings(events, isAtLimit)
      .map((warning) => warning + cause);
  }

  /** What each event, and the checks that it affects, may read and write. Undefined if that is not known. */
  footprints(select: (step: Footprint) => readonly Access[]): ((event: TraceEvent) => Footprint) | undefined {
    const binder = new Binder(this.#space, this.#header);
    const footprintOf = eventFootprints(this.#prototype, this.#epoch.evaluator.names, select);
    return footprintOf && ((event) => footprintOf(binder.resolve(event)));
  }

  /** Checkpoints with equal keys match the same events. Undefined once a check has failed in some behaviour. */
  keyOf({ states, restricted }: Checkpoint): string | undefined {
    return restricted.size > 0 ? undefined : `${this.#epochs} ${states.map(this.#epoch.renewal.load).join()}`;
  }

  /** @throws InputError if an event uses a name that the specification lacks */
  checkNames(events: readonly TraceEvent[]): void {
    for (const event of events) this.#epoch.binder.resolve(event);
  }

  /**
   * Matches events in the given order. Any other checkpoint after `from` becomes invalid.
   *
   * @throws InputError if an event does not fit the specification, or a limit is reached
   */
  advance(from: Checkpoint, events: readonly TraceEvent[], guess?: Guess): Checkpoint | BlockFailure {
    const accepted = this.isLong ? this.#advanceInPlace(from, events) : undefined;
    if (accepted !== undefined) return accepted;
    const taken = new Set<string>();
    const block = {
      from,
      events,
      kinds: events.map(this.#binderAfter(from, taken)),
      lookahead: this.#bindLookahead(guess),
      maxStates: guess?.maxStates,
    };
    const { renewal, matcher } = this.#epoch;
    const before = renewal.size();
    const reached = this.#match(block, from.states, matcher);
    this.cost = renewal.size() - before;
    this.rejected = 'event' in reached ? reached.event : undefined;
    if ('event' in reached) return from.isExhaustive ? 'rejected' : 'undecided';
    return this.#checkpointAfter(block, reached, taken);
  }

  #advanceInPlace(from: Checkpoint, events: readonly TraceEvent[]): Checkpoint | undefined {
    const opened = this.#needsHidden(from, events) ? 'hidden steps' : this.#inPlace();
    const inPlace = typeof opened !== 'string' && from.states.length > 1 ? 'several possible states' : opened;
    if (typeof inPlace === 'string') this.#obstacle = inPlace;
    const [state] = from.states as [SavedState];
    if (typeof inPlace === 'string' || this.#options.expired?.() === true) return undefined;
    if (this.#epoch.memoizes && this.#hasRecurred) return undefined;
    const checks = {
      invariants: this.#epoch.evaluator.names.filter(
        (name) =>
          !from.findings.falseLater.has(name) &&
          !('event' in (from.restricted.get(violationOf(name).key) ?? [])),
      ),
      hasExcluded: from.hasExcluded,
      allowsEmptyObject: from.firstWildcard !== undefined,
    };
    const next = inPlace.advance(state, events, checks, () => this.#renewed(from).space);
    if (next === undefined) return void (this.#obstacle = inPlace.reason);
    if (this.#sampled.size < maxSampledStates)
      this.#hasRecurred ||=
        this.#sampled.getOrInsertComputed((next.state as InPlaceState).key, () => from.position) <
        from.position - minCycle;
    this.cost = 0;
    this.rejected = undefined;
    // A restriction that has not ended has the one possible state, and these events have excluded nothing.
    const restricted = new Map(
      Array.from(from.restricted, ([key, end]) => [key, 'event' in end ? end : [next]]),
    );
    return { ...from, position: from.position + events.length, states: [next], restricted };
  }

  /** Whether an event may need a hidden step. Once a check or a constraint has excluded a step, any may. */
  #needsHidden({ hasExcluded, findings }: Checkpoint, events: readonly TraceEvent[]): boolean {
    const { matcher, binder } = this.#epoch;
    if (!matcher.hides) return false;
    const mayNeed = (event: TraceEvent): boolean => {
      const name = JSON.stringify([
        event.action,
        event.step,
        [...event.state.keys()],
        [...event.derived.keys()],
      ]);
      return this.#mayNeedHidden.getOrInsertComputed(name, () => matcher.mayNeed(binder.resolve(event)));
    };
    return hasExcluded || findings.failedNames.size > 0 || events.some(mayNeed);
  }

  /** For a report on a run that has matched, with nothing to find in its last state. That state may be slow to convert. */
  withoutState(end: Checkpoint): Checkpoint {
    const isClean = end.restricted.size + end.findings.failedNames.size === 0;
    return isClean && end.states[0]?.state instanceof InPlaceState
      ? { ...end, states: this.start?.states.slice(0, 1) ?? [] }
      : end;
  }

  /**
   * Lets the specification and its checks choose up to `count` partially ordered events, without backtracking.
   *
   * @returns the checkpoint after them too, unless that takes a call of `advance`
   */
  choose(
    from: Checkpoint,
    queue: readonly TraceEvent[],
    count: number,
  ): ReturnType<typeof greedyOrder> & { readonly checkpoint?: Checkpoint | BlockFailure } {
    const { order, hidden, repeatable = [] } = this.#header;
    const { patience = defaultStrategyThreshold } = this.#options;
    const kindOf = memoize(this.#binderAfter(from, new Set()));
    const epoch = this.#epoch;
    const frontiers = epoch.frontiersOf(
      epoch.evaluator.isEmpty ? epoch.matcher : epoch.restrictedMatcher(anyFailure),
    );
    let states: readonly number[] = from.states.map(epoch.renewal.load);
    const chosen = greedyOrder(queue, order, count, (event) => {
      epoch.transitions += 1;
      const next = frontiers.after(states, kindOf(event), patience) ?? [];
      if (next.length > 0) states = next;
      return next.length > 0;
    });
    if (hidden.length + repeatable.length + from.findings.failedNames.size > 0) return chosen;
    const block = { from, events: chosen.events, kinds: chosen.events.map(kindOf) };
    const reached = { states, isExhaustive: true, hiddenBudget: from.hiddenBudget };
    return { ...chosen, checkpoint: this.#checkpointAfter(block, reached, []) };
  }

  #checkpointAfter(block: BoundBlock, reached: Reached, taken: Iterable<string>): Checkpoint | BlockFailure {
    const { from, events } = block;
    const { renewal } = this.#epoch;
    const checked = this.#check(block, reached);
    if (checked === undefined) return 'undecided';
    const position = from.position + events.length;
    from.taken.record(from.position, taken);
    return {
      ...checked,
      position,
      states: reached.states.map(renewal.save),
      isExhaustive: from.isExhaustive && reached.isExhaustive,
      hiddenBudget: reached.hiddenBudget,
      hasExcluded: from.hasExcluded || renewal.hasExcluded(),
      findings: from.findings,
      taken: from.taken,
    };
  }

  /** Searches, within a budget, for `count` of some partially ordered events that match, and returns them in that order. */
  reorder(from: Checkpoint, events: readonly TraceEvent[], count: number): readonly TraceEvent[] | undefined {
    const kindOf = memoize(this.#binderAfter(from, new Set()));
    const { renewal, space, matcher } = this.#epoch;
    const order = partialOrderOf(this.#header, events, false, kindOf);
    const kinds = order.logs.map((log) => log.map(kindOf));
    // Checks are worth evaluating in every order only once one has failed.
    const checked =
      from.findings.failedNames.size > 0 ? this.#epoch.restrictedMatcher(anyFailure) : undefined;
    const progress = { events: { matcher: checked ?? matcher.restricted(space), order, kinds } };
    const search = new PartialOrderSearch(
      progress,
      from.states.map(renewal.load),
      this.#options,
      kinds.map(() => 0),
    );
    const lanes = order.logs.map((log) => log.values());
    const found = search.findPrefix(count, this.#hasReordered);
    this.#hasReordered = found !== undefined;
    return found?.walk()?.steps.map(({ process }) => lanes[process]?.next().value as TraceEvent);
  }

  #createEpoch(space: ExtendedSpace, previous: SafetyEvaluator, memoizes: boolean): Epoch {
    this.#epochs += 1;
    const binder = new Binder(this.#space, this.#header);
    return new Epoch(
      { space, binder, evaluator: previous.movedTo(space), prototype: this.#prototype, memoizes },
      this.#options,
    );
  }

  /** The current epoch, or a new one if that is over. */
  #renewed(from: Checkpoint): Epoch {
    const old = this.#epoch;
    if (old.isOver(from.states.length)) {
      this.#scans.add(old.space);
      for (const warning of old.binder.warnings) this.#warnings.add(warning);
      if (old.memoizes && !old.hasRepeats) this.#memoizesFrom = 30 * from.position;
      this.#epoch = this.#createEpoch(
        old.renewal.renew(),
        old.evaluator,
        from.position >= this.#memoizesFrom,
      );
    }
    return this.#epoch;
  }

  /**
   * Starts a block, and returns a function that gives each of its events a kind.
   *
   * @param taken receives the new steps of repeatable actions
   */
  #binderAfter(from: Checkpoint, taken: Set<string>): (event: TraceEvent) => number {
    const epoch = this.#renewed(from);
    const markRepeat = epoch.binder.markRepeats(this.#header, {
      has: (step) => taken.has(step) || from.taken.isBefore(step, from.position),
      add: (step) => taken.add(step),
    });
    return (event) => {
      epoch.events += 1;
      return markRepeat(epoch.kindOf(event), () => event);
    };
  }

  #match(
    { from, events, kinds, lookahead = [], maxStates = Infinity }: BoundBlock,
    starts: readonly SavedState[],
    matcher: Matcher,
  ): Reached | MatchFailure {
    const epoch = this.#epoch;
    const { patience = defaultStrategyThreshold, expired } = this.#options;
    const frontiers = epoch.frontiersOf(matcher);
    let states: readonly number[] = starts.map(epoch.renewal.load);
    let frontier = frontiers.intern(states);
    let index = 0;
    const budget = (): number => from.hiddenBudget + (patience * index) / 20 - frontiers.hiddenStates;
    frontiers.hiddenStates = 0;
    const step = (kind: number): readonly number[] | undefined => {
      const maxHiddenStates = Math.min(budget(), patience);
      if (!epoch.memoizes) return frontiers.after(states, kind, maxHiddenStates);
      const cached = frontiers.cached(frontier, kind);
      if (cached === undefined) epoch.transitions += 1;
      const next = cached ?? frontiers.compute(frontier, kind, maxHiddenStates);
      if (next === undefined) return undefined;
      frontier = next;
      return next === noFrontier ? [] : frontiers.states(next);
    };
    try {
      for (; index < kinds.length; index++) {
        if (index % 16 === 0 && expired?.() === true)
          throw timeoutError(from.position + index, events[index]?.place);
        const next = step(kinds[index] as number);
        if (next === undefined) break;
        if (next.length === 0) return { event: events[index] };
        states = next;
      }
      if (index === kinds.length)
        return { states, isExhaustive: true, hiddenBudget: Math.min(budget(), 50 * patience) };
      const maxFrontier = Math.min(this.#options.maxFrontier ?? defaultMaxFrontier, maxStates);
      const search = new BestFirstSearch(matcher, states, { ...this.#options, maxFrontier });
      for (; index < kinds.length; index++)
        if (!search.push(kinds[index] as number)) return { event: events[index] };
      return {
        states: promisingStates(search, lookahead),
        isExhaustive: false,
        hiddenBudget: -Infinity,
      };
    } catch (error) {
      throw locatedLimit(error, events[index]?.place, from.position + index);
    }
  }

  #bindLookahead(guess: Guess | undefined): readonly number[] {
    const epoch = this.#epoch;
    if (guess === undefined || !epoch.matcher.hides) return [];
    // Any state is a sound choice, so it does no harm to take every repeatable event for a repetition.
    const markRepeat = epoch.binder.markRepeats(this.#header, { has: () => true, add: () => new Set() });
    return guess.lookahead.map((event) => markRepeat(epoch.kindOf(event), () => event));
  }

  /**
   * Follows the behaviours that satisfy each check. That costs nothing until a check has failed somewhere, because they
   * are all behaviours until then.
   */
  #check(
    block: BoundBlock,
    reached: Reached,
  ): Pick<Checkpoint, 'restricted' | 'violations' | 'firstWildcard'> | undefined {
    const { from, events, kinds } = block;
    const epoch = this.#epoch;
    const { binder, evaluator } = epoch;
    const firstWildcard =
      from.firstWildcard ??
      events.find((_, index) => usesWildcard(binder.kinds[kinds[index] as number] as EventKind));
    const restrictions = restrictionsOf(evaluator);
    // Whether a check may be violated depends on every behaviour, not on a sample.
    if (restrictions.length > 0 && !reached.isExhaustive) return undefined;
    const matchers = new Map(
      restrictions.map((restriction) => [restriction.key, epoch.restrictedMatcher(restriction)]),
    );
    if (firstWildcard !== undefined || from.restricted.has(exactMatching))
      matchers.set(exactMatching, epoch.exactMatcher());
    try {
      const restricted = this.#matchRestricted(block, reached, matchers);
      const safe = restricted?.get(anyFailure.key);
      const violations =
        safe === undefined || 'event' in safe
          ? { inStates: [], inSteps: [] }
          : this.#violations(block, reached);
      return restricted && { restricted, violations, firstWildcard };
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }

  #matchRestricted(
    block: BoundBlock,
    all: Reached,
    matchers: ReadonlyMap<string, Matcher>,
  ): Checkpoint['restricted'] | undefined {
    const { from } = block;
    const restricted = new Map(from.restricted);
    for (const [key, matcher] of matchers) {
      const starts = restricted.get(key) ?? from.states;
      if ('event' in starts) continue;
      const reached = this.#match(block, starts, matcher);
      if ('event' in reached ? !from.isExhaustive : all.isExhaustive && !reached.isExhaustive)
        return undefined;
      restricted.set(key, 'event' in reached ? reached : reached.states.map(this.#epoch.renewal.save));
    }
    return restricted;
  }

  #violations({ from, events, kinds }: BoundBlock, { states }: Reached): Checkpoint['violations'] {
    const { matcher, evaluator, renewal } = this.#epoch;
    const order = { kinds, event: (index: number) => events[index] };
    const propagate = (earlier: readonly Violation[], checksSteps: boolean): readonly Violation[] => {
      const starts = new Map(from.states.map((state, index) => [renewal.load(state), earlier[index]]));
      const frontier = propagateViolations(matcher, evaluator, starts, order, checksSteps);
      return states.map((state) => frontier.get(state));
    };
    const inStates = propagate(from.violations.inStates, false);
    return { inStates, inSteps: evaluator.checksSteps ? propagate(from.violations.inSteps, true) : inStates };
  }
}

/** Of the states that a search has reached, or can reach, one that leads furthest through the next events. */
function promisingStates(search: BestFirstSearch, lookahead: readonly number[]): readonly number[] {
  if (lookahead.length === 0) return search.states;
  const { matched } = search;
  for (const kind of lookahead) if (!search.push(kind)) break;
  return search.walk().slice(matched, matched + 1);
}

/** The restrictions that a report on the failures so far may ask about. */
function restrictionsOf({ findings: { failedNames } }: SafetyEvaluator): readonly Restriction[] {
  return failedNames.size === 0 ? [] : [anyFailure, violationOf(), ...Array.from(failedNames, violationOf)];
}
