import { existsSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import type { Specification, Vocabulary } from '@synod/spec';
import { InputError } from '@synod/tla';
import { checkTranscription } from '../check/transcription/check-transcription.js';
import type { TranscriptionOptions } from '../check/transcription/transcription-report.js';
import type { FileReference } from '../model/model-config.js';
import type { MatcherResult } from './expect-matchers.js';

/** The promises that vitest waits for before a test ends, beside those that the test itself awaits. */
interface Task {
  promises?: Promise<unknown>[];
}

/** The context that vitest gives a matcher. `isNot` is undefined without `not`. */
export interface MatcherContext {
  readonly isNot?: boolean | undefined;
  readonly testPath?: string | undefined;
  readonly task?: Task | undefined;
}

/**
 * Whether a specification in TypeScript says what a TLA+ module says.
 *
 * @param context where it is asserted
 * @throws InputError if it cannot be told, or not everything could be compared: also where the opposite is expected
 */
export function toTranscribe(
  context: MatcherContext,
  received: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options?: TranscriptionOptions,
): Promise<MatcherResult> {
  const result = judged(received, fromTest(module, context.testPath), options);
  waitFor(context.task, failing(result, context.isNot === true));
  return result;
}

/** Fails where the assertion does. */
async function failing(result: Promise<MatcherResult>, isNot: boolean): Promise<void> {
  const { pass, message } = await result;
  if (pass === isNot) throw new Error(message());
}

async function judged(
  received: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions | undefined,
): Promise<MatcherResult> {
  refuseOther(received, module);
  const { verdict, text } = await checkTranscription(received, module, options);
  if (verdict === 'could not tell') throw new InputError('transcription', text);
  return { pass: verdict === 'conforms', message: () => text };
}

function refuseOther(received: unknown, module: unknown): void {
  if (typeof received !== 'object' || received === null || !('Init' in received && 'Next' in received)) {
    const message = 'toTranscribe is for a specification in TypeScript: an object with Init and Next';
    throw new InputError('transcription', message);
  }
  if (typeof module === 'string' || (typeof module === 'object' && module !== null && 'href' in module))
    return;
  throw new InputError(
    'transcription',
    "toTranscribe takes the path of a TLA+ module: toTranscribe('Lock.tla')",
  );
}

/** A path that leads nowhere from the working directory is one from the test's own folder. */
function fromTest(module: FileReference, testPath: string | undefined): FileReference {
  if (typeof module !== 'string' || testPath === undefined || isAbsolute(module) || existsSync(module))
    return module;
  const beside = resolve(dirname(testPath), module);
  return existsSync(beside) ? beside : module;
}

/** A test that forgets to await an assertion must not pass for that. */
function waitFor(task: Task | undefined, assertion: Promise<void>): void {
  if (task === undefined) return;
  const settled = assertion.finally(() => {
    task.promises = (task.promises ?? []).filter((promise) => promise !== settled);
  });
  // Whoever awaits the assertion is told by it.
  settled.catch(() => {});
  (task.promises ??= []).push(settled);
}
