import { setTimeout as sleep } from 'node:timers/promises';
import { timingOf } from '../timing.js';
import { type Components, hasState } from './components.js';
import type { MemberOptions } from './options.js';
import type { PeerMessage } from './wire.js';

/** How long a stopping member tries to catch up with a leader, unless its election timeout is longer. */
const catchUpMs = 2000;

const pollMs = 2;

/**
 * Ends a graceful stop with a snapshot of everything that was executed. The member first stops voting, and learns the
 * outcome of its votes. After a stop of all members, a majority therefore has each acknowledged command in a snapshot,
 * and no quorum executes it again under other rules.
 */
export class FinalSnapshot {
  readonly #context: MemberOptions;
  readonly #components: Components;
  #phase: 'voting' | 'learning' | 'detached' = 'voting';
  #lastVotedSlot = 0;

  constructor(context: MemberOptions, components: Components) {
    this.#context = context;
    this.#components = components;
  }

  /** Whether the replica must get no messages or ticks: from this snapshot on, until the next start has examined it. */
  get isDetached(): boolean {
    return this.#phase === 'detached' || this.#context.options.recoveryPoint?.isPaused === true;
  }

  /** Call it for each message from a peer. @returns false if the message must be dropped */
  admit(received: PeerMessage): boolean {
    if (this.isDetached) return received.type === 'versions';
    if (received.type !== 'log' || received.message.type !== '2a') return true;
    if (this.#phase !== 'voting') return false;
    this.#lastVotedSlot = Math.max(this.#lastVotedSlot, received.message.slot);
    return true;
  }

  async take(): Promise<void> {
    const { applyStream, log } = this.#context;
    const { replica, host, snapshots, requests } = this.#components;
    if (!this.#isWanted()) return;
    this.#phase = 'learning';
    await this.#catchUp();
    this.#phase = 'detached';
    await host.flush();
    // Their clients should turn to another member now, and not after the snapshot.
    requests.abandonAll();
    try {
      while (this.#isWanted() && applyStream.index < replica.status.index) await sleep(pollMs);
      if (!this.#isWanted()) return;
      const { slot, index } = replica.status;
      await snapshots.takeLast({ slot, index });
      await host.flush();
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const detail = `stopping without a snapshot, so the next start replays the log: ${reason}`;
      log({ level: 'error', event: 'no-snapshot', fields: { detail }, message: detail });
    }
  }

  #isWanted(): boolean {
    const { replica, diskSpace, host } = this.#components;
    const { options, applyStream } = this.#context;
    const isRunning = !host.isStopped && applyStream.hasReader && !replica.status.hasEnded;
    return isRunning && hasState({ replica }) && !diskSpace.isFull && options.snapshotOnStop?.() === true;
  }

  async #catchUp(): Promise<void> {
    const { options, cluster } = this.#context;
    const { replica, filter, requests } = this.#components;
    const { electionTimeoutMs, heartbeatIntervalMs, tickMs } = timingOf(options);
    let readIndex: number | undefined;
    const id = requests.add((outcome) => {
      readIndex = outcome.type === 'executed' ? outcome.index : 0;
    });
    filter.step({ type: 'barrier', id });
    const startedAt = performance.now();
    for (;;) {
      const { index, slot, leader } = replica.status;
      if (readIndex !== undefined && index >= readIndex && slot >= this.#lastVotedSlot) break;
      const limitMs = Math.max(electionTimeoutMs, leader === undefined ? 0 : catchUpMs);
      if (performance.now() - startedAt > limitMs) return;
      await sleep(pollMs);
    }
    // The followers may be stopping too. The next heartbeat tells them the outcome of their votes.
    if (replica.status.role === 'leading' && cluster.acceptors.length > 1)
      await sleep(heartbeatIntervalMs + tickMs);
  }
}
