import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { settled } from '@synod/testing';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createMembers, type Members } from '../../dist/cluster/local/faults/members.js';
import { run } from './nodes.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));

/** Proposes a command at a member until it is acknowledged. The command may be in the log more than once. */
async function propose(members: Members, id: string, command: string): Promise<number> {
  for (;;) {
    const client = await members.client(id);
    const index = await client?.propose(command).catch(() => undefined);
    if (index !== undefined) return index;
    await delay(20);
  }
}

/** Polls until a condition holds. */
async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await delay(20);
}

describe('a replicated log of real processes', () => {
  let members: Members;
  let leader = '';
  let followers: readonly [string, string] = ['', ''];

  const leaderOf = async (id: string): Promise<string | undefined> => (await members.status(id))?.leader;

  beforeAll(async () => {
    members = await createMembers({
      folder: dir,
      snapshotEvery: 16_777_216,
      isTraced: false,
    });
    await Promise.all(members.ids.map((id) => members.start(id)));
    await propose(members, 'a1', 'first');
    // A status is missing until the member's client has connected.
    const remotes = members.ids.map((id) => ({
      id,
      status: async () => ({ ...(await members.status(id)) }),
    }));
    leader = (await settled(remotes)).id;
    followers = members.ids.filter((id) => id !== leader) as [string, string];
    return async () => {
      await members.stop();
      rmSync(dir, { recursive: true });
    };
  });

  it('stays available while the leader is paused, and the leader resumes as a follower', async () => {
    members.signal(leader, 'SIGSTOP');
    onTestFinished(() => members.signal(leader, 'SIGCONT'));
    const index = await propose(members, followers[0], 'without it');
    members.signal(leader, 'SIGCONT');
    // The old leader's state is stale. A command proposed to it must be ordered after those committed during the pause.
    expect(await propose(members, leader, 'with it')).toBeGreaterThan(index);
    expect(await leaderOf(leader)).not.toBe(leader);
  });

  it('stays available when a member restarts with an empty disk, and can replace it under the same id', async () => {
    const [lost, survivor] = followers;
    await members.end(lost);
    rmSync(join(dir, lost), { recursive: true });
    void members.start(lost).catch(() => {});
    await waitUntil(async () => (await members.status(lost))?.joining !== undefined);
    await propose(members, survivor, 'two are enough');
    await waitUntil(async () => {
      const client = await members.client((await leaderOf(survivor)) ?? survivor);
      const changed = await client?.changeMembers({ type: 'replace', id: lost }).catch(() => undefined);
      return changed !== undefined;
    });
    expect(await propose(members, lost, 'with a new disk')).toBeGreaterThan(0);
  });

  it('stops a member whose disk is full, with an error message', async () => {
    const [, full] = followers;
    const limited = spawnSync('prlimit', ['--pid', String(members.pid(full)), '--fsize=1024']);
    // prlimit exists only on Linux.
    if (limited.status !== 0) return;
    void propose(members, full, 'x'.repeat(2000));
    await waitUntil(() => members.failures.length > 0);
    expect(members.failures[0]).toMatch(
      new RegExp(`^${full} exited: .*segment\\.\\d+ could not be written \\(EFBIG\\)`),
    );
  });
});

it('synod cluster --log kills members, and validates their traces against ReplicatedLog.tla', async () => {
  const { status, stdout, stderr } = await run('cluster', '--log', '--commands', '500', '--seed', '3');
  expect(stderr).toBe('');
  expect(stdout).toMatch(/^[5-7]\d\d commands, seed 3: passed\n/);
  expect(stdout).toMatch(/events conform to ReplicatedLog\.tla/);
  expect(status).toBe(0);
});
