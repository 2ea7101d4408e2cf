import { setImmediate } from 'node:timers';

const realSetImmediate = setImmediate;

/** A batch serves many short runs before the real event loop continues. */
const spareTurns = 1000;

export type Steps<Result> = Generator<Promise<void> | undefined, Result>;

interface Batch {
  left: number;
  onTurn: (() => void) | undefined;
}

/**
 * Real turns of the event loop. Node runs immediates that were queued together back to back, and after each it drains
 * the nextTick and microtask queues and reports unhandled rejections. So promises keep their native order, and whatever
 * happens during a run was caused by that run.
 */
export class Turns {
  #batch: Batch = { left: 0, onTurn: undefined };

  /** How many more turns can follow with nothing else in between. */
  get left(): number {
    return this.#batch.left;
  }

  /**
   * Resumes a generator once per turn, with nothing else in between for at least `count` turns. If it yields a promise,
   * the real event loop continues until that resolves, and the count starts again.
   */
  async drive<Result>(count: number, steps: Steps<Result>): Promise<Result> {
    for (;;) {
      const step = await this.#driveBatch(count, steps);
      if (step.done === true) return step.value;
      await step.value;
    }
  }

  #driveBatch<Result>(count: number, steps: Steps<Result>): Promise<ReturnType<Steps<Result>['next']>> {
    if (this.#batch.left < count) this.#batch = queueBatch(2 * count + spareTurns);
    const batch = this.#batch;
    return new Promise((resolve, reject) => {
      batch.onTurn = () => {
        try {
          const step = steps.next();
          if (step.done !== true && step.value === undefined) return;
          resolve(step);
        } catch (error) {
          reject(error);
        }
        batch.onTurn = undefined;
      };
    });
  }
}

function queueBatch(size: number): Batch {
  const batch: Batch = { left: size, onTurn: undefined };
  const turn = (): void => {
    batch.left -= 1;
    batch.onTurn?.();
  };
  for (let i = 0; i < size; i++) realSetImmediate(turn);
  return batch;
}
