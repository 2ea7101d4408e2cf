// Applies the option `timeoutMs` to the opening of a model, and to each call of an adapter.
import { type Deadline, interruptible, type Model, type Vocabulary } from '@synod/state-space/internal';
import { type FileReference, type ModelSettings, resolveModel } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { Awaitable } from './adapter.js';

/** A timer with a longer delay fires at once. */
export const maxDelayMs: number = 2 ** 31 - 1;

function timeoutError(activity: string): InputError {
  const message = `the result is inconclusive: timed out ${activity}. Increase "timeoutMs".`;
  return new InputError('inconclusive', message);
}

/**
 * Opens a model, and calls `explore` with it.
 *
 * @throws InputError `inconclusive` if that takes too long
 */
export async function openInTime<V extends Vocabulary>(
  source: Model<V> | FileReference,
  settings: ModelSettings & { readonly name?: string | undefined },
  explore: (model: Model<V>) => unknown,
): Promise<Model<V>> {
  try {
    const model = await resolveModel(source, settings);
    // An interrupted model is unusable, and the caller may need its own again.
    interruptible(model === source ? undefined : settings.expired, () => explore(model));
    return model;
  } catch (error) {
    const isTimeout = error instanceof InputError && error.code === 'limit' && settings.expired?.() === true;
    throw isTimeout ? timeoutError('while exploring the model') : error;
  }
}

/** @throws InputError `inconclusive` if the time is up */
function assertInTime(expired: Deadline | undefined): void {
  if (expired?.() === true) throw timeoutError('while testing the implementation');
}

/**
 * Calls an adapter, and stops waiting for it at the deadline.
 *
 * @param name the call, for the message
 * @throws InputError `inconclusive`
 */
export async function callInTime<T>(
  expired: Deadline | undefined,
  name: string,
  call: () => Awaitable<T>,
): Promise<T> {
  if (expired === undefined) return call();
  // A synchronous adapter never lets a timer fire.
  assertInTime(expired);
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    const delayMs = Math.min(expired.at - performance.now(), maxDelayMs);
    timer = setTimeout(() => reject(timeoutError(`while waiting for ${name}`)), delayMs);
  });
  try {
    return await Promise.race([call(), timeout]);
  } finally {
    clearTimeout(timer);
  }
}
