import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import {
  drawText,
  type HistoryEvent,
  judge,
  lock,
  type Model,
  mutex,
  register,
  store,
} from '@synod/linearizable';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import { goProgram } from '../src/log/go-program.js';
import {
  type EtcdMembers,
  etcdMembers,
  hasGo,
  leaderAmong,
  type Place,
  patience,
  unlessGo,
} from './etcd-members.js';

/** A line of ../etcd/recipes. */
type Told = HistoryEvent & { readonly history: string };

interface Kv {
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
}

/** Three accounts. A move answers with what the two of them had. */
const bank: Model<readonly number[]> = {
  name: 'bank',
  init: [0, 0, 0],
  step(accounts, _, args, answer) {
    const [from, to, amount] = args as [number, number, number];
    if (answer !== undefined && !isDeepStrictEqual(answer, [accounts[from], accounts[to]])) return undefined;
    return accounts.map((had, at) => had + (at === to ? amount : 0) - (at === from ? amount : 0));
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

/** So many more calls must succeed before a member is killed, and again before it starts. A lease takes seconds to expire. */
const stage = { keys: 30, leasing: 30, ordering: 30, stm: 10, mutex: 10, election: 10, leader: 10 };

const told: Told[] = [];
const answers = (name: string): readonly Told[] =>
  told.filter(({ history, type }) => history === name && type === 'ok');

/** The time is not fixed, but the work: a slow machine takes longer. */
async function work(wanted: Readonly<Record<string, number>>): Promise<void> {
  const goals = Object.entries(wanted).map(([name, more]) => [name, answers(name).length + more] as const);
  const lacking = (): readonly string[] =>
    goals.filter(([name, goal]) => answers(name).length < goal).map(([name]) => name);
  await vi.waitFor(() => expect(lacking(), 'histories that do not go on').toEqual([]), patience);
}

async function disturb(members: EtcdMembers): Promise<void> {
  const { places } = members;
  for (const whom of ['leader', 'follower', 'leader', 'all', 'leader']) {
    await work(stage);
    const leader = await leaderAmong(places);
    const killed =
      whom === 'all'
        ? places
        : [whom === 'leader' ? leader : (places.find((one) => one !== leader) as Place)];
    await Promise.all(killed.map((place) => members.kill(place)));
    if (whom !== 'all') await work(stage);
    await Promise.all(killed.map((place) => members.start(place)));
  }
  await work({ ...stage, expiry: 2 });
}

const verdictOn = (name: string, events: readonly Told[]): string => {
  const verdict = judge(
    events.filter(({ history }) => history === name),
    models[name] as Model,
    { seconds: 240 },
  );
  return verdict.type === 'not-linearizable' ? drawText(verdict) : verdict.type;
};

/** The changes that a mirror was told, in their order. */
const changesOf = (name: string): readonly Kv[] =>
  answers('mirror').flatMap(({ process, f, value }) =>
    process === name && f === 'change' ? (value as Kv[]) : [],
  );

describe.skipIf(!hasGo)(`etcd's Go packages, while members are killed${unlessGo}`, () => {
  const ends: (() => unknown)[] = [];
  afterAll(() => Promise.all(ends.map((end) => end())));
  beforeAll(async () => {
    const program = goProgram('recipes');
    const members = await etcdMembers(3);
    const clients = spawn(
      program,
      members.places.map(({ etcd }) => etcd),
      { stdio: ['pipe', 'pipe', 'inherit'] },
    );
    ends.push(
      () => clients.kill('SIGKILL'),
      () => members.stop(),
    );
    createInterface({ input: clients.stdout }).on('line', (line) => told.push(JSON.parse(line) as Told));
    const ended = once(clients, 'close');
    await Promise.race([
      disturb(members),
      ended.then(() => Promise.reject(new Error('the clients have failed: see above'))),
    ]);
    clients.stdin.end();
    await vi.waitFor(
      () => assert.equal(clients.exitCode, 0, 'the mirrors have not come to the last key'),
      patience,
    );
    await ended;
  }, 900_000);

  it.each(Object.keys(models))('%s is linearizable', (name) => {
    expect(verdictOn(name, told)).toBe('linearizable');
  });

  it.each([
    ['keys', 'get'],
    ['leasing', 'get'],
    ['stm', 'move'],
    ['leader', 'read'],
    ['expiry', 'acquire'],
  ])('%s would not be with an old answer to "%s"', (name, operation) => {
    const own = answers(name).filter(({ f }) => f === operation);
    const changed = told.map((event) => (event === own.at(-1) ? { ...event, value: own[0]?.value } : event));
    expect(verdictOn(name, changed)).not.toMatch(/^(?:linearizable|unknown)$/);
  });

  it('each mirror has each change once, in the order of the revisions', () => {
    const changes = changesOf('mirror');
    for (const at of [0, 1, 2]) expect(changesOf(`mirror ${at}`)).toEqual(changes);
    const revisions = changes.map(({ modRevision }) => modRevision);
    expect(revisions).toEqual([...new Set(revisions)].toSorted((one, other) => one - other));
    const mirrored = new Map(changes.map(({ modRevision, key, value }) => [modRevision, [key, value]]));
    const calls = new Map<unknown, unknown>();
    for (const { process, type, value } of told.filter(
      ({ history, f }) => history === 'keys' && f === 'put',
    )) {
      if (type === 'invoke') calls.set(process, value);
      if (type !== 'ok') continue;
      expect(mirrored.get((value as { revision: number }).revision)).toEqual(calls.get(process));
    }
  });

  it('no mirror hears of progress before the changes up to it', () => {
    const reached = new Map<unknown, number>();
    const late: Kv[] = [];
    for (const { process, f, value } of answers('mirror')) {
      const before = reached.get(process) ?? 0;
      if (f === 'progress') reached.set(process, Math.max(before, value as number));
      else late.push(...(value as Kv[]).filter(({ modRevision }) => modRevision <= before));
    }
    expect(late).toEqual([]);
    expect(reached.size).toBe(4);
  });

  it('a read of one member has the keys as they were at its revision', () => {
    const changes = changesOf('mirror');
    const reads = answers('ordering').map(({ value }) => value as { revision: number; kvs: readonly Kv[] });
    // The mirrors have ended before the last reads.
    for (const { revision, kvs } of reads.filter(
      (read) => read.revision <= (changes.at(-1)?.modRevision ?? 0),
    )) {
      const then = new Map(
        changes.filter(({ modRevision }) => modRevision <= revision).map((kv) => [kv.key, kv]),
      );
      expect(new Map(kvs.map((kv) => [kv.key, kv]))).toEqual(then);
    }
  });
});
