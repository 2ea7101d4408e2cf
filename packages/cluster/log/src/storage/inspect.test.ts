import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Configuration, encodeConfiguration } from '../configuration/configuration.js';
import { inspectLogs } from './inspect.js';
import { openMemberDisk } from './member-disk.js';
import { openLogStorage } from './open.js';

const next: Configuration = { number: 2, identity: 'c', members: { a1: { address: '', disk: 'd' } } };

let data: string;
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'synod-logs-'));
});
afterEach(() => rmSync(data, { recursive: true }));

/** Writes the directory of a member that changed configuration after three commands, and has taken no snapshot since. */
async function writeTwoConfigurations(index = 3): Promise<void> {
  const cluster = clusterOf(['a1', 'a2'], { name: 'log' });
  const first = await openLogStorage({ folder: data, node: 'a1', cluster });
  const commands = ['x', 'y', 'z'].map((text) => Buffer.from(text));
  const end = { bal: 1, slot: 2, commands: [encodeConfiguration(next)], ends: true } as const;
  first.append([
    { type: 'learned', slot: 1, batch: { bal: 1, slot: 1, commands } },
    { type: 'learned', slot: 2, batch: end },
  ]);
  await first.close();
  const second = await openMemberDisk(data, 'a1', 'log').open(2, clusterOf(['a1'], { name: 'log' }), {
    beginning: { configuration: next, index, earlier: 1 },
    identity: 'd',
    acquaintances: [],
  });
  await second.close();
}

async function corruptionIn(dir: string): Promise<readonly string[]> {
  return (await inspectLogs(dir)).damage.map(({ message }) => message.replace(`${dir}/`, ''));
}

it('after a membership change both logs are reported, and the second starts at the stop command of the first', async () => {
  await writeTwoConfigurations();
  const { logs, damage } = await inspectLogs(data);
  expect(damage).toEqual([]);
  expect(logs).toMatchObject([
    { configuration: 1, executed: { slot: 2, index: 3 }, hasEnded: true },
    { configuration: 2, executed: { slot: 0, index: 3 }, beginning: { earlier: 1 } },
  ]);
});

it('a log is corrupt if its predecessor ends elsewhere or is missing', async () => {
  await writeTwoConfigurations(4);
  expect(await corruptionIn(data)).toEqual([
    expect.stringMatching(
      /^configuration\.2 continues after command 4 .* whose log does not end at that command/,
    ),
  ]);
  rmSync(join(data, 'segment.1'));
  expect(await corruptionIn(data)).toEqual([
    expect.stringContaining('of configuration 1, whose log is missing'),
  ]);
});

it('all corruption is reported, not only the first instance', async () => {
  await writeTwoConfigurations();
  for (const dir of [data, join(data, 'configuration.2')])
    for (const name of readdirSync(dir).filter((file) => file.startsWith('segment')))
      writeFileSync(join(dir, name), readFileSync(join(dir, name)).with(40, 0));
  expect(await corruptionIn(data)).toEqual([
    expect.stringMatching(/^segment\.1 is corrupt at byte 0: /),
    expect.stringMatching(/^configuration\.2\/segment\.1 is corrupt at byte 0: /),
  ]);
});

it('a torn write is reported with its offset', async () => {
  const storage = await openLogStorage({ folder: data, node: 'a1', cluster: clusterOf(['a1']) });
  await storage.close();
  expect(await inspectLogs(data)).toEqual({
    logs: [expect.not.objectContaining({ torn: expect.anything() })],
    damage: [],
  });
  const file = join(data, 'segment.1');
  const intact = readFileSync(file);
  writeFileSync(file, Buffer.concat([intact, intact.subarray(0, 5)]));
  expect(await inspectLogs(data)).toMatchObject({ logs: [{ torn: intact.length }], damage: [] });
});
