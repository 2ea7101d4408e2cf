import { join } from 'node:path';
import { replicate } from '@synod/services';
import { freeAddress } from '@synod/testing';
import { expect, onTestFinished, test } from 'vitest';
import { account, type Code, deployedCluster, oldNode, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

/** Version 2 of `account`. Its migration passes the balance to `inspect`, which may throw. */
function second(inspect: (balance: number) => void = () => {}): Code {
  return () => {
    const base = account()();
    return { ...base, machineVersion: 2, migrate: () => inspect(base.query() as number) };
  };
}

const faulty = second((balance) => {
  if (balance < 0) throw new Error('overdrawn');
});

test.each([[['a1']], [['a1', 'a2', 'a3']]])(
  'a failing migration leaves %j serving, until it is corrected',
  async (ids) => {
    const { member, deploy, expectServing, errors } = await deployedCluster(account(), {}, ids);
    await member('a1').execute(-5);
    for (const id of ids) await deploy(faulty, [id]);
    for (const id of ids) await until(() => member(id).status().migrationFailure?.includes('overdrawn'));
    await member('a1').execute(-1);
    await expectServing(-6);
    await deploy(account());
    await expectServing(-6);
    await deploy(second());
    await until(() => member('a1').status().machineVersion === 2);
    await expectServing(-6);
    expect(errors).toEqual(ids.map(() => 'migration-failed'));
  },
);

test('a migration that fails on data written after its first rehearsal waits until the data is corrected', async () => {
  const { member, deploy, backUp, expectServing } = await deployedCluster(account());
  await deploy(faulty, ['a1', 'a2']);
  await expectServing(0);
  await eventually(backUp);
  await member('a1').execute(-5);
  // This member does not object, so only a second rehearsal of the others can.
  await deploy(second(), ['a3']);
  await until(() => member('a1').status().migrationFailure);
  await member('a1').execute(6);
  await until(() => member('a1').status().machineVersion === 2);
  expect(member('a1').status().migrationFailure).toBeUndefined();
  await expectServing(1);
});

test('under load, every member has rehearsed on the very state that it migrates', async () => {
  const { ids, member, deploy } = await deployedCluster(account(), { check: false });
  const balances = new Map(ids.map((id) => [id, [] as number[]]));
  const upgrade = (id: string) =>
    deploy(
      second((balance) => balances.get(id)?.push(balance)),
      [id],
    );
  const load = async (id: string) => {
    while (member(id).status().machineVersion !== 2) await member(id).execute(1);
  };
  await upgrade('a1');
  await upgrade('a2');
  await Promise.all([load('a1'), load('a2'), upgrade('a3').then(() => load('a3'))]);
  for (const seen of balances.values()) expect(seen.at(-2)).toBe(seen.at(-1));
});

test('old code is not added, and the new code is', async () => {
  const { dir, member, expectServing } = await deployedCluster(second(), {}, ['a1']);
  await member('a1').execute(7);
  await until(() => member('a1').status().machineVersion === 2);
  const { addresses } = member('a1').status();
  const add = (address: string) => member('a1').changeMembers({ type: 'add', id: 'a2', address });
  const old = await oldNode('a2', addresses);
  await eventually(() => expect(add(old)).rejects.toThrow('a2 supports only version 1'));
  await expectServing(7);
  const members = { ...addresses, a2: await freeAddress() };
  const joined = replicate(second(), { id: 'a2', members, data: join(dir, 'a2'), log() {} });
  await eventually(() => add(members.a2));
  const added = await joined;
  onTestFinished(() => added.stop());
  expect(await eventually(() => added.read())).toBe(7);
});
