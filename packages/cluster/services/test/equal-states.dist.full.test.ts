import { type ChildProcess, fork } from 'node:child_process';
import { on, once } from 'node:events';
import { join } from 'node:path';
import { backUp } from '@synod/services';
import { freeAddress, temporaryDir } from '@synod/testing';
import { describe, expect, onTestFinished, test } from 'vitest';
import { until } from './deployed-cluster.js';

const ids = ['a1', 'a2', 'a3'];
const alarms = new Set(['different', 'state-unconfirmed', 'migration-failed', 'unstable-snapshot']);

async function processCluster(format: string) {
  const scratch = temporaryDir();
  const members: Record<string, string> = {};
  for (const id of ids) members[id] = await freeAddress();
  const children = new Map<string, ChildProcess>();
  const raised: string[] = [];
  const call = async (id: string, method: string, argument?: unknown) => {
    const child = children.get(id) as ChildProcess;
    child.send({ method, argument });
    for await (const [{ event, error, result }] of on(child, 'message', { close: ['exit'] })) {
      if (error !== undefined) throw new Error(error);
      if (event === undefined) return result;
    }
    throw new Error(`${id} has exited`);
  };
  const kill = async (id: string) => {
    const child = children.get(id);
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  };
  const start = async (id: string, code = {}) => {
    await kill(id);
    const options = {
      id,
      members,
      data: join(scratch, id),
      compareEvery: 200,
      timeout: 120_000,
      check: true,
    };
    const argument = JSON.stringify({ format, scratch, ...options, ...code });
    const child = fork(join(import.meta.dirname, 'equal-states.mjs'), [argument], {
      execArgv: ['--no-warnings'],
    });
    child.on('message', ({ event }: { event: string }) => alarms.has(event) && raised.push(`${id} ${event}`));
    children.set(id, child);
    // A read expires if the other members start late.
    await until(() => call(id, 'read').then(() => true));
  };
  const compact = async (id: string) => {
    await call(id, 'read');
    const { slot } = await call(id, 'status');
    await call(id, 'takeSnapshot');
    await until(async () => (await call(id, 'status')).snapshot >= slot);
  };
  onTestFinished(async () => void (await Promise.all(ids.map(kill))));
  await Promise.all(ids.map((id) => start(id)));
  // A backup compares the members' states.
  const compare = () => backUp(Object.values(members), join(scratch, 'backup'));
  return { call, kill, start, compact, compare, raised };
}

describe.each(['json', 'zod', 'sqlite'])('a state machine on %s', (format) => {
  test('survives kills, a catch-up and a version switch without an operator', async () => {
    const { call, kill, start, compact, compare, raised } = await processCluster(format);
    for (const [i, id] of ids.entries()) {
      await call(id, 'execute', { title: `t${i}` });
      await compact(id);
      await start(id);
      await call(id, 'execute', { take: i });
    }
    await compare();
    await kill('a3');
    await call('a1', 'execute', { title: 't3' });
    for (const id of ['a1', 'a2']) await compact(id);
    // A restart drops the entries that the others still had in memory, so a3 needs their snapshot.
    await Promise.all(['a1', 'a2'].map((id) => start(id, { machineVersion: 2 })));
    await start('a3', { machineVersion: 2 });
    await call('a3', 'execute', { take: 3 });
    for (const id of ids) await until(async () => (await call(id, 'status')).machineVersion === 2);
    await compare();
    for (const id of ids) expect(await call(id, 'read')).toBe('t0:ann t1:ann t2:ann t3:ann');
    expect(raised).toEqual([]);
  });

  test('is quarantined for another value, and unconfirmed for swapped ones', async () => {
    const { call, start, compact, compare } = await processCluster(format);
    await call('a1', 'execute', { title: 't0' });
    await start('a3', { fault: 'apply' });
    await call('a1', 'execute', { take: 0 });
    await compare();
    await until(async () => (await call('a1', 'status')).quarantined?.join() === 'a3');
    await compact('a2');
    await start('a2', { fault: 'restore', check: false });
    expect((await call('a2', 'status')).unconfirmed).toBeDefined();
  });
});
