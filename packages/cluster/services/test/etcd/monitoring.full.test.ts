import { freeAddress } from '@synod/testing';
import { expect, it } from 'vitest';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

const key = Buffer.from('key');

async function get(url: string | undefined, path: string): Promise<string> {
  const response = await fetch(`${url}${path}`);
  return `${response.status} ${await response.text()}`;
}

/** The value of each series, by its name and labels. */
async function scrape(url: string | undefined): Promise<Record<string, number>> {
  const samples = (await get(url, '/metrics')).matchAll(/^([a-z]\S+) (\S+)$/gm);
  return Object.fromEntries([...samples].map(([, series, value]) => [series, Number(value)]));
}

const unary = (method: string): string =>
  `grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="${method}"`;
const handled = (method: string, code: string): string =>
  `grpc_server_handled_total{${unary(method)},grpc_code="${code}"}`;

it('each named health check has its own path, and a CORRUPT alarm fails only data_corruption', async () => {
  const [{ etcd, call }] = (await servedMembers('a1')).initialMembers;
  const otherChecks = '[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\n';
  await eventually(async () => expect(await get(etcd, '/readyz')).toBe('200 ok\n'));
  expect(await get(etcd, '/readyz?verbose')).toContain('[+]data_corruption ok\n');
  expect(await get(etcd, '/livez?verbose')).toBe('200 [+]serializable_read ok\nok\n');
  for (const path of ['/readyz/absent', '/readyz/constructor', '/livez/linearizable_read', '/readyz/'])
    expect(await get(etcd, path), path).toMatch(/^404/);

  await call('Alarm', { action: 'ACTIVATE', alarm: 'NOSPACE', memberID: '1' });
  expect(await get(etcd, '/health')).toBe('503 {"health":"false","reason":"ALARM NOSPACE"}');
  expect(await get(etcd, '/readyz/data_corruption')).toBe('200 ok\n');

  await call('Alarm', { action: 'ACTIVATE', alarm: 'CORRUPT', memberID: '1' });
  const failure = '503 [-]data_corruption failed: alarm activated: CORRUPT\n';
  expect(await get(etcd, '/readyz/data_corruption?exclude=data_corruption')).toBe(failure);
  await eventually(async () => expect(await get(etcd, '/readyz')).toBe(`${failure}${otherChecks}`));
  for (const path of [
    '/livez/serializable_read',
    '/readyz?exclude=data_corruption',
    '/readyz?exclude=CORRUPT',
  ])
    await eventually(async () => expect(await get(etcd, path), path).toBe('200 ok\n'));
});

it('a node that is waiting to join is live but not ready, and reports no database size', async () => {
  const { members, start, initialMembers } = await servedMembers('a1');
  const [address, etcd] = [await freeAddress(), await freeAddress()];
  const url = `http://${etcd}`;
  const joining = start('a2', { members: { ...members, a2: address }, etcd });
  await eventually(async () => expect(await get(url, '/readyz/non_learner')).toMatch(/^503/));
  expect(await get(url, '/readyz/serializable_read')).toMatch(/^503/);
  expect(await get(url, '/livez')).toBe('200 ok\n');
  const metrics = await scrape(url);
  expect(metrics['etcd_server_has_leader']).toBe(0);
  expect(metrics).not.toHaveProperty('etcd_mvcc_db_total_size_in_bytes');
  await eventually(() => initialMembers[0].changeMembers({ type: 'add', id: 'a2', address }));
  await joining;
  await eventually(async () => expect(await get(url, '/readyz')).toBe('200 ok\n'));
});

it('the metrics reflect gRPC calls, the size of the store, and the loss of the leader', async () => {
  const { initialMembers, start } = await servedMembers('a1', 'a2');
  const [a1, a2] = initialMembers as [ServedMember, ServedMember];
  for (const length of [5000, 1000]) await a1.call('Put', { key, value: Buffer.alloc(length) });
  await expect(a1.call('Put', {})).rejects.toThrow('key is not provided');
  const metrics = await scrape(a1.etcd);
  expect(metrics).toMatchObject({
    [handled('Put', 'OK')]: 2,
    [handled('Put', 'InvalidArgument')]: 1,
    [`grpc_server_handling_seconds_count{${unary('Put')}}`]: 3,
    etcd_server_proposals_failed_total: 0,
    etcd_server_quota_backend_bytes: 2 ** 30,
    // The history is compacted on demand, so the overwritten value does not count.
    etcd_mvcc_db_total_size_in_bytes: 1203,
    etcd_mvcc_db_total_size_in_use_in_bytes: 1203,
  });
  expect(metrics['etcd_disk_wal_fsync_duration_seconds_count']).toBeGreaterThan(0);
  await eventually(async () => {
    const both = await Promise.all([scrape(a1.etcd), scrape(a2.etcd)]);
    expect(both.map((metrics) => metrics['etcd_server_has_leader'])).toEqual([1, 1]);
    expect(new Set(both.map((metrics) => metrics['etcd_server_is_leader']))).toEqual(new Set([0, 1]));
  });

  await a2.stop();
  await eventually(async () => expect((await scrape(a1.etcd))['etcd_server_has_leader']).toBe(0));
  expect(await get(a1.etcd, '/readyz/linearizable_read')).toMatch(/^503 \[-\]linearizable_read failed/);
  for (const query of ['exclude=linearizable_read', 'serializable=true'])
    expect(await get(a1.etcd, `/readyz?${query}`)).toBe('200 ok\n');
  await expect(a1.call('Put', { key }, { headers: { hasleader: 'true' } })).rejects.toThrow('no leader');
  await expect(a1.call('Put', { key }, { headers: { 'grpc-timeout': '1m' } })).rejects.toThrow('deadline');
  const leaderless = await scrape(a1.etcd);
  expect(leaderless).toMatchObject({
    [handled('Put', 'Unavailable')]: 1,
    [handled('Put', 'DeadlineExceeded')]: 1,
    etcd_server_proposals_failed_total: 2,
  });

  const http = await freeAddress();
  await start('a2', { http });
  await eventually(async () => {
    const changes = 'etcd_server_leader_changes_seen_total';
    expect((await scrape(a1.etcd))[changes]).toBeGreaterThan(leaderless[changes] ?? Number.NaN);
    expect(await scrape(`http://${http}`)).toMatchObject({
      etcd_server_has_leader: 1,
      'synod_state_keys{node="a2"}': 1,
    });
  });
});
