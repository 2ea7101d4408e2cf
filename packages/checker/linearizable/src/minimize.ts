import type { Operation } from './history.js';
import type { Model } from './model.js';
import { linearize, type SearchOptions, type StuckResult } from './search/linearize.js';
import type { OperationSpan } from './search/schedule.js';

/** The total number of search steps for one minimization strategy. */
const maxSteps = 2_000_000;

/** Returns whether the time limit has passed. */
export type Deadline = () => boolean;

export interface Counterexample {
  readonly operations: readonly Operation[];
  /** Whether no operation can be removed. False if the budget ran out first. */
  readonly isShortest: boolean;
}

/**
 * Finds a small set of operations that cannot be linearized, whatever the outcome of all others. There are two
 * strategies:
 *
 * - Look for recent operations that cannot be linearized from any state that the object has reached, such as a write
 *   followed by a read of another value. Operations that completed before them can be ignored.
 * - Look in the whole history. Operations outside the counterexample may take effect at any time after their
 *   invocation, or never. So their writes can be read, but real-time order constrains only the counterexample's operations.
 *
 * @param stuck the first operation that cannot be linearized
 * @param startDeadline starts the time limit of one strategy. When the limit expires, the smallest counterexample
 * so far is used
 */
export function minimizeCounterexample(
  spans: readonly OperationSpan[],
  stuck: StuckResult,
  model: Model,
  startDeadline: () => Deadline,
  options: SearchOptions = {},
): Counterexample {
  const end = spans.find(({ operation }) => operation === stuck.operation)?.to ?? Infinity;
  const started = spans.filter(({ from }) => from <= end).map(withValues);
  const violating = started.filter(({ operation }) => operation === stuck.operation);
  const completed = started
    .filter(({ to, operation }) => to <= end && operation !== stuck.operation)
    .sort((a, b) => b.to - a.to);
  const fromAnyState = { ...options, initialStates: stuck.reachedStates };
  const recent = new Shrinker(started, model, fromAnyState, startDeadline()).minimize(violating, completed);
  if (recent !== undefined && recent.operations.length <= 2) return recent;
  const values = new Set(violating.flatMap((a) => a.values));
  const related = completed.filter((a) => a.values.some((scalar) => values.has(scalar)));
  const fromWholeHistory = new Shrinker(started, model, options, startDeadline()).minimize(
    [...violating, ...related],
    completed,
  );
  const all = {
    operations: [...violating, ...completed].map(({ operation }) => operation),
    isShortest: false,
  };
  const [shortest = all] = [recent, fromWholeHistory]
    .filter((subset) => subset !== undefined)
    .sort((a, b) => a.operations.length - b.operations.length);
  return { ...shortest, operations: shortest.operations.toSorted((a, b) => a.called - b.called) };
}

interface SpanWithValues extends OperationSpan {
  readonly values: readonly string[];
}

/** Annotates an operation with the scalar values in its arguments and result. */
function withValues(span: OperationSpan): SpanWithValues {
  const values = new Set<string>();
  const add = (value: unknown): void => {
    if (typeof value === 'object' && value !== null) Object.values(value).forEach(add);
    else if (typeof value === 'string' || typeof value === 'number') values.add(String(value));
  };
  add(span.operation.arguments);
  add(span.operation.answer);
  return { ...span, values: [...values] };
}

class Shrinker {
  readonly #spans: readonly SpanWithValues[];
  readonly #model: Model;
  readonly #options: SearchOptions;
  readonly #isExpired: Deadline;
  /** Whether the history appends strings. A read then returns a concatenation, which matches no written value. */
  readonly #appendsStrings: boolean;
  #stepsLeft = maxSteps;
  /** The number of inconclusive searches. */
  #inconclusive = 0;

