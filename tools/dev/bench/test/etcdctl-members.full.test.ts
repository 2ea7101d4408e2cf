// @module-tag go
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { synod } from '../../../trace/test/synod.js';
import { buildGoProgram } from '../src/cluster/go-program.js';
import {
  findLeader,
  goSuffix,
  hasGo,
  type MemberInfo,
  startEtcdCluster,
  type TestCluster,
  waitOptions,
} from './cluster.js';
import { type Etcdctl, etcdctlAt, expectPrinted } from './etcdctl.js';

async function startCluster(...args: Parameters<typeof startEtcdCluster>): Promise<TestCluster> {
  const members = await startEtcdCluster(...args);
  onTestFinished(() => members.stop());
  return members;
}

/** Runs a command and splits its output into rows of cells. */
const tableOf = async (ctl: Etcdctl, line: string): Promise<readonly string[][]> =>
  (await ctl(line)).split('\n').map((row) => row.split(', '));

const rowOf = ({ id, address, etcd }: MemberInfo): readonly unknown[] => [
  expect.stringMatching(/^[0-9a-f]+$/),
  'started',
  id,
  `http://${address}`,
  `http://${etcd}`,
  'false',
];

/**
 * Waits until exactly these members are listed with all their addresses.
 *
 * @returns a function that gives a member's etcd id
 */
async function awaitMemberList(
  ctl: Etcdctl,
  members: readonly MemberInfo[],
): Promise<(member: MemberInfo) => string> {
  return vi.waitFor(async () => {
    const rows = (await tableOf(ctl, 'member list')).toSorted((a, b) =>
      String(a[2]).localeCompare(String(b[2])),
    );
    expect(rows).toEqual(members.map(rowOf));
    return (member: MemberInfo) => rows[members.indexOf(member)]?.[0] ?? '';
  }, waitOptions);
}

