import { existsSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import { printUnchecked } from '@synod/model-testing/internal';
import type { Specification, Vocabulary } from '@synod/spec';
import type { FileReference } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import type { TranscriptionOptions } from '@synod/tlc-comparison/internal';
import type { MatcherResult } from './failure.js';

/** The promises that vitest awaits before a test ends, in addition to those that the test awaits. */
interface Task {
  promises?: Promise<unknown>[];
}

/** The assertions that vitest attributes to no test, such as those of concurrent tests that use the global `expect`. */
const outsideTests: Task = {};

/** Waits for those assertions. Call it at the end of a test file. */
export async function finishAssertions(): Promise<void> {
  await Promise.all(outsideTests.promises ?? []);
}

/** The context that vitest gives a matcher. `isNot` is undefined unless the assertion is negated with `.not`. */
export interface MatcherContext {
  readonly isNot?: boolean | undefined;
  readonly testPath?: string | undefined;
  readonly task?: Task | undefined;
}

/**
 * Asserts that a TypeScript specification is equivalent to a TLA+ module.
 *
 * @throws InputError if the result is inconclusive or not everything could be compared, even with `.not`
 */
export function toTranscribe(
  context: MatcherContext,
  received: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options?: TranscriptionOptions,
): Promise<MatcherResult> {
  const result = runCheck(received, resolveFromTest(module, context.testPath), options);
  waitFor(context.task ?? outsideTests, rejectOnFailure(result, context.isNot === true));
  return result;
}

/** Rejects if the assertion fails. */
async function rejectOnFailure(result: Promise<MatcherResult>, isNot: boolean): Promise<void> {
  const { pass, message } = await result;
  if (pass === isNot) throw new Error(message());
}

async function runCheck(
  received: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions | undefined,
): Promise<MatcherResult> {
  // Every test file imports the matchers, and few use this one.
  const { concludeTranscription, transcriptionOptionKinds } = await import('@synod/tlc-comparison/internal');
  checkOptions(options, transcriptionOptionKinds, 'toTranscribe');
  assertArguments(received, module);
  const { conclusion, report } = await concludeTranscription(received, module, options ?? {});
  if (conclusion.verdict === 'inconclusive') throw new InputError('transcription', report.text);
  if (conclusion.verdict === 'passed') printUnchecked(conclusion.unchecked, received.name);
  return { pass: conclusion.verdict === 'passed', message: () => report.text };
}

function assertArguments(received: unknown, module: unknown): void {
  if (typeof received !== 'object' || received === null || !('Init' in received && 'Next' in received)) {
    const message = 'toTranscribe expects a TypeScript specification: an object with Init and Next';
    throw new InputError('transcription', message);
  }
  if (typeof module === 'string' || (typeof module === 'object' && module !== null && 'href' in module))
    return;
  throw new InputError(
    'transcription',
    "toTranscribe expects the path of a TLA+ module: toTranscribe('Lock.tla')",
  );
}

/** Resolves a path against the test file's directory if it does not exist relative to the working directory. */
function resolveFromTest(module: FileReference, testPath: string | undefined): FileReference {
  if (typeof module !== 'string' || testPath === undefined || isAbsolute(module) || existsSync(module))
    return module;
  const resolved = resolve(dirname(testPath), module);
  return existsSync(resolved) ? resolved : module;
}

/** Makes the test wait for the assertion, so that a missing `await` cannot hide a failure. */
function waitFor(task: Task, assertion: Promise<void>): void {
  const settled = assertion.finally(() => {
    task.promises = (task.promises ?? []).filter((promise) => promise !== settled);
  });
  // A caller that awaits the assertion gets the error from the matcher's own promise.
  settled.catch(() => {});
  (task.promises ??= []).push(settled);
}
