import { type LogInput, requiresLogVoter } from '@synod/replica';
import { resolveTiming } from '@synod/replica/internal';
import type { DiskSpaceMonitor } from './disk-space.js';
import type { Host } from './host.js';
import type { MemberOptions } from './options.js';
import type { PendingRequests } from './requests.js';

/** Decides which inputs reach the replica. */
export interface InputFilter {
  step(input: LogInput): void;
  tick(): void;
  readonly isPaused: boolean;
}

type ClientInput = LogInput & { readonly type: 'propose' | 'barrier' };

/** It allows generously for framing. */
const addCommand = (sum: number, command?: Uint8Array): number => sum + (command ? command.length + 128 : 0);

/** What the commands of an input may add to the write-ahead log. */
function bytesToStore(input: LogInput): number {
  const item = input.type === 'message' ? input.message : input;
  if (item.type === 'propose' || item.type === 'request') return addCommand(0, item.command);
  const batches = item.type === 'chosen' ? item.batches : item.type === '2a' ? [item.batch] : [];
  return batches.flatMap(({ commands }) => commands).reduce(addCommand, 0);
}

/**
 * Withholds inputs from a replica that must not participate yet: either the identity handshake is incomplete, or the
 * replica is still waiting for its initial snapshot. If such replicas could vote and all other members failed, they
 * would keep extending a log whose prefix is lost.
 *
 * It also pauses a replica whose application is too far behind or whose disk is nearly full. A paused replica behaves
 * like a suspended process: the others continue, and it catches up later. Unapplied commands therefore cannot exhaust
 * its memory. Commands that a full disk cannot store count as lost, because a failed write would stop the member.
 *
 * @param isPausedForSpace whether the member has stopped participating because its disk is nearly full
 * @param hasState whether the member has the application state at the start of its log
 */
export function createInputFilter(
  { handshake, applyStream, options }: MemberOptions,
  host: Host,
  clients: PendingRequests,
  diskSpace: Pick<DiskSpaceMonitor, 'isFull' | 'allocate'>,
  { isPausedForSpace, hasState }: Readonly<Record<'isPausedForSpace' | 'hasState', () => boolean>>,
): InputFilter {
  const { requestTimeout } = resolveTiming(options.timing);
  let held: { readonly input: ClientInput; readonly since: number }[] = [];
  let now = 0;
  let isPaused = false;
  /** Caches `hasState()`, which never goes back to false. */
  let isReady = false;

  const updatePaused = (): void => {
    const shouldPause = applyStream.isBehind || isPausedForSpace();
    if (isPaused === shouldPause) return;
    isPaused = shouldPause;
    if (isPaused) clients.abandonAll();
  };
  const step = (input: LogInput): void => {
    updatePaused();
    isReady ||= hasState();
    const isClient = input.type === 'propose' || input.type === 'barrier';
    if (isPaused || (diskSpace.isFull && !diskSpace.allocate(bytesToStore(input)))) {
      if (isClient) clients.complete(input.id, { type: 'not-executed' });
    } else if (isReady && (handshake.isParticipating || !requiresLogVoter(input))) {
      // The leader drops a forwarded request that a later one has overtaken.
      if (isClient) releaseHeld();
      host.step(input);
    } else if (isClient) held.push({ input, since: now });
  };
  const releaseHeld = (): void => {
    if (held.length === 0) return;
    const pending = held;
    held = [];
    for (const entry of pending) {
      if (handshake.isParticipating && hasState()) step(entry.input);
      else if (now - entry.since < requestTimeout) held.push(entry);
      else clients.complete(entry.input.id, { type: 'not-executed' });
    }
  };
  return {
    step,
    tick() {
      now += 1;
      step({ type: 'tick', chance: Math.random() });
      releaseHeld();
    },
    get isPaused() {
      updatePaused();
      return isPaused;
    },
  };
}
