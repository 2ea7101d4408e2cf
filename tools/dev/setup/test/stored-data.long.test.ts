import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { CoverageReport } from '@synod/conformance';
import { memoryNetwork } from '@synod/log';
import { replicate, restoreBackup, type StoreMember, store } from '@synod/services';
import { describe, expect, it, onTestFinished } from 'vitest';
import { synod } from '../../../trace/test/synod.js';

const sample = (path: string): string => join(import.meta.dirname, '../compatibility', path);
const slow = { timeout: 60_000 };

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-stored-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

describe.each(['0773d21a', '4f5dd073'])('a coverage report written by %s', (version) => {
  // 0773d21a ordered the steps of Lock differently, and also the states of Clocks.
  it.each(['Lock', 'Clocks'])('covers the same states and steps of %s', slow, async (name) => {
    const coverage = async (...args: string[]): Promise<CoverageReport> => {
      const run = await synod(['coverage', '--spec', sample(`specs/${name}.tla`), '--json', ...args]);
      expect(run).toMatchObject({ status: 0, stderr: '' });
      return JSON.parse(run.stdout) as CoverageReport;
    };
    const merged = await coverage('--merge', sample(`releases/${version}/${name}.coverage.json`));
    const counted = await coverage(sample(`specs/${name}.ndjson`));
    expect(merged.steps.taken).toBeGreaterThan(3);
    expect(merged.sets).toEqual(counted.sets);
  });

  it('is refused for a different specification of the same size', slow, async () => {
    const spec = join(temporaryFolder(), 'Lock.tla');
    const text = readFileSync(sample('specs/Lock.tla'), 'utf8');
    writeFileSync(
      spec,
      text.replace('Init == owner = {} /\\ waiting = {}', 'Init == owner = {} /\\ waiting = Client'),
    );
    const merge = ['--merge', sample(`releases/${version}/Lock.coverage.json`)];
    const run = await synod(['coverage', '--spec', spec, '--cfg', sample('specs/Lock.cfg'), ...merge]);
    expect(run).toMatchObject({ status: 2, stderr: expect.stringContaining('another graph') });
  });
});

// store.json holds a backup and a data folder, in base64. The backup was taken at revision 5, after `put pears 12`, `put pears 11`,
// `put plums 3` and `delete pears`. The folder was restored from it by the same version, which then ran `put figs 7`.
describe.each(['0773d21a', '4f5dd073'])('a store written by %s', (version) => {
  const all = { key: Buffer.from('\0'), rangeEnd: Buffer.from('\0') };
  const compacted = { code: 'compacted' };

  function unpack(): string {
    const folder = temporaryFolder();
    const files = JSON.parse(readFileSync(sample(`releases/${version}/store.json`), 'utf8')) as Record<
      string,
      string
    >;
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), Buffer.from(content, 'base64'));
    }
    return folder;
  }

  async function start(data: string): Promise<StoreMember> {
    const transport = memoryNetwork(['a1']).transport('a1');
    const options = { id: 'a1', members: ['a1'], cluster: 'shop', data, transport, tick: 5, log: () => {} };
    const member = await replicate(store, options);
    onTestFinished(() => member.stop());
    return member;
  }

  async function read(member: StoreMember, revision?: number): Promise<unknown> {
    const reply = await member.read({ type: 'range', ...all, revision });
    return 'kvs' in reply ? reply.kvs.map(({ key, value }) => `${String(key)}=${String(value)}`) : reply;
  }

  it('is restored from its backup with its history', slow, async () => {
    const folder = unpack();
    const data = join(folder, 'new');
    await restoreBackup(store, join(folder, 'shop.backup'), { id: 'a1', data, address: '', cluster: 'shop' });
    const member = await start(data);
    expect(await read(member)).toEqual(['plums=3']);
    expect(await read(member, 2)).toEqual(['pears=12']);
    expect(await read(member, 4)).toEqual(['pears=11', 'plums=3']);
    await expect(read(member, 6)).rejects.toMatchObject(compacted);
  });

  it('opens after that version restored it', slow, async () => {
    const member = await start(join(unpack(), 'restored'));
    expect(await read(member)).toEqual(['figs=7', 'plums=3']);
    expect(await member.read({ type: 'status' })).toMatchObject({ compacted: 1_000_000_005 });
    await expect(read(member, 6)).rejects.toMatchObject(compacted);
    // 4f5dd073 discarded the history when it restored a backup.
    const old = await read(member, 2).catch((error: unknown) => error);
    expect(old).toMatchObject(version === '0773d21a' ? ['pears=12'] : compacted);
  });
});
