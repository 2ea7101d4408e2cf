import { getHeapStatistics } from 'node:v8';
import { EvaluationError, formatError, InputError, type Place, SynodError } from '@synod/tla';
import { describeFileError, isOutOfMemory } from '@synod/tla/internal';
import { CommanderError } from 'commander';

/** The message for an error. For a bug, this also prints the stack trace. */
export function describeFailure(error: unknown): { readonly message: string; readonly place?: Place } {
  if (error instanceof CommanderError)
    return { message: error.message.replace(/^error: /, '').replace(/\s*\n\s*/g, ' ') };
  if (error instanceof InputError || error instanceof EvaluationError)
    return {
      message: formatError(error).replace('or in "libraries"', 'or in a --library'),
      place: error.place,
    };
  if (error instanceof SynodError) return { message: error.message };
  const { code, path, syscall } = error as NodeJS.ErrnoException;
  if (code === 'ERR_WORKER_OUT_OF_MEMORY') return { message: outOfMemoryMessage() };
  if (isOutOfMemory(error))
    return { message: `out of memory (${(error as Error).message}); use a smaller input` };
  if (path !== undefined && syscall !== undefined) return { message: `${path}: ${describeFileError(error)}` };
  console.error(error);
  return { message: 'internal error: please report this bug, and include the output above' };
}

/** All threads have the same heap limit, so this thread's limit also applies to workers. */
function outOfMemoryMessage(): string {
  const megabytes = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return `out of memory at ${megabytes} MB; use a smaller input, or raise the heap limit with NODE_OPTIONS=--max-old-space-size=${megabytes * 2}`;
}
