/**
 * A replicated log on Multi-Paxos. Start with `openLog`. For a replicated state machine with sessions and snapshots,
 * use `synod/services`.
 *
 * @packageDocumentation
 */

export type { MemoryNetwork, TlsFiles } from '@synod/runtime';
export type { EntriesOptions, LogEntry } from './apply/stream.js';
export { connectLog, type LogClient, type LogClientOptions } from './client/connect.js';
export { programRequest } from './client/wire.js';
export type { Configuration, MemberChange, MemberPlace } from './configuration/configuration.js';
export { LogError, type LogErrorCode } from './errors.js';
export { type MemoryLogDisk, memoryLogDisk } from './memory-store.js';
export { openLog, type ReplicatedLog } from './open-log.js';
export type { LogOptions, RotatingTraceOptions } from './options.js';
export { type Chunks, type PacedOptions, paced } from './snapshots/chunks.js';
export type { LogMetrics, LogStanding, LogStatus } from './status.js';
export * from './storage/backup.js';
export { type FoundOptions, forceLog, foundLog, type Survivor, skippedNumbers } from './storage/bootstrap.js';
export { type LogIn, type LogsIn, readLogIn, readLogsIn } from './storage/inspect.js';
export { folderOf } from './storage/member-disk.js';
export { type LogStorage, type LogStorageOptions, openLogStorage } from './storage/open.js';
export type { LogStore, SnapshotPlace, SnapshotWriter, StoredSnapshot } from './store.js';
export { memoryNetwork } from './transport.js';
