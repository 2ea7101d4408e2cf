// Decides when the in-place engine takes events, and audits it.
import {
  type EncodedState,
  type InPlaceChecks,
  type InPlaceEngine,
  InPlaceState,
  type JsonEvent,
} from '@synod/compiler/internal';
import { isStressTest, type Pattern, renewalOf, type SavedState } from '@synod/state-space/core/internal';
import type { ExtendedSpace, StateSpace, TraceHeader } from '@synod/state-space/internal';
import { EvaluationError, InputError } from '@synod/tla';
import { LazyParameters, LazyPatterns } from '../pattern/plain-values.js';
import { readPattern } from '../pattern/read.js';
import type { Failure, SafetyEvaluator } from '../safety/safety-evaluator.js';
import { Binder, qualifyOperator } from '../search/bind.js';
import { Matcher } from '../search/matcher.js';
import type { TraceEvent } from '../trace.js';

/** The elements of long collections that an event may visit on average. Beyond that, the ordinary engine may be faster. */
const creditPerEvent = 100;
/** For building indexes and views: so much at first, and so much for each part of a state. */
const initialCredit = 30_000;
const creditPerPart = 20;

/** Converting one part of a state, there and back, takes about as long as this many events on the ordinary engine. */
const eventsPerPart = 0.25;
/** What giving up wastes for each event of the block, in events on the ordinary engine. */
const wasteIfExhausted = 4;
const wasteIfRejected = 0.5;
/** Events in place must outweigh what giving up has wasted this many times. If not, a pause makes up for it. */
const wasteRatio = 10;
const pauseGrowthFactor = 2;

const auditedEvents = 4;
/** The events that pay for an audit: so many in any case, and so many for each part of the state. */
const eventsPerAudit = isStressTest ? 0 : 10_000;
const eventsPerAuditedPart = isStressTest ? 0 : 15;
/** The audits of a small state that are paid for at the start. */
const prepaidAudits = 6;
/** Early in a run, the gap to the next audit is this many times the events so far. */
const auditGapFactor = 4;
/** Derived operators may always cost an audit as much as this many plain ones. */
const derivedCostInAudits = 20;

export class InPlaceMatcher {
  /** The events on the ordinary engine that take as long as converting the last state did. */
  entryCost = 0;
  readonly #engine: InPlaceEngine;
  readonly #binder: Binder;
  readonly #checksIn: (space: StateSpace) => SafetyEvaluator;
  /** The number of events that it was offered. The other positions count the same. */
  #position = 0;
  #resumesAt = 0;
  #pause = 0;
  /** The events that have not paid for an audit yet. */
  #auditCredit = prepaidAudits * eventsPerAudit;
  #nextAudit = 0;

  /** Returns the reason if the run must stay on the ordinary engine, which is empty if the user cannot change it. */
  static open(
    header: TraceHeader,
    space: ExtendedSpace,
    evaluator: SafetyEvaluator,
  ): InPlaceMatcher | string {
    const { format, repeatable = [], place } = header;
    if (format !== 'synod' || space.interpret) return '';
    if (repeatable.length > 0) return 'repeatable actions';
    if (evaluator.monitored !== undefined) return `the property ${evaluator.monitored} is not []P or [][A]_v`;
    const binder = new Binder(space, header);
    const operator = (logged: string): string | undefined => {
      const name = qualifyOperator(logged, space.operators ?? []);
      return name !== undefined && space.operator(name) ? name : undefined;
    };
    const names = { operator, action: (logged: string) => binder.action(logged, 'action', place).action };
    const engine = renewalOf(space).inPlace?.(names, (json) => readPattern(json, '', place));
    return engine === undefined ? '' : new InPlaceMatcher(engine, binder, evaluator);
  }

  private constructor(engine: InPlaceEngine, binder: Binder, evaluator: SafetyEvaluator) {
    this.#checksIn = evaluator.detached();
    this.#engine = engine;
    this.#binder = binder;
    engine.credit = initialCredit;
  }

  /** Why it last gave up. Empty if it never has. */
  get reason(): string {
    return this.#engine.reason;
  }

  /**
   * The only state after some events, in which the invariants have held. Undefined if the ordinary engine must take them.
   *
   * @param auditor returns a space whose states will be freed
   * @throws Error if the ordinary engine disagrees
   */
  advance(
    from: SavedState,
    events: readonly TraceEvent[],
    checks: InPlaceChecks,
    auditor: () => StateSpace,
  ): SavedState | undefined {
    const engine = this.#engine;
    const isInPlace = from.state instanceof InPlaceState;
    const isPaused = !isInPlace && this.#position < this.#resumesAt;
    this.#position += events.length;
    if (isPaused) return undefined;
    engine.credit += creditPerEvent * events.length;
    const start = isInPlace ? from.state : this.#enter(from);
    if (start === undefined) return this.#pauseAfter(events.length, undefined);
    const audited = this.#isAuditDue(start, events.length) ? events.slice(0, auditedEvents) : [];
    const afterAudited = audited.length === 0 ? start : engine.run(start, audited.map(jsonEventOf), checks);
    if (afterAudited === undefined) return this.#pauseAfter(events.length, start);
    if (audited.length > 0) this.#audit(auditor(), from, audited, afterAudited, checks);
    const state = engine.run(afterAudited, events.slice(audited.length).map(jsonEventOf), checks);
    return state === undefined ? this.#pauseAfter(events.length, start) : { state };
  }

