import { totalmem } from 'node:os';
import type { ServiceStatus } from '../../protocol/status.js';
import { formats } from '../../state/format.js';
import type { StoreSize } from '../commands.js';
import type { CommandV2, RetentionReply } from '../commands-v2.js';
import { isManagedLimit, noHistoryLimit } from '../history-limit.js';
import { defaultSettings, settingNoteName } from '../settings.js';

/** A member's view of the store and the cluster. */
export interface RetentionView {
  readonly size: StoreSize;
  readonly retention: (keepBytes?: number) => RetentionReply;
  readonly status: Pick<ServiceStatus, 'role' | 'ledger' | 'short' | 'space'>;
}

/** The history that automatic retention keeps even if the store is full. By default, this much history does not expire. */
const baseHistoryBytes = defaultSettings.historyBytes;

/** Memory and disk space that are not available for data. */
const reserveBytes = 512 * 1024 ** 2;

/** The number of revision samples per retention period, and therefore of age-based compactions per period. */
const samplesPerPeriod = 20;

/**
 * Decides when the revision history is compacted. Only this class reads a clock: its decisions reach the state machine as `quota` and
 * `compact` commands, which earlier versions apply in the same way.
 */
export class HistoryRetention {
  /** The store's revision at earlier times, oldest first. After a restart, all history counts as new. */
  readonly #samples: { readonly time: number; readonly revision: number }[] = [];
  /** The latest sampled revision that is at least one retention period old. */
  #expiredRevision = 0;
  readonly #memoryBytes: number;

  constructor(memoryBytes: number = Math.min(totalmem(), process.constrainedMemory() || Infinity)) {
    this.#memoryBytes = memoryBytes;
  }

  /**
   * Samples the current revision. Call it regularly on every member, so that a new leader knows the age of the history.
   *
   * @param now the current time in milliseconds
   */
  observe({ revision, settings }: RetentionReply, now: number): void {
    const periodMs = 1000 * (settings.historyRetentionSeconds ?? defaultSettings.historyRetentionSeconds);
    const samples = this.#samples;
    if (now - (samples.at(-1)?.time ?? -Infinity) >= periodMs / samplesPerPeriod)
      samples.push({ time: now, revision });
    while (now - (samples[0]?.time ?? now) >= periodMs)
      this.#expiredRevision = samples.shift()?.revision ?? 0;
  }

  /** The next command that this member should propose, if any. */
  next(view: RetentionView): CommandV2 | undefined {
    const { role, ledger: formatVersion = 1 } = view.status;
    const { limit, fixedLimit, settings } = view.retention();
    const isManaged =
      limit === noHistoryLimit && fixedLimit === undefined && settings.autoCompaction !== false;
    // A leader on an earlier version does not compact, so if a member on such a version rejoins, any member may restore
    // the state machine's history limit.
    if (formatVersion === formats.upgraded && isManaged)
      return { type: 'quota', history: baseHistoryBytes, mode: 'managed' };
    if (role !== 'leading') return undefined;
    const targetLimit = fixedLimit ?? this.#managedLimit(view);
    if (targetLimit !== limit) return { type: 'quota', history: targetLimit, mode: 'managed' };
    const recordedLimit = fixedLimit !== undefined && isManagedLimit(fixedLimit) ? fixedLimit : undefined;
    if (recordedLimit !== settings.historyBytes && formatVersion >= formats.settings)
      return { type: 'note', name: settingNoteName('historyBytes'), text: recordedLimit?.toString() };
    if (settings.autoCompaction === false) return undefined;
    const revision = this.#compactionTarget(view);
    return revision > Math.max(1, view.size.compacted) ? { type: 'compact', revision } : undefined;
  }

  /** The state machine enforces `baseHistoryBytes` exactly. The limit is lifted while significantly more space is available. */
  #managedLimit(view: RetentionView): number {
    const { limit, settings } = view.retention();
    if (settings.autoCompaction === false) return noHistoryLimit;
    const availableBytes = this.#availableBytes(view);
    if (availableBytes <= baseHistoryBytes) return baseHistoryBytes;
    return availableBytes >= 1.125 * baseHistoryBytes && (view.status.ledger ?? 1) >= formats.settings
      ? noHistoryLimit
      : limit;
  }

  #compactionTarget(view: RetentionView): number {
    const { limit, fixedLimit, settings } = view.retention();
    const isManaged = limit === noHistoryLimit && fixedLimit === undefined;
    // By default, the most recent `baseHistoryBytes` of history do not expire.
    const maxExpirableRevision = isManaged ? view.retention(baseHistoryBytes).oldest : 0;
    const byAge = Math.min(
      this.#expiredRevision,
      settings.historyRetentionSeconds === undefined ? maxExpirableRevision : Infinity,
    );
    const availableBytes = this.#availableBytes(view);
    if (!isManaged || view.size.history <= availableBytes) return byAge;
    // Free a little more than necessary, so that the next write does not need another compaction.
    return Math.max(
      byAge,
      view.retention(Math.max(baseHistoryBytes, availableBytes - baseHistoryBytes / 4)).oldest,
    );
  }

  /** The bytes available for history: within the quota, and within what this machine can hold. */
  #availableBytes({ size, status: { short: isLowDisk, space } }: RetentionView): number {
    if (isLowDisk === true) return 0;
    // The disk holds two snapshots while one is written, and a log that may be longer than a snapshot.
    const disk = space === undefined ? Infinity : (space.free + space.data - reserveBytes) / 5;
    const memory = (this.#memoryBytes - reserveBytes) / 2.5;
    return Math.floor(Math.min(size.quota, disk, memory)) - size.bytes - (size.sessionBytes ?? 0);
  }
}
