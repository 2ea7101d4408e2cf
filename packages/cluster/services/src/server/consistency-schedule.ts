import { setTimeout as sleep } from 'node:timers/promises';
import type { LogStatus, ReplicatedLog } from '@synod/log';
import { type Entry, encodeEntry, isReport } from '../protocol/entry.js';
import { type Agreement, ConsistencyCheck, maxEntriesBetweenChecks } from '../state/consistency-check.js';
import type { SessionStateMachine } from '../state/machine.js';
import { digestState, type StateDigests } from '../state/state-digest.js';
import type { EventReporter } from './event-reporter.js';
import type { ReplicateOptions } from './options.js';
import type { Quarantine } from './quarantine.js';
import type { VersionSupport } from './version-support.js';
import { VersionSwitch } from './version-switch.js';

export interface ConsistencyScheduleOptions {
  readonly state: SessionStateMachine;
  readonly log: Pick<ReplicatedLog, 'propose' | 'status' | 'barrier'>;
  readonly quarantine: Quarantine;
  readonly versions: VersionSupport;
  readonly reporter: Pick<EventReporter, 'onDigestFailure' | 'onKeyOrder'>;
  readonly options: Pick<ReplicateOptions, 'id' | 'compareEvery' | 'rotatingTrace' | 'checkReplay'>;
  /** See `ConsistencyCheckOptions`. */
  readonly hasFixedWording: boolean;
  readonly onStateDigest?: (index: number, digest: number) => void;
}

/** The defaults of `compareEvery`. A replay is checked only up to the last comparison, so that needs frequent ones. */
const intervalMs = { usual: 10_000, forReplays: 1000, whilePaused: 1000 };

/**
 * States are compared after 60 usual intervals, or after each one while a trace is recorded. State digests
 * are computed less often if they would otherwise take more than 1/1000 of the elapsed time.
 */
const checksPerStateDigest = 60;
const stateDigestCostFactor = 1000;

