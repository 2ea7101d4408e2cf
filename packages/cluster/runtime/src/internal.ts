/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { namesOf } from '@synod/options';
export { type OptionKinds, optionProblem } from '@synod/options/internal';
export { type ChannelOptions, type ClientChannel, connectChannel } from './client/connect.js';
export * from './config/check-options.js';
export { parseConfiguration, tlsSchema } from './config/configuration.js';
export { shortDigest } from './config/digest.js';
export { parseJson, readJsonText, rejectConfiguration } from './config/json-file.js';
export { createHandshake, type Handshake } from './node/handshake.js';
export { formatLogLine, textLog } from './node/logger.js';
export { systemTimers } from './node/options.js';
export { createShutdown } from './node/shutdown.js';
export type { LogDisk } from './storage/disk.js';
export { withDiskErrors } from './storage/disk.js';
export { replaceFile, writeDurably } from './storage/durable-write.js';
export { diskSpaceOf } from './storage/free-space.js';
export { createOwnerOnlyFile, makeFolder, nodeDisk, prepareDataDirectory } from './storage/node-disk.js';
export { inspectLedger, ledgerFile } from './storage/open-ledger.js';
export { closeToOthers, openPrivateFile } from './storage/permissions.js';
export { createSerialQueue } from './storage/serial-queue.js';
export { type SyncMethod, syncMethodOf } from './storage/sync-evidence.js';
export { encodeAll, totalLength, WriteQueue } from './storage/write-queue.js';
export { formatAddress, parseAddress } from './transport/address.js';
export { type ObservedChannel, onDisconnect } from './transport/byte-channel.js';
export { connectionLimiter } from './transport/connection-limiter.js';
export { hostToBind, rejectExposedPort } from './transport/exposure.js';
export type { Limits } from './transport/limits.js';
export { createRateLimitedLog } from './transport/logging.js';
export {
  clientCertificateProblem,
  credentials,
  reloadCertificates,
  resolveTlsPaths,
  tlsFilesFor,
} from './transport/tls/credentials.js';
export { tlsServer } from './transport/tls/server.js';
export { structureProblem } from './transport/wire/msgpack-scan.js';
export { packNumbers, unpackNumbers } from './transport/wire/packed-numbers.js';
