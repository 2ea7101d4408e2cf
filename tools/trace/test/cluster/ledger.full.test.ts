import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type LogStorage, openLogStorage } from '@synod/log/internal';
import { clusterOf } from '@synod/roles';
import { openLedger } from '@synod/runtime';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { synod } from '../synod.js';

let dir: string;
let file: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-ledger-'));
  file = join(dir, 'ledger');
});
afterEach(() => rmSync(dir, { recursive: true }));

async function writeLedger(): Promise<void> {
  const ledger = await openLedger(dir, { cluster: 'synod', node: 'a1' });
  ledger.append({ instance: 'law', record: { type: 'ballot', bal: 3 } });
  ledger.append({ instance: 'law', record: { type: 'promise', bal: 3 } });
  ledger.append({
    instance: 'a "bill"',
    record: { type: 'vote', bal: 4, val: `\u001b[2J${'y'.repeat(100)}` },
  });
  ledger.append({ instance: 'law', record: { type: 'vote', bal: 3, val: 'K' } });
  await ledger.close();
}

describe('synod ledger on the WAL of a single-decree node', () => {
  test('prints the records as text', async () => {
    await writeLedger();
    const { status, stdout, stderr } = await synod(['ledger', dir]);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toBe(`${file}: node a1 of cluster synod, 4 records, 510 bytes

instance law
  1  started ballot 3
  2  promised ballot 3
  4  voted for "K" in ballot 3

instance "a \\"bill\\""
  3  voted for "\\u001b[2J${'y'.repeat(56)}…" (104 characters) in ballot 4
`);
  });

  test('prints the records as JSON', async () => {
    await writeLedger();
    const { status, stdout } = await synod(['ledger', dir, '--json']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      format: 1,
      exitCode: 0,
      verdict: 'done',
      file,
      head: { cluster: 'synod', node: 'a1' },
      entries: { length: 4 },
      rest: 'whole',
    });
  });

  test('prints the configuration digest stored in the WAL', async () => {
    const configuration = 'f39e0cd0348f3021';
    await (await openLedger(dir, { cluster: 'synod', node: 'a1', configuration })).close();
    const owner = `node a1 of cluster synod (configuration ${configuration}), 0 records, 149 bytes`;
    expect((await synod(['ledger', dir])).stdout).toBe(`${file}: ${owner}\n`);
  });

  test('reports a torn tail and a missing final line feed', async () => {
    await writeLedger();
    truncateSync(file, 509);
    const { status, stdout } = await synod(['ledger', dir]);
    expect(status).toBe(0);
    expect(stdout).toContain('lacks its trailing newline at byte 509, but is valid');
    truncateSync(file, 459);
    const shorter = await synod(['ledger', dir]);
    expect(shorter.stdout).toMatch(/\ntorn write at byte 436 \(23 bytes\): /);
    expect(shorter.stdout).not.toContain('4  voted');
  });

  test('exits with 2 and the byte offset if the WAL is corrupt', async () => {
    await writeLedger();
    const bytes = readFileSync(file);
    bytes[199] = 0;
    writeFileSync(file, bytes);
    const { status, stdout, stderr } = await synod(['ledger', dir]);
    expect(status).toBe(2);
    expect(stdout).toContain('corrupt at byte 180: record checksum mismatch');
    expect(stderr).toBe(
      `synod: ${file} is corrupt at byte 180: record checksum mismatch. The node will refuse to start.\n`,
    );
  });

  test('with --verify, exits with 0 if the WAL is intact, and with 1 and the byte offset if it is corrupt', async () => {
    await writeLedger();
    const intact = await synod(['ledger', dir, '--verify']);
    expect(intact).toMatchObject({ status: 0, stdout: expect.stringMatching(/4 records, .*\nintact: /) });
    writeFileSync(file, readFileSync(file).with(199, 0));
    const { status, stdout } = await synod(['ledger', dir, '--verify', '--json']);
    expect([status, JSON.parse(stdout)]).toMatchObject([
      1,
      { verdict: 'damaged', damage: [expect.stringContaining('is corrupt at byte 180: record checksum')] },
    ]);
  });

  test('exits with 2 if the header is missing, which a crash cannot cause', async () => {
    writeFileSync(file, '');
    const { status, stdout, stderr } = await synod(['ledger', dir]);
    expect([status, stdout]).toEqual([2, `${file}, 0 records, 0 bytes\n`]);
    expect(stderr).toBe(
      `synod: ${file} is corrupt at byte 0: the header is incomplete. The node will refuse to start.\n`,
    );
  });

  test.each([
    [['ledger'], /missing required argument 'path'/],
    [['ledger', 'somewhere'], /somewhere does not contain a write-ahead log/],
    [['ledger', 'somewhere', '--verify'], /somewhere does not contain a write-ahead log/],
    [['ledger', 'package.json'], /package.json is not a backup/],
  ])('rejects %j with a one-line error', async (args, message) => {
    const { status, stderr } = await synod(args);
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});

describe('synod ledger on the WAL of a replicated log member', () => {
  const open = (): Promise<LogStorage> =>
    openLogStorage({ folder: dir, node: 'a1', cluster: clusterOf(['a1', 'a2', 'a3'], { name: 'shop' }) });

  test('prints text and JSON, and reports corruption', async () => {
    const storage = await open();
    const snapshot = await storage.writeSnapshot({ slot: 16, index: 40 });
    await snapshot.write(new Uint8Array(70_000));
    await snapshot.commit();
    const batch = { bal: 3, slot: 17, commands: [Buffer.from('olives'), new Uint8Array(4)] };
    storage.checkpoint([
      { type: 'vote', bal: 4, slot: 17, batch, chosen: 16 },
      { type: 'promise', bal: 7 },
    ]);
    await storage.close();
    const { status, stdout } = await synod(['ledger', dir]);
    expect([status, stdout.split('\n').slice(1)]).toEqual([
      0,
      [
        '',
        'snapshot of 16 slots with 40 commands: 70,000 bytes',
        '',
        '  1  voted for 3.17 (2 commands, 10 bytes) for slot 17 in ballot 4',
        '  2  promised ballot 7',
        '',
      ],
    ]);
    expect(stdout).toMatch(
      /: member a1 of cluster shop \(configuration 1, [0-9a-f]{16}\), 2 records, [\d,]+ bytes in 2 files/,
    );
    const json = JSON.parse((await synod(['ledger', dir, '--json'])).stdout);
    expect(json.records[0].batch.commands).toEqual(['b2xpdmVz', 'AAAAAA==']);
    const [{ file: path }] = json.files;
    writeFileSync(path, readFileSync(path).with(60_000, 1));
    expect(await synod(['ledger', dir])).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(
        /^synod: .*snapshot\.\d+ is corrupt at byte \d+: record checksum mismatch/,
      ),
    });
  });
});
