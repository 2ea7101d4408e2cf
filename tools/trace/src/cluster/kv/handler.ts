import { buffer } from 'node:stream/consumers';
import type {
  Keys,
  NestedTransactionResponse as NestedAnswer,
  StoredKeyValue,
  WatchResponse,
} from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { decodeText, decodeUtf8 } from '@synod/tla/internal';
import { readBytesSync } from '@synod/tla/node/internal';
import { printResult, resultJson, successJson } from '../../terminal/json-result.js';
import { type StoreOptions, withStore } from '../client/connect.js';
import { bytesToJson, formatBytes, parseInteger, parseValue, readTransaction } from '../client/values.js';
import { isServiceError } from '../user-errors.js';

/** The union of the options of all `synod kv` subcommands. */
export interface KvOptions extends StoreOptions {
  readonly base64?: boolean;
  readonly revision?: number;
  readonly stale?: boolean;
  readonly raw?: boolean;
  readonly from?: string;
  readonly to?: string;
  readonly limit?: number;
  readonly keysOnly?: boolean;
  readonly prefix?: boolean;
  readonly once?: boolean;
  readonly progress?: boolean;
  readonly prevKv?: boolean;
  readonly history?: string;
}

// The handlers of the `synod kv` subcommands. Each returns its exit code.

export function put(options: KvOptions, key: string, value?: string): Promise<0> {
  const { base64 } = options;
  return withStore<0>(options, async (store) => {
    const { revision } = await store.put(
      key,
      value === undefined ? await buffer(process.stdin) : parseValue(value, base64),
    );
    return printResult(options.json, 0, { revision });
  });
}

export function get(options: KvOptions, key: string): Promise<0 | 1> {
  const { base64, revision, stale, json, raw } = options;
  return withStore(options, async (store) => {
    const entry = await store.get(key, { revision, stale });
    if (json === true) {
      console.log(
        entry === undefined
          ? resultJson(1, { verdict: 'no such key' })
          : successJson(toJson(entry) as object),
      );
    } else if (entry === undefined) console.error(`synod: key not found: ${key}`);
    else if (base64 === true) console.log(entry.value.toString('base64'));
    else {
      process.stdout.write(entry.value);
      // Binary output is meant for a program, so it gets no trailing newline.
      if (raw !== true && decodeUtf8(entry.value) !== undefined) process.stdout.write('\n');
    }
    return entry === undefined ? 1 : 0;
  });
}

export function range(options: KvOptions, prefix?: string): Promise<0> {
  const { base64, json, revision, limit, keysOnly, stale } = options;
  const keys = rangeKeys(options, prefix);
  return withStore<0>(options, async (store) => {
    const kvs: StoredKeyValue[] = [];
    for await (const kv of store.list(keys, { revision, limit, keysOnly, stale })) {
      if (json === true) kvs.push(kv);
      else console.log(keysOnly === true ? formatBytes(kv.key) : formatEntry(kv, base64));
    }
    if (json === true) console.log(successJson({ kvs: toJson(kvs) }));
    return 0;
  });
}

function rangeKeys({ from, to }: KvOptions, prefix: string | undefined): Keys {
  if (to !== undefined && from === undefined) throw new InputError('options', '--to requires --from.');
  if (from === undefined) return { prefix: prefix ?? '' };
  if (prefix !== undefined) throw new InputError('options', 'specify either a prefix or --from, not both.');
  return { from, to };
}

function remove(options: KvOptions, key: string): Promise<0 | 1> {
  return withStore(options, async (store) => {
    const { deleted, revision } = await store.delete(keyOrPrefix(options, key));
    if (options.json === true)
      console.log(
        deleted > 0 ? successJson({ revision, deleted }) : resultJson(1, { verdict: 'no such key', deleted }),
      );
    else console.log(deleted === 1 ? 'deleted 1 key' : `deleted ${deleted} keys`);
    return deleted > 0 ? 0 : 1;
  });
}

