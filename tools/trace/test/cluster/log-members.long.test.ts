import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Members, trialMembers } from '@synod/trials';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { trialHost } from '../../src/cluster/local/trial.js';
import { terminalProgress } from '../../src/terminal/display.js';
import { run } from './nodes.js';

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));

/** Proposes a command at a member until it is acknowledged. The command may be in the log more than once. */
async function propose(members: Members, id: string, command: string): Promise<number> {
  for (;;) {
    const client = await members.client(id);
    const index = await client?.propose(command).catch(() => undefined);
    if (index !== undefined) return index;
    await delay(20);
  }
}

/** Waits until something is the case. */
async function until(is: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await is())) await delay(20);
}

describe('a log of real processes', () => {
  let members: Members;
  let leader = '';
  let others: readonly [string, string] = ['', ''];

  const leaderOf = async (id: string): Promise<string | undefined> => (await members.status(id))?.leader;

  beforeAll(async () => {
    members = await trialMembers({
      host: trialHost(terminalProgress()),
      folder,
      program: 'log',
      snapshotEvery: 16_777_216,
      isTraced: false,
    });
    await Promise.all(members.ids.map((id) => members.start(id)));
    await propose(members, 'a1', 'first');
    leader = (await leaderOf('a1')) ?? '';
    others = members.ids.filter((id) => id !== leader) as [string, string];
    return async () => {
      await members.stop();
      rmSync(folder, { recursive: true });
    };
  });

  it('goes on without a leader that stands still, which follows when it comes back', async () => {
    members.signal(leader, 'SIGSTOP');
    onTestFinished(() => members.signal(leader, 'SIGCONT'));
    const index = await propose(members, others[0], 'without it');
    members.signal(leader, 'SIGCONT');
    // What it knew is out of date. A command that it is given comes after the others.
    expect(await propose(members, leader, 'with it')).toBeGreaterThan(index);
    expect(await leaderOf(leader)).not.toBe(leader);
  });

  it('goes on without a member that comes back with an empty disk, which is replaced by itself then', async () => {
    const [lost, kept] = others;
    await members.end(lost);
    rmSync(join(folder, lost), { recursive: true });
    void members.start(lost).catch(() => {});
    await until(async () => (await members.status(lost))?.joining !== undefined);
    await propose(members, kept, 'two are enough');
    await until(async () => {
      const client = await members.client((await leaderOf(kept)) ?? kept);
      const changed = await client?.changeMembers({ type: 'replace', id: lost }).catch(() => undefined);
      return changed !== undefined;
    });
    expect(await propose(members, lost, 'with a new disk')).toBeGreaterThan(0);
  });

  it('ends a member whose disk takes no more, with a sentence', async () => {
    const [, full] = others;
    const limited = spawnSync('prlimit', ['--pid', String(members.pid(full)), '--fsize=1024']);
    // Only Linux has it.
    if (limited.status !== 0) return;
    void propose(members, full, 'x'.repeat(2000));
    await until(() => members.failures.length > 0);
    expect(members.failures[0]).toMatch(
      new RegExp(`^${full} ended: .*segment\\.\\d+ could not be written \\(EFBIG\\)`),
    );
  });
});

it('synod cluster --log kills members, and holds all that they did against ReplicatedLog.tla', async () => {
  const { status, stdout, stderr } = await run('cluster', '--log', '--commands', '500', '--seed', '3');
  expect(stderr).toBe('');
  expect(stdout).toMatch(/^[5-7]\d\d commands, seed 3: as it must be\n/);
  expect(stdout).toMatch(/events conform to ReplicatedLog\.tla/);
  expect(status).toBe(0);
});
