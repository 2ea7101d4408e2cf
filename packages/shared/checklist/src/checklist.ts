import type { Check, Unchecked } from './check.js';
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
 * several outcomes, such as one per trace, the first of the most severe ones stands.
 */
export class Checklist {
  readonly #entries = new Map<string, { readonly check: Check; outcome?: Outcome }>();

  constructor(checks: readonly Check[] = []) {
    for (const check of checks) this.add(check);
  }

  /** Adds an undecided check, unless it is already listed. */
  add({ kind, name }: Check): void {
    const check = { kind, name };
    if (!this.#entries.has(idOf(check))) this.#entries.set(idOf(check), { check });
  }

  /** The checks that have no outcome yet: all of them, or those of the given kinds. */
  pending(...kinds: readonly Check['kind'][]): readonly Check[] {
    return [...this.#entries.values()]
      .filter(
        ({ check, outcome }) => outcome === undefined && (kinds.length === 0 || kinds.includes(check.kind)),
      )
      .map(({ check }) => check);
  }

  /** @param examined the number of states, events, moves or goals in which the check held. Zero is no evidence. */
  pass(check: Check, examined: number): void {
    this.#record(
      check,
      examined > 0 ? { status: 'passed' } : { status: 'undecided', reason: 'nothing was examined' },
    );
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
  conclude({ isInterrupted = false }: { readonly isInterrupted?: boolean } = {}): Conclusion {
    const [passed, violated, unchecked]: [Check[], Check[], Unchecked[]] = [[], [], []];
    for (const { check, outcome = notReached } of this.#entries.values()) {
      if ('reason' in outcome) unchecked.push({ ...check, ...outcome });
      else (outcome.status === 'passed' ? passed : violated).push(check);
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
    if (entry.outcome === undefined || severity[outcome.status] > severity[entry.outcome.status])
      entry.outcome = outcome;
  }
}
