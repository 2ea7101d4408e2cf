import { getHeapStatistics } from 'node:v8';
import { describe, InputError, isOutOfMemory, SynodError, whyUnreadable } from '@synod/tla';
import { CommanderError } from 'commander';
import { failureJson, hasJsonFlag } from './json-frame.js';

/**
 * Says what is wrong in one line. Anything but a user's mistake is a defect: it keeps its stack, and is no verdict either.
 *
 * @param isPrinted whether the command has printed its result, as JSON: that stands alone
 */
export function reportFailure(error: unknown, isPrinted: boolean): number {
  const fail = (message: string): number => {
    console.error(`synod: ${message}`);
    if (!isPrinted && hasJsonFlag(process.argv.slice(2))) console.log(failureJson(message));
    return 2;
  };
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return 0;
    // Called with no command: the help has been shown.
    if (error.code === 'commander.help') return 2;
    return fail(error.message.replace(/^error: /, '').replace(/\s*\n\s*/g, ' '));
  }
  if (error instanceof InputError) return fail(describe(error));
  if (error instanceof SynodError) return fail(error.message);
  const { code, path, syscall } = error as NodeJS.ErrnoException;
  if (code === 'ERR_WORKER_OUT_OF_MEMORY') return fail(memoryRanOut());
  if (isOutOfMemory(error)) {
    return fail(`this is too much for the memory (${(error as Error).message}): take a smaller input`);
  }
  if (path !== undefined && syscall !== undefined) return fail(`${path}: ${whyUnreadable(error)}`);
  console.error(error);
  return fail('this is a defect of synod: please report it, with the lines above');
}

/** All threads have the same limit. */
function memoryRanOut(): string {
  const megabytes = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return `memory ran out at ${megabytes} MB: take a smaller input, or give Node more with NODE_OPTIONS=--max-old-space-size=${megabytes * 2}`;
}
