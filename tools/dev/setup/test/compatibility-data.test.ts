import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { memoryNetwork, openLedger, startNode } from '@synod/runtime';
import { restoreBackup, store } from '@synod/services';
import type { StoreMember } from '@synod/services/internal';
import { describe, expect, it } from 'vitest';
import { thisClone, withScratch } from '../compatibility/clone.js';
import { type LeaseSample, readIdleMinutes } from '../compatibility/lease-checkpoints.js';
import { readSample, recorded, releasesDir } from '../compatibility/releases.js';
import { readSettings, type SettingsSample } from '../compatibility/settings.js';
import {
  type Files,
  type MemberSample,
  nodeSample,
  openMember,
  type RaisedSample,
  readDirectory,
  readMemberSample,
  unpack,
} from '../compatibility/stored-data.js';

const all = { key: Buffer.from('\0'), rangeEnd: Buffer.from('\0') };

async function read(member: StoreMember, revision?: number): Promise<unknown> {
  const reply = await member.read({ type: 'range', ...all, revision });
  return 'kvs' in reply ? reply.kvs.map(({ key, value }) => `${String(key)}=${String(value)}`) : reply;
}

const memberSamples = ['member.json', 'nearly-full-member.json'].flatMap((file) =>
  recorded<MemberSample>(file).map(([release, sample]) => [`${release}/${file}`, sample] as const),
);

describe.each(memberSamples)('the sample member data of %s', (_, sample) => {
  it('has a snapshot, a log, sessions, leases and etcd metadata', () => {
    expect(Object.keys(sample.files).join()).toMatch(/segment\..*snapshot\..*backup/);
    const { sessions, leases, notes, revisions } = sample.member;
    expect([sessions, ...[leases, notes, revisions].map((part) => Object.keys(part).length)]).not.toContain(
      0,
    );
  });

  it('has the same content when its data directory is opened and its backup is restored', async () => {
    const { member, restored } = await readMemberSample(thisClone, sample.files);
    const { size, ...content } = sample.member;
    expect(member).toEqual({ ...content, size: expect.objectContaining(size) });
    // Only the latest state is compared, because release 4f5dd073 discarded the history when it restored a backup.
    const { history: _history, compacted, revision, ...latest } = sample.restored.size;
    expect(restored).toEqual({
      ...sample.restored,
      revisions: expect.anything(),
      size: expect.objectContaining(latest),
    });
    // The jump depends on the clock, and was a billion before 2.0.0. Closing the sessions adds the same revisions.
    const earlierJump = size.revision + 1e9;
    const closings = revision - (revision < 2e9 ? earlierJump : compacted);
    expect(restored.size.compacted).toBeGreaterThan(earlierJump + closings);
    expect(restored.size.revision - restored.size.compacted).toBe(closings);
  });
});

it.each(recorded<RaisedSample>('raised-segment.json'))(
  'a directory of %s opens between a switch of the format and its snapshot',
  async (_, { files, member }) => {
    expect(Object.values(files).map(atob).join()).toContain('"segment":6');
    expect(await readDirectory(thisClone, files)).toMatchObject(member);
  },
);

it.each(recorded<LeaseSample>('lease-checkpoints.json'))(
  'the lease checkpoints of %s give each lease its idle time',
  async (_, { files, idleMinutes }) => {
    expect(await readIdleMinutes(thisClone, files)).toEqual(idleMinutes);
  },
);

// store.json holds a backup and a data directory. The backup was taken at revision 5, after `put pears 12`, `put pears 11`,
// `put plums 3` and `delete pears`. The same version then restored the backup into the directory and ran `put figs 7`.
describe.each(recorded<Files>('store.json'))('a store written by %s', (version, files) => {
  const compacted = { code: 'compacted' };

  it('is restored from its backup with its history', () =>
    withScratch(async (scratch) => {
      unpack(files, scratch.dir);
      const [backup, data] = [join(scratch.dir, 'shop.backup'), join(scratch.dir, 'new')];
      await restoreBackup(store, backup, { id: 'a1', data, address: '', cluster: 'shop' });
      const member = await openMember(thisClone, data, scratch);
      expect(await read(member)).toEqual(['plums=3']);
      expect(await read(member, 2)).toEqual(['pears=12']);
      expect(await read(member, 4)).toEqual(['pears=11', 'plums=3']);
      await expect(read(member, 6)).rejects.toMatchObject(compacted);
    }));

  it('opens from a data directory that the same version restored from a backup', () =>
    withScratch(async (scratch) => {
      unpack(files, scratch.dir);
      const member = await openMember(thisClone, join(scratch.dir, 'restored'), scratch);
      expect(await read(member)).toEqual(['figs=7', 'plums=3']);
      expect(await member.read({ type: 'status' })).toMatchObject({ compacted: 1_000_000_005 });
      await expect(read(member, 6)).rejects.toMatchObject(compacted);
      // Release 4f5dd073 discarded the history when it restored a backup.
      const old = await read(member, 2).catch((error: unknown) => error);
      expect(old).toMatchObject(version === '0773d21a' ? ['pears=12'] : compacted);
    }));
});

it('a single-decree node keeps the values that were chosen with version 661145b', () =>
  withScratch(async ({ dir, defer }) => {
    unpack(nodeSample(), dir);
    const cluster = clusterOf(['a1'], { name: 'promises' });
    const ledger = await openLedger(dir, { cluster: cluster.name, node: 'a1' });
    expect(ledger.entries).toHaveLength(6);
    const transport = memoryNetwork(['a1']).transport('a1');
    const node = await startNode({ id: 'a1', cluster, ledger, transport });
    defer(() => node.stop());
    const proposed = (instance: string) => node.ask({ type: 'propose', instance, value: 'another' });
    expect(await proposed('law')).toEqual({ type: 'chosen', val: 'K' });
    expect(await proposed('law.2')).toEqual({ type: 'chosen', val: 'ü, "quoted" 𝕂' });
  }));

it.each(recorded<SettingsSample>('settings.json'))(
  'the settings files of %s give the same settings',
  async (_, { files, settings }) => {
    expect(await readSettings(thisClone, files)).toMatchObject(settings);
  },
);

it('no sample is stored twice', () => {
  const paths = readdirSync(releasesDir).flatMap((release) =>
    readdirSync(join(releasesDir, release)).map((file) => join(release, file)),
  );
  const copies = [...Map.groupBy(paths, readSample).values()];
  expect(copies.filter((group) => group.length > 1)).toEqual([]);
});

it('a baseline that no release has is an error', () => {
  expect(() => recorded('absent.json')).toThrow('no release');
});
