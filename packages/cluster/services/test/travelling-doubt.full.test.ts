import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { memoryLogDisk } from '@synod/log/internal';
import { nodeDisk } from '@synod/runtime/internal';
import { type ReplicateOptions, replicate, restoreBackup } from '@synod/services';
import { freeAddress, temporaryDir } from '@synod/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';
import { watchMembers } from './watched-members.js';

/** A list of prices. Other commands only lengthen the log. */
function prices(read: (stored: number[]) => number[], machineVersion = 1): Code {
  return () => {
    let all: number[] = [];
    return {
      machineVersion,
      apply: (price) => void (price > 0 && all.push(price)),
      query: () => all,
      snapshot: () => [JSON.stringify(all)],
      async restore(chunks) {
        all = read(JSON.parse(await text(chunks)));
      },
    };
  };
}

const truncate = (all: number[]) => all.map(Math.trunc);
const [correct, truncating] = [prices((all) => all), prices(truncate)];
const exact = [2.25, 1.5];
const truncated = [2, 1];
const one = ['a1'];
const two = ['a1', 'a2'];
const three = ['a1', 'a2', 'a3'];
const crashing = { snapshotOnStop: false };

async function filled(ids: string[], code = correct) {
  const cluster = await deployedCluster(code, { check: false, tick: ids === one ? 3 : 20 }, ids);
  const { member, stop, deploy, dir } = cluster;
  for (const price of exact) await member('a1').execute(price);
  await cluster.expectServing(exact);
  const status = (id = 'a1') => member(id).status();
  const compact = async (id = 'a1'): Promise<void> => {
    await member(id).execute(0);
    const { slot } = status(id);
    member(id).takeSnapshot();
    await until(() => status(id).snapshot >= slot);
  };
  const confirm = async (id: string): Promise<void> => {
    const { snapshot } = status(id);
    await member(id).confirmState();
    await until(() => status(id).snapshot > snapshot);
  };
  const replaceThird = async (options: Partial<ReplicateOptions> = {}): Promise<void> => {
    await stop('a3');
    rmSync(join(dir, 'a3'), { recursive: true });
    const joined = deploy(correct, ['a3'], options);
    await eventually(() => member(status().leader ?? '').changeMembers({ type: 'replace', id: 'a3' }));
    await joined;
  };
  const doubting = () => ids.filter((id) => status(id).unconfirmed !== undefined);
  return { ...cluster, status, compact, confirm, replaceThird, doubting };
}

async function restored(code: Code, file: string) {
  const [id, data, address] = ['b1', temporaryDir(), await freeAddress()];
  const { isUnconfirmed } = await restoreBackup(code, file, { id, data, address });
  let stop = async (): Promise<void> => {};
  onTestFinished(() => stop());
  const options = { id, data, members: { b1: address }, tick: 3, check: false };
  const member = await watchMembers().start(id, (log) => replicate(code, { ...options, log }));
  stop = () => member.stop();
  const served = await eventually(() => member.read());
  expect(member.status().unconfirmed !== undefined).toBe(isUnconfirmed === true);
  return { served, isUnconfirmed };
}

describe('restoreBackup', () => {
  const renumbering: Code = () => {
    const machine = correct();
    const change = () => void machine.apply(9, undefined as never);
    return { ...machine, renumber: change, ended: change };
  };

  test.each<[string, Code, number[], true?]>([
    ['is correct', prices((all) => all, 2), exact],
    ['sorts', prices((all) => all.toSorted((a, b) => a - b)), [1.5, 2.25], true],
    ['reacts to new numbers and ended sessions', renumbering, [...exact, 9, 9]],
    ['truncates', prices(truncate, 2), truncated, true],
    ['reverses', prices((all) => all.toReversed()), exact, true],
  ])('judges code that %s', async (_, code, served, isUnconfirmed) => {
    const { file } = await (await filled(one)).backUp();
    expect(await restored(code, file)).toEqual({ served, isUnconfirmed });
  });

  test('refuses code that forgets everything, and leaves no directory', async () => {
    const { file } = await (await filled(one)).backUp();
    const target = { id: 'b1', data: join(temporaryDir(), 'b1'), address: '' };
    const forgetting = prices(() => []);
    await expect(restoreBackup(forgetting, file, target)).rejects.toMatchObject({ code: 'snapshot-misread' });
    expect(existsSync(target.data)).toBe(false);
  });
});

