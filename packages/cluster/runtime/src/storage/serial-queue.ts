/** A serial queue: runs tasks one at a time, until one fails. */
export interface SerialQueue {
  /**
   * Resolves when this task and all earlier ones are done.
   *
   * @throws the first error of any task
   */
  run(work: () => Promise<void>): Promise<void>;
  readonly failure: Error | undefined;
}

export function createSerialQueue(): SerialQueue {
  let failure: Error | undefined;
  let last: Promise<void> = Promise.resolve();
  const runAfter = async (previous: Promise<void>, work: () => Promise<void>): Promise<void> => {
    await previous;
    if (failure !== undefined) throw failure;
    try {
      await work();
    } catch (error) {
      failure = error as Error;
      throw error;
    }
  };
  return {
    run(work) {
      const done = runAfter(last, work);
      last = done.catch(() => {});
      return done;
    },
    get failure() {
      return failure;
    },
  };
}
