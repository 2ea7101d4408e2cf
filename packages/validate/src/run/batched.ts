import type { TraceReport } from '@synod/trace-validation/internal';
import type { BatchValidator, EngineContext, ValidationContext } from '../context.js';

interface Batch<Case> {
  readonly cases: Case[];
  readonly reports: Promise<readonly TraceReport[]>;
}

/**
 * Runs a task for each item, one at a time. A task that calls `batched` waits until all others have ended or called it
 * too, and then each validator gets the cases of all tasks at once. A task may call it only once.
 */
export async function mapBatched<Item, Result>(
  items: readonly Item[],
  context: ValidationContext,
  task: (item: Item, batched: EngineContext['batched']) => Promise<Result>,
): Promise<readonly Result[]> {
  const batches = new Map<unknown, Batch<unknown>>();
  let start: (() => void) | undefined;
  let startNextTask: (() => void) | undefined;
  const started = new Promise<void>((resolve) => void (start = resolve));
  const batched = async <Case>(validate: BatchValidator<Case>, own: readonly Case[]) => {
    const batch = batches.getOrInsertComputed(validate, (): Batch<Case> => {
      const cases: Case[] = [];
      return { cases, reports: started.then(() => validate(cases, context)) };
    });
    const end = batch.cases.push(...own);
    startNextTask?.();
    return (await batch.reports).slice(end - own.length, end);
  };
  const results: Promise<Result>[] = [];
  for (const item of items) {
    const waiting = new Promise<void>((resolve) => void (startNextTask = resolve));
    results.push(task(item, batched));
    await Promise.race([results.at(-1), waiting]);
  }
  start?.();
  return Promise.all(results);
}
