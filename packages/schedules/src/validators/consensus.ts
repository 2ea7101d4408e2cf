import { type Check, Checklist, type Unchecked } from '@synod/checklist/internal';
import { InputError, type Json } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import {
  concludeTrace,
  inconclusiveVerdict,
  type Trace,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import { EventTable, type LoggedEvent, plainEvents, traceOf } from '../events.js';
import type { ScheduleOptions } from '../options.js';
import { type Coverage, type Validator, waive } from '../validator.js';
import type { Engine } from './engines.js';

const membership: Check = { kind: 'comparison', name: 'the size of the cluster' };

/** The limit on the total text of the remembered runs. */
const maxCharacters = 4_000_000;

/**
 * Validates runs against a consensus protocol, without a bounded model.
 *
 * Unless the members are declared, a run passes only with all that any run mentions, and fails only if it also fails with
 * its own. So a failure never depends on other schedules, and can be replayed. Anything in between is inconclusive.
 */
export class ConsensusValidator implements Validator {
  readonly name: string;
  readonly table: EventTable;
  readonly idle: undefined;
  readonly needsEvents = true;
  readonly stateCount = 0;
  readonly nativeEvents: Validator['nativeEvents'] = plainEvents;
  readonly #engine: Engine;
  readonly #isDeclared: boolean;
  readonly #members = new Map<string, Json>();
  readonly #actions = new Set<string | undefined>();
  /** Conforming runs by their text, with the number of members that were known. */
  readonly #passed = new Map<string, { readonly events: readonly LoggedEvent[]; readonly size: number }>();
  #characters = 0;
  /** The fewest members with which a run passed that is not remembered. */
  #forgottenSize = Infinity;
  #hasAssumed = false;
  #unchecked: readonly Unchecked[] | undefined;

  constructor(name: string, engine: Engine, { constants, repeatable }: ScheduleOptions) {
    this.name = name;
    this.#engine = engine;
    this.table = new EventTable({ spec: name, order: 'total', constants, repeatable }, engine);
    const declared = [...this.table.header.constants.keys()];
    this.#isDeclared = declared.includes(engine.constant);
    if (!this.#isDeclared && declared.some((constant) => constant.startsWith('Quorum')))
      rejectOptions(`"constants" sets the quorums, so it must also list ${engine.constant}.`);
  }

  check(events: readonly LoggedEvent[]): TraceReport | undefined {
    const text = events.map(({ line }) => line).join();
    if (events.length === 0 || this.#passed.has(text)) return undefined;
    const report = this.#report(events);
    if (report.verdict !== 'conforms') return report;
    const { size } = this.#members;
    this.#characters += text.length;
    if (this.#characters <= maxCharacters) this.#passed.set(text, { events, size });
    else this.#forgottenSize = Math.min(this.#forgottenSize, size);
    for (const { parsed } of events) this.#actions.add(parsed.action);
    const { unchecked = [] } = report;
    this.#unchecked = mergeUnchecked(this.#unchecked ?? unchecked, unchecked);
    return undefined;
  }

  checklist(): Checklist {
    return new Checklist();
  }

  conclude(checklist: Checklist): void {
    for (const { waiver, reason, ...check } of this.#unchecked ?? [])
      if (waiver !== undefined) waive(checklist, check, waiver, reason);
    if (!this.#hasAssumed) return;
    const names = [...this.#members.values()];
    waive(checklist, membership, 'inferred-members', this.#assumption(names));
    const isConfirmed =
      this.#forgottenSize >= names.length &&
      [...this.#passed.values()].every(
        ({ events, size }) => size === names.length || this.#report(events).verdict === 'conforms',
      );
    if (!isConfirmed)
      checklist.leaveUndecided(
        membership,
        `an early schedule may lack a quorum of the members that later ones mention. ${this.#advice(names)}`,
      );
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
    // An assertion can fail in a run whose lines are invalid, and so show no members.
    if (this.#isDeclared || this.#report(events).verdict === 'could not tell') return this.table.text(events);
    const trace = traceOf(this.table.header, events);
    const { header } = this.#withMembers(trace, this.#engine.membersOf(trace).names);
    return this.table.text(events, { constants: Object.fromEntries(header.constants) });
  }

  #report(events: readonly LoggedEvent[]): TraceReport {
    const trace = traceOf(this.table.header, events);
    try {
      return this.#isDeclared ? this.#engine.check(trace) : this.#checkUndeclared(trace);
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

  #checkUndeclared(trace: Trace): TraceReport {
    const checkWith = (members: readonly Json[]): TraceReport =>
      this.#engine.check(this.#withMembers(trace, members));
    const { names, voting = names, isComplete } = this.#engine.membersOf(trace);
    for (const name of names) {
      // As the key of an object, the member 1 is "1".
      const key = typeof name === 'string' ? name : JSON.stringify(name);
      if (key !== name || !this.#members.has(key)) this.#members.set(key, name);
    }
    if (isComplete === true) return checkWith(names);
    this.#hasAssumed = true;
    const all = [...this.#members.values()];
    const report = checkWith(all);
    if (report.verdict !== 'diverges') return report;
    const own = names.length === all.length ? report : checkWith(names);
    const fewest = voting.length === names.length ? own : checkWith(voting);
    if (own.divergence !== undefined && fewest.verdict === 'diverges')
      return {
        ...own,
        divergence: { ...own.divergence, bound: own.divergence.bound ?? this.#assumption(names) },
      };
    const rule = report.divergence?.rule?.name ?? this.name;
    const reason = `whether ${report.divergence?.first.text} violates ${rule} depends on the size of the cluster. ${this.#advice(all)}`;
    return { ...report, verdict: 'could not tell', reason };
  }

  #withMembers(trace: Trace, names: readonly Json[]): Trace {
    // No engine takes an empty cluster. A silent member completes no quorum either.
    const members = names.length === 0 ? ['unknown'] : names;
    const constants = new Map(trace.header.constants).set(this.#engine.constant, members);
    return { ...trace, header: { ...trace.header, constants } };
  }

  #assumption(names: readonly Json[]): string {
    return `quorums are taken to be majorities of the logged members. ${this.#advice(names)}`;
  }

  #advice(names: readonly Json[]): string {
    const list = names
      .map((name) => JSON.stringify(name))
      .toSorted()
      .join(', ');
    return `Declare all members, as in { constants: { ${this.#engine.constant}: [${list}] } }`;
  }
}

/** A lack of evidence stays listed only while every run has it. Any other waiver stays for good. */
function mergeUnchecked(earlier: readonly Unchecked[], latest: readonly Unchecked[]): readonly Unchecked[] {
  const kept = earlier.flatMap((check) => {
    if (!isLack(check)) return check;
    const again = latest.find((other) => other.name === check.name && isLack(other));
    // One run may have no reads at all, and another only none that could be stale.
    return again === undefined ? [] : check.waiver === 'nothing-to-check' ? check : again;
  });
  const isNew = ({ name, waiver }: Unchecked): boolean =>
    !kept.some((other) => other.name === name && other.waiver === waiver);
  return [...kept, ...latest.filter((check) => !isLack(check) && isNew(check))];
}

function isLack({ waiver, name }: Unchecked): boolean {
  // No other run makes up for a promise whose report the Paxos kit could not compare.
  return waiver === 'nothing-to-check' || (waiver === 'not-recorded' && !name.startsWith('the reports '));
}
