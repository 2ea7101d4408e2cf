import { setTimeout as sleep } from 'node:timers/promises';
import type { Outcome } from '@synod/replica';
import type { BallotPosition, LogStatus } from '../status.js';
import { timingOf } from '../timing.js';
import { changeMembers } from './change-members.js';
import type { Configuration, MemberChange } from './configuration.js';
import { warnOfDifferentAddresses } from './moved-members.js';
import {
  type MemberInstance,
  type ReconfigurableLogOptions,
  type ReconfigurationState,
  statusOf,
} from './state.js';
import { startFirstConfiguration, startLaterConfiguration } from './switch.js';
import { checkIntervalMs, reconfigurationTick } from './tick.js';

/** The log across membership changes: a sequence of logs, one per configuration, each continuing the previous one. */
export interface ReconfigurableLog {
  /** Proposes a command in the latest configuration, or requests a read barrier if there is no command. */
  submit(command: Uint8Array | undefined, settle: (outcome: Outcome) => void): void;
  /** @throws RuntimeError `members` if the change is rejected, LogError if it may not have been applied */
  changeMembers(change: MemberChange): Promise<Configuration>;
  readonly status: LogStatus;
  readonly ballotPosition: BallotPosition | undefined;
  /** Transfers leadership if this member is the leader. Resolves when there is a new leader, or after a timeout. */
  transferLeadership(to?: string): Promise<void>;
  /**
   * After a leadership transfer, waits (with a timeout) for the new leader to answer this member's pending requests, and
   * then waits until all writes are durable, including the snapshot of `snapshotOnStop`.
   */
  idle(): Promise<void>;
  /** See `Member.reclaimed`. */
  reclaimed(): Promise<void>;
  stop(failure?: { readonly error: unknown }): Promise<void>;
}

/**
 * How long a shutdown waits for the transferee to start its election (`ballot`), for the transferee to become leader
 * (`leader`), and for pending requests to finish (`requests`).
 */
const shutdownTimeoutMs = { ballot: 200, leader: 1000, requests: 200 };

/** Keeps a leadership transfer well within the time that service managers allow for a shutdown. */
const maxTransferStepMs = 4000;

/** Opens the log in the latest configuration that is stored on disk. */
export async function openReconfigurableLog(context: ReconfigurableLogOptions): Promise<ReconfigurableLog> {
  const { logStart } = context;
  const initial: Omit<ReconfigurationState, 'current'> = {
    ...context,
    retiring: [],
    replayed: [],
    pendingSwitch: Promise.resolve(),
    checks: 0,
    leaderlessChecks: 0,
    hasPurged: false,
    pendingPurge: Promise.resolve(),
    moved: new Map(),
    isStopped: false,
    isRemoved: false,
    isWaitingToJoin: false,
  };
  const state = initial as ReconfigurationState;
  state.current = await (logStart === undefined
    ? startFirstConfiguration(state)
    : startLaterConfiguration(state, logStart, false));
  warnOfDifferentAddresses(state);
  const timer = startChecks(state);
  return {
    submit: (command, settle) => submit(state, state.current, command, settle),
    changeMembers: (change) => changeMembers(state, change),
    get status() {
      return statusOf(state);
    },
    get ballotPosition() {
      return state.current.member.ballotPosition;
    },
    async transferLeadership(to) {
      const { member } = state.current;
      const isLeader = (): boolean => member.replica.role === 'leading';
      if (!isLeader() || !member.transferLeadership(to)) return;
      // Scale with the election timeout: a cluster that needs a long one is also slow to transfer leadership.
      const stepTimeoutMs = Math.min(timingOf(context.options).electionTimeoutMs / 2, maxTransferStepMs);
      await waitUntil(() => !isLeader(), Math.max(shutdownTimeoutMs.ballot, stepTimeoutMs));
      const electionMs = Math.max(shutdownTimeoutMs.leader, stepTimeoutMs);
      if (!isLeader()) await waitUntil(() => hasOtherLeader(member.replica), electionMs);
    },
    async idle() {
      const { member } = state.current;
      await waitUntil(() => !member.isBusy || !hasOtherLeader(member.replica), shutdownTimeoutMs.requests);
      await member.takeFinalSnapshot();
      await member.idle();
    },
    reclaimed: () => state.current.member.reclaimed(),
    async stop(failure) {
      clearInterval(timer);
      state.isStopped = true;
      // Wait for any configuration switch in progress, because the member instance that it starts must be stopped too.
      await state.pendingSwitch;
      // Another process may use the data directory after this returns.
      await state.pendingPurge.catch(() => {});
      const instances = [...state.retiring, state.current];
      for (const instance of instances) instance.resolveNext(undefined);
      // One failed disk operation must not keep the other instances open.
      const stopped = await Promise.allSettled(instances.map((instance) => instance.stop(failure)));
      for (const sealedLog of state.replayed) await sealedLog.close();
      for (const result of stopped) if (result.status === 'rejected') throw result.reason;
    },
  };
}

function startChecks(state: ReconfigurationState): NodeJS.Timeout {
  let isChecking = false;
  return setInterval(() => {
    if (isChecking) return;
    isChecking = true;
    void reconfigurationTick(state)
      .catch(state.fail)
      .finally(() => {
        isChecking = false;
      });
  }, checkIntervalMs).unref();
}

async function waitUntil(condition: () => boolean, timeoutMs: number): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!condition() && performance.now() < deadline) await sleep(5);
}

function hasOtherLeader({ role, leader }: MemberInstance['member']['replica']): boolean {
  return role !== 'leading' && leader !== undefined;
}

/**
 * Submits a request, and retries it in the next configuration if a membership change sealed the log first. The retry
 * is safe, because a sealed log will never execute the command.
 */
function submit(
  state: ReconfigurationState,
  instance: MemberInstance,
  command: Uint8Array | undefined,
  settle: (outcome: Outcome) => void,
): void {
  const retryInNext = async (outcome: Outcome): Promise<void> => {
    const next = await instance.next;
    if (next === undefined) settle(outcome);
    else submit(state, next, command, settle);
  };
  instance.member.submit(command, (outcome) => {
    if (outcome.type !== 'not-executed' || !instance.member.replica.hasEnded || state.isStopped)
      settle(outcome);
    else void retryInNext(outcome);
  });
}
