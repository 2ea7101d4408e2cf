import { setImmediate } from 'node:timers';

const realSetImmediate = setImmediate;

/** A batch serves many short runs before the real event loop continues. */
const spareTurns = 1000;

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

  /** Resumes a generator once per turn, with nothing else in between. It must finish within `count` turns. */
  drive<Result>(count: number, steps: Generator<void, Result>): Promise<Result> {
    if (this.#batch.left < count) this.#batch = queueBatch(2 * count + spareTurns);
    const batch = this.#batch;
    return new Promise((resolve, reject) => {
      batch.onTurn = () => {
        try {
          const step = steps.next();
          if (step.done !== true) return;
          resolve(step.value);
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
