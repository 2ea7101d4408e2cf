/** The steps of repeatable actions that a run has taken, with the position of the block that first took each. */
export class TakenSteps {
  readonly #positions = new Map<string, number>();
  readonly #inOrder: string[] = [];

  /** Whether a step was taken before a checkpoint. */
  isBefore(step: string, position: number): boolean {
    return (this.#positions.get(step) ?? position) < position;
  }

  /** Records the new steps of a block. It replaces those of any earlier attempt from there. */
  record(position: number, steps: Iterable<string>): void {
    while ((this.#positions.get(this.#inOrder.at(-1) ?? '') ?? -1) >= position)
      this.#positions.delete(this.#inOrder.pop() as string);
    for (const step of steps) {
      this.#positions.set(step, position);
      this.#inOrder.push(step);
    }
  }
}
