import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { CommandRejectedError, restoreBackup } from '@synod/services';
import { expect, test } from 'vitest';
import { account, type Code, deployedCluster, oldNode, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

/** Version 2 of `account` has a lower limit, counts in cents, and writes JSON. */
const second: Code = () => {
  let balance = 0;
  return {
    machineVersion: 2,
    migrate() {
      balance *= 100;
    },
    apply(amount, { version }) {
      if (amount > (version === 1 ? 1000 : 100)) throw new CommandRejectedError('too-much', 'over the limit');
      balance += version === 1 ? amount : 100 * amount;
      return String(balance);
    },
    query: (_, context) => (context?.version === 2 ? balance / 100 : balance),
    snapshot: (version) => [JSON.stringify(version === 1 ? balance : { cents: balance })],
    async restore(chunks, version) {
      const stored = JSON.parse(await text(chunks));
      balance = version === 1 ? stored : stored.cents;
    },
  };
};

test('the cluster switches once all members support a version at the same time, and can roll back until then', async () => {
  const { ids, member, stop, deploy, backUp, expectServing, errors, metrics } = await deployedCluster(
    account(),
  );
  await deploy(second, ['a1', 'a2']);
  await member('a1').execute(500);
  await eventually(backUp);
  expect(member('a1').status()).toMatchObject({ machineVersion: 1, supportedMachineVersion: 2 });
  await deploy(account(), ['a1']);
  await expectServing(500);
  // Each member has now run version 2 at some time, and all running ones support it.
  await stop('a1');
  await deploy(second, ['a3']);
  await eventually(backUp);
  expect(await member('a3').execute(500)).toBe('1000');

  await deploy(second, ['a1']);
  for (const id of ids) await until(() => member(id).status().machineVersion === 2);
  await expect(member('a1').execute(500)).rejects.toMatchObject({ code: 'too-much' });
  expect(await member('a2').execute(1)).toBe('100100');
  expect(await metrics('a3')).toContain('synod_machine_version{node="a3"} 2');

  await deploy(account(), ['a2']);
  await expect(member('a2').stopped).rejects.toMatchObject({ code: 'unsupported-version' });
  await deploy(second, ['a2']);
  await eventually(backUp);
  await expectServing(1001);
  expect(errors).toEqual(['unsupported-version']);
});

test('a joining member and a restored backup need the version of the state', async () => {
  const { dir, member, stop, deploy, backUp, expectServing } = await deployedCluster(second);
  await member('a1').execute(3);
  await until(() => member('a1').status().machineVersion === 2);
  await stop('a3');
  rmSync(join(dir, 'a3'), { recursive: true });
  const replace = (address = '') =>
    member(member('a1').status().leader ?? '').changeMembers({ type: 'replace', id: 'a3', address });
  const old = await oldNode('a3', member('a1').status().addresses);
  await eventually(() => expect(replace(old)).rejects.toThrow('a3 supports only version 1'));
  const joined = deploy(second, ['a3']);
  await eventually(replace);
  await joined;
  await expectServing(3);

  const { file } = await eventually(backUp);
  const target = { id: 'b1', data: join(dir, 'b1'), address: '127.0.0.1:1' };
  await expect(restoreBackup(account(), file, target)).rejects.toMatchObject({ code: 'unsupported-version' });
  const restored = second();
  await restoreBackup(() => restored, file, target);
  expect(restored.snapshot(2)).toEqual(['{"cents":300}']);
});

test('a new cluster runs its first command under the declared version', async () => {
  const { member } = await deployedCluster(second, {}, ['a1']);
  expect(await member('a1').execute(1)).toBe('100');
});