describe('a member that missed a deployment', () => {
  async function missed(code: Code) {
    const cluster = await filled(three);
    await cluster.stop(...three);
    await cluster.deploy(code, two);
    for (const id of two) await cluster.compact(id);
    // A restart discards the entries that a peer could get instead of the snapshot.
    await cluster.deploy(code, two, crashing);
    await cluster.expectServing(code === correct ? exact : truncated, two);
    return cluster;
  }

  test('has no doubt after correct code', async () => {
    const { deploy, expectServing, doubting } = await missed(correct);
    await deploy(correct, ['a3']);
    await expectServing(exact);
    expect(doubting()).toEqual([]);
  });

  test('inherits the doubt, which neither a crash nor a recovery ends', async () => {
    const { deploy, expectServing, doubting } = await missed(truncating);
    for (const options of [crashing, {}, { startFrom: 'log' } as const]) {
      await deploy(correct, ['a3'], options);
      await expectServing(truncated);
      expect(doubting()).toEqual(three);
    }
  });

  test('inherits it without a data directory too', async () => {
    const { replaceThird, expectServing, doubting, member } = await missed(truncating);
    await replaceThird({ data: memoryLogDisk() });
    await expectServing(truncated);
    expect(doubting()).toEqual(three);
    await member('a3').confirmState();
    expect(doubting()).toEqual(two);
  });

  test('inherits none after a confirmation, and nor does its replacement', async () => {
    const { deploy, confirm, replaceThird, expectServing, doubting } = await missed(truncating);
    for (const id of two) await confirm(id);
    for (const step of [() => deploy(correct, ['a3']), replaceThird, () => deploy(correct)]) {
      await step();
      await expectServing(truncated);
      expect(doubting()).toEqual([]);
    }
  });

  test('inherits none after a confirmation without a quorum, and a crash', async () => {
    const { deploy, confirm, member, stopAtOnce, status, expectServing, doubting } = await missed(truncating);
    await confirm('a2');
    await stopAtOnce('a2');
    const { snapshot } = status();
    await member('a1').confirmState();
    await deploy(truncating, two);
    await until(() => status().snapshot > snapshot);
    await deploy(correct, ['a3']);
    await expectServing(truncated);
    expect(doubting()).toEqual([]);
  });
});

test('unconfirmed backups warn, pass on the doubt, and keep the confirmed one', async () => {
  const { deploy, backUp, dir, member, expectServing } = await filled(one);
  const { file, warning } = await backUp();
  expect(warning).toBeUndefined();
  const good = readFileSync(file);
  await deploy(truncating);
  await expectServing(truncated);
  const rename = nodeDisk.rename.bind(nodeDisk);
  for (const fails of [(to: string) => to.includes('.confirmed-'), (to: string) => to === file]) {
    const spy = vi.spyOn(nodeDisk, 'rename');
    spy.mockImplementation((from, to) => (fails(to) ? Promise.reject(new Error('EIO')) : rename(from, to)));
    await expect(backUp()).rejects.toMatchObject({ code: 'disk-failed' });
    spy.mockRestore();
    expect(readFileSync(file)).toEqual(good);
  }
  for (let night = 0; night < 3; night += 1) {
    const backup = await backUp();
    expect(backup).toMatchObject({ isUnconfirmed: true, warning: expect.stringContaining('.confirmed-') });
    const kept = readdirSync(dir).filter((name) => name.startsWith('backup.'));
    expect(kept.map((name) => readFileSync(join(dir, name)))).toEqual([good]);
  }
  expect(await restored(correct, file)).toEqual({ served: truncated, isUnconfirmed: true });
  await member('a1').confirmState();
  expect(await backUp()).not.toHaveProperty('warning');
  expect(await restored(correct, file)).toEqual({ served: truncated });
});

test('the first advice after the recovery point is to replace the member, which works', async () => {
  const { deploy, member, status, replaceThird, expectServing, doubting } = await filled(three);
  await deploy(truncating, ['a3'], { snapshotEvery: 10_000 });
  while (status('a3').unconfirmed?.includes('no longer') === false)
    await member('a1').execute('x'.repeat(5000) as never);
  expect(status('a3').unconfirmed).toMatch(/member replace.*force a new cluster.*restore a backup/);
  await replaceThird();
  await expectServing(exact);
  expect(doubting()).toEqual([]);
});

test.each(['a stop', 'a compaction'])('the size of the snapshot of %s outlasts a restart', async (cause) => {
  const { deploy, compact, metrics } = await filled(one);
  const size = async () => Number(/^synod_snapshot_bytes\S* (\d+)/m.exec(await metrics('a1'))?.[1]);
  expect(await size()).toBe(0);
  await deploy(correct, one, crashing);
  if (cause === 'a compaction') await compact();
  const before = await size();
  expect(before).toBeGreaterThan(0);
  await deploy(correct);
  expect(await size()).toBe(before);
});

test('a confirmation keeps the commands after the marked snapshot', async () => {
  const { deploy, compact, confirm, member, expectServing } = await filled(one);
  const lossy: Code = () => {
    const machine = correct();
    return { ...machine, snapshot: () => [JSON.stringify(truncated)] };
  };
  await deploy(lossy);
  await compact();
  await member('a1').execute(3);
  await confirm('a1');
  await deploy(correct, one, { startFrom: 'log' });
  await expectServing([...truncated, 3]);
});

test('a new rule that only moves keys leaves acknowledged commands alone', async () => {
  const queue =
    (rule: 'stay' | 'requeue'): Code =>
    () => {
      let waiting: Record<string, number> = {};
      return {
        apply(id) {
          if (rule === 'requeue') delete waiting[`job${id}`];
          waiting[`job${id}`] = id;
        },
        query: () => Object.values(waiting),
        snapshot: () => [JSON.stringify(waiting)],
        async restore(chunks) {
          waiting = JSON.parse(await text(chunks));
        },
      };
    };
  const { deploy, member, expectServing, doubting } = await filled(one, queue('stay'));
  await member('a1').execute(2.25);
  await deploy(queue('requeue'));
  await expectServing(exact);
  expect(doubting()).toEqual([]);
});
