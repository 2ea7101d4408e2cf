/** The work of both sides in one round, in the unit of `Stepper.work`. It takes about 5 to 100 ms. */
const roundWork = 40_000;

/** One of two computations that share a thread. They count their work and read no clock, so a run can be repeated. */
export class Turn {
  readonly #quota: number;
  #credit: number;
  #other: Turn | undefined;
  #wake: (() => void) | undefined;

  /** @param share the first one's fraction of the work. The second must begin with `pass`. */
  static pair(share: number): readonly [Turn, Turn] {
    const first = new Turn(share * roundWork);
    const second = new Turn((1 - share) * roundWork);
    first.#other = second;
    second.#other = first;
    second.#credit = 0;
    return [first, second];
  }

  private constructor(quota: number) {
    this.#quota = quota;
    this.#credit = quota;
  }

  get isOver(): boolean {
    return this.#credit <= 0 && this.#other !== undefined;
  }

  spend(work: number): void {
    this.#credit -= work;
  }

  /** If this turn is over, waits for the next one. */
  async pass(): Promise<void> {
    while (this.isOver) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        (this.#other as Turn).#wakeUp();
      });
      this.#credit += this.#quota;
    }
  }

  /** Leaves the thread to the other one for good. Without this call, the other one would wait forever. */
  leave(): void {
    const other = this.#other;
    if (other === undefined) return;
    this.#other = undefined;
    other.#other = undefined;
    other.#wakeUp();
  }

  #wakeUp(): void {
    this.#wake?.();
  }
}
