import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { type Json, normalizeResponse } from '../store/etcd-requests.js';
import { compactionCases, type EdgeCase, jsonSyntaxCases, keyCases, transactionCases } from './key-cases.js';
import { electionCases, leaseCases, lockCases, watchCases } from './lease-and-watch-cases.js';
import { servedMembers } from './served-members.js';

/**
 * The name of each edge case, with the responses of etcd 3.6.17. To record them again, start an empty etcd and run:
 * `ETCD=http://127.0.0.1:2379 npx vitest run packages/cluster/services/test/etcd/recorded-responses.long.test.ts`
 */
const file = new URL('../../fixtures/etcd-3.6-edges.jsonl', import.meta.url);
const etcd = process.env['ETCD'];

const cases = [
  keyCases,
  transactionCases,
  jsonSyntaxCases,
  leaseCases,
  watchCases,
  lockCases,
  electionCases,
  compactionCases,
].flat();

/**
 * How long to wait for the next response. When recording, a timeout means that etcd has sent all its responses. When
 * testing, it fails the test.
 */
const timeoutsMs = { recording: 1000, testing: 30_000 };

const linesOf = (from: URL): readonly (readonly [string, ...Json[]])[] =>
  readFileSync(from, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

/** Serves an empty store until the test ends. @returns the URL of its etcd API */
const startServer = async (): Promise<string> => String((await servedMembers('a1')).initialMembers[0]?.etcd);

/** A JSON reviver that removes whatever differs between runs or servers. */
function normalize(name: string, value: unknown): unknown {
  if (['cluster_id', 'member_id', 'raft_term'].includes(name)) return undefined;
  // The keys of a lease, and the leases of a server, are listed in any order.
  if (name === 'keys' || name === 'leases')
    return (value as unknown[]).toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  if (typeof value !== 'object' || value === null) return value;
  const { TTL, grantedTTL, code, message } = value as Json;
  const used = Number(grantedTTL) - Number(TTL);
  if (used >= 0 && used < 600) return { ...value, TTL: 'nearly all' };
  // Clients compare etcd's own messages, but not those of its JSON library.
  return [3, 5].includes(code as number) && !String(message).startsWith('etcdserver: ') ? { code } : value;
}

/** A watch may batch any number of revisions, but never splits one. This makes each revision a separate response. */
function byRevision(reply: Json): readonly Json[] {
  const {
    header: _,
    events,
    ...rest
  } = (reply['result'] ?? {}) as { header?: Json; events?: readonly { kv: Json }[] };
  if (events === undefined) return [reply];
  const revisions = new Set(events.map(({ kv }) => kv['mod_revision']));
  return Array.from(revisions, (revision) => ({
    ...rest,
    events: events.filter(({ kv }) => kv['mod_revision'] === revision),
  }));
}

/** Sends a request, which stays open until the test ends, and yields its responses. */
function send(url: string, body: NonNullable<EdgeCase[2]>): AsyncGenerator<Json> {
  const outgoing = request(url, { method: 'POST', agent: false });
  onTestFinished(() => void outgoing.destroy());
  outgoing.end(
    typeof body === 'string'
      ? body
      : [body]
          .flat()
          .map((message) => JSON.stringify(message))
          .join('\n'),
  );
  const responding = once(outgoing, 'response') as Promise<[IncomingMessage]>;
  responding.catch(() => {});
  const isServerAssignedId = url.endsWith('/grant') && (body as Json)['ID'] === undefined;
  return (async function* () {
    const [response] = await responding;
    for await (const line of createInterface({ input: response })) {
      const reply = line.startsWith('{') ? (JSON.parse(line, normalize) as Json) : {};
      if (isServerAssignedId && Number(reply['ID']) > 0) yield { ...reply, ID: 'any' };
      else yield* byRevision(response.statusCode === 200 ? reply : { status: response.statusCode, ...reply });
    }
  })();
}

/** @returns a function that runs a case and collects `count` responses, or fewer if they end or time out */
function createRunner(
  url: string,
  timeoutMs: number,
): (edgeCase: EdgeCase, count: number) => Promise<readonly Json[]> {
  const open = new Map<
    string,
    { responses: AsyncGenerator<Json>; next?: Promise<IteratorResult<Json>> | undefined }
  >();
  return async ([name, path, body = {}], count) => {
    if (path !== undefined) open.set(name, { responses: send(`${url}/v3/${path}`, body) });
    const call = open.get(name);
    if (call === undefined) throw new Error(`no request has the name "${name}"`);
    const received: Json[] = [];
    while (received.length < count) {
      call.next ??= call.responses.next();
      const silent = once(AbortSignal.timeout(timeoutMs), 'abort').then(() => undefined);
      const next = await Promise.race([call.next, silent]);
      if (next === undefined || next.done === true) break;
      call.next = undefined;
      received.push(next.value);
    }
    return received;
  };
}

async function record(url: string): Promise<void> {
  const step = createRunner(url, timeoutsMs.recording);
  const lines: string[] = [];
  for (const edgeCase of cases)
    lines.push(`${JSON.stringify([edgeCase[0], ...(await step(edgeCase, Infinity))])}\n`);
  writeFileSync(file, lines.join(''));
}

it('responds to edge cases over HTTP as etcd does', async () => {
  if (etcd !== undefined) await record(etcd);
  const recorded = linesOf(file);
  expect(
    recorded.map(([name]) => name),
    'the cases have changed: record them again',
  ).toEqual(cases.map(([name]) => name));
  const step = createRunner(await startServer(), timeoutsMs.testing);
  for (const [i, edgeCase] of cases.entries()) {
    const responses = recorded[i]?.slice(1) ?? [];
    expect
      .soft(await step(edgeCase, responses.length), JSON.stringify(edgeCase).slice(0, 500))
      .toEqual(responses);
  }
});

it('responds to 800 random requests over HTTP as etcd does', async () => {
  const url = await startServer();
  const steps = linesOf(new URL('../../fixtures/etcd-3.6.jsonl', import.meta.url));
  expect(steps.length).toBe(800);
  for (const [path, body, reply] of steps) {
    const response = await fetch(`${url}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
    expect(normalizeResponse(await response.json()), JSON.stringify([path, body])).toEqual(reply);
  }
});
