import type { Check, Unchecked } from './check.js';
import { applyDeny, type DenyOption } from './deny.js';
import type { Evidence } from './evidence.js';
import { type Waiver, waivers } from './waivers.js';

declare const brand: unique symbol;

/** The verdict of a run. Only `Checklist.conclude` creates one. It is plain data, so it can be sent between threads. */
export interface Conclusion {
  readonly [brand]: true;
  readonly verdict: 'passed' | 'violated' | 'inconclusive';
  readonly passed: readonly Check[];
  readonly violated: readonly Check[];
  readonly unchecked: readonly Unchecked[];
  /** Whether the user stopped the run. */
  readonly isInterrupted: boolean;
}

type Outcome = { readonly status: 'passed' | 'violated' } | Omit<Unchecked, keyof Check>;

const severity = { passed: 0, waived: 1, undecided: 2, violated: 3 } as const;

const notReached: Outcome = { status: 'undecided', reason: 'the run ended before this was decided' };

const idOf = ({ kind, name }: Check): string => `${kind} ${name}`;

/**
 * The checks of a run. Each starts undecided, so one that the caller forgets makes the run inconclusive. If a check gets
 * several outcomes, such as one per trace, the first of the most severe ones stands. Each of its waivers is kept, so that
 * one cannot hide another that the user denies.
 */
export class Checklist {
  readonly #entries = new Map<string, { readonly check: Check; outcomes: readonly Outcome[] }>();

  constructor(checks: readonly Check[] = []) {
    for (const check of checks) this.add(check);
  }

  /** Adds an undecided check, unless it is already listed. */
  add({ kind, name }: Check): void {
    const check = { kind, name };
    if (!this.#entries.has(idOf(check))) this.#entries.set(idOf(check), { check, outcomes: [] });
  }

  /** The checks that have no outcome yet: all of them, or those of the given kinds. */
  pending(...kinds: readonly Check['kind'][]): readonly Check[] {
    return [...this.#entries.values()]
      .filter(
        ({ check, outcomes }) => outcomes.length === 0 && (kinds.length === 0 || kinds.includes(check.kind)),
      )
      .map(({ check }) => check);
  }

  /** Passes a check, if the evidence is not empty and covers its total. */
  pass<C extends Check>(check: C, { unit, count, total = count, shortfall }: Evidence<C['kind']>): void {
    if (count > 0 && count >= total) {
      this.#record(check, { status: 'passed' });
      return;
    }
    const reason =
      total > 0
        ? `only ${count.toLocaleString('en')} of ${total.toLocaleString('en')} ${unit}`
        : 'nothing was examined';
    if (count > 0 && shortfall !== undefined)
      this.waive(check, shortfall.waiver, `${reason}: ${shortfall.cause}`);
    else this.leaveUndecided(check, reason);
  }

  fail(check: Check): void {
    this.#record(check, { status: 'violated' });
  }

  /** Lets the run pass without a check. */
  waive(check: Check, waiver: Waiver, reason: string = waivers[waiver]): void {
    this.#record(check, { status: 'waived', waiver, reason });
  }

  /** Records why a check could not be decided. */
  leaveUndecided(check: Check, reason: string): void {
    this.#record(check, { status: 'undecided', reason });
  }

  /** Adds the checks of a part of the run, such as one of several models, with their outcomes. */
  include({ verdict, passed, violated, unchecked }: Conclusion, part: string): void {
    const add = ({ kind, name }: Check, outcome: Outcome): void => {
      this.add({ kind, name });
      this.#record({ kind, name }, outcome);
    };
    for (const check of passed) add(check, { status: 'passed' });
    for (const check of violated) add(check, { status: 'violated' });
    for (const { kind, name, ...outcome } of unchecked) add({ kind, name }, outcome);
    // A part with an empty list must not disappear among the others.
    if (verdict === 'inconclusive' && unchecked.length === 0)
      add({ kind: 'search', name: part }, { status: 'undecided', reason: 'there was nothing to check' });
  }

  /** Violated if a check failed; otherwise inconclusive if one is undecided or the list is empty; otherwise passed. */
  conclude({
    isInterrupted = false,
    deny,
  }: DenyOption & { readonly isInterrupted?: boolean } = {}): Conclusion {
    const [passed, violated, unchecked]: [Check[], Check[], Unchecked[]] = [[], [], []];
    for (const { check, outcomes } of this.#entries.values()) {
      for (const outcome of outcomes.length > 0 ? outcomes : [notReached]) {
        if ('reason' in outcome) unchecked.push(applyDeny({ ...check, ...outcome }, deny));
        else (outcome.status === 'passed' ? passed : violated).push(check);
      }
    }
    const isDecided = this.#entries.size > 0 && unchecked.every(({ status }) => status === 'waived');
    const verdict = violated.length > 0 ? 'violated' : isDecided ? 'passed' : 'inconclusive';
    const conclusion: Omit<Conclusion, typeof brand> = {
      verdict,
      passed,
      violated,
      unchecked,
      isInterrupted,
    };
    return conclusion as Conclusion;
  }

  #record(check: Check, outcome: Outcome): void {
    const entry = this.#entries.get(idOf(check));
    if (entry === undefined) throw new Error(`${idOf(check)} is not on the checklist`);
    const [first] = entry.outcomes;
    if (first === undefined || severity[outcome.status] > severity[first.status]) entry.outcomes = [outcome];
    else if (first.status === 'waived' && outcome.status === 'waived') {
      const isListed = entry.outcomes.some((other) => 'waiver' in other && other.waiver === outcome.waiver);
      if (!isListed) entry.outcomes = [...entry.outcomes, outcome];
    }
  }
}

/** Applies the option `deny` to a run that was concluded without it. */
export function denyWaivers(conclusion: Conclusion, { deny }: DenyOption): Conclusion {
  if (deny === undefined) return conclusion;
  const checklist = new Checklist();
  checklist.include(conclusion, 'the run');
  return checklist.conclude({ isInterrupted: conclusion.isInterrupted, deny });
}
