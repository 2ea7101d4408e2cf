// @module-tag go
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import {
  checkLinearizability,
  drawText,
  type HistoryEvent,
  lock,
  type Model,
  mutex,
  register,
  store,
} from '@synod/linearizable';
import { suiteScope } from '@synod/testing';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import { buildGoProgram } from '../src/cluster/go-program.js';
import {
  findLeader,
  goSuffix,
  hasGo,
  type MemberInfo,
  startEtcdCluster,
  type TestCluster,
  waitOptions,
} from './cluster.js';

/** An event printed by the Go clients in ../etcd/recipes. `history` names the workload that it belongs to. */
type RecordedEvent = HistoryEvent & { readonly history: string };

interface Kv {
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
}

/** Three accounts. A transfer returns the previous balances of the two accounts involved. */
const bank: Model<readonly number[]> = {
  name: 'bank',
  init: [0, 0, 0],
  step(accounts, _, args, answer) {
    const [from, to, amount] = args as [number, number, number];
    if (answer !== undefined && !isDeepStrictEqual(answer, [accounts[from], accounts[to]])) return undefined;
    return accounts.map((balance, at) => balance + (at === to ? amount : 0) - (at === from ? amount : 0));
  },
};

const models = {
  keys: store(),
  leasing: store(),
  stm: bank,
  mutex: mutex(),
  election: mutex(),
  leader: register(),
  expiry: lock(),
} as Record<string, Model>;

/**
 * The number of calls per workload that must succeed before a member is killed, and again before it restarts.
 * `expiry` is excluded, because a lease takes seconds to expire.
 */
const callsPerStage = { keys: 30, leasing: 30, ordering: 30, stm: 10, mutex: 10, election: 10, leader: 10 };

const recorded: RecordedEvent[] = [];
const responses = (name: string): readonly RecordedEvent[] =>
  recorded.filter(({ history, type }) => history === name && type === 'ok');

/** Waits for a fixed number of successful calls rather than a fixed time, so that a slow machine only takes longer. */
async function awaitCalls(counts: Readonly<Record<string, number>>): Promise<void> {
  const goals = Object.entries(counts).map(
    ([name, additional]) => [name, responses(name).length + additional] as const,
  );
  const incompleteHistories = (): readonly string[] =>
    goals.filter(([name, goal]) => responses(name).length < goal).map(([name]) => name);
  await vi.waitFor(
    () => expect(incompleteHistories(), 'histories that made no progress').toEqual([]),
    waitOptions,
  );
}

async function runNemesis(members: TestCluster): Promise<void> {
  const { initial } = members;
  for (const victim of ['leader', 'follower', 'leader', 'all', 'leader']) {
    await awaitCalls(callsPerStage);
    const leader = await findLeader(initial);
    const killed =
      victim === 'all'
        ? initial
        : [victim === 'leader' ? leader : (initial.find((member) => member !== leader) as MemberInfo)];
    await Promise.all(killed.map((member) => members.kill(member)));
    if (victim !== 'all') await awaitCalls(callsPerStage);
    await Promise.all(killed.map((member) => members.start(member)));
  }
  await awaitCalls({ ...callsPerStage, expiry: 2 });
}

const checkHistory = (name: string, events: readonly RecordedEvent[]): string => {
  const verdict = checkLinearizability(
    events.filter(({ history }) => history === name),
    models[name] as Model,
    { seconds: 240 },
  );
  return verdict.type === 'not-linearizable' ? drawText(verdict) : verdict.type;
};

/** The changes that a mirror (a client of etcd's `mirror` package) received, in order. */
const changesOf = (name: string): readonly Kv[] =>
  responses('mirror').flatMap(({ process, f, value }) =>
    process === name && f === 'change' ? (value as Kv[]) : [],
  );

