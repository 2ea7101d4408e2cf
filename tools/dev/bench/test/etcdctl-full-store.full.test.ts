// @module-tag go
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { synod } from '../../../trace/test/synod.js';
import { buildGoProgram } from '../src/cluster/go-program.js';
import { goSuffix, hasGo, startEtcdCluster, waitOptions } from './cluster.js';
import { etcdctlAt } from './etcdctl.js';

const guide = readFileSync(new URL('../../../../docs/store/operations.md', import.meta.url), 'utf8');
const [, remedy = ''] = /### A full store\n.*?```shell\n(.*?)```/s.exec(guide) ?? [];
const commands = Array.from(remedy.matchAll(/^etcdctl (.*?) *(?:#.*)?$/gm), ([, line = '']) => line);

/** Calls Defragment as etcdctl 3.4 does, which sends the endpoint unchanged as `:authority`. @returns the gRPC status, or the error */
function defragmentLikeEtcd34(endpoint: string): Promise<unknown> {
  const session = connect(`http://${endpoint.replace('http://', '')}`);
  onTestFinished(() => session.destroy());
  const stream = session.request({
    ':method': 'POST',
    ':path': '/etcdserverpb.Maintenance/Defragment',
    ':authority': endpoint,
    'content-type': 'application/grpc',
    te: 'trailers',
  });
  return new Promise((resolve) => {
    stream.on('trailers', (trailers) => resolve(trailers['grpc-status']));
    stream.on('error', ({ message }) => resolve(message)).on('close', resolve);
    stream.resume().end(Buffer.alloc(5));
  });
}

it('the remedy for a full store avoids the endpoints that fail with etcdctl 3.4', async () => {
  expect(remedy).toMatch(/^export ETCDCTL_ENDPOINTS=[\d.]+:2379,/);
  expect(remedy).not.toMatch(/--cluster|http:/);
  const members = await startEtcdCluster(1);
  onTestFinished(() => members.stop());
  const endpoint = members.initial[0]?.etcd ?? '';
  expect(await defragmentLikeEtcd34(endpoint)).toBe('0');
  // If Node ever accepts this, remove "Clients of etcd 3.4" from docs/reference/etcd-api.md.
  expect(await defragmentLikeEtcd34(`http://${endpoint}`)).toContain('PROTOCOL_ERROR');
});

describe.skipIf(!hasGo)(`etcdctl${goSuffix}`, () => {
  beforeAll(() => void buildGoProgram('etcdctl'), 900_000);

  it('empties a full store with the commands of the manual', async () => {
    const members = await startEtcdCluster(3);
    onTestFinished(() => members.stop());
    const ctl = etcdctlAt(members.initial);
    const put = (key: string): Promise<string> => ctl(`put ${key}`, 'x'.repeat(100_000));
    await vi.waitFor(async () => expect(await ctl('lease grant 600')).toContain('granted'), waitOptions);
    const endpoints = members.initial.map(({ address }) => address).join(',');
    expect(await synod(['kv', 'quota', '500000', '--endpoints', endpoints])).toMatchObject({ status: 0 });
    for (let count = 0; (await put(`event/${count}`)) === 'OK';) count += 1;
    expect(await ctl('alarm list')).toContain('NOSPACE');

    let [revision, printed] = ['', ''];
    for (const command of commands) {
      const output = await ctl(command.replace('REVISION', revision));
      expect(output, command).not.toMatch(/\[\d+\]$/);
      revision = /"Revision" : (\d+)/.exec(output)?.[1] ?? revision;
      printed += output;
    }
    expect(printed.match(/Finished defragmenting/g)).toHaveLength(3);
    expect([await put('next'), await ctl('alarm list')]).toEqual(['OK', '']);
  });
});
