import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import {
  type BackupOptions,
  backUp,
  CommandRejectedError,
  type ReplicateOptions,
  replicate,
  type StateMachine,
  type StateMachineMember,
} from '@synod/services';
import { freeAddress, settled, temporaryDir } from '@synod/testing';
import { expect, onTestFinished } from 'vitest';
import { eventually } from './etcd/served-members.js';
import { watchMembers } from './watched-members.js';

export type Code = () => StateMachine<number, unknown, void>;

/** An account. Each option is a change that a deployment might bring. */
export function account({ limit = 1000, wording = 'over the limit', padding = '', unit = '' } = {}): Code {
  return () => {
    let balance = 0;
    return {
      apply(amount) {
        if (amount > limit) throw new CommandRejectedError('too-much', wording);
        balance += amount;
        return `${balance}${unit}`;
      },
      query: () => balance,
      snapshot: () => [`${balance}${padding}`],
      async restore(chunks) {
        balance = Number(await text(chunks));
      },
    };
  };
}

export function until(condition: () => unknown): Promise<void> {
  return eventually(async () => expect(await condition()).toBeTruthy());
}

/**
 * Starts a node with version 1 that waits to be added. It needs its own process, because such a node cannot be stopped.
 *
 * @returns its address
 */
export async function oldNode(id: string, peers: Readonly<Record<string, string>>): Promise<string> {
  const address = await freeAddress();
  const options = JSON.stringify({ id, members: { ...peers, [id]: address }, data: temporaryDir() });
  const program = `import('@synod/services').then(({ replicate }) => replicate(() => ({ apply() {} }), ${options}))`;
  const child = spawn(process.execPath, ['-e', program], { cwd: import.meta.dirname, stdio: 'ignore' });
  onTestFinished(() => void child.kill());
  return address;
}

/** Members in this process, with real disks and sockets, whose code can be exchanged. */
export async function deployedCluster(
  initial: Code,
  common: Partial<ReplicateOptions> = {},
  ids = ['a1', 'a2', 'a3'],
) {
  type Member = StateMachineMember<number, unknown, void, unknown>;
  const dir = temporaryDir();
  const members: Record<string, string> = {};
  const http: Record<string, string> = {};
  for (const id of ids) {
    members[id] = await freeAddress();
    http[id] = await freeAddress();
  }
  const running = new Map<string, Member>();
  const alive = new Set<Member>();
  // Half a second and no more, because each stop of all members waits for this timeout.
  const timing = { electionTimeout: { min: 25, max: 50 }, startup: 6 };
  const errors: string[] = [];
  const member = (id: string) => running.get(id) as Member;
  /** Stops members that may lag or be about to fail. */
  const stopAtOnce = async (...which: readonly string[]): Promise<void> => {
    await Promise.all(which.map(async (id) => running.get(id)?.stop()));
  };
  const stop = async (...which: readonly string[]): Promise<void> => {
    if (alive.size > 1) await settled([...alive]);
    await stopAtOnce(...which);
  };
  /** Stops these members, and starts them with the code. They need not settle, because the code may be faulty. */
  const deploy = async (code: Code, which = ids, options: Partial<ReplicateOptions> = {}): Promise<void> => {
    await stop(...which);
    const log: ReplicateOptions['log'] = ({ level, event }) => void (level === 'error' && errors.push(event));
    const shared = {
      members,
      log,
      tick: 20,
      timing,
      compareEvery: 200,
      timeout: 120_000,
      ...common,
      ...options,
    };
    const start = async (id: string): Promise<void> => {
      const started = await watcher.start(id, (note) =>
        replicate(code, {
          id,
          data: join(dir, id),
          http: http[id] ?? '',
          ...shared,
          log(line) {
            note(line);
            shared.log?.(line);
          },
        }),
      );
      running.set(id, started);
      alive.add(started);
      const forget = () => alive.delete(started);
      started.stopped.then(forget, forget);
    };
    await Promise.all(which.map(start));
  };
  const get = (id: string, path: string) =>
    fetch(`http://${http[id]}${path}`, { headers: { connection: 'close' } });
  const expectServing = async (value: unknown, which = ids): Promise<void> => {
    for (const id of which) {
      expect(await eventually(() => member(id).read())).toEqual(value);
      await until(async () => (await get(id, '/ready')).ok);
    }
  };
  onTestFinished(async () => {
    const removed = (error: unknown) => expect(error).toMatchObject({ code: 'removed' });
    await Promise.all(ids.map((id) => stopAtOnce(id).catch(removed)));
  });
  const watcher = watchMembers();
  await deploy(initial);
  await settled([...alive]);
  await expectServing(initial().query());
  return {
    ids,
    dir,
    errors,
    member,
    stop,
    stopAtOnce,
    deploy,
    expectServing,
    metrics: async (id: string) => (await get(id, '/metrics')).text(),
    backUp: (name = 'backup', options: BackupOptions = {}) =>
      backUp(Object.values(members), join(dir, name), options),
  };
}
