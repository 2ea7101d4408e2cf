import { buffer } from 'node:stream/consumers';
import type { Changes, Keys, NestedAnswer, Stored } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { decodeText, InputError } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node';
import { doneJson, printResult, resultJson } from '../../terminal/json-frame.js';
import { type StoreOptions, withStore } from '../client/connect.js';
import { dataOf, numberOf, plainly, readTransaction, shown, textOf } from '../client/values.js';
import { isServiceError } from '../user-errors.js';

/** The options of all commands for keys. Each command has some of them. */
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

/** Each command returns its exit code. */
export function put(options: KvOptions, key: string, value?: string): Promise<0> {
  const { base64 } = options;
  return withStore<0>(options, async (store) => {
    const { revision } = await store.put(
      key,
      value === undefined ? await buffer(process.stdin) : dataOf(value, base64),
    );
    return printResult(options.json, 0, { revision });
  });
}

export function get(options: KvOptions, key: string): Promise<0 | 1> {
  const { base64, revision, stale, json, raw } = options;
  return withStore(options, async (store) => {
    const found = await store.get(key, { revision, stale });
    if (json === true) {
      console.log(
        found === undefined ? resultJson(1, { verdict: 'no such key' }) : doneJson(plain(found) as object),
      );
    } else if (found === undefined) console.error(`synod: there is no key ${key}`);
    else if (base64 === true) console.log(found.value.toString('base64'));
    else {
      process.stdout.write(found.value);
      // Other bytes than text are meant for a program.
      if (raw !== true && textOf(found.value) !== undefined) process.stdout.write('\n');
    }
    return found === undefined ? 1 : 0;
  });
}

export function range(options: KvOptions, prefix?: string): Promise<0> {
  const { base64, json, revision, limit, keysOnly, stale } = options;
  const keys = keysIn(options, prefix);
  return withStore<0>(options, async (store) => {
    const found: Stored[] = [];
    for await (const one of store.list(keys, { revision, limit, keysOnly, stale })) {
      if (json === true) found.push(one);
      else console.log(keysOnly === true ? shown(one.key) : lineOf(one, base64));
    }
    if (json === true) console.log(doneJson({ kvs: plain(found) }));
    return 0;
  });
}

function keysIn({ from, to }: KvOptions, prefix: string | undefined): Keys {
  if (to !== undefined && from === undefined) throw new InputError('options', '--to needs --from.');
  if (from === undefined) return { prefix: prefix ?? '' };
  if (prefix !== undefined) throw new InputError('options', 'give a prefix or --from, not both.');
  return { from, to };
}

function remove(options: KvOptions, key: string): Promise<0 | 1> {
  return withStore(options, async (store) => {
    const { deleted, revision } = await store.delete(oneOrAll(options, key));
    if (options.json === true)
      console.log(
        deleted > 0 ? doneJson({ revision, deleted }) : resultJson(1, { verdict: 'no such key', deleted }),
      );
    else console.log(deleted === 1 ? '1 key is deleted' : `${deleted} keys are deleted`);
    return deleted > 0 ? 0 : 1;
  });
}

export function watch(options: KvOptions, key: string): Promise<0> {
  const { base64, json, revision, once, progress, prevKv } = options;
  return untilInterrupted((signal) =>
    withStore<0>(options, async (store) => {
      const wanted = { revision, progress, prevKv, signal };
      for await (const changes of store.watch(oneOrAll(options, key), wanted)) {
        console.log(json === true ? doneJson(plain(changes) as object, 0) : changesText(changes, base64));
        if (once === true && changes.events.length > 0) break;
      }
      return 0;
    }),
  );
}

function oneOrAll({ prefix }: KvOptions, key: string): Keys {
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
      console.log(resultJson(exitCode, { verdict, revision, succeeded, responses: plain(responses) }));
      return exitCode;
    }
    console.log(succeeded ? 'the conditions hold' : 'a condition is false');
    for (const one of foundIn(responses)) console.log(lineOf(one, options.base64));
    return exitCode;
  });
}

/** The keys that the ranges of a transaction have found, also those of the transactions within it. */
function foundIn(responses: NestedAnswer['responses']): readonly Stored[] {
  return responses.flatMap((one) =>
    one.type === 'range' ? one.kvs : one.type === 'txn' ? foundIn(one.responses) : [],
  );
}

export function compact(options: KvOptions, revision: string): Promise<0> {
  const oldest = numberOf(revision, 'revision');
  return withStore<0>(options, async (store) => {
    await store.compact(oldest);
    return printResult(options.json, 0, { oldest });
  });
}

/** Sets the most bytes that the store may have, if some are given, and prints its size. */
export function quota(options: KvOptions, bytes?: string): Promise<0> {
  const resetHistory = options.history === 'auto';
  const limits = {
    resetHistory,
    bytes: bytes === undefined ? undefined : numberOf(bytes, 'number of bytes'),
    history:
      options.history === undefined || resetHistory
        ? undefined
        : numberOf(options.history, 'number of bytes'),
  };
  return withStore<0>(options, async (store) => {
    const size = await store.quota(limits);
    const lines = [
      `keys and values: ${size.bytes} of ${size.quota} bytes`,
      `older revisions: ${size.history} of ${size.historyQuota} bytes`,
      ...Object.entries(size.settings ?? {}).map(([name, value]) => `${name}: ${value}`),
    ];
    return printResult(options.json, 0, size, lines.join('\n'));
  });
}

function lineOf({ key, value }: Stored, isBase64: boolean | undefined): string {
  return `${shown(key)}\t${shown(value, isBase64)}`;
}

function changesText({ revision, events }: Changes, isBase64: boolean | undefined): string {
  // Nothing has changed: the store says how far it is.
  if (events.length === 0) return `${revision}\tprogress`;
  const lines = events.map(({ type, kv, prevKv }) => {
    const line = `${revision}\t${type}\t${type === 'put' ? lineOf(kv, isBase64) : shown(kv.key)}`;
    if (prevKv === undefined) return line;
    // It stands in one column, whatever has happened: a deletion has no value before it.
    return `${line}${type === 'put' ? '' : '\t'}\t${shown(prevKv.value, isBase64)}`;
  });
  return lines.join('\n');
}

/** Data for JSON: bytes become a text, or `{ "base64": … }`. */
function plain(data: unknown): unknown {
  if (Buffer.isBuffer(data)) return plainly(data);
  if (Array.isArray(data)) return data.map(plain);
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, plain(value)]));
}

export { remove as delete };
