import { readFileSync, writeFileSync } from 'node:fs';
import { CommandRejectedError, type StoreCommand, type StoreQuery, store } from '@synod/services';
import { expect, it } from 'vitest';
import { type Json, normalizeResponse, requests } from './etcd-requests.js';

/**
 * Requests with the responses of etcd 3.6.17. To record them again, start an empty etcd and run:
 * `ETCD=http://127.0.0.1:2379 npx vitest run packages/cluster/services/test/store/recorded-responses.test.ts`
 */
const file = new URL('../../fixtures/etcd-3.6.jsonl', import.meta.url);
const etcd = process.env['ETCD'];

type Step = readonly [path: string, body: Json, answer: unknown];

async function record(address: string): Promise<void> {
  const steps: Step[] = [];
  let revision = 1;
  for (const request of requests(800)) {
    const [path, body] = request(revision);
    const response = await fetch(`${address}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
    const result = normalizeResponse(await response.json());
    if (path !== 'compaction') revision = (result as { revision?: number }).revision ?? revision;
    steps.push([path, body, result]);
  }
  writeFileSync(file, steps.map((step) => `${JSON.stringify(step)}\n`).join(''));
}

const bytes = (text: unknown): Buffer => Buffer.from(String(text), 'base64');

/** Translates an etcd request to a store request. */
function toStoreRequest(path: string, body: Json): unknown {
  const { key, range_end: end, value, prev_kv: prevKv, revision, limit } = body;
  const keyRange = { key: bytes(key), ...(end !== undefined && { rangeEnd: bytes(end) }) };
  if (path === 'compaction') return { type: 'compact', revision };
  if (path === 'put') return { type: 'put', ...keyRange, value: bytes(value), prevKv };
  if (path === 'deleterange') return { type: 'delete', ...keyRange, prevKv };
  if (path === 'range') {
    const descending = body['sort_order'] === 'DESCEND';
    const { keys_only: keysOnly, count_only: countOnly } = body;
    return { type: 'range', ...keyRange, revision, limit, keysOnly, countOnly, descending };
  }
  const parts = (name: string): unknown =>
    (body[name] as readonly Json[]).map((part) => {
      const [kind = ''] = Object.keys(part);
      return toStoreRequest(kind.slice('request_'.length).replace('_', ''), part[kind] as Json);
    });
  const compare = (body['compare'] as readonly Json[]).map((entry) => {
    const target = String(entry['target']).toLowerCase();
    const operand = entry[target === 'create' || target === 'mod' ? `${target}_revision` : target];
    const result = { EQUAL: '=', NOT_EQUAL: '!=', LESS: '<', GREATER: '>' }[String(entry['result'])];
    return {
      key: bytes(entry['key']),
      ...(entry['range_end'] !== undefined && { rangeEnd: bytes(entry['range_end']) }),
      target,
      result,
      value: target === 'value' ? bytes(operand) : operand,
    };
  });
  return { type: 'txn', compare, success: parts('success'), failure: parts('failure') };
}

/** Translates a store result to etcd's JSON. */
function asEtcd(result: unknown): unknown {
  if (result instanceof Uint8Array) return Buffer.from(result).toString('base64');
  if (Array.isArray(result)) return result.map(asEtcd);
  if (typeof result !== 'object' || result === null) return result;
  const { type: _, responses, ...rest } = result as Json;
  const fields = Object.entries(rest).map(([name, value]) => [
    name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
    asEtcd(value),
  ]);
  const list = (responses as readonly Json[] | undefined)?.map((entry) => ({
    [`response_${entry['type'] === 'delete' ? 'delete_range' : String(entry['type'])}`]: asEtcd(entry),
  }));
  return Object.fromEntries([...fields, ...(list === undefined ? [] : [['responses', list]])]);
}

/** Omits default values, as etcd does. */
function withoutDefaults(result: unknown): unknown {
  return JSON.parse(
    JSON.stringify(result, (_, value: unknown) =>
      value === 0 || value === '' || value === false || (Array.isArray(value) && value.length === 0)
        ? undefined
        : value,
    ),
  );
}

it('responds as etcd does', async () => {
  if (etcd !== undefined) await record(etcd);
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const steps = lines.map((line) => JSON.parse(line) as Step);
  const kvStore = store();
  const execute = (path: string, request: unknown): unknown => {
    try {
      if (path === 'range') return kvStore.query(request as StoreQuery);
      return kvStore.apply(request as StoreCommand, { index: 1, session: 1, isOpen: () => false });
    } catch (error) {
      return error instanceof CommandRejectedError ? error.code : error;
    }
  };
  expect(steps.length).toBe(800);
  for (const [path, body, result] of steps) {
    const actual = asEtcd(execute(path, toStoreRequest(path, body)));
    expect(withoutDefaults(actual), JSON.stringify([path, body])).toEqual(withoutDefaults(result));
  }
});
