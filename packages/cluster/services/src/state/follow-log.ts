import { crc32 } from 'node:zlib';
import { type LogStatus, paced, type ReplicatedLog } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import type { Service } from '../server/answer-clients.js';
import { ServiceError } from '../service-errors.js';
import { type Comparison, comparison, mostBetween } from './comparison.js';
import { type Entry, encodeEntry } from './entry.js';
import { expiry } from './expiry.js';
import type { Machine } from './machine.js';
import type { ReplicateOptions } from './replicate-options.js';
import type { Witness } from './state-witness.js';

export interface FollowOptions {
  readonly state: Machine;
  readonly log: ReplicatedLog;
  readonly told: Witness;
  readonly send: Service['send'];
  readonly options: ReplicateOptions;
}

/** A state that follows the log. */
export interface Following {
  stop(): Promise<void>;
  /** Rejects if the log has failed, or the state cannot follow it. */
  readonly stopped: Promise<void>;
}

/** The time between two looks at the sessions, in milliseconds. */
const tick = 100;

/** Of so many comparisons, one is of the state, too: fewer, if it took more than one part in `share` of the time. */
const rarely = 60;
const share = 1000;

/** Applies the log, and does what is to be done from time to time. If the state cannot follow, the member ends. */
export function follow(given: FollowOptions): Following {
  const { state, log, send, options } = given;
  const { remember } = options;
  const propose = (entry: Entry): Promise<unknown> => send(encodeEntry(entry));
  const compared = comparing(given, propose);
  /** As of the last tick: it costs more than a short command. */
  let status = log.status();
  const lives = expiry({
    sessions: state.sessions,
    ended: state.ended,
    isLeading: () => status.role === 'leading',
    election: () => `${status.configuration} ${status.ballot}`,
    propose,
    tick,
    ...(remember !== undefined && { remember }),
  });
  state.timeToLive = (session) => lives.left(session);
  let isTelling = false;
  /** The log decides from where on only room is made: all members must refuse the same commands. */
  const watchRoom = (): void => {
    const { role, short = false, ledger = 1 } = status;
    // Older programs take it for nothing. Where there is room again, that does no harm.
    if (role !== 'leading' || short === state.isShort || isTelling || (short && ledger < 2)) return;
    isTelling = true;
    void propose({ type: 'room', isShort: short }).finally(() => {
      isTelling = false;
    });
  };
  const ticking = setInterval(() => {
    status = log.status();
    lives.tick();
    watchRoom();
    compared.tick(status);
  }, tick).unref();

  let failure: { readonly error: unknown } | undefined;
  const applying = applyAll(given, compared).catch((error: unknown) => {
    failure = { error };
    return log.stop().catch(() => {});
  });
  const end = async (): Promise<void> => {
    try {
      await log.stopped;
      await applying;
    } finally {
      clearInterval(ticking);
    }
    if (failure !== undefined) throw failure.error;
  };
  const stopped = end();
  stopped.catch(() => {});
  return {
    async stop() {
      await log.stop();
      await applying;
    },
    stopped,
  };
}

async function applyAll({ state, log }: FollowOptions, compared: Comparison): Promise<void> {
  for await (const entry of log.entries({ skipped: (count) => skip(state, compared, count) })) {
    if (entry.type === 'command') {
      const { isUpgraded } = state;
      state.apply(entry.index, entry.command);
      // An earlier program refuses this snapshot. Without it, that program would make something else of the next commands.
      if (state.isUpgraded !== isUpgraded) log.takeSnapshot();
      compared.take(entry.index, state.digest, entry.command);
    } else {
      await takeState(state, entry.chunks, entry.index);
      compared.restart(entry.index, state.digest);
    }
  }
}

/** A member has gone on alone: everything counts on from a higher number. */
function skip(state: Machine, compared: Comparison, count: number): void {
  state.skip(count, 'force');
  compared.restart(state.index ?? 0, state.digest);
}

/** Compares this member with the others. The leader says when: call `tick` at each. */
function comparing(
  { state, log, told, options }: FollowOptions,
  propose: (entry: Entry) => Promise<unknown>,
): Comparison & { readonly tick: (status: LogStatus) => void } {
  const { id, compareEvery = 10_000 } = options;
  /** The milliseconds that the digest of the state took, and those since the last comparisons. */
  let cost = 0;
  let since = { answers: 0, state: 0 };
  let { digest } = state;
  let known = log.status();
  /** The last entry that the state had when this member asked for a comparison. */
  let comparedAt = known.applied;
  const compared = comparison({
    id,
    members: () => Object.keys(log.status().members ?? {}).toSorted(),
    propose: (entry) => void propose(entry),
    async stateDigest() {
      const begun = performance.now();
      const found = await digestOf(state.snapshot());
      cost = performance.now() - begun;
      return found;
    },
    differs: told.differs,
  });
  const lookAtMembers = (status: LogStatus): void => {
    const before = known;
    known = status;
    if (known.configuration === before.configuration) return;
    compared.beginAnew();
    const isGone = (member: string): boolean =>
      known.members?.[member]?.disk !== before.members?.[member]?.disk;
    if (told.different?.members.every(isGone) === true) told.different = undefined;
  };
  return {
    ...compared,
    tick(status) {
      lookAtMembers(status);
      since = { answers: since.answers + tick, state: since.state + tick };
      const isDue = since.answers >= compareEvery || status.applied - comparedAt >= mostBetween;
      if (!isDue || status.role !== 'leading' || digest === state.digest) return;
      digest = state.digest;
      comparedAt = status.applied;
      const isStateDue = since.state >= Math.max(rarely * compareEvery, share * cost);
      since = { answers: 0, state: isStateDue ? 0 : since.state };
      void propose({ type: 'compare', state: isStateDue });
    },
  };
}

/**
 * Puts a state into a machine.
 *
 * @throws RuntimeError or ServiceError: one sentence says why it can't be taken
 */
export async function takeState(
  state: Machine,
  chunks: AsyncIterable<Uint8Array>,
  index: number,
): Promise<void> {
  try {
    await state.restore(chunks, index);
  } catch (error) {
    if (error instanceof RuntimeError || error instanceof ServiceError) throw error;
    const detail = error instanceof Error ? error.message : String(error);
    throw new ServiceError('not-restored', `the application could not take back its state: ${detail}`);
  }
}

async function digestOf(chunks: AsyncIterable<Uint8Array | string>): Promise<number> {
  let digest = 0;
  for await (const chunk of paced(chunks, { areCopied: true })) digest = crc32(chunk, digest);
  return digest;
}
