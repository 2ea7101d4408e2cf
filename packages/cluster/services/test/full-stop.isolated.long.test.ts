// @module-tag linux
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ByteChannel, LogLine } from '@synod/runtime';
import { replicate } from '@synod/services';
import { temporaryDir } from '@synod/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Code, deployedCluster } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

function till(price: number): Code {
  return () => {
    let total = 0;
    return {
      apply: () => (total += price),
      query: () => total,
      snapshot: () => [String(total)],
      async restore(chunks) {
        total = Number(await text(chunks));
      },
    };
  };
}

/** Holds the writes below a folder until `release` is called. */
function stallWrites(folder: string) {
  const begun = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const { write } = fs;
  const spy = vi.spyOn(fs, 'write').mockImplementation((fd: number, ...rest: unknown[]) => {
    const run = (): void => Reflect.apply(write, fs, [fd, ...rest]);
    if (!fs.readlinkSync(`/proc/self/fd/${fd}`).startsWith(folder)) return run();
    begun.resolve();
    void released.promise.then(run);
  });
  syncBuiltinESMExports();
  const release = (): void => {
    spy.mockRestore();
    syncBuiltinESMExports();
    released.resolve();
  };
  onTestFinished(release);
  return { begun: begun.promise, release };
}

/** A leader and one follower, whose vote for a command is stuck on its disk. The other follower has stopped. */
async function withStuckVote() {
  const undecided: LogLine[] = [];
  const log = (line: LogLine) => void (line.event === 'undecided-slots' && undecided.push(line));
  const cluster = await deployedCluster(till(1), {
    check: false,
    tick: 50,
    timing: {},
    compareEvery: 60_000,
    log,
  });
  const leader = await eventually(async () => {
    const id = cluster.member('a1').status().leader ?? '';
    expect(id).not.toBe('');
    return id;
  });
  const [first = '', slow = ''] = cluster.ids.filter((id) => id !== leader);
  await cluster.stop(first);
  await cluster.member(leader).execute(0);
  // The outcome of this vote would arrive with the next proposal.
  await cluster.expectServing(1, [slow]);
  const stall = stallWrites(join(cluster.dir, slow));
  const result = cluster
    .member(leader)
    .execute(0)
    .catch(() => undefined);
  await stall.begun;
  return { ...cluster, leader, first, slow, stall, result, undecided };
}

test.each([400, 1200, 2200])(
  'a full stop keeps acknowledged results if a write takes %i ms',
  async (delayMs) => {
    const { stopAtOnce, deploy, member, leader, first, slow, stall, result } = await withStuckVote();
    const stopped = stopAtOnce(leader, slow);
    await sleep(delayMs);
    stall.release();
    await stopped;
    const acknowledged = Number((await result) ?? 1);
    await deploy(till(1000), [first, slow]);
    // A command that was not acknowledged may run under the new price.
    expect(Number(await eventually(() => member(slow).read())) % 1000).toBeGreaterThanOrEqual(acknowledged);
  },
);

test('a member whose peers are gone stops, logs its undecided slots, and restarts in any quorum', async () => {
  const { stopAtOnce, deploy, expectServing, member, leader, first, slow, stall, undecided } =
    await withStuckVote();
  await stopAtOnce(leader);
  expect(undecided.splice(0)).toMatchObject([{ level: 'info' }]);
  const from = member(slow).status().slot + 1;
  stall.release();
  await stopAtOnce(slow);
  expect(undecided).toMatchObject([{ level: 'warn', fields: { from } }]);
  await deploy(till(1), [first, slow]);
  await expectServing(2, [first, slow]);
});

test('a full stop keeps a result for which a member has voted right after its start', async () => {
  const dir = temporaryDir();
  const ids = ['a1', 'a2', 'a3'];
  const channels = new Map<string, ByteChannel>();
  let cutOff = '';
  const start = async (id: string, price: number) => {
    const channel: ByteChannel = {
      send(to, bytes) {
        const copy = Uint8Array.from(bytes);
        if (id !== cutOff && to !== cutOff) setImmediate(() => channels.get(to)?.onReceive(id, copy));
      },
      onReceive() {},
    };
    const transport = {
      channel,
      start: async () => void channels.set(id, channel),
      stop: async () => void channels.delete(id),
    };
    const options = { id, members: ids, data: join(dir, id), transport, check: false, log() {} };
    const member = await replicate(till(price), options);
    onTestFinished(() => member.stop());
    return member;
  };
  const members = await Promise.all(ids.map((id) => start(id, 1)));
  for (const member of members) await eventually(() => member.execute(0));
  const leader = members.find((member) => member.status().role === 'leading');
  const [voter = '', other = ''] = ids.filter((_, index) => members[index] !== leader);
  await members[ids.indexOf(voter)]?.stop();
  members[ids.indexOf(voter)] = await start(voter, 1);
  cutOff = other;
  const acknowledged = await eventually(async () => leader?.execute(0));
  await Promise.all(members.map((member) => member.stop()));
  cutOff = '';
  const [restarted] = await Promise.all([start(voter, 1000), start(other, 1000)]);
  expect(Number(await eventually(() => restarted.read())) % 1000).toBeGreaterThanOrEqual(
    Number(acknowledged),
  );
});
