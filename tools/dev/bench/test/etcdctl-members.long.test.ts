import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { synod } from '../../../trace/test/synod.js';
import { goProgram } from '../src/log/go-program.js';
import {
  type EtcdMembers,
  etcdMembers,
  hasGo,
  leaderAmong,
  type Place,
  patience,
  unlessGo,
} from './etcd-members.js';
import { type Etcdctl, etcdctlAt, expectPrinted } from './etcdctl-process.js';

async function started(...args: Parameters<typeof etcdMembers>): Promise<EtcdMembers> {
  const members = await etcdMembers(...args);
  onTestFinished(() => members.stop());
  return members;
}

/** The lines that a command prints, each as its cells. */
const tableOf = async (ctl: Etcdctl, line: string): Promise<readonly string[][]> =>
  (await ctl(line)).split('\n').map((row) => row.split(', '));

const rowOf = ({ id, address, etcd }: Place): readonly unknown[] => [
  expect.stringMatching(/^[0-9a-f]+$/),
  'started',
  id,
  `http://${address}`,
  `http://${etcd}`,
  'false',
];

/** Waits until just these members are listed, with all their addresses. @returns a function that tells the number of each */
async function listed(ctl: Etcdctl, places: readonly Place[]): Promise<(place: Place) => string> {
  return vi.waitFor(async () => {
    const rows = (await tableOf(ctl, 'member list')).toSorted((one, other) =>
      String(one[2]).localeCompare(String(other[2])),
    );
    expect(rows).toEqual(places.map(rowOf));
    return (place: Place) => rows[places.indexOf(place)]?.[0] ?? '';
  }, patience);
}