  /** @param options without `initialStates`, it checks the whole history from `model.init` */
  constructor(spans: readonly SpanWithValues[], model: Model, options: SearchOptions, isExpired: Deadline) {
    this.#spans = spans;
    this.#model = model;
    this.#options = options;
    this.#isExpired = isExpired;
    this.#appendsStrings = spans.some(
      ({ operation: { f, arguments: args } }) => f === 'append' && typeof [args].flat().at(-1) === 'string',
    );
  }

  get #isExhausted(): boolean {
    if (this.#stepsLeft > 0 && this.#isExpired()) this.#stepsLeft = 0;
    return this.#stepsLeft <= 0;
  }

  /** Adds operations until they cannot be linearized, and then removes those that are not needed. */
  minimize(
    required: readonly SpanWithValues[],
    remaining: readonly SpanWithValues[],
  ): Counterexample | undefined {
    for (let count = 0; ; count = count * 2 + 1) {
      const subset = [...new Set([...required, ...remaining.slice(0, count)])];
      if (this.isViolation(subset)) return this.shrink(subset);
      if (count >= remaining.length || this.#isExhausted) return undefined;
    }
  }

  /** Removes as many operations as possible: large chunks first, and the oldest first. */
  shrink(subset: readonly SpanWithValues[]): Counterexample {
    let rest = subset.toSorted((a, b) => a.to - b.to);
    for (let size = Math.ceil(rest.length / 2); size > 0;) {
      const before = rest.length;
      // Only the last pass, one operation at a time, proves minimality.
      this.#inconclusive = 0;
      for (let index = 0; index < rest.length && !this.#isExhausted;) {
        const reduced = rest.toSpliced(index, size);
        if (reduced.length > 0 && this.isViolation(reduced)) rest = reduced;
        else index += size;
      }
      // Removing the first operation makes the counterexample start later, which can make others unnecessary.
      const isDone = size === 1 && (this.#options.initialStates === undefined || rest.length === before);
      size = isDone ? 0 : Math.ceil(size / 2);
    }
    const isShortest = rest.length === 1 || (this.#stepsLeft > 0 && this.#inconclusive === 0);
    return { operations: rest.map(({ operation }) => operation), isShortest };
  }

  /** Whether these operations cannot be linearized, whatever the outcome of the others. */
  isViolation(subset: readonly SpanWithValues[]): boolean {
    if (this.#isExhausted) return false;
    const start =
      this.#options.initialStates === undefined ? -Infinity : Math.min(...subset.map(({ from }) => from));
    const remaining = this.#relatedTo(subset, start).map((span) => ({ ...span, to: Infinity }));
    const steps = Math.min(this.#stepsLeft, maxSteps / 10);
    const budget = { maxConfigurations: 200_000, maxSteps: steps, isExpired: this.#isExpired };
    const result = linearize([...subset, ...remaining], this.#model, budget, this.#options);
    this.#stepsLeft -= result.steps;
    if (result.type === 'unknown' || result.type === 'refuted') this.#inconclusive++;
    return result.type === 'stuck';
  }

  /**
   * The other operations that had not completed at `start` and that share a value with the counterexample, directly or
   * transitively. Operations without values always count as related, and so do all operations if the history appends
   * strings.
   */
  #relatedTo(subset: readonly SpanWithValues[], start: number): readonly SpanWithValues[] {
    const members = new Set(subset);
    const values = new Set(subset.flatMap((span) => span.values));
    let unrelated = this.#spans.filter((span) => span.to >= start && !members.has(span));
    if (this.#appendsStrings) return unrelated;
    const related: SpanWithValues[] = [];
    for (let size = -1; size < related.length;) {
      size = related.length;
      const stillUnrelated: SpanWithValues[] = [];
      for (const span of unrelated) {
        if (span.values.length > 0 && !span.values.some((scalar) => values.has(scalar)))
          stillUnrelated.push(span);
        else {
          related.push(span);
          for (const scalar of span.values) values.add(scalar);
        }
      }
      unrelated = stillUnrelated;
    }
    return related;
  }
}
