import type { NodeLogLine } from '@synod/runtime';
import { freeAddress, settled } from '@synod/testing';
import { expect, it } from 'vitest';
import { eventually, servedMembers } from './served-members.js';

it('reports alarms in the status, log and metrics of every member, even after a restart', async () => {
  const { initialMembers, start } = await servedMembers('a1', 'a2');
  const [a1, a2] = initialMembers;
  await a1.execute({ type: 'quota', bytes: 10_000 });
  const put = a1.call('Put', { key: Buffer.from('k'), value: Buffer.alloc(20_000) });
  await expect(put).rejects.toThrow('database space exceeded');
  await settled(initialMembers);
  expect(initialMembers.map((member) => member.status().alarms)).toEqual([['NOSPACE'], ['NOSPACE']]);

  await a2?.stop();
  const http = await freeAddress();
  const logged: string[] = [];
  await start('a2', { http, etcd: undefined }, ({ event, fields }: NodeLogLine) => {
    if (event.startsWith('alarm')) logged.push(`${event} ${fields['alarm']}`);
  });
  const active = async (): Promise<readonly (string | undefined)[]> => {
    const metrics = await (await fetch(`http://${http}/metrics`)).text();
    return Array.from(metrics.matchAll(/^synod_alarm\{type="(\w+)".*\} 1$/gm), ([, type]) => type);
  };
  await eventually(async () => expect(logged).toEqual(['alarm-raised NOSPACE']));
  expect(await active()).toEqual(['NOSPACE']);

  const [{ alarms }] = await eventually(() => a1.call('Alarm'));
  await a1.call('Alarm', { ...alarms[0], action: 'DEACTIVATE' });
  await a1.call('Alarm', { action: 'ACTIVATE', alarm: 'CORRUPT', memberID: 1 });
  await eventually(async () => expect(await active()).toEqual(['CORRUPT']));
  expect(logged).toEqual(['alarm-raised NOSPACE', 'alarm-cleared NOSPACE', 'alarm-raised CORRUPT']);
});
