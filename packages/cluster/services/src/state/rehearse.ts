import { within } from '../client/service-client-options.js';
import { ServiceError } from '../service-errors.js';
import type { Application } from './application.js';
import { takeState } from './follow-log.js';
import { machine } from './machine.js';

/** The time that it may take, in milliseconds. A first state is small. */
const patience = 1000;

/**
 * Has an application write down its first state, and another one take it back. A mistake in that would else show only when the
 * log is long, and then the member ends.
 *
 * @returns one sentence about the mistake, if there is one
 */
export async function rehearse(create: () => Application): Promise<string | undefined> {
  try {
    await within(patience, copyState(create(), create()), () => undefined);
    return undefined;
  } catch (error) {
    return error instanceof ServiceError ? error.message : undefined;
  }
}

/**
 * Has an application write down its state of this moment, and another one take it back.
 *
 * @param most the bytes that the state may have
 * @returns false if it has more
 * @throws ServiceError if it cannot be written down, or taken back: one sentence says why
 */
export async function copyState(
  from: Application,
  to: Application,
  most: number = Infinity,
): Promise<boolean> {
  const pieces: Uint8Array[] = [];
  let size = 0;
  for await (const piece of machine(from).snapshot()) {
    size += piece.length;
    if (size > most) return false;
    pieces.push(typeof piece === 'string' ? Buffer.from(piece) : piece);
  }
  async function* chunks(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* pieces;
  }
  await takeState(machine(to), chunks(), 0);
  return true;
}
