// Reads the result of a fast-check run.
import * as fc from 'fast-check';

/** fast-check's own report of a failure, which it gives only by throwing it. */
export async function defaultReport<T>(details: fc.RunDetails<T>): Promise<string | undefined> {
  const { onAllRunsComplete } = fc.defaultReporter()<T>(0, new Map());
  try {
    await onAllRunsComplete?.(details);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Whether a run was ended by fast-check's `timeout` plugin. That error has no class or code. */
export function isRunTimeout(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('Property timeout');
}
