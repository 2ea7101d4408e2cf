import { isDeepStrictEqual } from 'node:util';
import { encodeData } from '../protocol/data.js';
import { toRejection } from '../protocol/results.js';
import { catchRejection } from './application.js';
import { unorderedDigest } from './unordered-digest.js';

/** How a call of the application ended. */
type Completion<T = unknown> = { readonly answer: T } | { readonly thrown: unknown };

export function attempt<T>(work: () => T): Completion<T> {
  try {
    return { answer: catchRejection(work()) };
  } catch (thrown) {
    return { thrown };
  }
}

/** Captures a completion for `isDeepStrictEqual`. A result may be part of the state, which the next command changes. */
export function capture(completion: Completion): unknown {
  if ('thrown' in completion) {
    const { thrown } = completion;
    return [toRejection(thrown), thrown instanceof Error ? undefined : contentsOf(thrown)];
  }
  try {
    return unorderedDigest(encodeData(completion));
  } catch (error) {
    // The client gets this rejection, which names the type. The contents can still reveal that the states differ.
    return [toRejection(error), contentsOf(completion.answer)];
  }
}

/** @returns undefined for a value that cannot be compared, such as a promise */
function contentsOf(value: unknown): unknown {
  try {
    const copy = structuredClone(value);
    return isDeepStrictEqual(copy, structuredClone(value)) ? copy : undefined;
  } catch {
    return undefined;
  }
}
