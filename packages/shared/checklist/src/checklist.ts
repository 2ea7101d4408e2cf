import { type Allowance, allowancesOf, applyRemarkOptions, type RemarkOptions } from './allowances.js';
import type { Check, Unchecked } from './check.js';
import type { FrontEnd } from './doubts.js';
import type { Evidence } from './evidence.js';
import { type Remark, remarkOn } from './remarks.js';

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

const remarkSeverity = 1;

/** A doubt ranks with the other remarks, because an allowance must not lift what is undecided for another reason. */
function severityOf(outcome: Outcome): number {
  return 'waiver' in outcome
    ? remarkSeverity
    : { passed: 0, waived: remarkSeverity, undecided: 2, violated: 3 }[outcome.status];
}

const labelOf = (outcome: Outcome): string =>
  'waiver' in outcome ? `${outcome.waiver} ${outcome.status} ${outcome.allowedBy}` : '';

const notReached: Outcome = { status: 'undecided', reason: 'the run ended before this was decided' };

const idOf = ({ kind, name }: Check): string => `${kind} ${name}`;

/**
 * The checks of a run. Each starts undecided, so one that the caller forgets makes the run inconclusive. If a check gets
 * several outcomes, such as one per trace, the first of the most severe ones stands. Each of its doubts and warnings is kept,
 * so that one cannot hide another.
 */
export class Checklist {
  readonly #entries = new Map<string, { readonly check: Check; outcomes: readonly Outcome[] }>();

  /** The allowances of the model's cfg file. They hold for this list, and not for one that includes it. */
  readonly allowed: readonly Allowance[];

  constructor(checks: readonly Check[] = [], allowed: readonly Allowance[] = []) {
    this.allowed = allowed;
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
      this.remark(check, shortfall.remark, `${reason}: ${shortfall.cause}`);
    else this.leaveUndecided(check, reason);
  }

  fail(check: Check): void {
    this.#record(check, { status: 'violated' });
  }

  /** Lists a check with a doubt, a warning or a limit of its scope. */
  remark(check: Check, remark: Remark, reason?: string): void {
    this.addUnchecked([remarkOn(check, remark, reason)]);
  }

  /** Lists checks that a part of the run left open, with their outcomes. */
  addUnchecked(unchecked: readonly Unchecked[]): void {
    for (const { kind, name, ...outcome } of unchecked) {
      this.add({ kind, name });
      this.#record({ kind, name }, outcome);
    }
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
    this.addUnchecked(unchecked);
    // A part with an empty list must not disappear among the others.
    if (verdict === 'inconclusive' && unchecked.length === 0)
      add({ kind: 'search', name: part }, { status: 'undecided', reason: 'there was nothing to check' });
  }

  /** Violated if a check failed; otherwise inconclusive if one is undecided or the list is empty; otherwise passed. */
  conclude({
    isInterrupted = false,
    allow = [],
    deny,
  }: RemarkOptions & { readonly isInterrupted?: boolean } = {}): Conclusion {
    const options = { allow: [...this.allowed, ...allow], deny };
    const [passed, violated, unchecked]: [Check[], Check[], Unchecked[]] = [[], [], []];
    for (const { check, outcomes } of this.#entries.values()) {
      for (const outcome of outcomes.length > 0 ? outcomes : [notReached]) {
        if ('reason' in outcome) unchecked.push(applyRemarkOptions({ ...check, ...outcome }, options));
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
    const severity = severityOf(outcome);
    if (first === undefined || severity > severityOf(first)) entry.outcomes = [outcome];
    else if (severity === remarkSeverity && severityOf(first) === remarkSeverity) {
      const isListed = entry.outcomes.some((other) => labelOf(other) === labelOf(outcome));
      if (!isListed) entry.outcomes = [...entry.outcomes, outcome];
    }
  }
}

/**
 * The verdict of a whole command or library call: applies its options, and warns about each allowance that no part needs.
 *
 * @param judged the allowances to warn about, by default those of the options
 */
export function settle(
  conclusion: Conclusion,
  { allow, deny }: RemarkOptions,
  judged: readonly Allowance[] = allow ?? [],
): Conclusion {
  const checklist = new Checklist();
  checklist.include(conclusion, 'the run');
  const options = { isInterrupted: conclusion.isInterrupted, allow, deny };
  const settled = checklist.conclude(options);
  // A run that stopped early has not looked for every doubt.
  if (settled.verdict === 'violated' || settled.unchecked.some((check) => severityOf(check) > remarkSeverity))
    return settled;
  const needed = new Set(
    settled.unchecked.flatMap(({ allowedBy, deniedWaiver }) => allowedBy ?? deniedWaiver),
  );
  for (const allowance of new Set(judged).difference(needed))
    checklist.remark({ kind: 'cfg', name: `allow ${allowance}` }, 'unused-allowance');
  return checklist.conclude(options);
}

/**
 * Concludes and settles a call that has only one list.
 *
 * @param frontEnd selects the cfg file's allowances to warn about
 */
export function concludeRun(
  checklist: Checklist,
  frontEnd: FrontEnd | undefined,
  { allow = [], deny }: RemarkOptions,
): Conclusion {
  const judged = [...allow, ...(frontEnd === undefined ? [] : allowancesOf(frontEnd, checklist.allowed))];
  return settle(checklist.conclude({ allow, deny }), { allow, deny }, judged);
}
