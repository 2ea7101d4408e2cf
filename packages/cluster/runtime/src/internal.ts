/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { namesOf } from '@synod/options';
export * from './config/check-options.js';
export { tlsSchema } from './config/configuration.js';
export { parseJson, readJsonText, refuse as refuseConfiguration } from './config/json-file.js';
export { promised } from './deferred.js';
export { type Acquaintances, type AcquaintOptions, acquaint } from './node/handshake.js';
export { type Ending, type EndingOptions, ending } from './node/shutdown.js';
export { attempt } from './storage/disk.js';
export { type FilePlace, replaceFile, writeDurably } from './storage/durable-write.js';
export { type Space, spaceOn } from './storage/free-space.js';
export { type Turns, turns } from './storage/serial-queue.js';
export { encodeAll, total, WriteQueue } from './storage/write-queue.js';
export { connectionLimiter, type GuardedPort } from './transport/connection-limiter.js';
export { logSparingly } from './transport/logging.js';
export { callerProblem, credentials, filesFor, pathsFrom } from './transport/tls/credentials.js';
export { tlsServer } from './transport/tls/server.js';
export { structureProblem } from './transport/wire/msgpack-scan.js';
export { packed, unpacked } from './transport/wire/packed-numbers.js';
