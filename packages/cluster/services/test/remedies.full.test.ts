import { json } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { account, type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

type Cluster = Awaited<ReturnType<typeof deployedCluster>>;

/** A stop then leaves the log to be replayed, as a crash does. */
const crashing = { snapshotOnStop: false, check: false };

/** Counts votes. A restore sorts the keys, and ignores those that are not `known`. */
function poll(present: (votes: Record<string, number>) => unknown = (votes) => votes, known = /^for /): Code {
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
        const stored = Object.entries((await json(chunks)) as typeof votes);
        votes = Object.fromEntries(stored.filter(([key]) => known.test(key)));
      },
    };
  };
}

/** Leaves a snapshot, and after it commands with recorded results. @returns the votes */
async function vote(cluster: Cluster): Promise<unknown> {
  const { ids, member, expectServing } = cluster;
  for (const choice of [2, 1]) await member('a1').execute(choice);
  await expectServing({ 'for 1': 1, 'for 2': 1 });
  for (const id of ids) member(id).takeSnapshot();
  for (const id of ids) await until(() => member(id).status().snapshot > 0);
  await voteUntilRecorded(cluster, 2);
  return member('a1').read();
}

/** Votes until the log has the entries of several checks besides the commands. @returns the number of votes */
async function voteUntilRecorded({ ids, member }: Cluster, choice: number): Promise<number> {
  await member('a1').execute(choice);
  const end = member('a1').status().applied + 12 * ids.length;
  let commands = 0;
  for (; member('a1').status().applied < end + commands; commands += 1) await member('a1').execute(choice);
  return commands + 1;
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

/** Carries out the remedy, and then starts without the option. */
async function expectRecoveryFromLog(cluster: Cluster, code: string, votes: unknown): Promise<void> {
  await expectStop(cluster, code, 'once with the option startFrom: "log"');
  await cluster.stopAtOnce(...cluster.ids);
  for (const options of [{ startFrom: 'log', snapshotOnStop: true } as const, {}]) {
    await cluster.deploy(poll(), cluster.ids, options);
    await cluster.expectServing(votes);
  }
}

test.each([
  ['not-restored', 'no JSON'],
  ['snapshot-misread', JSON.stringify({ renamed: { 'for 1': 1, 'for 2': 5 } })],
])('%s of the previous code: start once from the log', async (code, written) => {
  const cluster = await deployedCluster(poll(), crashing, ['a1']);
  await cluster.member('a1').execute(1);
  await cluster.deploy(() => ({ ...poll()(), snapshot: () => [written] }), ['a1'], { snapshotOnStop: true });
  const votes = await cluster.member('a1').execute(3);
  await cluster.deploy(poll());
  await expectRecoveryFromLog(cluster, code, votes);
});

test.each([[['a1']], [['a1', 'a2', 'a3']]])(
  'replay-mismatch on %j after code that has lost data: start once from the log',
  async (ids) => {
    const cluster = await deployedCluster(poll(), crashing, ids);
    await vote(cluster);
    await cluster.deploy(poll(), ids, { snapshotOnStop: true });
    const votes = (await cluster.member('a1').execute(3)) as object;
    await cluster.expectServing(votes);
    await cluster.deploy(poll(undefined, /^for [^1]/));
    // A member records results only once it has caught up.
    await cluster.expectServing({ ...votes, 'for 1': undefined });
    const count = await voteUntilRecorded(cluster, 4);
    await cluster.deploy(poll());
    await expectRecoveryFromLog(cluster, 'replay-mismatch', { ...votes, 'for 4': count });
  },
);

test('replay-mismatch of new rules: declare a version', async () => {
  const cluster = await deployedCluster(poll(), crashing, ['a1']);
  const votes = await vote(cluster);
  await cluster.deploy(poll(() => 'counted'));
  await expectStop(cluster, 'replay-mismatch', 'declare a "machineVersion"');
  await cluster.deploy(() => {
    let isSwitched = false;
    const machine = poll((current) => (isSwitched ? 'counted' : current))();
    return { ...machine, machineVersion: 2, migrate: () => void (isSwitched = true) };
  });
  await cluster.expectServing(votes);
  await until(() => cluster.member('a1').status().machineVersion === 2);
  expect(await cluster.member('a1').execute(1)).toBe('counted');
});

test('not-restored after a rehearsal on shared state: create the state inside the factory', async () => {
  const cluster = await deployedCluster(account(), crashing, ['a1']);
  const shared = { isMigrated: false };
  await cluster.deploy(() => ({
    ...account()(),
    machineVersion: 2,
    migrate: () => void (shared.isMigrated = true),
    snapshot: () => [JSON.stringify(shared)],
    restore: () => (shared.isMigrated ? JSON.parse('') : undefined),
  }));
  await expectStop(cluster, 'not-restored', 'Create all state inside the factory');
  await cluster.deploy(() => ({ ...account()(), machineVersion: 2 }));
  await cluster.expectServing(0);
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
