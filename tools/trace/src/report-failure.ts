import { getHeapStatistics } from 'node:v8';
import {
  describeFileError,
  EvaluationError,
  formatError,
  InputError,
  isOutOfMemory,
  type Place,
  SynodError,
} from '@synod/tla';
import { withExcerpt } from '@synod/tla/internal';
import { CommanderError } from 'commander';
import { reportNoResult } from './checker/reports/no-result.js';
import { reportRequest } from './checker/reports/request.js';
import { hasJsonFlag, resultJson } from './terminal/json-result.js';

/**
 * Prints an error, with its source line if that is known, writes it to the requested reports, and returns the exit code.
 * Anything other than a user error is a bug: its stack trace is printed,
 * and it also exits with 2, so that it is not mistaken for a failed check.
 *
 * @param hasPrintedJson whether the command has already printed its JSON result, which must be the only JSON output
 */
export function reportFailure(error: unknown, hasPrintedJson: boolean): number {
  // If one report could not be written, the others have the result.
  const keepsFiles = error instanceof InputError && error.code === 'report';
  if (error instanceof CommanderError && error.exitCode === 0) return 0;
  // No command was given, and the help has been printed.
  if (error instanceof CommanderError && error.code === 'commander.help') return 2;
  const { message, place = {} } = describeFailure(error);
  return reportEnd(message, { exitCode: 2, hasPrintedJson, place, keepsFiles });
}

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

interface End {
  readonly exitCode: number;
  readonly hasPrintedJson: boolean;
  readonly place?: Place;
  readonly keepsFiles?: boolean;
}

/** Says in every requested format why the command ends without a result. */
export function reportEnd(
  message: string,
  { exitCode, hasPrintedJson, place = {}, keepsFiles }: End,
): number {
  const args = process.argv.slice(2);
  console.error(withExcerpt(`synod: ${message}`, place));
  if (!hasPrintedJson && hasJsonFlag(args)) console.log(resultJson(exitCode, { error: message }));
  const request = reportRequest(args);
  if (request !== undefined)
    reportNoResult(
      keepsFiles === true ? { ...request, files: [] } : request,
      withExcerpt(message, place),
      place,
    );
  return exitCode;
}

/** All threads have the same heap limit, so this thread's limit also applies to workers. */
function outOfMemoryMessage(): string {
  const megabytes = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return `out of memory at ${megabytes} MB; use a smaller input, or raise the heap limit with NODE_OPTIONS=--max-old-space-size=${megabytes * 2}`;
}
