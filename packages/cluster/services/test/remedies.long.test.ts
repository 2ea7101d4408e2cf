import { json } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { account, type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

type Cluster = Awaited<ReturnType<typeof deployedCluster>>;

/** A stop then leaves the log to be replayed, as a crash does. */
const crashing = { snapshotOnStop: false, check: false };

/** Counts votes. A restore sorts the keys. */
function poll(present: (votes: Record<string, number>) => unknown = (votes) => votes): Code {
  return () => {
    let votes: Record<string, number> = {};
    return {
      apply(choice) {
        votes[`for ${choice}`] = (votes[`for ${choice}`] ?? 0) + 1;
        return present(votes);
      },
      query: () => votes,
      snapshot: () => [JSON.stringify(votes, Object.keys(votes).toSorted())],
      async restore(chunks) {
        votes = (await json(chunks)) as typeof votes;
      },
    };
  };
}

/** Leaves a snapshot, and after it commands with recorded results. @returns the votes */
async function vote({ ids, member, expectServing }: Cluster): Promise<unknown> {
  for (const choice of [2, 1]) await member('a1').execute(choice);
  await expectServing({ 'for 1': 1, 'for 2': 1 });
  for (const id of ids) member(id).takeSnapshot();
  for (const id of ids) await until(() => member(id).status().snapshot > 0);
  // Continue until the log has the entries of several checks besides the commands.
  const end = member('a1').status().applied + 12 * ids.length;
  for (let commands = 0; member('a1').status().applied < end + commands; commands += 1)
    await member('a1').execute(2);
  return member('a1').read();
}

async function expectStop({ member }: Cluster, code: string, remedy: string): Promise<void> {
  await expect(member('a1').stopped).rejects.toMatchObject({
    code,
    message: expect.stringContaining(remedy),
  });
}

test.each([false, true])("the order of a result's keys raises no alarm, with check: %s", async (check) => {
  const cluster = await deployedCluster(poll(), { ...crashing, check });
  const { member, deploy, backUp, expectServing, errors } = cluster;
  const votes = await vote(cluster);
  await deploy(poll(), ['a3']);
  await expectServing(votes);
  const later = await member('a1').execute(1);
  await eventually(backUp);
  await deploy(poll());
  await expectServing(later);
  expect(errors).toEqual([]);
});

test('replay-mismatch of unchanged code: start once without the check', async () => {
  const listing = poll(Object.keys);
  const cluster = await deployedCluster(listing, crashing, ['a1']);
  const votes = await vote(cluster);
  await cluster.deploy(listing);
  await expectStop(cluster, 'replay-mismatch', '"checkReplay: false"');
  await cluster.deploy(listing, ['a1'], { checkReplay: false, snapshotOnStop: true });
  await cluster.expectServing(votes);
  await cluster.deploy(listing);
  await cluster.expectServing(votes);
});

test('replay-mismatch of new code: stop the previous code gracefully, and deploy again', async () => {
  const changed = poll((votes) => ({ ...votes, isOpen: true }));
  const cluster = await deployedCluster(poll(), crashing, ['a1']);
  const votes = await vote(cluster);
  await cluster.deploy(changed);
  await expectStop(cluster, 'replay-mismatch', 'start the previous code');
  await cluster.deploy(poll(), ['a1'], { snapshotOnStop: true });
  await cluster.expectServing(votes);
  await cluster.deploy(changed);
  await cluster.expectServing(votes);
});

test('not-restored: start the code that wrote the snapshot', async () => {
  const cluster = await deployedCluster(poll(), crashing, ['a1']);
  const votes = await vote(cluster);
  await cluster.deploy(() => ({ ...poll()(), restore: () => JSON.parse('') }));
  await expectStop(cluster, 'not-restored', 'the code that wrote');
  await cluster.deploy(poll());
  await cluster.expectServing(votes);
});

test('no-snapshot: correct the method', async () => {
  const cluster = await deployedCluster(
    () => ({ ...account()(), snapshot: () => JSON.parse('') }),
    crashing,
    ['a1'],
  );
  await cluster.member('a1').execute(5);
  cluster.member('a1').takeSnapshot();
  await expectStop(cluster, 'no-snapshot', 'corrected "snapshot"');
  await cluster.deploy(account());
  await cluster.expectServing(5);
});

test('apply-failed in a migration that could not be rehearsed: correct the method', async () => {
  const cluster = await deployedCluster(account(), crashing, ['a1']);
  await cluster.member('a1').execute(5);
  const only = { ...account()(), machineVersion: 2, migrate: () => JSON.parse('') };
  await cluster.deploy(() => only);
  await expectStop(cluster, 'apply-failed', 'corrected "migrate"');
  expect(cluster.errors).toContain('migration-not-rehearsed');
  await cluster.deploy(() => ({ ...account()(), machineVersion: 2 }));
  await cluster.expectServing(5);
});
