import type { Checklist, Unchecked } from '@synod/checklist/internal';
import {
  type ExtendedSpace,
  isolatesRuns,
  listDroppedGuards,
  type Model,
  modelChecklist,
  type NativeEvent,
  onDemandOf,
  wasLogged,
} from '@synod/state-space/internal';
import {
  loggedEvents,
  reportInMemory,
  SharedSearch,
  type TraceReport,
  validatePolicy,
} from '@synod/trace-validation/internal';
import { EventTable, type LoggedEvent, traceOf } from '../events.js';
import { type Coverage, mergeUnchecked, type Validator } from '../validator.js';

/** The position after some events that conform, with the events that are known to conform next. */
interface Position {
  readonly progress: ReturnType<SharedSearch['start']>;
  readonly next: WeakMap<LoggedEvent, Position>;
}

const maxSearchSize = 200_000;

/** Validates runs against a module and its cfg file. They pass through the same states, so most events cost one lookup. */
export class ModelValidator implements Validator {
  readonly name: string;
  readonly idle: LoggedEvent | undefined;
  readonly needsEvents = true;
  readonly table: EventTable;
  readonly #logsIdle: boolean;
  readonly #space: ExtendedSpace;
  /** The states that some run is known to have reached. */
  readonly #states = new Set<number>();
  /** The actions that some run has logged. */
  readonly #actions = new Set<string | undefined>();
  /** What the full reports on conforming runs leave unchecked. */
  #unchecked: readonly Unchecked[] | undefined;
  /** Whether a run that the shared search accepts needs no full report. */
  #isSharedEnough = false;
  readonly #model: Model;
  readonly #positions = new Map<string, Position>();
  #start: Position;

  constructor(model: Model, logsIdle: boolean) {
    this.name = model.name;
    this.#logsIdle = logsIdle;
    this.#model = model;
    this.table = new EventTable({ spec: model.spec });
    this.#space = (onDemandOf(model) ?? model).space;
    const hasIdle = logsIdle && this.#space.actions.get('Idle')?.arity === 0;
    this.idle = hasIdle ? (this.table.intern('Idle') as LoggedEvent) : undefined;
    this.#start = this.#newSearch();
    if (this.#space.initial.length === 1) this.#states.add(this.#space.initial[0] as number);
  }

  check(events: readonly LoggedEvent[]): TraceReport | undefined {
    if (events.length === 0) return undefined;
    if (this.#isClean(events) && this.#isSharedEnough) return undefined;
    const trace = traceOf(this.table.header, events);
    const report = reportInMemory(trace, { model: this.#model, files: ['the schedule'], options: {} });
    if (report.verdict !== 'conforms') return report;
    for (const { parsed } of events) this.#actions.add(parsed.action);
    this.#unchecked = mergeUnchecked(this.#unchecked, report.unchecked ?? []);
    // The shared search also shares its TLCSet registers, and evaluates a state predicate only at the start.
    this.#isSharedEnough = !isolatesRuns(this.#model) && !hasStatePredicate(this.#space);
    return undefined;
  }

  get stateCount(): number {
    return this.#states.size;
  }

  checklist(): Checklist {
    return modelChecklist({ space: this.#space }, validatePolicy);
  }

  conclude(checklist: Checklist): void {
    // Most runs get no full report, so these two are judged by the actions of all.
    checklist.addUnchecked(
      (this.#unchecked ?? []).filter(({ waiver }) => waiver !== 'dropped-parameter' && waiver !== 'no-steps'),
    );
    for (const check of checklist.pending('invariant', 'property'))
      checklist.pass(check, { unit: 'states', count: Math.max(1, this.stateCount) });
    const idle = { kind: 'action', name: 'Idle' } as const;
    if (!this.#logsIdle && this.coverage().missedActions.includes('Idle')) checklist.remark(idle, 'option');
    if (this.#logsIdle && this.idle === undefined && definesIdle(this.#space))
      checklist.remark(idle, 'unused-action');
    listDroppedGuards(checklist, this.#space, 'any', this.#actions);
  }

  nativeEvents(events: readonly LoggedEvent[]): readonly NativeEvent[] {
    return loggedEvents(
      events.map(({ parsed }) => parsed),
      this.#space,
    );
  }

  traceText(events: readonly LoggedEvent[]): string {
    return this.table.text(events);
  }

  /** A step answers to every definition on its call path, so any of them covers it. Next covers only its own parts. */
  coverage(): Coverage {
    const paths = (this.#space.checks?.events?.paths('no-helpers') ?? []).map(({ calls, event }) => ({
      event: event.action,
      logged: [...calls.slice(0, -1), event]
        .map(({ action }) => action)
        .filter((action) => wasLogged(this.#actions, action)),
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
      progress: new SharedSearch(this.table.header, this.#space, {}).start(),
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
    this.#actions.add(event.parsed.action);
    const key = `${progress.frontier} ${progress.safeFrontier}`;
    const to = this.#positions.getOrInsertComputed(key, () => ({
      progress,
      next: new WeakMap<LoggedEvent, Position>(),
    }));
    from.next.set(event, to);
    return to;
  }
}

function hasStatePredicate({ checks, properties }: ExtendedSpace): boolean {
  if ((checks?.config?.properties ?? []).length === 0) return false;
  return properties?.().some(({ remainder }) => remainder?.waiver === 'initial-states-only') === true;
}

/** Whether some module defines `Idle`, even if Next does not use it. */
function definesIdle({ checks }: ExtendedSpace): boolean {
  return [...(checks?.modules.values() ?? [])].some(({ units }) =>
    units.some((unit) => unit.type === 'definition' && unit.name === 'Idle'),
  );
}
