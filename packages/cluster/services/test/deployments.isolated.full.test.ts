import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { restoreBackup } from '@synod/services';
import { expect, test } from 'vitest';
import { account, type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

const reworded = account({ wording: 'above the limit' });
const stricter = account({ limit: 100 });
const reformatted = account({ padding: '.0' });

/** A stop then leaves the log to be replayed, as a crash does. */
const crashing = { snapshotOnStop: false };

test('a rolling deployment that rewords a rejection raises no alarm', async () => {
  const { ids, member, deploy, backUp, expectServing, errors } = await deployedCluster(account());
  for (const [i, id] of ids.entries()) {
    await deploy(reworded, [id]);
    await member(id).execute(1);
    await expect(member(id).execute(5000)).rejects.toThrow('above the limit');
    await eventually(backUp);
    await expectServing(i + 1);
  }
  expect(errors).toEqual([]);
});

test('members that replay different parts of the log with a new wording and snapshot format raise no alarm', async () => {
  const { ids, member, deploy, backUp, expectServing, errors } = await deployedCluster(account(), crashing);
  for (const id of ids) {
    await member(id).execute(1);
    member(id).takeSnapshot();
    await until(() => member(id).status().snapshot > 0);
    await expect(member(id).execute(5000)).rejects.toThrow('over the limit');
  }
  await eventually(backUp);
  await deploy(account({ wording: 'above the limit', padding: '.0' }));
  await member('a1').execute(1);
  await eventually(backUp);
  await expectServing(4);
  expect(errors).toEqual([]);
});

test('an acknowledged command survives a graceful stop and a stricter rule', async () => {
  const { member, deploy, expectServing, errors } = await deployedCluster(account());
  await member('a1').execute(500);
  await expectServing(500);
  await deploy(stricter);
  await expectServing(500);
  expect(errors).toEqual([]);
});

test('a replay with a stricter rule stops the member, and the old code brings everything back', async () => {
  const { member, deploy, expectServing } = await deployedCluster(account(), crashing, ['a1']);
  await member('a1').execute(500);
  // Continue until the log has the entries of several checks besides the commands.
  for (let commands = 1; member('a1').status().applied < commands + 12; commands += 1)
    await member('a1').execute(0);
  // Not even a snapshot that is due during the replay may replace the log.
  await deploy(stricter, ['a1'], { snapshotOnStop: true, snapshotEvery: 1 });
  await expect(member('a1').read()).rejects.toMatchObject({ code: 'not-executed' });
  await expect(member('a1').stopped).rejects.toMatchObject({ code: 'replay-mismatch' });
  expect(() => member('a1').readStale()).toThrow('start the previous code');
  await deploy(account());
  await expectServing(500);
  await deploy(stricter, ['a1'], { checkReplay: false });
  await expectServing(0);
});

test('a stop keeps the log if the snapshot fails, or is known to lose the state', async () => {
  const failing: Code = () => ({ ...account()(), snapshot: () => JSON.parse('') });
  const { member, deploy, expectServing, errors } = await deployedCluster(failing, { check: false }, ['a1']);
  await member('a1').execute(5);
  await deploy(() => ({ ...account()(), snapshot: () => ['0'] }), ['a1'], { check: true });
  expect(errors).toContain('no-snapshot');
  await until(async () => (await member('a1').execute(0)) && member('a1').status().different);
  await deploy(account());
  await expectServing(5);
});

test('different results with equal states are reported, and all members keep serving', async () => {
  const { member, deploy, backUp, expectServing, errors, metrics } = await deployedCluster(account());
  await deploy(account({ unit: ' EUR' }), ['a3']);
  await expectServing(0);
  await member('a1').execute(5);
  await until(
    async () =>
      (await member('a1').execute(0)) && member('a1').status().differentResults?.members.join() === 'a3',
  );
  await eventually(backUp);
  await expectServing(5);
  expect(new Set(errors)).toEqual(new Set(['different-results']));
  expect(await metrics('a1')).toContain('synod_results_different{node="a1"} 1');
});

test('a member that catches up under a stricter rule is quarantined, until it is rolled back', async () => {
  const { ids, member, stop, deploy, expectServing } = await deployedCluster(account());
  await stop('a3');
  await member('a1').execute(500);
  await deploy(stricter, ['a3']);
  for (const id of ids) await until(() => member(id).status().quarantined?.join() === 'a3');
  await expect(member('a3').read()).rejects.toThrow('quarantined');
  await deploy(account(), ['a3']);
  await expectServing(500);
  for (const id of ids) await until(() => member(id).status().quarantined === undefined);
});

test('an undeclared snapshot format costs one member during the deployment, and none afterwards', async () => {
  const { ids, member, deploy, backUp, expectServing } = await deployedCluster(account());
  await member('a1').execute(7);
  for (const [id, outvoted] of [
    ['a1', 'a1'],
    ['a2', 'a3'],
    ['a3', undefined],
  ] as const) {
    await deploy(reformatted, [id]);
    await until(async () => (await backUp()) && member('a2').status().quarantined?.join() === outvoted);
    await expectServing(
      7,
      ids.filter((other) => other !== outvoted),
    );
  }
});

test('snapshots from v8.serialize are compared by their values', async () => {
  const orders: Code = () => {
    let state = new Map<number, unknown>();
    return {
      apply: (id) =>
        state.set(id, { at: new Date(id), prices: ['pear'].map(({ length }) => length), events: ['new'] })
          .size,
      query: () => state.size,
      snapshot: () => [serialize(state)],
      async restore(chunks) {
        state = deserialize(await buffer(chunks));
      },
    };
  };
  const { member, deploy, stop, backUp, expectServing, errors } = await deployedCluster(orders, {
    check: false,
  });
  await member('a2').execute(1);
  await deploy(orders, ['a2']);
  // The backup now depends on the agreement of the restored member with one that was never restored.
  await stop('a3');
  await eventually(backUp);
  await expectServing(1, ['a1', 'a2']);
  expect(errors).toEqual([]);
});

test('during a dispute, a named member gives an unverified backup that replaces no file', async () => {
  const { dir, member, deploy, stop, backUp } = await deployedCluster(account(), {}, ['a1', 'a2']);
  await eventually(backUp);
  const good = readFileSync(join(dir, 'backup'));
  await deploy(stricter, ['a1']);
  await member('a2').execute(500);
  await expect(backUp()).rejects.toMatchObject({ code: 'no-backup' });
  await expect(backUp('backup', { unverifiedFrom: 'a2' })).rejects.toThrow('replaces no file');
  await expect(backUp('other', { unverifiedFrom: 'a9' })).rejects.toThrow('not a member');
  expect(readFileSync(join(dir, 'backup'))).toEqual(good);
  await stop('a1');
  expect(await backUp('other', { unverifiedFrom: 'a2' })).toMatchObject({ member: 'a2', isUnverified: true });
  const restored = account()();
  const target = { id: 'b1', data: join(dir, 'b1'), address: '127.0.0.1:1' };
  const { from } = await restoreBackup(() => restored, join(dir, 'other'), target);
  expect([from.isUnverified, restored.query()]).toEqual([true, 500]);
});
