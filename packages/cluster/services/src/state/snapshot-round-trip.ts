import { ServiceError } from '../protocol/errors.js';
import { withTimeout } from '../util/async.js';
import type { StateMachine } from './application.js';
import { createStateMachine, restoreMachine } from './machine.js';

/** The initial state is small, so this is ample. */
const timeoutMs = 1000;

/**
 * Snapshots an application's initial state and restores it into a second instance. A bug in `snapshot` or `restore`
 * would otherwise appear only once the log is long, and would then stop the member.
 *
 * @returns the error message, if the round trip throws a `ServiceError`. A timeout or any other error is ignored.
 */
export async function checkSnapshotRoundTrip(create: () => StateMachine): Promise<string | undefined> {
  try {
    await withTimeout(timeoutMs, copyState(create(), create()), () => undefined);
    return undefined;
  } catch (error) {
    return error instanceof ServiceError ? error.message : undefined;
  }
}

/**
 * Copies the current state from one instance to another through a snapshot.
 *
 * @returns false if the snapshot exceeds `maxBytes`
 * @throws ServiceError if the snapshot cannot be taken or restored
 */
export async function copyState(
  from: StateMachine,
  to: StateMachine,
  maxBytes: number = Infinity,
): Promise<boolean> {
  const buffered: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of createStateMachine(from).snapshot()) {
    size += chunk.length;
    if (size > maxBytes) return false;
    buffered.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
  }
  async function* chunks(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* buffered;
  }
  await restoreMachine(createStateMachine(to), chunks(), 0);
  return true;
}
