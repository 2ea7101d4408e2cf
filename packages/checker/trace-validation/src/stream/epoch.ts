import { type Renewal, renewalOf } from '@synod/state-space/core/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { exactKind } from '../pattern/empty-objects.js';
import type { SafetyEvaluator } from '../safety/safety-evaluator.js';
import type { Binder, EventKind } from '../search/bind.js';
import type { Matcher } from '../search/matcher.js';
import type { SearchOptions } from '../search/search.js';
import { Frontiers } from '../search/total/frontiers.js';
import type { TraceEvent } from '../trace.js';
import { exactMatching, type Restriction } from './checkpoint.js';

/** The number of event kinds and states that an epoch memoizes. */
const maxEntries = 10_000;

/** While events repeat, it has room for this many frontiers too, up to this many states. */
const [maxFrontiers, maxFrontierStates] = [1000, 500_000];

/** A finite model has far more transitions than states, and each takes less memory. */
const transitionsPerEntry = 20;

/** Without memoization, nothing in an epoch is worth keeping, but starting one takes as long as a few events. */
const minEntries = 200;

/** Different events share their parameters or their state too. This many of them are told apart by identity. */
const maxSharing = 32;

interface EpochParts {
  readonly space: StateSpace;
  readonly binder: Binder;
  readonly evaluator: SafetyEvaluator;
  /** A matcher with the run's hidden actions. */
  readonly prototype: Matcher;
  /** Whether events are expected to repeat, so that it pays to recognize them. */
  readonly memoizes: boolean;
}

/** Everything that grows while events are matched. A run replaces it as a whole, so no cache can outlive its states. */
export class Epoch {
  readonly space: StateSpace;
  readonly renewal: Renewal;
  readonly binder: Binder;
  readonly evaluator: SafetyEvaluator;
  readonly memoizes: boolean;
  /** Evaluates the invariants and properties on every step that it considers, and excludes none. */
  readonly matcher: Matcher;
  /** The number of events so far. */
  events = 0;
  /** The number of memoized transitions between frontiers. */
  transitions = 0;
  readonly #options: SearchOptions;
  readonly #restricted = new Map<string, Matcher>();
  readonly #frontiers = new Map<Matcher, Frontiers>();
  readonly #exactKinds: EventKind[] = [];
  /** Readers give equal lines the same objects, which are quicker to recognize than equal contents. */
  readonly #byIdentity = new Map<unknown, readonly (readonly [TraceEvent, number])[]>();

  constructor({ space, binder, evaluator, prototype, memoizes }: EpochParts, options: SearchOptions) {
    this.space = space;
    this.renewal = renewalOf(space);
    this.binder = binder;
    this.evaluator = evaluator;
    this.memoizes = memoizes;
    this.matcher = prototype.restricted(
      evaluator.isEmpty ? space : evaluator.restrict(space, () => false),
      binder.kinds,
    );
    this.#options = options;
  }

  /** @param width the number of possible states */
  isOver(width: number): boolean {
    const { binder, renewal } = this;
    const transitions = renewal.size() + this.transitions * (1 + width / transitionsPerEntry);
    const entries = binder.kinds.length + renewal.stateCount() + transitions / transitionsPerEntry;
    const room =
      this.events > 2 * binder.kinds.length ? Math.min(maxFrontiers * width, maxFrontierStates) : 0;
    const limit = this.memoizes ? maxEntries + room : minEntries;
    return renewal.stateCount() > 0 && (renewal.isFull() || entries > limit);
  }

  /** Whether its frontiers have recurred, or at least its events and states. */
  get hasRepeats(): boolean {
    const { binder, renewal, events } = this;
    return (
      events > 3 * this.transitions ||
      (events > 3 * binder.kinds.length && renewal.size() >= 3 * renewal.stateCount())
    );
  }

  frontiersOf(matcher: Matcher): Frontiers {
    return this.#frontiers.getOrInsertComputed(matcher, () => new Frontiers(matcher, [], this.#options));
  }

  restrictedMatcher({ key, excludes }: Restriction): Matcher {
    return this.#restricted.getOrInsertComputed(key, () =>
      this.matcher.restricted(this.evaluator.restrict(this.space, excludes)),
    );
  }

  /** A matcher for the events so far, for which `{}` matches only empty values. */
  exactMatcher(): Matcher {
    for (const kind of this.binder.kinds.slice(this.#exactKinds.length))
      this.#exactKinds.push(exactKind(kind));
    return this.#restricted.getOrInsertComputed(exactMatching, () =>
      this.matcher.restricted(this.space, this.#exactKinds),
    );
  }

  kindOf(event: TraceEvent): number {
    const { binder } = this;
    if (!this.memoizes) return binder.kinds.push(binder.resolve(event)) - 1;
    const identity = event.state.size > 0 ? event.state : (event.parameters ?? event.action);
    const known = this.#byIdentity.get(identity) ?? [];
    for (const entry of known) if (isSamePayload(entry[0], event)) return entry[1];
    if (this.#byIdentity.size > 100 + 2 * binder.kinds.length) this.#byIdentity.clear();
    const kind = binder.kind(event);
    this.#byIdentity.set(identity, [[event, kind], ...known.slice(0, maxSharing)]);
    return kind;
  }
}

function isSamePayload(a: TraceEvent, b: TraceEvent): boolean {
  return (
    a.action === b.action &&
    a.parameters === b.parameters &&
    a.state === b.state &&
    a.derived === b.derived &&
    a.step === b.step
  );
}
