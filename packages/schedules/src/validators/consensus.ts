import { Checklist, type Unchecked } from '@synod/checklist/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import {
  concludeTrace,
  inconclusiveVerdict,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import { EventTable, type LoggedEvent, plainEvents, traceOf } from '../events.js';
import type { ScheduleOptions } from '../options.js';
import { type Coverage, mergeUnchecked, type Validator } from '../validator.js';
import type { Engine } from './engines.js';

/** The limit on the total text of the remembered runs. */
const maxCharacters = 4_000_000;

/** Validates runs against a consensus protocol, without a bounded model. */
export class ConsensusValidator implements Validator {
  readonly name: string;
  readonly table: EventTable;
  readonly idle: undefined;
  readonly needsEvents = true;
  readonly stateCount = 0;
  readonly nativeEvents: Validator['nativeEvents'] = plainEvents;
  readonly #engine: Engine;
  readonly #actions = new Set<string | undefined>();
  /** The text of conforming runs. */
  readonly #passed = new Set<string>();
  #characters = 0;
  #unchecked: readonly Unchecked[] | undefined;

  constructor(name: string, engine: Engine, { constants, repeatable }: ScheduleOptions) {
    this.name = name;
    this.#engine = engine;
    this.table = new EventTable({ spec: name, order: 'total', constants, repeatable }, engine);
    // If the members were taken from the logs, a quorum that is too small would pass while one stays silent.
    if (name !== 'ObservedRaft' && !this.table.header.constants.has('Acceptor'))
      rejectOptions(
        `${name} needs all of its acceptors, as in { constants: { Acceptor: ['a1', 'a2', 'a3'] } }.`,
      );
  }

  check(events: readonly LoggedEvent[]): TraceReport | undefined {
    const text = events.map(({ line }) => line).join();
    if (events.length === 0 || this.#passed.has(text)) return undefined;
    const report = this.#report(events);
    if (report.verdict !== 'conforms') return report;
    this.#characters += text.length;
    if (this.#characters <= maxCharacters) this.#passed.add(text);
    for (const { parsed } of events) this.#actions.add(parsed.action);
    this.#unchecked = mergeUnchecked(this.#unchecked, report.unchecked ?? []);
    return undefined;
  }

  checklist(): Checklist {
    return new Checklist();
  }

  conclude(checklist: Checklist): void {
    checklist.addUnchecked(this.#unchecked ?? []);
  }

  coverage(): Coverage {
    const { actions } = this.#engine;
    return {
      states: 0,
      actions: actions.filter((action) => this.#actions.has(action)),
      missedActions: actions.filter((action) => !this.#actions.has(action)),
    };
  }

  traceText(events: readonly LoggedEvent[]): string {
    return this.table.text(events);
  }

  #report(events: readonly LoggedEvent[]): TraceReport {
    const trace = traceOf(this.table.header, events);
    try {
      return this.#engine.check(trace);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const { verdict, reason = '' } = inconclusiveVerdict(error);
      const fields = { against: this.name, engine: 'spec', matched: 0, warnings: [], seconds: 0 } as const;
      return concludeTrace({
        ...traceReportFields([], trace),
        ...fields,
        verdict,
        reason: reason.replace('in the header', 'in the options'),
      });
    }
  }
}
