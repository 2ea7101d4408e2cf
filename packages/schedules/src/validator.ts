import {
  type ExtendedSpace,
  getOrCreate,
  isolatesRuns,
  type Model,
  onDemandOf,
  wasLogged,
} from '@synod/state-space/internal';
import { reportTrace, SharedSearch, type TraceReport } from '@synod/trace-validation/internal';
import { EventTable, type LoggedEvent } from './events.js';

/** The position after some events that conform, with the events that are known to conform next. */
interface Position {
  readonly progress: ReturnType<SharedSearch['start']>;
  readonly next: WeakMap<LoggedEvent, Position>;
}

const enforcement = { strict: true, invariants: true } as const;
const maxSearchSize = 200_000;

/** Validates the runs of one search. They pass through the same states, so most events cost one lookup. */
export class Validator {
  readonly table: EventTable;
  readonly space: ExtendedSpace;
  /** The states that some run is known to have reached. */
  readonly #states = new Set<number>();
  /** The actions that some run has logged. */
  readonly actions: Set<string | undefined> = new Set();
  /** The full report on a conforming run, which says what validation leaves unchecked. */
  sample: TraceReport | undefined;
  readonly #model: Model;
  readonly #positions = new Map<string, Position>();
  #start: Position;

  constructor(model: Model) {
    this.#model = model;
    this.table = new EventTable(model.spec);
    this.space = (onDemandOf(model) ?? model).space;
    this.#start = this.#newSearch();
    if (this.space.initial.length === 1) this.#states.add(this.space.initial[0] as number);
  }

  /** Returns a report unless the events conform. Its line numbers count the events from 1. */
  check(events: readonly LoggedEvent[]): TraceReport | undefined {
    if (events.length === 0) return undefined;
    // The shared search also shares its TLCSet registers.
    if (this.#isClean(events) && this.sample !== undefined && !isolatesRuns(this.#model)) return undefined;
    const numbered = events.map(({ parsed }, index) => ({
      ...parsed,
      place: { file: 'event', line: index + 1 },
    }));
    const trace = { header: this.table.header, events: numbered, warnings: [] };
    const report = reportTrace(trace, this.#model, ['the schedule'], enforcement);
    if (report.verdict !== 'conforms') return report;
    for (const { parsed } of events) this.actions.add(parsed.action);
    this.sample ??= report;
    return undefined;
  }

  get stateCount(): number {
    return this.#states.size;
  }

  /** A step answers to every definition on its call path, so any of them covers it. Next covers only its own parts. */
  coverage(): { states: number; actions: readonly string[]; missedActions: readonly string[] } {
    const paths = (this.space.checks?.events?.paths('no-helpers') ?? []).map(({ calls, event }) => ({
      event: event.action,
      logged: [...calls.slice(0, -1), event]
        .map(({ action }) => action)
        .filter((action) => wasLogged(this.actions, action)),
    }));
    return {
      states: this.stateCount,
      actions: [...new Set(paths.flatMap(({ logged }) => logged))],
      missedActions: [
        ...new Set(paths.filter(({ logged }) => logged.length === 0).map(({ event }) => event)),
      ],
    };
  }

  #newSearch(): Position {
    this.#positions.clear();
    return {
      progress: new SharedSearch(this.table.header, this.space, enforcement).start(),
      next: new WeakMap(),
    };
  }

  #isClean(events: readonly LoggedEvent[]): boolean {
    if (this.#start.progress.search.size > maxSearchSize) this.#start = this.#newSearch();
    let position: Position | undefined = this.#start;
    for (const event of events) {
      position = position.next.get(event) ?? this.#advance(position, event);
      if (position === undefined) return false;
    }
    return true;
  }

  #advance(from: Position, event: LoggedEvent): Position | undefined {
    const progress = { ...from.progress, history: [] };
    const { search } = progress;
    search.push(progress, event.parsed);
    if (!progress.isClean || search.warnings.length > 0) return undefined;
    const states = search.states(progress);
    if (states?.length === 1) this.#states.add(states[0] as number);
    this.actions.add(event.parsed.action);
    const key = `${progress.frontier} ${progress.safeFrontier}`;
    const to = getOrCreate(this.#positions, key, () => ({ progress, next: new WeakMap() }));
    from.next.set(event, to);
    return to;
  }
}
