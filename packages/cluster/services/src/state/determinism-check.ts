import { isDeepStrictEqual } from 'node:util';
import { encodeData } from '../protocol/data.js';
import { deepCopy } from '../util/deep-copy.js';
import type { CommandContext, DetachedSessions, StateMachine } from './application.js';
import { firstVersion } from './application.js';
import { attempt, capture } from './completion.js';
import type { DigestFailureListener } from './equality.js';
import { quotaPolicy, quotaPolicyOf, type WithQuota } from './quota.js';
import { SnapshotAudit, type SnapshotDefect } from './snapshot-audit.js';
import { copyState } from './snapshot-round-trip.js';

export interface DeterminismCheckOptions {
  readonly create: () => StateMachine;
  /** Stops the check, because the primary instance has failed and must not be read. */
  readonly failed?: AbortSignal;
  /**
   * Called with the first command whose result differs on the shadow instance. The check then stops.
   *
   * @param afterRestore whether the shadow was restored from a snapshot, which may have been incomplete
   */
  readonly onDivergence: (index: number, afterRestore: boolean) => void;
  /** Called when the state is too large to keep a second copy. The check then stops. */
  readonly onTooLarge: () => void;
  /** Called if a snapshot cannot be taken or restored. The check then stops. */
  readonly onSnapshotError: (error: unknown) => void;
  /** Called at most once, for a snapshot that is not stable or not isolated. The check continues. */
  readonly onSnapshotDefect: (defect: SnapshotDefect) => void;
  readonly onDigestFailure: DigestFailureListener;
}

const maxStateBytes = 16_777_216;

/** The shadow is restored from a snapshot after 1, 2, 4, … commands, and then at this interval. */
const maxCommandsBetweenRestores = 1000;

/**
 * Wraps an application so that each command is replayed slightly later on a shadow instance. A command that depends on
 * a clock, randomness or other outside input is then likely to return a different result. The shadow is also
 * periodically restored from a snapshot, as every member is after a restart, which exposes incomplete snapshots.
 */
export function withShadowInstance(options: DeterminismCheckOptions): StateMachine {
  const { create, failed, onDivergence, onTooLarge, onSnapshotError } = options;
  const application = create();
  let [commandCount, nextRestoreAt, lastIndex] = [0, 1, 0];
  const recentQueries = createRecentQueries();
  const audit = new SnapshotAudit(options.onSnapshotDefect, options.onDigestFailure);
  let isRestored = false;
  let version = firstVersion;
  const diverge = (index: number, afterRestore: boolean): void => {
    shadow.stop();
    onDivergence(index, afterRestore);
  };
  /** @param isUpToDate whether the shadow has the primary's state, so that the restore must not change its replies */
  const restoreShadow = async (isUpToDate: boolean): Promise<void> => {
    nextRestoreAt = commandCount + Math.min(Math.max(commandCount, 1), maxCommandsBetweenRestores);
    const index = lastIndex;
    const isUnchanged = await shadow.replace(create, async (replacement, outgoing) => {
      const copied = version;
      const chunks = await copyState(application, replacement, maxStateBytes, copied).finally(() =>
        audit.checkIsolation(),
      );
      if (chunks === undefined) {
        shadow.stop();
        onTooLarge();
        return true;
      }
      const replayed = isUpToDate ? outgoing : undefined;
      await audit.checkStability({ chunks, restored: replacement, replayed, commandCount, version: copied });
      return !isUpToDate || recentQueries.haveSameReplies(outgoing, replacement, copied);
    });
    isRestored = true;
    if (!isUnchanged) diverge(index, true);
  };
  const fail = (error: unknown): void => {
    if (shadow.isStopped) return;
    shadow.stop();
    onSnapshotError(error);
  };
  const shadow: ShadowInstance = createShadowInstance(create(), audit, () => {
    if (commandCount >= nextRestoreAt) restoreShadow(true).catch(fail);
  });
  failed?.addEventListener('abort', () => shadow.stop());
  return {
    apply(command, context) {
      if (shadow.isStopped) return application.apply(command, context);
      commandCount += 1;
      lastIndex = context.index;
      return applyTwice(application, shadow, [command, context], () => diverge(context.index, isRestored));
    },
    query(query, context) {
      if (!shadow.isStopped) recentQueries.add(query);
      return application.query(query, context);
    },
    snapshot: (...args) => application.snapshot(...args),
    async restore(...args) {
      nextRestoreAt = Infinity;
      await application.restore(...args);
      version = args[1] ?? firstVersion;
      if (!shadow.isStopped) await restoreShadow(false).catch(fail);
    },
    ...repeatedMethods(application, shadow, (next) => {
      version = next;
      // Test the new snapshot format at once.
      nextRestoreAt = commandCount;
    }),
    ...readOnlyMethods(application),
  };
}

/** The methods that change the state without a result to compare. If one returns a promise, the caller handles it. */
function repeatedMethods(
  application: StateMachine,
  shadow: ShadowInstance,
  onSwitch: (version: number) => void,
): Pick<StateMachine, 'migrate' | 'renumber' | 'ended'> {
  return {
    migrate(version) {
      const result = application.migrate?.(version);
      onSwitch(version);
      shadow.enqueue((instance) => void attempt(() => instance.migrate?.(version)));
      return result;
    },
    renumber(offset, cause) {
      const result = application.renumber?.(offset, cause);
      shadow.enqueue((instance) => void attempt(() => instance.renumber?.(offset, cause)));
      return result;
    },
    ended(...args) {
      try {
        return application.ended?.(...args);
      } finally {
        // The primary instance throws the same error, and that one is reported.
        shadow.enqueue((instance) => void attempt(() => instance.ended?.(...args)));
      }
    },
  };
}

