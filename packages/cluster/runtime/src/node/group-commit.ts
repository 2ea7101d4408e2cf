import { type Effect, type EffectQueue, effectQueue } from '@synod/roles';
import { RuntimeError } from '../error.js';
import type { NodeContext } from './context.js';
import { runEffects } from './effects.js';
import type { Instance } from './instances.js';

/** Runs the effects of steps once all earlier write-ahead log (WAL) records are durable. */
export interface GroupCommit {
  /**
   * Adds the effects of a step. Effects that do not have to wait for a sync run before this call returns.
   *
   * @throws RuntimeError `too-large` if a record does not fit in the WAL. It is not appended, and the step's later
   * effects do not run
   */
  push(instance: Instance, effects: readonly Effect[]): void;
  /** Resolves when no effect is pending, or after a failure. */
  idle(): Promise<void>;
}

/**
 * Syncs the WAL for all of a node's Paxos instances together (group commit). Steps continue during a sync, and the next sync
 * writes their records.
 *
 * @param fail called when the disk or an effect has failed. No effect runs afterwards
 */
export function createGroupCommit(context: NodeContext, fail: (error: unknown) => void): GroupCommit {
  const { ledger, metrics, handshake, traces, reached: onCrashPoint } = context;
  const counts = { appended: 0, durable: 0 };
  let hasFailed = false;
  let isRunning = false;
  let done: Promise<void> = Promise.resolve();
  const queue: EffectQueue<Instance> = effectQueue((instance, record) => {
    const clock = traces?.clock(instance.name);
    if (clock !== undefined) traces?.pendingClocks?.add(instance.name, clock);
    ledger.append({ instance: instance.name, record });
    counts.appended += 1;
  });
  const sync = async (): Promise<void> => {
    const { appended } = counts;
    const started = performance.now();
    handshake.persistPositionsIfDue();
    await ledger.sync();
    metrics.synced((performance.now() - started) / 1000, appended - counts.durable);
    counts.durable = appended;
    onCrashPoint('ledger');
  };
  const run = async (): Promise<void> => {
    isRunning = true;
    try {
      // Running effects may produce new ones.
      while (queue.size > 0 || counts.appended > counts.durable) {
        if (counts.appended > counts.durable) await sync();
        runEffects(context, queue.release(counts.durable));
      }
    } catch (error) {
      hasFailed = true;
      fail(error);
    } finally {
      isRunning = false;
    }
  };
  return {
    push(instance, effects) {
      if (hasFailed) return;
      try {
        queue.push(instance, effects);
      } catch (error) {
        // One oversized record is not a failure of the WAL.
        if (error instanceof RuntimeError && error.code === 'too-large') throw error;
        hasFailed = true;
        fail(error);
      }
      if (!isRunning) done = run();
    },
    idle: () => done,
  };
}
