import { setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { type LogStatus, type ReplicatedLog, throttleChunks } from '@synod/log';
import { encodeEntry } from '../protocol/entry.js';
import { type Agreement, ConsistencyCheck, maxEntriesBetweenChecks } from '../state/consistency-check.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { ReplicateOptions } from './options.js';
import type { Quarantine } from './quarantine.js';

export interface ConsistencyScheduleOptions {
  readonly state: Pick<SessionStateMachine, 'digest' | 'index' | 'snapshot'>;
  readonly log: Pick<ReplicatedLog, 'propose' | 'status'>;
  readonly quarantine: Quarantine;
  readonly options: Pick<ReplicateOptions, 'id' | 'compareEvery' | 'rotatingTrace'>;
  readonly onStateDigest?: (index: number, digest: number) => void;
}

/**
 * Every 60th consistency check also compares state digests; while a trace is recorded, every check does. State digests
 * are computed less often if they would otherwise take more than 1/1000 of the elapsed time.
 */
const checksPerStateDigest = 60;
const stateDigestCostFactor = 1000;

/** `verifyState` waits this long for the other members' digests, plus a multiple of the time that its own has taken. */
const reportWait = { ms: 5000, factor: 4 };

/** A comparison fails if it overlaps another one, or if a report is lost in a leader change. */
const maxVerifyAttempts = 5;

/** Decides when a member's consistency checks run. */
export class ConsistencySchedule {
  readonly check: ConsistencyCheck;
  readonly #context: ConsistencyScheduleOptions;
  /** How long the last state digest took to compute. */
  #stateDigestMs = 0;
  /** The time since the last comparison of command results, and since the last comparison of the full state. */
  readonly #elapsedMs = { results: 0, state: 0 };
  /** The digest of results and the applied index when this member last started a check. */
  #checked: { readonly digest: number; readonly index: number };
  /** The origins for which this member has last requested a comparison. Each snapshot brings a new array. */
  #checkedOrigins: readonly number[] | undefined;

  constructor(context: ConsistencyScheduleOptions) {
    const { state, log, quarantine, options } = context;
    this.#context = context;
    this.#checked = { digest: state.digest, index: log.status().applied };
    this.check = new ConsistencyCheck({
      id: options.id,
      self: quarantine.self,
      record: quarantine.record,
      membership: () => quarantine.membership(),
      propose: (entry) => void log.propose(encodeEntry(entry)).catch(() => {}),
      stateDigest: () => this.#computeStateDigest(),
      onChange: () => quarantine.onChange(),
    });
  }

  /** Starts a check if one is due. */
  tick({ role, leader, applied, index }: LogStatus, tickMs: number): void {
    const { state, quarantine, options } = this.#context;
    const { compareEvery = 10_000 } = options;
    const { origins, dispute } = quarantine.record;
    const elapsedMs = this.#elapsedMs;
    elapsedMs.results += tickMs;
    elapsedMs.state += tickMs;
    if (leader === undefined || quarantine.isActive) return;
    const isAffordable = elapsedMs.state >= stateDigestCostFactor * this.#stateDigestMs;
    // Only a comparison of states confirms a copy or ends a dispute, so neither waits for a write.
    const isNewCopy = origins.length > 0 && origins !== this.#checkedOrigins;
    const isUnsettled = origins.length > 0 || dispute !== undefined;
    const isCaughtUp = index - applied < maxEntriesBetweenChecks && state.index !== undefined;
    if (isAffordable && isCaughtUp && (isNewCopy || (isUnsettled && elapsedMs.state >= compareEvery))) {
      this.#checkedOrigins = origins;
      return this.#start(applied, true);
    }
    const isDue =
      elapsedMs.results >= compareEvery || applied - this.#checked.index >= maxEntriesBetweenChecks;
    if (!isDue || role !== 'leading') return;
    // A member that ran an earlier version hears of its quarantine only when it next reports, so keep asking.
    if (this.#checked.digest === state.digest && quarantine.members().length === 0) return;
    const stateIntervalMs = (options.rotatingTrace === undefined ? checksPerStateDigest : 1) * compareEvery;
    this.#start(applied, isAffordable && elapsedMs.state >= stateIntervalMs);
  }

  /**
   * Compares this member's state with that of the others now.
   *
   * @returns why the state must not be backed up, or undefined if it may be
   * @throws LogError if there is no leader
   */
  async verifyState(): Promise<string | undefined> {
    const { quarantine, options } = this.#context;
    if (quarantine.membership().replicas.size < 2) return undefined;
    for (let attempt = 1; attempt <= maxVerifyAttempts; attempt += 1) {
      const { isComplete, isConfirmed, hasMismatch, agreeing } = await this.#compareNow();
      if (quarantine.isActive) break;
      if (isConfirmed) return undefined;
      if (hasMismatch || quarantine.isDisputed)
        return 'the states of the members differ, and no clear majority shows which is correct';
      // Some members are down, and those that form the quorum agree or are quarantined. If all have reported, one has
      // left out its state, and is asked again: it may be the only independent witness.
      if (!isComplete && agreeing >= (quarantine.members().length > 0 ? 1 : 2)) return undefined;
      await sleep(Math.random() * (100 + 2 * this.#stateDigestMs));
    }
    return quarantine.isActive
      ? `${options.id} is quarantined, because its state differs from that of the majority`
      : `${options.id} could not compare its state with that of another member`;
  }

  async #compareNow(): Promise<Agreement> {
    const { log, quarantine } = this.#context;
    const startedAt = performance.now();
    const checkpoint = await log.propose(encodeEntry({ type: 'compare', state: true }));
    for (;;) {
      const agreement = this.check.agreementAt(checkpoint);
      const hasTimedOut =
        !this.check.isComputing &&
        performance.now() - startedAt > reportWait.ms + reportWait.factor * this.#stateDigestMs;
      if (agreement.isConfirmed || agreement.isComplete || quarantine.isActive || hasTimedOut)
        return agreement;
      await sleep(10, undefined, { ref: false });
    }
  }

  #start(applied: number, withState: boolean): void {
    const { state, log } = this.#context;
    this.#checked = { digest: state.digest, index: applied };
    this.#elapsedMs.results = 0;
    if (withState) this.#elapsedMs.state = 0;
    void log.propose(encodeEntry({ type: 'compare', state: withState })).catch(() => {});
  }

  async #computeStateDigest(): Promise<number> {
    const { state, onStateDigest } = this.#context;
    const startedAt = performance.now();
    const { index = 0 } = state;
    let digest = 0;
    for await (const chunk of throttleChunks(state.snapshot(), { areCopied: true }))
      digest = crc32(chunk, digest);
    onStateDigest?.(index, digest);
    this.#stateDigestMs = performance.now() - startedAt;
    // A check that another member has started counts too, or every member in a dispute would start its own.
    if (this.#context.log.status().role !== 'leading') this.#elapsedMs.state = 0;
    return digest;
  }
}
