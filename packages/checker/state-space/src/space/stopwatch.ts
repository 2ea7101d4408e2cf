/** Reading the clock costs as much as a quick formula, so after a quick evaluation the next few are not timed. */
const quickMilliseconds = 0.05;
const untimedCalls = 30;
/** A timed call stands for the untimed ones before it, but one long pause must not. */
const maxEstimate = 20;

/** The time that the actions, invariants and properties of a model have taken. */
export class Stopwatch {
  readonly #accounts = new Map<string, { total: number; untimed: number; toSkip: number }>();
  #running: { total: number } | undefined;
  #lastReading = performance.now();

  /** @param formula such as `the invariant TypeOK` */
  timed<Operands extends unknown[], Result>(
    formula: string,
    evaluate: (...operands: Operands) => Result,
  ): typeof evaluate {
    const account = this.#accounts.getOrInsertComputed(formula, () => ({ total: 0, untimed: 0, toSkip: 0 }));
    return (...operands) => {
      const isTimed = account.toSkip-- <= 0;
      if (isTimed) this.#lap();
      this.#running = account;
      try {
        return evaluate(...operands);
      } finally {
        this.#running = undefined;
        if (isTimed) {
          const time = this.#lap();
          account.total += time + account.untimed * Math.min(time, maxEstimate);
          account.untimed = time < quickMilliseconds ? untimedCalls : 0;
          account.toSkip = account.untimed;
        }
      }
    };
  }

  /** The milliseconds since the last call. A timeout skips `finally`, so the formula that it interrupted is still running. */
  take(): ReadonlyMap<string, number> {
    if (this.#running !== undefined) this.#running.total += this.#lap();
    this.#running = undefined;
    const totals = new Map(Array.from(this.#accounts, ([formula, { total }]) => [formula, total]));
    for (const account of this.#accounts.values()) account.total = 0;
    return totals;
  }

  #lap(): number {
    const previous = this.#lastReading;
    this.#lastReading = performance.now();
    return this.#lastReading - previous;
  }
}