export function watch(options: KvOptions, key: string): Promise<0> {
  const { base64, json, revision, once, progress, prevKv } = options;
  return untilInterrupted((signal) =>
    withStore<0>(options, async (store) => {
      const watchOptions = { revision, progress, prevKv, signal };
      for await (const changes of store.watch(keyOrPrefix(options, key), watchOptions)) {
        console.log(
          json === true ? successJson(toJson(changes) as object, 0) : formatChanges(changes, base64),
        );
        if (once === true && changes.events.length > 0) break;
      }
      return 0;
    }),
  );
}

function keyOrPrefix({ prefix }: KvOptions, key: string): Keys {
  return prefix === true ? { prefix: key } : key;
}

export async function txn(options: KvOptions, file = '-'): Promise<0 | 1> {
  const text = decodeText(file === '-' ? await buffer(process.stdin) : readBytesSync(file), { file });
  const transaction = readTransaction(text, file);
  return withStore(options, async (store) => {
    const { succeeded, revision, responses } = await store.txn(transaction).catch((error: unknown) => {
      if (!isServiceError(error) || error.code !== 'bad-request') throw error;
      throw new InputError('transaction', error.message, { file }, { cause: error });
    });
    const exitCode = succeeded ? 0 : 1;
    if (options.json === true) {
      const verdict = succeeded ? 'done' : 'condition false';
      console.log(resultJson(exitCode, { verdict, revision, succeeded, responses: toJson(responses) }));
      return exitCode;
    }
    console.log(succeeded ? 'all conditions are true' : 'a condition is false');
    for (const kv of rangeResults(responses)) console.log(formatEntry(kv, options.base64));
    return exitCode;
  });
}

/** Collects the keys returned by a transaction's ranges, including those of nested transactions. */
function rangeResults(responses: NestedAnswer['responses']): readonly StoredKeyValue[] {
  return responses.flatMap((response) =>
    response.type === 'range'
      ? response.kvs
      : response.type === 'txn'
        ? rangeResults(response.responses)
        : [],
  );
}

export function compact(options: KvOptions, revision: string): Promise<0> {
  const oldest = parseInteger(revision, 'revision');
  return withStore<0>(options, async (store) => {
    await store.compact(oldest);
    return printResult(options.json, 0, { oldest });
  });
}

/** Sets the store's size limits, if any are given, and prints its size. */
export function quota(options: KvOptions, bytes?: string): Promise<0> {
  const resetHistory = options.history === 'auto';
  const limits = {
    resetHistory,
    bytes: bytes === undefined ? undefined : parseInteger(bytes, 'number of bytes'),
    history:
      options.history === undefined || resetHistory
        ? undefined
        : parseInteger(options.history, 'number of bytes'),
  };
  return withStore<0>(options, async (store) => {
    const size = await store.quota(limits);
    const lines = [
      `keys and values: ${size.bytes} of ${size.quota} bytes`,
      ...(size.sessionBytes === undefined
        ? []
        : [`leases and sessions: ${size.sessionBytes} bytes of the same quota`]),
      `older revisions: ${size.history} of ${size.historyQuota} bytes`,
      ...Object.entries(size.settings ?? {}).map(([name, value]) => `${name}: ${value}`),
    ];
    return printResult(options.json, 0, size, lines.join('\n'));
  });
}

function formatEntry({ key, value }: StoredKeyValue, isBase64: boolean | undefined): string {
  return `${formatBytes(key)}\t${formatBytes(value, isBase64)}`;
}

function formatChanges({ revision, events }: WatchResponse, isBase64: boolean | undefined): string {
  // A progress notification, which has only a revision.
  if (events.length === 0) return `${revision}\tprogress`;
  const lines = events.map(({ type, kv, prevKv }) => {
    const line = `${revision}\t${type}\t${type === 'put' ? formatEntry(kv, isBase64) : formatBytes(kv.key)}`;
    if (prevKv === undefined) return line;
    // Keep the previous value in the same column for all events: a delete leaves the value column empty.
    return `${line}${type === 'put' ? '' : '\t'}\t${formatBytes(prevKv.value, isBase64)}`;
  });
  return lines.join('\n');
}

/** Converts data for JSON output: each buffer becomes a string or `{ "base64": … }`. */
function toJson(data: unknown): unknown {
  if (Buffer.isBuffer(data)) return bytesToJson(data);
  if (Array.isArray(data)) return data.map(toJson);
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, toJson(value)]));
}

export { remove as delete };
