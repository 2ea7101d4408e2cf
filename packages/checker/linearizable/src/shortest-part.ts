import type { Operation } from './client-history.js';
import type { Model } from './history-model.js';
import type { Span } from './search/schedule.js';
import { type Stuck, sweep } from './search/search-order.js';

/** How much may be tried for a shorter part, in steps of the search. */
const enough = 2_000_000;

/** Says whether the time that a search has is over. */
export type Clock = () => boolean;

export interface Part {
  readonly operations: readonly Operation[];
  /** Whether none of them can be left out. Else there was too much to try. */
  readonly isShortest: boolean;
}

/**
 * Finds operations that cannot be explained, whatever happened to all others, and as few as it can. Two kinds are tried:
 *
 * - Some of the last operations, which no state explains that the object was ever in: a value is written, and then another is
 *   read. Operations that returned before them need not be looked at.
 * - Operations from any time. Each of the others may have taken effect at any time after its call, or never. So a value that
 *   they wrote is there to be read, but only the order of the part counts.
 *
 * @param stuck the first operation that no order explains
 * @param startClock starts to count the time for one kind. When it is over, the shortest part so far is taken.
 */
export function shortestPart(
  spans: readonly Span[],
  stuck: Stuck,
  model: Model,
  startClock: () => Clock,
): Part {
  const end = spans.find(({ operation }) => operation === stuck.operation)?.to ?? Infinity;
  const began = spans.filter(({ from }) => from <= end).map(withWords);
  const last = began.filter(({ operation }) => operation === stuck.operation);
  const returned = began
    .filter(({ to, operation }) => to <= end && operation !== stuck.operation)
    .sort((one, other) => other.to - one.to);
  const recent = new Shrinking(began, model, stuck.ever, startClock()).shortest(last, returned);
  if (recent !== undefined && recent.operations.length <= 2) return recent;
  const words = new Set(last.flatMap((one) => one.words));
  const related = returned.filter((one) => one.words.some((word) => words.has(word)));
  const any = new Shrinking(began, model, undefined, startClock()).shortest([...last, ...related], returned);
  const all = { operations: [...last, ...returned].map(({ operation }) => operation), isShortest: false };
  const [shortest = all] = [recent, any]
    .filter((part) => part !== undefined)
    .sort((one, other) => one.operations.length - other.operations.length);
  return { ...shortest, operations: shortest.operations.toSorted((one, other) => one.called - other.called) };
}

interface Worded extends Span {
  readonly words: readonly string[];
}

/** The values in the arguments and the answer. */
function withWords(span: Span): Worded {
  const words = new Set<string>();
  const add = (value: unknown): void => {
    if (typeof value === 'object' && value !== null) Object.values(value).forEach(add);
    else if (typeof value === 'string' || typeof value === 'number') words.add(String(value));
  };
  add(span.operation.arguments);
  add(span.operation.answer);
  return { ...span, words: [...words] };
}

class Shrinking {
  readonly #spans: readonly Worded[];
  readonly #model: Model;
  readonly #starts: readonly unknown[] | undefined;
  readonly #isOver: Clock;
  /** Whether texts are appended: what is read has other words then than what was written. */
  readonly #isText: boolean;
  #left = enough;
  /** How often nobody could tell whether a part is wrong. */
  #doubts = 0;

  /** @param starts the states before the part; undefined to begin with that of the model, and with all operations */
  constructor(spans: readonly Worded[], model: Model, starts: readonly unknown[] | undefined, isOver: Clock) {
    this.#spans = spans;
    this.#model = model;
    this.#starts = starts;
    this.#isOver = isOver;
    this.#isText = spans.some(
      ({ operation: { f, arguments: args } }) => f === 'append' && typeof [args].flat().at(-1) === 'string',
    );
  }

  get #isSpent(): boolean {
    if (this.#left > 0 && this.#isOver()) this.#left = 0;
    return this.#left <= 0;
  }

  /** Adds operations until no order explains them, and takes away those that are not needed for that. */
  shortest(some: readonly Worded[], others: readonly Worded[]): Part | undefined {
    for (let count = 0; ; count = count * 2 + 1) {
      const part = [...new Set([...some, ...others.slice(0, count)])];
      if (this.isWrong(part)) return this.shrink(part);
      if (count >= others.length || this.#isSpent) return undefined;
    }
  }

  /** Leaves out as many as it can: many at once first, and the oldest first. */
  shrink(part: readonly Worded[]): Part {
    let rest = part.toSorted((one, other) => one.to - other.to);
    for (let size = Math.ceil(rest.length / 2); size > 0; ) {
      const before = rest.length;
      // Only what is tried one by one shows that none can be left out.
      this.#doubts = 0;
      for (let at = 0; at < rest.length && !this.#isSpent; ) {
        const fewer = rest.toSpliced(at, size);
        if (fewer.length > 0 && this.isWrong(fewer)) rest = fewer;
        else at += size;
      }
      // A part without its first operation begins later, and may then not need others that it has needed.
      const isDone = size === 1 && (this.#starts === undefined || rest.length === before);
      size = isDone ? 0 : Math.ceil(size / 2);
    }
    const isShortest = rest.length === 1 || (this.#left > 0 && this.#doubts === 0);
    return { operations: rest.map(({ operation }) => operation), isShortest };
  }

  /** Whether no order explains these operations, whatever happened to the others. */
  isWrong(part: readonly Worded[]): boolean {
    if (this.#isSpent) return false;
    const start = this.#starts === undefined ? -Infinity : Math.min(...part.map(({ from }) => from));
    const others = this.#relatedTo(part, start).map((span) => ({ ...span, to: Infinity }));
    const steps = Math.min(this.#left, enough / 10);
    const budget = { configurations: 200_000, steps, isOver: this.#isOver };
    const found = sweep([...part, ...others], this.#model, budget, this.#starts);
    this.#left -= found.steps;
    if (found.type === 'unknown') this.#doubts++;
    return found.type === 'stuck';
  }

  /**
   * The other operations that had not returned at the start, without those that share no value with the part, nor with any
   * that does.
   */
  #relatedTo(part: readonly Worded[], start: number): readonly Worded[] {
    const chosen = new Set(part);
    const words = new Set(part.flatMap((one) => one.words));
    let unrelated = this.#spans.filter((span) => span.to >= start && !chosen.has(span));
    if (this.#isText) return unrelated;
    const related: Worded[] = [];
    for (let size = -1; size < related.length; ) {
      size = related.length;
      const left: Worded[] = [];
      for (const span of unrelated) {
        if (span.words.length > 0 && !span.words.some((word) => words.has(word))) left.push(span);
        else {
          related.push(span);
          for (const word of span.words) words.add(word);
        }
      }
      unrelated = left;
    }
    return related;
  }
}