describe.skipIf(!hasGo)(`etcdctl${unlessGo}`, () => {
  beforeAll(() => void goProgram('etcdctl'), 900_000);

  it('looks after members', async () => {
    const { places } = await started(3);
    const ctl = etcdctlAt(places);
    const one = etcdctlAt(places.slice(0, 1));
    const numberOf = await listed(one, places);
    await expectPrinted(
      ctl,
      ['put fig 1', 'OK'],
      ['endpoint health', /^(?:\S+ is healthy: successfully committed proposal: took = \S+\n?){3}$/],
      ['alarm list', ''],
      ['alarm disarm', ''],
      ['defrag', /^(?:Finished defragmenting etcd member\[\S+\]\. took \S+\n?){3}$/],
    );
    await expectPrinted(one, ['endpoint health --cluster', /^(?:http:\S+ is healthy: .*\n?){3}$/]);
    const hashes = async (): Promise<readonly unknown[]> =>
      (await tableOf(ctl, 'endpoint hashkv')).map(([, hash]) => hash);
    // A member may be behind for a moment.
    const agreed = (): Promise<unknown> =>
      vi.waitFor(async () => {
        const all = await hashes();
        expect(all).toEqual(places.map(() => all[0]));
        return all[0];
      }, patience);
    const before = await agreed();
    await ctl('put fig 2');
    await vi.waitFor(async () => expect(await agreed()).not.toBe(before), patience);
    expect((await tableOf(ctl, 'endpoint hashkv --rev=2')).map(([, hash]) => hash)).toEqual([
      before,
      before,
      before,
    ]);

    const leader = await leaderAmong(places);
    const next = places.find((place) => place !== leader) as Place;
    await expectPrinted(ctl, [
      `move-leader ${numberOf(next)}`,
      `Leadership transferred from ${numberOf(leader)} to ${numberOf(next)}`,
    ]);
    await vi.waitFor(async () => {
      const status = (await tableOf(ctl, 'endpoint status')).map((cells) => [cells[0], cells[1], cells[8]]);
      expect(status).toEqual(places.map((place) => [place.etcd, numberOf(place), String(place === next)]));
    }, patience);
  });

  it('adds, promotes, moves and removes members', async () => {
    const members = await started(1);
    const [first, second, third, elsewhere] = [...members.places, ...members.spares] as [
      Place,
      Place,
      Place,
      Place,
    ];
    const ctl = etcdctlAt([first]);
    const done = (what: string): RegExp =>
      new RegExp(`^Member +[0-9a-f]+ ${what} cluster +[0-9a-f]+(?:\n|$)`);
    await expectPrinted(
      ctl,
      ['put fig 1', 'OK'],
      [
        `member add again --peer-urls=http://${first.address}`,
        'Error: etcdserver: Peer URLs already exists\n[1]',
      ],
      [`member add ${second.id} --peer-urls=http://${second.address}`, done('added to')],
      ['member list', new RegExp(`, unstarted, , http://${second.address}, , false`)],
    );
    await members.start(second);
    await listed(ctl, [first, second]);

    const added = await ctl(`member add ${third.id} --learner --peer-urls=http://${third.address}`);
    expect(added).toMatch(done('added as learner to'));
    const promote = `member promote ${added.split(/ +/)[1]}`;
    await expectPrinted(ctl, [
      promote,
      /^Error: etcdserver: can only promote a learner member which is in sync/,
    ]);
    await members.start(third);
    await vi.waitFor(async () => expect(await ctl(promote)).toMatch(done('promoted in')), patience);
    const numberOf = await listed(ctl, [first, second, third]);

    const moved = { ...third, address: elsewhere.address };
    await expectPrinted(
      ctl,
      [promote, 'Error: etcdserver: can only promote a learner member\n[1]'],
      [`member update ${numberOf(third)} --peer-urls=http://${moved.address}`, done('updated in')],
    );
    await members.kill(third);
    await members.start(moved);
    const there = etcdctlAt([moved]);
    await vi.waitFor(async () => expect(await there('put fig 2')).toBe('OK'), patience);
    await expectPrinted(
      there,
      ['member remove 1234', 'Error: etcdserver: member not found\n[1]'],
      [`member remove ${numberOf(first)}`, done('removed from')],
    );
    await listed(there, [second, moved]);
    await expectPrinted(etcdctlAt([second]), ['put fig 3 --prev-kv', 'OK\nfig\n2']);
  });

  it('saves a snapshot, with which `synod restore` begins a new cluster', async () => {
    const members = await started(1);
    const [place] = members.places as [Place];
    const [ctl, file] = [etcdctlAt([place]), join(members.folder, 'shop.backup')];
    // It comes in several pieces.
    const large = 'x'.repeat(300_000);
    await expectPrinted(
      ctl,
      ['put fig', 'OK', large],
      [`snapshot save ${file}`, /^Snapshot saved at .*(?:\nServer version .*)?$/],
      ['put pear 1', 'OK'],
    );
    await members.kill(place);
    const config = members.configure(place, { data: 'restored' });
    expect(await synod(['restore', file, '--config', config, '--id', place.id])).toMatchObject({
      status: 0,
      stderr: '',
    });
    await members.start(place, { data: 'restored' });
    await expectPrinted(
      ctl,
      ['get fig --from-key', `fig\n${large}`],
      ['watch fig --rev=2', /^watch was canceled \(.* compacted\)/],
    );
  });

  it('needs a certificate where members have some, and knows no users and roles', async () => {
    const { places, folder } = await started(1, { isSecure: true });
    const authority = `--cacert=${join(folder, 'ca.pem')}`;
    const ctl = etcdctlAt(
      places,
      authority,
      `--cert=${join(folder, 'cert.pem')}`,
      `--key=${join(folder, 'key.pem')}`,
    );
    await expectPrinted(ctl, ['put fig 1', 'OK'], ['member list', /, https:\/\/[\d.:]+, false$/]);
    // It tries again until its time is over.
    for (const options of [[authority], []])
      await expectPrinted(etcdctlAt(places, ...options, '--dial-timeout=2s', '--command-timeout=2s'), [
        'put fig 2',
        /^Error: .*\n\[\d\]$/,
      ]);
    const refused = [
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
      ...refused.map((line) => [line, /^Error: .*certificates.*\n\[1\]$/] as const),
    );
  });
});