  /** @param start undefined if the state could not be converted */
  #pauseAfter(events: number, start: InPlaceState | undefined): undefined {
    const isExhausted = this.#engine.credit < 0;
    const wastePerEvent = isExhausted ? wasteIfExhausted : wasteIfRejected;
    const conversionCost = eventsPerPart * (start?.parts ?? this.#position);
    const waste = events * wastePerEvent + conversionCost;
    const hasPaid = !isExhausted && this.#position - this.#resumesAt > wasteRatio * waste;
    this.#pause = hasPaid || isStressTest ? 0 : Math.max(wasteRatio * waste, pauseGrowthFactor * this.#pause);
    this.#resumesAt = this.#position + this.#pause;
    if (isExhausted) this.#engine.credit = this.#pause;
  }

  #enter({ state }: SavedState): InPlaceState | undefined {
    const start = this.#engine.decode(state as EncodedState);
    const parts = start?.parts ?? 0;
    this.#engine.credit += creditPerPart * parts;
    this.entryCost = eventsPerPart * parts;
    return start;
  }

  /** The first events are audited at any cost. */
  #isAuditDue(state: InPlaceState, events: number): boolean {
    this.#auditCredit += events;
    if (this.#position < this.#nextAudit) return false;
    const price = eventsPerAudit + eventsPerAuditedPart * (state.parts + this.#engine.peakCost);
    const isDue = this.#nextAudit === 0 || price <= this.#auditCredit;
    if (isDue) this.#auditCredit -= price;
    this.#nextAudit = this.#position + Math.min(auditGapFactor * this.#position, eventsPerAudit);
    return isDue;
  }

  /** Earlier events may have been accepted wrongly too, so a disagreement leaves the run without a verdict. */
  #audit(
    space: StateSpace,
    from: SavedState,
    events: readonly TraceEvent[],
    to: InPlaceState,
    checks: InPlaceChecks,
  ): void {
    const { load } = renewalOf(space);
    const evaluator = this.#checksIn(space);
    const isChecked = ({ name }: Failure): boolean => checks.invariants.includes(name);
    // A derived operator can take long to evaluate afresh. Without it, an event may have several successors.
    const skipsDerived =
      !isStressTest &&
      eventsPerAuditedPart * this.#engine.peakCost >
        Math.max(this.#position, derivedCostInAudits * eventsPerAudit);
    let cause: unknown;
    try {
      const matcher = new Matcher(
        space,
        events.map((event) => this.#binder.resolve(skipsDerived ? { ...event, derived: new Map() } : event)),
        [],
      );
      let state = load(from);
      let agrees = true;
      for (let kind = 0; agrees && kind < events.length; kind++) {
        const successors = [...matcher.directly(kind, state)];
        if (skipsDerived && successors.length > 1) return;
        const next = successors[0] as number;
        agrees = successors.length === 1 && !evaluator.failuresOn(state, next).some(isChecked);
        state = next;
      }
      if (agrees && state === load({ state: to })) return;
    } catch (error) {
      if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
      cause = error;
    }
    const { file, line } = events[0]?.place ?? {};
    throw new Error(`${file}:${line}: the in-place engine and the ordinary one disagree`, { cause });
  }
}

/** JSON that is no TLA+ value becomes `null`, at which the engine gives up. */
const jsonOf = ({ type, json }: Pattern): Pattern['json'] => (type === 'resembles' ? null : json);

function fieldsOf(patterns: TraceEvent['state']): JsonEvent['state'] {
  if (patterns instanceof LazyPatterns) return patterns.json;
  if (patterns.size === 0) return undefined;
  const fields: Record<string, Pattern['json']> = {};
  // Assigning to `__proto__` would lose the field. The engine gives up at an empty name.
  patterns.forEach((pattern, name) => void (fields[name === '__proto__' ? '' : name] = jsonOf(pattern)));
  return fields;
}

function jsonEventOf({ action, parameters, step, state, derived }: TraceEvent): JsonEvent {
  const values = parameters instanceof LazyParameters ? parameters.patterns : parameters?.values;
  return {
    action,
    isStep: step !== false,
    parameters: Array.isArray(values)
      ? values.map(jsonOf)
      : values && fieldsOf(values as TraceEvent['state']),
    state: fieldsOf(state),
    derived: fieldsOf(derived),
  };
}
