import { setTimeout as sleep } from 'node:timers/promises';
import { timingOf } from '../timing.js';
import { type Components, hasState } from './components.js';
import type { MemberOptions } from './options.js';

/** How long a stopping member waits for its peers, unless its election timeout is longer. */
const drainMs = 2000;

const pollMs = 2;

/**
 * Ends a graceful stop with a snapshot of everything that was executed. The member first drains its replica (see
 * `DrainStatus`). After a stop of all members, a majority therefore has each acknowledged command in a snapshot, and no
 * quorum executes it again under other rules.
 */
export class FinalSnapshot {
  readonly #context: MemberOptions;
  readonly #components: Components;
  #isDetached = false;

  constructor(context: MemberOptions, components: Components) {
    this.#context = context;
    this.#components = components;
  }

  /** Whether the replica must get no messages or ticks: from this snapshot on, until the next start has examined it. */
  get isDetached(): boolean {
    return this.#isDetached || this.#context.options.recoveryPoint?.isPaused === true;
  }

  async take(): Promise<void> {
    const { applyStream, log } = this.#context;
    const { replica, host, snapshots, requests } = this.#components;
    if (!this.#isWanted()) return;
    const readIndex = await this.#drain();
    this.#isDetached = true;
    await host.flush();
    // Their clients should turn to another member now, and not after the snapshot.
    requests.abandonAll();
    let lastKeptSlot = replica.status.base;
    try {
      // A long replay does not hold up the stop.
      const deadline = performance.now() + drainMs;
      const mayWait = (): boolean => this.#isWanted(performance.now() < deadline ? undefined : readIndex);
      while (mayWait() && applyStream.index < replica.status.index) await sleep(pollMs);
      if (!this.#isWanted(readIndex)) return;
      const { slot, index } = replica.status;
      await snapshots.takeLast({ slot, index });
      await host.flush();
      lastKeptSlot = slot;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const detail = `stopping without a snapshot, so the next start replays the log: ${reason}`;
      log({ level: 'error', event: 'no-snapshot', fields: { detail }, message: detail });
    } finally {
      this.#logUndecided(lastKeptSlot);
    }
  }

  #isWanted(readIndex?: number): boolean {
    const { replica, diskSpace, host } = this.#components;
    const { options, applyStream } = this.#context;
    const isRunning = !host.isStopped && applyStream.hasReader && !replica.status.hasEnded;
    return (
      isRunning && hasState({ replica }) && !diskSpace.isFull && options.snapshotOnStop?.(readIndex) === true
    );
  }

  /** @returns an index that includes every command from before this member's start, or Infinity if none is known */
  async #drain(): Promise<number> {
    const { replica, filter, requests, host } = this.#components;
    const limitMs = Math.max(drainMs, timingOf(this.#context.options).electionTimeoutMs);
    host.step({ type: 'drain' });
    // A member that lags behind the others would have to install a snapshot, which ends its recovery point.
    let readIndex = Infinity;
    let awaitedIndex = Infinity;
    const id = requests.add((outcome) => {
      awaitedIndex = outcome.type === 'executed' ? (readIndex = outcome.index) : 0;
    });
    filter.step({ type: 'barrier', id });
    for (let waitedMs = 0; waitedMs < limitMs && !host.isStopped;) {
      const startedAt = performance.now();
      await sleep(pollMs);
      await host.flush();
      const { drain, index, role, leader, isCurrent } = replica.status;
      // A leader has executed all that was chosen before its election, even if no follower is left to confirm a read.
      if (isCurrent) readIndex = Math.min(readIndex, index);
      const isFollowing = leader !== undefined && role !== 'leading';
      if (drain?.isDone === true && (!isFollowing || index >= awaitedIndex)) break;
      // A slow write or a pause of this process must leave time to learn the outcome of a vote that it has delayed.
      waitedMs += Math.min(performance.now() - startedAt, limitMs / 4);
    }
    return readIndex;
  }

  /** @param lastKeptSlot the slot of the last snapshot. The next start executes the later ones again */
  #logUndecided(lastKeptSlot: number): void {
    const { drain } = this.#components.replica.status;
    const { owedThrough = 0, lastSlot = 0 } = drain ?? {};
    const settledThrough = Math.min(drain?.settledThrough ?? 0, lastKeptSlot);
    if (lastSlot <= settledThrough) return;
    const from = settledThrough + 1;
    const isOwed = owedThrough > settledThrough;
    const consequence = isOwed
      ? 'Their commands may have been acknowledged. Before you change the rules, let all members serve a read with this code'
      : 'It has acknowledged none of their commands';
    const message = `${this.#context.options.id} stops before a quorum is known to have the outcome of slots ${from} to ${lastSlot}. ${consequence}`;
    this.#context.log({
      level: isOwed ? 'warn' : 'info',
      event: 'undecided-slots',
      fields: { from, to: lastSlot },
      message,
    });
  }
}
