import { ServiceError } from '../protocol/errors.js';
import { withTimeout } from '../util/async.js';
import { firstVersion, type StateMachine } from './application.js';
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

/** Starts a snapshot as a member does. @throws ServiceError */
export function snapshotOf(instance: StateMachine, version: number): AsyncIterable<Uint8Array | string> {
  const machine = createStateMachine(instance);
  machine.version = version;
  return machine.snapshot();
}

/**
 * Copies the current state from one instance to another through a snapshot.
 *
 * @returns the snapshot, or undefined if it exceeds `maxBytes`
 * @throws ServiceError if the snapshot cannot be taken or restored
 */
export async function copyState(
  from: StateMachine,
  to: StateMachine,
  maxBytes: number = Infinity,
  version: number = firstVersion,
): Promise<readonly Uint8Array[] | undefined> {
  const buffered: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of snapshotOf(from, version)) {
    size += chunk.length;
    if (size > maxBytes) return undefined;
    // Copy each chunk, as a disk would: both instances may reuse its memory.
    buffered.push(Buffer.from(chunk));
  }
  async function* chunks(): AsyncGenerator<Uint8Array, void, undefined> {
    for (const chunk of buffered) yield Buffer.from(chunk);
  }
  await restoreMachine(createStateMachine(to), chunks(), 0);
  return buffered;
}
