import type { StoreSettings } from '@synod/services';
import type { ElectionSettings } from '@synod/services/internal';
import { InvalidArgumentError } from 'commander';

/** The flags of `synod serve` for the store's settings. They have etcd's names. */
export interface SettingsFlags {
  /** In milliseconds. */
  readonly heartbeatInterval?: number;
  readonly electionTimeout?: number;
  readonly quotaBackendBytes?: number;
  readonly maxRequestBytes?: number;
  readonly maxTxnOps?: number;
  /** In seconds. 0 turns automatic compaction off. */
  readonly autoCompactionRetention?: number;
}

/** The fields of the configuration that the flags override. */
export function settingsFrom(flags: SettingsFlags): StoreSettings & ElectionSettings {
  const { quotaBackendBytes, maxRequestBytes, maxTxnOps, autoCompactionRetention: retention } = flags;
  const { heartbeatInterval, electionTimeout } = flags;
  return {
    ...(heartbeatInterval !== undefined && { heartbeatIntervalMs: heartbeatInterval }),
    ...(electionTimeout !== undefined && { electionTimeoutMs: electionTimeout }),
    ...(quotaBackendBytes !== undefined && { quotaBytes: quotaBackendBytes }),
    ...(maxRequestBytes !== undefined && { maxRequestBytes }),
    ...(maxTxnOps !== undefined && { maxTxnOps }),
    ...(retention !== undefined && {
      autoCompaction: retention > 0,
      historyRetentionSeconds: retention > 0 ? retention : undefined,
    }),
  };
}

export function parseBytes(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected an integer number of bytes.');
}

export function parseMilliseconds(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected an integer number of milliseconds.');
}

/** Parses a duration into seconds. As in etcd, a number without a unit means hours. */
export function parseRetention(text: string): number {
  const match = /^(?=.)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(/^\d+$/.test(text) ? `${text}h` : text);
  if (match === null) throw new InvalidArgumentError('Expected a duration such as 30m or 1h30m, or 0.');
  const [, hours = 0, minutes = 0, seconds = 0] = match;
  return 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds);
}
