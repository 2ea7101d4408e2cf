import { InputError, type Place } from '@synod/tla';
import { withExcerpt } from '@synod/tla/internal';
import { CommanderError } from 'commander';
import { reportNoResult } from './checker/reports/no-result.js';
import { reportRequest } from './checker/reports/request.js';
import { describeFailure } from './terminal/describe-failure.js';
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
