/** A serial queue: runs tasks one at a time, until one fails. */
export interface Turns {
  /**
   * Resolves when this task and all earlier ones are done.
   *
   * @throws the first error of any task
   */
  take(work: () => Promise<void>): Promise<void>;
  readonly failure: Error | undefined;
}

export function turns(): Turns {
  let failure: Error | undefined;
  let last: Promise<void> = Promise.resolve();
  const run = async (previous: Promise<void>, work: () => Promise<void>): Promise<void> => {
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
    take(work) {
      const done = run(last, work);
      last = done.catch(() => {});
      return done;
    },
    get failure() {
      return failure;
    },
  };
}