describe.skipIf(!hasGo)(`etcdctl${goSuffix}`, () => {
  beforeAll(() => void buildGoProgram('etcdctl'), 900_000);

  it('supports the maintenance commands', async () => {
    const { initial } = await startCluster(3);
    const ctl = etcdctlAt(initial);
    const singleEndpoint = etcdctlAt(initial.slice(0, 1));
    const etcdId = await awaitMemberList(singleEndpoint, initial);
    await expectPrinted(
      ctl,
      ['put fig 1', 'OK'],
      ['endpoint health', /^(?:\S+ is healthy: successfully committed proposal: took = \S+\n?){3}$/],
      ['alarm list', ''],
      ['alarm disarm', ''],
      ['defrag', /^(?:Finished defragmenting etcd member\[\S+\]\. took \S+\n?){3}$/],
    );
    await expectPrinted(singleEndpoint, ['endpoint health --cluster', /^(?:http:\S+ is healthy: .*\n?){3}$/]);
    const hashes = async (): Promise<readonly unknown[]> =>
      (await tableOf(ctl, 'endpoint hashkv')).map(([, hash]) => hash);
    // A member may lag briefly.
    const awaitCommonHash = (): Promise<unknown> =>
      vi.waitFor(async () => {
        const all = await hashes();
        expect(all).toEqual(initial.map(() => all[0]));
        return all[0];
      }, waitOptions);
    const before = await awaitCommonHash();
    await ctl('put fig 2');
    await vi.waitFor(async () => expect(await awaitCommonHash()).not.toBe(before), waitOptions);
    expect((await tableOf(ctl, 'endpoint hashkv --rev=2')).map(([, hash]) => hash)).toEqual([
      before,
      before,
      before,
    ]);

    const leader = await findLeader(initial);
    const next = initial.find((member) => member !== leader) as MemberInfo;
    await expectPrinted(ctl, [
      `move-leader ${etcdId(next)}`,
      `Leadership transferred from ${etcdId(leader)} to ${etcdId(next)}`,
    ]);
    await vi.waitFor(async () => {
      const status = (await tableOf(ctl, 'endpoint status')).map((cells) => [cells[0], cells[1], cells[8]]);
      expect(status).toEqual(initial.map((member) => [member.etcd, etcdId(member), String(member === next)]));
    }, waitOptions);
  });

  it('adds, promotes, updates and removes members', async () => {
    const members = await startCluster(1);
    const [first, second, third, spare] = [...members.initial, ...members.spares] as [
      MemberInfo,
      MemberInfo,
      MemberInfo,
      MemberInfo,
    ];
    const ctl = etcdctlAt([first]);
    const confirmation = (verb: string): RegExp =>
      new RegExp(`^Member +[0-9a-f]+ ${verb} cluster +[0-9a-f]+(?:\n|$)`);
    await expectPrinted(
      ctl,
      ['put fig 1', 'OK'],
      [
        `member add again --peer-urls=http://${first.address}`,
        'Error: etcdserver: Peer URLs already exists\n[1]',
      ],
      [`member add ${second.id} --peer-urls=http://${second.address}`, confirmation('added to')],
      ['member list', new RegExp(`, unstarted, , http://${second.address}, , false`)],
    );
    await members.start(second);
    await awaitMemberList(ctl, [first, second]);

    const added = await ctl(`member add ${third.id} --learner --peer-urls=http://${third.address}`);
    expect(added).toMatch(confirmation('added as learner to'));
    const promote = `member promote ${added.split(/ +/)[1]}`;
    await expectPrinted(ctl, [
      promote,
      /^Error: etcdserver: can only promote a learner member which is in sync/,
    ]);
    await members.start(third);
    await vi.waitFor(
      async () => expect(await ctl(promote)).toMatch(confirmation('promoted in')),
      waitOptions,
    );
    const etcdId = await awaitMemberList(ctl, [first, second, third]);

    const moved = { ...third, address: spare.address };
    await expectPrinted(
      ctl,
      [promote, 'Error: etcdserver: can only promote a learner member\n[1]'],
      [`member update ${etcdId(third)} --peer-urls=http://${moved.address}`, confirmation('updated in')],
    );
    await members.kill(third);
    await members.start(moved);
    const movedClient = etcdctlAt([moved]);
    await vi.waitFor(async () => expect(await movedClient('put fig 2')).toBe('OK'), waitOptions);
    await expectPrinted(
      movedClient,
      ['member remove 1234', 'Error: etcdserver: member not found\n[1]'],
      [`member remove ${etcdId(first)}`, confirmation('removed from')],
    );
    await awaitMemberList(movedClient, [second, moved]);
    await expectPrinted(etcdctlAt([second]), ['put fig 3 --prev-kv', 'OK\nfig\n2']);
  });

  it('saves a snapshot that `synod restore` turns into a new cluster', async () => {
    const members = await startCluster(1);
    const [member] = members.initial as [MemberInfo];
    const [ctl, file] = [etcdctlAt([member]), join(members.dir, 'shop.backup')];
    // Large enough to be sent in several chunks.
    const large = 'x'.repeat(300_000);
    await expectPrinted(
      ctl,
      ['put fig', 'OK', large],
      [`snapshot save ${file}`, /^Snapshot saved at .*(?:\nServer version .*)?$/],
      ['put pear 1', 'OK'],
    );
    await members.kill(member);
    const config = members.configure(member, { data: 'restored' });
    expect(await synod(['restore', file, '--config', config, '--id', member.id])).toMatchObject({
      status: 0,
      stderr: '',
    });
    await members.start(member, { data: 'restored' });
    await expectPrinted(
      ctl,
      ['get fig --from-key', `fig\n${large}`],
      ['watch fig --rev=2', /^watch was canceled \(.* compacted\)/],
    );
  });

  it('requires a client certificate with TLS, and rejects user and role commands', async () => {
    const { initial, dir } = await startCluster(1, { isSecure: true });
    const caOption = `--cacert=${join(dir, 'ca.pem')}`;
    const ctl = etcdctlAt(
      initial,
      caOption,
      `--cert=${join(dir, 'cert.pem')}`,
      `--key=${join(dir, 'key.pem')}`,
    );
    await expectPrinted(ctl, ['put fig 1', 'OK'], ['member list', /, https:\/\/[\d.:]+, false$/]);
    // etcdctl retries until its timeout.
    for (const options of [[caOption], []])
      await expectPrinted(etcdctlAt(initial, ...options, '--dial-timeout=2s', '--command-timeout=2s'), [
        'put fig 2',
        /^Error: .*\n\[\d\]$/,
      ]);
    const unsupported = [
      'user add ada:secret',
      'user list',
      'role add cook',
      'role list',
      'user grant-role ada cook',
      'auth enable',
    ];
    await expectPrinted(
      ctl,
      ['get fig', 'fig\n1'],
      ...unsupported.map((line) => [line, /^Error: .*certificates.*\n\[1\]$/] as const),
    );
  });
});
