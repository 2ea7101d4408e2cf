import { type Renewal, renewalOf, type Scan } from '@synod/state-space/core/internal';
import { type StateSpace, withRelativePath } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';

/** A formula is slow if it visits this many elements in all, and for each event. Unlike time, counts are reproducible. */
const [minElements, minElementsPerEvent] = [5_000_000, 100];

/** Recursion and loops over small sets are not counted, so a formula is also slow by the time that it takes. */
const minMilliseconds = 10_000;
const minMillisecondsPerEvent = 0.5;
const minMillisecondsAtLimit = 100;

const maxTextLength = 80;

/** Finds the formula whose cost grows with the size of the state. */
export class ScanTally {
  readonly #byPlace = new Map<string, Scan>();
  readonly #times = new Map<string, number>();
  #callersOf: Renewal['callersOf'];

  /** Adds what a space has evaluated since the last call. */
  add(space: StateSpace): this {
    this.#callersOf = renewalOf(space).callersOf;
    for (const { span, elements } of renewalOf(space).takeScans()) {
      const place = `${span.file}:${span.line}:${span.text}`;
      this.#byPlace.set(place, { span, elements: elements + (this.#byPlace.get(place)?.elements ?? 0) });
    }
    for (const [formula, time] of renewalOf(space).takeTimes?.() ?? [])
      this.#times.set(formula, time + (this.#times.get(formula) ?? 0));
    return this;
  }

  /** A warning if a formula has made these events slow. */
  warnings(events: number, isAtLimit = false): readonly string[] {
    const byTime = [...this.#times].toSorted((a, b) => b[1] - a[1]);
    const [formula, time] = byTime[0] ?? ['', 0];
    const isSlow =
      time >=
      Math.max(isAtLimit ? minMillisecondsAtLimit : minMilliseconds, minMillisecondsPerEvent * events);
    const [scan] = this.#scanWarnings(events);
    if (!isSlow) return scan === undefined ? [] : [scan];
    const costliest = `${formula} takes the most time to evaluate`;
    return [scan === undefined ? `validation is slow: ${costliest}` : `${scan}; ${costliest}`];
  }

  #scanWarnings(events: number): readonly string[] {
    const [slowest] = [...this.#byPlace.values()].toSorted((a, b) => b.elements - a.elements);
    if (slowest === undefined || slowest.elements < Math.max(minElements, minElementsPerEvent * events))
      return [];
    // The user cannot change a bundled module, and the tally does not say which of its callers is the slow one.
    const callers = (this.#callersOf?.(slowest.span) ?? []).map(withRelativePath);
    const [span = withRelativePath(slowest.span), ...others] = callers;
    const { file, line } = span;
    const text = span.text.replaceAll(/\s+/g, ' ');
    const places = [...new Set(others.map((other) => `${other.file}:${other.line}`))].filter(
      (place) => place !== `${file}:${line}`,
    );
    const alternatives = places.length === 0 ? '' : `, or its like at ${places.join(', ')}`;
    const formula = text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text;
    return [
      `${file}:${line}: validation is slow because this formula keeps visiting every element of a large value: ${formula}${alternatives}`,
    ];
  }
}

/** Its `cause` is the limit alone. */
export class SlowFormulaError extends InputError {}

/** Runs a search. If it reaches a limit, the error also names a formula that has made it slow. */
export function namingSlowFormula<T>(space: StateSpace, search: () => T): T {
  try {
    return search();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    const [slow] = new ScanTally().add(space).warnings(0, true);
    if (slow === undefined) throw error;
    throw new SlowFormulaError(error.code, `${error.message} (${slow})`, error.place, { cause: error });
  }
}
