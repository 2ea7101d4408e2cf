import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { getMemberStatuses } from '@synod/services';
import { freePorts, settled, temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { memberAt, run, start } from './nodes.js';

it('keeps a paused leader if the election timeout is long', async () => {
  const dir = temporaryDir();
  const ids = ['a1', 'a2', 'a3'];
  const addresses = (await freePorts(9)).map((port) => `127.0.0.1:${port}`);
  const members = Object.fromEntries(ids.map((id, index) => [id, addresses[index]]));
  const servers = ids.map((id, index) => {
    const config = join(dir, `${id}.json`);
    const ports = { http: addresses[3 + index], etcd: addresses[6 + index] };
    const timing = { heartbeatIntervalMs: 100, electionTimeoutMs: 500 };
    writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data: id, ...ports, ...timing }));
    return start(['serve', '--config', config, '--id', id, '--election-timeout', '40000']);
  });
  await Promise.all(servers.map(({ firstLine }) => firstLine));
  const leader = async () => {
    const found = await settled(addresses.slice(0, 3).map((address) => memberAt(address)));
    const reports = await getMemberStatuses(addresses.slice(0, 3), { timeout: 100_000 });
    expect(reports.map(({ problem }) => problem)).toEqual([undefined, undefined, undefined]);
    return found.status();
  };

  const { member, ballot, ...status } = await leader();
  expect(status).toMatchObject({ heartbeatIntervalMs: 100, electionTimeoutMs: 40_000 });
  const paused = servers[ids.indexOf(member)]?.child;
  paused?.kill('SIGSTOP');
  await delay(1500);
  paused?.kill('SIGCONT');
  expect(await leader()).toMatchObject({ member, ballot });
  const lease = await fetch(`http://${addresses[6]}/v3/lease/grant`, { method: 'POST', body: '{"TTL":1}' });
  expect(await lease.json()).toMatchObject({ TTL: '60' });
});

it('exits if --dev is given an election timeout that is out of range', async () => {
  expect(await run('serve', '--dev', '--election-timeout', '5')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('electionTimeoutMs must be an integer from 250'),
  });
});