describe.skipIf(!hasGo)(`etcd's Go packages, while members are killed${goSuffix}`, () => {
  const cleanups: (() => unknown)[] = [];
  afterAll(() => Promise.all(cleanups.map((cleanup) => cleanup())));
  const scope = suiteScope();
  beforeAll(async () => {
    const program = buildGoProgram('recipes');
    const members = await startEtcdCluster(3, { electionTimeoutMs: 300, scope });
    const clients = spawn(
      program,
      members.initial.map(({ etcd }) => etcd),
      { stdio: ['pipe', 'pipe', 'inherit'] },
    );
    cleanups.push(
      () => clients.kill('SIGKILL'),
      () => members.stop(),
    );
    createInterface({ input: clients.stdout }).on('line', (line) =>
      recorded.push(JSON.parse(line) as RecordedEvent),
    );
    const ended = once(clients, 'close');
    await Promise.race([
      runNemesis(members),
      ended.then(() => Promise.reject(new Error('the clients failed; see their output above'))),
    ]);
    clients.stdin.end();
    await vi.waitFor(
      () => assert.equal(clients.exitCode, 0, 'the mirrors did not reach the last key'),
      waitOptions,
    );
    await ended;
  }, 900_000);

  it.each(Object.keys(models))('%s is linearizable', (name) => {
    expect(checkHistory(name, recorded)).toBe('linearizable');
  });

  it.each([
    ['keys', 'get'],
    ['leasing', 'get'],
    ['stm', 'move'],
    ['leader', 'read'],
    ['expiry', 'acquire'],
  ])('%s is not linearizable with a stale response to "%s"', (name, operation) => {
    const results = responses(name).filter(({ f }) => f === operation);
    const changed = recorded.map((event) =>
      event === results.at(-1) ? { ...event, value: results[0]?.value } : event,
    );
    expect(checkHistory(name, changed)).not.toMatch(/^(?:linearizable|unknown)$/);
  });

  it('each mirror receives each change once, in revision order', () => {
    const changes = changesOf('mirror');
    for (const at of [0, 1, 2]) expect(changesOf(`mirror ${at}`)).toEqual(changes);
    const revisions = changes.map(({ modRevision }) => modRevision);
    expect(revisions).toEqual([...new Set(revisions)].toSorted((a, b) => a - b));
    const mirrored = new Map(changes.map(({ modRevision, key, value }) => [modRevision, [key, value]]));
    const calls = new Map<unknown, unknown>();
    for (const { process, type, value } of recorded.filter(
      ({ history, f }) => history === 'keys' && f === 'put',
    )) {
      if (type === 'invoke') calls.set(process, value);
      if (type !== 'ok') continue;
      expect(mirrored.get((value as { revision: number }).revision)).toEqual(calls.get(process));
    }
  });

  it('no mirror receives a progress notification before the changes that it covers', () => {
    const progressRevisions = new Map<unknown, number>();
    const lateChanges: Kv[] = [];
    for (const { process, f, value } of responses('mirror')) {
      const before = progressRevisions.get(process) ?? 0;
      if (f === 'progress') progressRevisions.set(process, Math.max(before, value as number));
      else lateChanges.push(...(value as Kv[]).filter(({ modRevision }) => modRevision <= before));
    }
    expect(lateChanges).toEqual([]);
    expect(progressRevisions.size).toBe(4);
  });

  it('a read from a single member matches the keys at its revision', () => {
    const changes = changesOf('mirror');
    const reads = responses('ordering').map(({ value }) => value as { revision: number; kvs: readonly Kv[] });
    // The mirrors stop before the last reads.
    for (const { revision, kvs } of reads.filter(
      (read) => read.revision <= (changes.at(-1)?.modRevision ?? 0),
    )) {
      const expected = new Map(
        changes.filter(({ modRevision }) => modRevision <= revision).map((kv) => [kv.key, kv]),
      );
      expect(new Map(kvs.map((kv) => [kv.key, kv]))).toEqual(expected);
    }
  });
});