/** While a quarantine, a dispute, a copy or a different result waits for a comparison, digests may take 1/100 of the time. */
const unsettledCostFactor = 100;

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
  /** The reasons for which this member has last requested a comparison. Each snapshot brings a new array of origins. */
  #requested: { readonly origins?: readonly number[]; readonly differences: number } = { differences: 0 };
  readonly #versions: VersionSwitch;
  #isAwaitingBarrier = false;
  #isStarting = true;

  constructor(context: ConsistencyScheduleOptions) {
    const { state, log, quarantine, options, hasFixedWording, versions } = context;
    this.#context = context;
    this.#checked = { digest: state.digest, index: log.status().applied };
    this.check = new ConsistencyCheck({
      id: options.id,
      self: quarantine.self,
      record: quarantine.record,
      supported: () => versions.supported,
      hasFixedWording,
      membership: () => quarantine.membership(),
      propose: (entry) => void this.#propose(entry).catch(() => {}),
      stateDigests: () => this.#computeStateDigests(),
      onChange: () => quarantine.onChange(),
      onKeyOrder: (index) => context.reporter.onKeyOrder('warn', `the members' states at index ${index}`),
    });
    this.#versions = new VersionSwitch(state, log, this.check, versions);
    void this.findEndOfReplay();
  }

  /** Whether this member has applied every entry that was chosen before it started. */
  get hasReplayed(): boolean {
    return (this.#context.state.index ?? -1) >= this.check.freshAfter;
  }

  /** Starts a check if one is due. */
  tick(status: LogStatus, tickMs: number): void {
    const { role, leader, applied, index } = status;
    const { state, options } = this.#context;
    const { compareEvery = intervalMs.usual } = options;
    const elapsedMs = this.#elapsedMs;
    elapsedMs.results += tickMs;
    elapsedMs.state += tickMs;
    void this.findEndOfReplay();
    if (leader === undefined || !this.hasReplayed) return;
    this.#versions.tick(status);
    const isStarting = this.#isStarting;
    this.#isStarting = false;
    if (index - applied < maxEntriesBetweenChecks && this.#needsStates(isStarting))
      return this.#start(applied, true);
    // The member may have come back with other code.
    if (isStarting && (state.recentDigest !== 0 || this.#context.versions.isPending))
      return this.#start(applied, false);
    if (role !== 'leading' || !this.#areResultsDue(applied)) return;
    const stateIntervalMs = (options.rotatingTrace === undefined ? checksPerStateDigest : 1) * compareEvery;
    this.#start(
      applied,
      elapsedMs.state >= Math.max(stateIntervalMs, stateDigestCostFactor * this.#stateDigestMs),
    );
  }

  /** Only a comparison of states settles these matters, so none of them waits for a write. */
  #needsStates(isStarting: boolean): boolean {
    const { quarantine, options } = this.#context;
    const { compareEvery = intervalMs.usual } = options;
    const { origins, dispute } = quarantine.record;
    const { doubtfulIndex, differences, isComputing } = this.check;
    const isSettled = origins.length === 0 && doubtfulIndex === 0 && dispute === undefined;
    if (isComputing || (isSettled && quarantine.members().length === 0)) return false;
    const isNewCopy = origins.length > 0 && origins !== this.#requested.origins;
    const isNew = isStarting || isNewCopy || differences > this.#requested.differences;
    this.#requested = { origins, differences };
    return (
      isNew || this.#elapsedMs.state >= Math.max(compareEvery, unsettledCostFactor * this.#stateDigestMs)
    );
  }

  #areResultsDue(applied: number): boolean {
    const { state, quarantine, options } = this.#context;
    const { compareEvery, checkReplay = true } = options;
    const { results: elapsedMs } = this.#elapsedMs;
    if (this.#checked.digest !== state.digest) {
      const dueMs = compareEvery ?? (checkReplay ? intervalMs.forReplays : intervalMs.usual);
      return elapsedMs >= dueMs || applied - this.#checked.index >= maxEntriesBetweenChecks;
    }
    // A member that ran an earlier release hears of its quarantine only when it next reports, so keep asking.
    const isPolling = this.#context.versions.isPending || quarantine.members().length > 0;
    const pollMs = this.#context.versions.isPaused ? intervalMs.whilePaused : intervalMs.usual;
    return isPolling && elapsedMs >= Math.min(compareEvery ?? Infinity, pollMs);
  }

  /** Call it as soon as there is a leader, which may leave right after this member's first vote. */
  async findEndOfReplay(): Promise<void> {
    if (this.#isAwaitingBarrier || this.check.freshAfter < Infinity) return;
    this.#isAwaitingBarrier = true;
    this.onReadIndex(await this.#context.log.barrier().catch(() => Infinity));
    this.#isAwaitingBarrier = false;
  }

  /** Call it with each read index. It may come before the one that this class has requested. */
  onReadIndex(index: number): void {
    this.check.freshAfter = Math.min(this.check.freshAfter, index);
  }

  async #propose(entry: Entry): Promise<void> {
    const { log, options } = this.#context;
    if (isReport(entry) && entry.unordered !== undefined) {
      const { member, checkpoint, unordered } = entry;
      // Not awaited, so that both entries travel in one batch.
      log
        .propose(encodeEntry({ type: 'unordered-digests', member, checkpoint, ...unordered }))
        .catch(() => {});
    }
    await log.propose(encodeEntry(entry));
    // The disk shows that an entry was chosen only once another follows it. A replay needs the report even without a quorum.
    if (isReport(entry) && entry.results !== 0 && options.checkReplay !== false)
      await log.propose(encodeEntry({ type: 'renew', sessions: [] }));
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
    const startedAt = performance.now();
    log.propose(encodeEntry({ type: 'compare', state: withState })).then(
      (checkpoint) => this.#versions.onPoll(checkpoint, startedAt),
      () => {},
    );
  }

  async #computeStateDigests(): Promise<StateDigests> {
    const { state, reporter, hasFixedWording, onStateDigest } = this.#context;
    const startedAt = performance.now();
    const { index = 0 } = state;
    const digests = await digestState(state, hasFixedWording);
    reporter.onDigestFailure(digests.digestFailure);
    onStateDigest?.(index, digests.legacyState);
    this.#stateDigestMs = performance.now() - startedAt;
    // A check that another member has started counts too, or every member in a dispute would start its own.
    if (this.#context.log.status().role !== 'leading') this.#elapsedMs.state = 0;
    return digests;
  }
}
