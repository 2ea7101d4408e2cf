/**
 * Parts of a running node that the replicated log uses, too. Nothing here is promised to others: it may change in
 * any version.
 */
export { namesOf } from '@synod/options';
export * from './config/check-options.js';
export { tlsSchema } from './config/read-configuration.js';
export { parseJson, readJsonText, refuse as refuseConfiguration } from './config/read-json-file.js';
export { type Acquaintances, type AcquaintOptions, acquaint } from './node/acquaint.js';
export { type Ending, type EndingOptions, ending, promised } from './node/ending.js';
export { attempt } from './storage/disk-files.js';
export { type FilePlace, replaceFile, writeDurably } from './storage/disk-ledger.js';
export { type Space, spaceOn } from './storage/node-disk.js';
export { encodeAll, type Turns, total, turns, WriteQueue } from './storage/write-queue.js';
export { connectionLimiter, type GuardedPort } from './transport/connection-limiter.js';
export { callerProblem, credentials, filesFor, pathsFrom } from './transport/tls/credentials.js';
export { tlsServer } from './transport/tls/tls-server.js';
export { logSparingly } from './transport/transport.js';
export { structureProblem } from './transport/wire/codec.js';
export { packed, unpacked } from './transport/wire/packed-numbers.js';
