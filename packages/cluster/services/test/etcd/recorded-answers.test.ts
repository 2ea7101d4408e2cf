import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { type Json, plainAnswer } from '../store/etcd-requests.js';
import { compactionEdges, type Edge, keyEdges, spellingEdges, transactionEdges } from './edges-of-keys.js';
import { electionEdges, leaseEdges, lockEdges, watchEdges } from './edges-of-leases.js';
import { servedMembers } from './served-members.js';

/**
 * The name of each edge case, with the answers of etcd 3.6.17. To record them anew, start an empty etcd, and run this test with its address:
 * `ETCD=http://127.0.0.1:2379 npx vitest run packages/cluster/services/test/etcd/recorded-answers.test.ts`
 */
const file = new URL('../../fixtures/etcd-3.6-edges.jsonl', import.meta.url);
const etcd = process.env['ETCD'];

const edges = [
  keyEdges,
  transactionEdges,
  spellingEdges,
  leaseEdges,
  watchEdges,
  lockEdges,
  electionEdges,
  compactionEdges,
].flat();

/** In milliseconds: the silence after which etcd has said all, and that after which a test fails for want of an answer. */
const silence = { recording: 1000, failing: 30_000 };

const linesOf = (from: URL): readonly (readonly [string, ...Json[]])[] =>
  readFileSync(from, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

/** Serves an empty store until the test ends. @returns the URL of etcd's protocol */
const served = async (): Promise<string> => String((await servedMembers('a1')).first[0]?.etcd);

/** An answer without what differs from run to run, or from server to server. */
function steady(name: string, value: unknown): unknown {
  if (['cluster_id', 'member_id', 'raft_term'].includes(name)) return undefined;
  // A lease lists its keys, and the server its leases, in any order.
  if (name === 'keys' || name === 'leases')
    return (value as unknown[]).toSorted((one, other) =>
      JSON.stringify(one) < JSON.stringify(other) ? -1 : 1,
    );
  if (typeof value !== 'object' || value === null) return value;
  const { TTL, grantedTTL, code, message } = value as Json;
  const used = Number(grantedTTL) - Number(TTL);
  if (used >= 0 && used < 600) return { ...value, TTL: 'nearly all' };
  // Clients compare etcd's own words. Those of its library for JSON are free.
  return [3, 5].includes(code as number) && !String(message).startsWith('etcdserver: ') ? { code } : value;
}

/** A watch may send any number of revisions at once, but none in parts: here each is an answer. */
function byRevision(answer: Json): readonly Json[] {
  const {
    header: _,
    events,
    ...rest
  } = (answer['result'] ?? {}) as { header?: Json; events?: readonly { kv: Json }[] };
  if (events === undefined) return [answer];
  const revisions = new Set(events.map(({ kv }) => kv['mod_revision']));
  return Array.from(revisions, (revision) => ({
    ...rest,
    events: events.filter(({ kv }) => kv['mod_revision'] === revision),
  }));
}

/** Sends a request, which stays open until the test ends. Its answers are those of a stream, or one. */
function send(url: string, body: NonNullable<Edge[2]>): AsyncGenerator<Json> {
  const asking = request(url, { method: 'POST', agent: false });
  onTestFinished(() => void asking.destroy());
  asking.end(
    typeof body === 'string'
      ? body
      : [body]
          .flat()
          .map((one) => JSON.stringify(one))
          .join('\n'),
  );
  const responding = once(asking, 'response') as Promise<[IncomingMessage]>;
  responding.catch(() => {});
  const isIdChosen = url.endsWith('/grant') && (body as Json)['ID'] === undefined;
  return (async function* () {
    const [response] = await responding;
    for await (const line of createInterface({ input: response })) {
      const answer = line.startsWith('{') ? (JSON.parse(line, steady) as Json) : {};
      if (isIdChosen && Number(answer['ID']) > 0) yield { ...answer, ID: 'any' };
      else
        yield* byRevision(response.statusCode === 200 ? answer : { status: response.statusCode, ...answer });
    }
  })();
}

/** @returns a function that does a step, and hears so many answers: fewer if they end, or after a silence */
function conversation(
  url: string,
  patience: number,
): (edge: Edge, count: number) => Promise<readonly Json[]> {
  const open = new Map<
    string,
    { answers: AsyncGenerator<Json>; next?: Promise<IteratorResult<Json>> | undefined }
  >();
  return async ([name, path, body = {}], count) => {
    if (path !== undefined) open.set(name, { answers: send(`${url}/v3/${path}`, body) });
    const call = open.get(name);
    if (call === undefined) throw new Error(`no request has the name "${name}"`);
    const heard: Json[] = [];
    while (heard.length < count) {
      call.next ??= call.answers.next();
      const silent = once(AbortSignal.timeout(patience), 'abort').then(() => undefined);
      const next = await Promise.race([call.next, silent]);
      if (next === undefined || next.done === true) break;
      call.next = undefined;
      heard.push(next.value);
    }
    return heard;
  };
}

async function record(url: string): Promise<void> {
  const step = conversation(url, silence.recording);
  const lines: string[] = [];
  for (const edge of edges) lines.push(`${JSON.stringify([edge[0], ...(await step(edge, Infinity))])}\n`);
  writeFileSync(file, lines.join(''));
}

it('answers edge cases over HTTP as etcd does', async () => {
  if (etcd !== undefined) await record(etcd);
  const recorded = linesOf(file);
  expect(
    recorded.map(([name]) => name),
    'the cases have changed: record them anew',
  ).toEqual(edges.map(([name]) => name));
  const step = conversation(await served(), silence.failing);
  for (const [at, edge] of edges.entries()) {
    const answers = recorded[at]?.slice(1) ?? [];
    expect.soft(await step(edge, answers.length), JSON.stringify(edge).slice(0, 500)).toEqual(answers);
  }
});

it('answers 800 drawn requests over HTTP as etcd does', async () => {
  const url = await served();
  const steps = linesOf(new URL('../../fixtures/etcd-3.6.jsonl', import.meta.url));
  expect(steps.length).toBe(800);
  for (const [path, body, answer] of steps) {
    const response = await fetch(`${url}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
    expect(plainAnswer(await response.json()), JSON.stringify([path, body])).toEqual(answer);
  }
});
