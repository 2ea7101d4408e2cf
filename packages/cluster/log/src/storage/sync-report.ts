import type { LogRecord } from '@synod/replica';
import type { SyncMethod } from '@synod/runtime/internal';
import type { LogStore } from '../store.js';

/** The promises and votes in one write to the write-ahead log. */
export interface WrittenRecords {
  /** The ballots of the promises. */
  readonly promises: number[];
  /** Runs of votes in consecutive slots. */
  readonly votes: [from: number, to: number, bal: number][];
}

/** Called when a write has completed, before anything that waits for it. */
export type SyncListener = (written: WrittenRecords, method: SyncMethod) => void;

/** A store on a real disk, which can report its syncs to a trace. */
export interface SyncSource {
  reportSyncsTo(listener: SyncListener): void;
}

export function isSyncSource(store: LogStore): store is LogStore & SyncSource {
  return 'reportSyncsTo' in store;
}

export function addWritten({ promises, votes }: WrittenRecords, records: readonly LogRecord[]): void {
  for (const record of records) {
    if (record.type === 'promise') promises.push(record.bal);
    if (record.type !== 'vote') continue;
    const last = votes.at(-1);
    if (last?.[1] === record.slot - 1 && last[2] === record.bal) last[1] = record.slot;
    else votes.push([record.slot, record.slot, record.bal]);
  }
}
