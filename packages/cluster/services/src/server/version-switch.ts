import { setTimeout as sleep } from 'node:timers/promises';
import type { LogStatus, ReplicatedLog } from '@synod/log';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import type { ConsistencyCheck } from '../state/consistency-check.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Service } from './service.js';
import type { VersionSupport } from './version-support.js';

/** A member that answered longer ago may have been rolled back since. */
const maxPollAgeMs = 2000;

/** Commands pause for at most this long, plus a multiple of the time that a rehearsal takes. */
const maxPause = { ms: 5000, factor: 5 };

/** After a timeout, the pause allows for a multiple of the time that the answers took. A partition may have delayed them, hence the limit. */
const lateAnswers = { factor: 2, maxMs: 120_000 };

/** Lets commands that are already on their way arrive first, which saves a rehearsal. */
const drainMs = 50;

/** Members of release 1.1.0 do not pause. Their commands may overtake this many polls before the switch goes ahead anyway. */
const maxOvertakenPolls = 3;

type Support = Pick<VersionSupport, 'isPending' | 'prepared' | 'changedAt' | 'rehearsalMs'>;

/**
 * Proposes the switch to a new version of the state machine, as in MachineVersions.tla. Every consistency check is a
 * poll, because each report names the version that its member has rehearsed. Once all members have, commands are paused
 * for a final poll, because any command may write data on which the migration fails.
 */
export class VersionSwitch {
  readonly #state: Pick<SessionStateMachine, 'version'>;
  readonly #log: Pick<ReplicatedLog, 'propose'>;
  readonly #check: Pick<ConsistencyCheck, 'commonVersionAt'>;
  readonly #support: Support;
  #polls: { readonly checkpoint: number; readonly startedAt: number }[] = [];
  #isSwitching = false;
  /** Each one extends the next pause, because an election may lose the late answers. */
  #timeouts = 0;
  /** The unanswered polls of an attempt that has timed out. A slow member still answers them, and one that has crashed does not. */
  #overdue: { readonly checkpoints: readonly number[]; readonly since: number } | undefined;
  #lateAnswersMs = 0;

  constructor(
    state: Pick<SessionStateMachine, 'version'>,
    log: Pick<ReplicatedLog, 'propose'>,
    check: Pick<ConsistencyCheck, 'commonVersionAt'>,
    support: Support,
  ) {
    this.#state = state;
    this.#log = log;
    this.#check = check;
    this.#support = support;
  }

  /** Call it for a check that this member has started. Only then does it know how old the answers can be. */
  onPoll(checkpoint: number, startedAt: number): void {
    if (this.#support.isPending) this.#polls.push({ checkpoint, startedAt });
  }

  tick({ electionTimeoutMs = 0 }: LogStatus): void {
    this.#measureLateAnswers();
    const { prepared, rehearsalMs } = this.#support;
    const maxAgeMs = Math.max(maxPollAgeMs, electionTimeoutMs);
    const oldest = performance.now() - maxAgeMs - rehearsalMs;
    this.#polls = this.#polls.filter((poll) => poll.startedAt >= oldest && poll.checkpoint > prepared.index);
    const version = Math.max(...this.#polls.map(({ checkpoint }) => this.#check.commonVersionAt(checkpoint)));
    // This may supersede an attempt whose proposer has crashed, or has lost an entry in an election.
    if (version <= this.#state.version || this.#isSwitching) return;
    this.#polls = [];
    this.#isSwitching = true;
    void this.#switchTo(version, maxAgeMs)
      .catch(() => {})
      .finally(() => {
        this.#isSwitching = false;
      });
  }

  /** Another member may need much longer for its rehearsal, and has to repeat it in each attempt. */
  #measureLateAnswers(): void {
    if (!this.#overdue?.checkpoints.some((checkpoint) => this.#check.commonVersionAt(checkpoint) > 0)) return;
    this.#lateAnswersMs = Math.min(performance.now() - this.#overdue.since, lateAnswers.maxMs);
    this.#overdue = undefined;
  }

  async #switchTo(version: number, maxAgeMs: number): Promise<void> {
    const support = this.#support;
    const allowanceMs = Math.max(
      maxPause.factor * support.rehearsalMs,
      lateAnswers.factor * this.#lateAnswersMs,
    );
    const pauseMs = Math.ceil((1 + this.#timeouts) * maxPause.ms + allowanceMs);
    const unanswered = { checkpoints: [] as number[], since: performance.now() };
    // Leave the switch time to reach the log before any member resumes.
    const deadline = performance.now() + pauseMs - maxPollAgeMs;
    const index = await this.#propose({ type: 'prepare-switch', version, pauseMs });
    const isSuperseded = (): boolean => support.prepared.index > index || this.#state.version >= version;
    await sleep(drainMs);
    for (let overtaken = 0; performance.now() < deadline;) {
      const startedAt = performance.now();
      const { checkpoint, common } = await this.#poll(startedAt + maxAgeMs);
      if (isSuperseded()) return;
      if (common === 0) unanswered.checkpoints.push(checkpoint);
      if (common > 0 && common < version) break;
      if (common === 0 || performance.now() > Math.min(deadline, startedAt + maxAgeMs)) continue;
      // A member's answer follows the commands that it sent before the pause, so no further ones are on their way.
      if (support.changedAt < checkpoint || overtaken === maxOvertakenPolls)
        return void (await this.#propose({ type: 'switch-version', version }));
      overtaken += 1;
    }
    if (performance.now() >= deadline) {
      this.#timeouts += 1;
      this.#overdue = unanswered;
    }
    await this.#propose({ type: 'prepare-switch', version: 0, pauseMs: 0 });
  }

  /** `common` is 0 unless all members answer in time. A long rehearsal can cause an election, which may lose the poll. */
  async #poll(deadline: number): Promise<{ readonly checkpoint: number; readonly common: number }> {
    const checkpoint = await this.#propose({ type: 'compare', state: false }).catch(() => 0);
    while (this.#check.commonVersionAt(checkpoint) === 0 && performance.now() < deadline)
      await sleep(10, undefined, { ref: false });
    return { checkpoint, common: this.#check.commonVersionAt(checkpoint) };
  }

  #propose(entry: Entry): Promise<number> {
    return this.#log.propose(encodeEntry(entry));
  }
}

/** Delays the first session of a new cluster for one poll, so that its first commands do not run under version 1. */
export function withInitialSwitch(service: Service): Service {
  const { machine, send, readBarrier } = service;
  const isAwaited = (): boolean =>
    machine.supportedVersion > machine.version && machine.digest === 0 && machine.sessions.size === 0;
  const sendLater: Service['send'] = async (entry, connection) => {
    try {
      await readBarrier();
    } catch {
      return { type: 'not-executed' };
    }
    const deadline = performance.now() + maxPollAgeMs;
    while (isAwaited() && performance.now() < deadline) await sleep(10);
    return send(entry, connection);
  };
  return { ...service, send: (entry, connection) => (isAwaited() ? sendLater : send)(entry, connection) };
}