/** The read-only methods, which are not replayed. */
function readOnlyMethods(application: StateMachine): Partial<StateMachine> & WithQuota {
  return {
    ...(application.subscribe && { subscribe: application.subscribe.bind(application) }),
    ...(application.allowedWhenDiskFull && {
      allowedWhenDiskFull: application.allowedWhenDiskFull.bind(application),
    }),
    ...(application.machineVersion !== undefined && { machineVersion: application.machineVersion }),
    [quotaPolicy]: quotaPolicyOf(application),
    ...(typeof application.digestSnapshot === 'function' && {
      digestSnapshot: application.digestSnapshot.bind(application),
    }),
    ...(application.needsUpgrade && { needsUpgrade: application.needsUpgrade.bind(application) }),
  };
}

/** The shadow's session operations are no-ops, because the primary instance has already performed them. */
const noopSessions: DetachedSessions = { open() {}, renew() {}, close() {} };

function applyTwice(
  application: StateMachine,
  shadow: ShadowInstance,
  [command, context]: readonly [command: unknown, context: CommandContext],
  diverge: () => void,
): unknown {
  // Record the inputs for the replay: the application may mutate the command, and sessions may end meanwhile.
  const original = deepCopy(command);
  const isOpenBySession = new Map<number, boolean>();
  const isOpen = (session: number): boolean => {
    const result = context.isOpen(session);
    isOpenBySession.set(session, result);
    return result;
  };
  const primary = attempt(() => application.apply(command, { ...context, isOpen }));
  const expected = capture(primary);
  shadow.enqueue((instance) => {
    const sessions = context.sessions && noopSessions;
    const replayContext = {
      ...context,
      sessions,
      isOpen: (session: number) => isOpenBySession.get(session) === true,
    };
    const replayed = attempt(() => instance.apply(original, replayContext));
    if (!isDeepStrictEqual(expected, capture(replayed))) diverge();
  });
  if ('thrown' in primary) throw primary.thrown;
  return primary.answer;
}

const maxRecentQueries = 16;

/** The most recent queries. Two instances with the same state must reply to them identically. */
function createRecentQueries(): {
  readonly add: (query: unknown) => void;
  readonly haveSameReplies: (a: StateMachine, b: StateMachine, version: number) => boolean;
} {
  const queries = new Map<string, unknown>();
  return {
    add(query) {
      // The query of an in-process caller may not be serializable.
      const encoded = attempt(() => Buffer.from(encodeData(query)).toString('latin1'));
      if ('thrown' in encoded) return;
      const key = encoded.answer;
      queries.delete(key);
      queries.set(key, deepCopy(query));
      const [oldest = ''] = queries.size > maxRecentQueries ? queries.keys() : [];
      queries.delete(oldest);
    },
    haveSameReplies(a, b, version) {
      const context = { version, timeToLive: () => undefined };
      return [...queries.values()].every((query) => {
        const run = (instance: StateMachine): unknown =>
          capture(attempt(() => instance.query(deepCopy(query), context)));
        const reply = run(a);
        // A reply may depend on more than the state. In that case the same instance gives two different replies.
        return isDeepStrictEqual(reply, run(b)) || !isDeepStrictEqual(reply, run(a));
      });
    },
  };
}

/** A second instance of an application, which repeats the primary's work slightly later. */
interface ShadowInstance {
  /** Queues work for the instance. It runs after a short delay, in order. */
  enqueue(work: (instance: StateMachine) => void): void;
  /**
   * Replaces the instance. Work that is queued meanwhile waits for the new one.
   *
   * @param prepare gives the replacement its state
   * @returns the result of `prepare`
   */
  replace<T>(
    create: () => StateMachine,
    prepare: (replacement: StateMachine, outgoing: StateMachine) => Promise<T>,
  ): Promise<T>;
  stop(): void;
  readonly isStopped: boolean;
}

/** The replay delay, and the queue length at which the replay starts early. */
const replayDelayMs = 5;
const maxQueued = 1000;

/** @param onCaughtUp called when the queue is empty, so that the shadow has the primary's state */
function createShadowInstance(
  initial: StateMachine,
  audit: SnapshotAudit,
  onCaughtUp: () => void,
): ShadowInstance {
  let application: StateMachine | undefined = initial;
  /** The previous instance. The next snapshot is restored over its old state, as happens on a lagging member. */
  let spare: StateMachine | undefined;
  let queue: ((instance: StateMachine) => void)[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Settles when the replacement is done. */
  let replacing: Promise<unknown> | undefined;
  const catchUp = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (queue.length > 0) audit.beforeChange();
    for (const task of queue.splice(0)) if (application !== undefined) task(application);
  };
  const replayQueued = (): void => {
    if (replacing !== undefined) return;
    catchUp();
    if (application !== undefined) onCaughtUp();
  };
  return {
    enqueue(task) {
      if (application === undefined) return;
      queue.push(task);
      if (queue.length >= maxQueued) replayQueued();
      else timer ??= setTimeout(replayQueued, replayDelayMs).unref();
    },
    async replace(create, prepare) {
      if (replacing !== undefined) await replacing;
      catchUp();
      const outgoing = application ?? create();
      const replacement = spare ?? create();
      const prepared = prepare(replacement, outgoing);
      replacing = prepared.catch(() => {});
      try {
        const result = await prepared;
        if (application !== undefined) [application, spare] = [replacement, outgoing];
        return result;
      } finally {
        replacing = undefined;
        clearTimeout(timer);
        timer = queue.length > 0 ? setTimeout(replayQueued, replayDelayMs).unref() : undefined;
      }
    },
    stop() {
      application = undefined;
      spare = undefined;
      queue = [];
      clearTimeout(timer);
    },
    get isStopped() {
      return application === undefined;
    },
  };
}
