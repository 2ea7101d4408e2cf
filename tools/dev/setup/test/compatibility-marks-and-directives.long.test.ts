import { join } from 'node:path';
import { memoryNetwork, openLog } from '@synod/log';
import { expect, it } from 'vitest';
import { thisClone, withScratch } from '../compatibility/clone.js';
import {
  checkDirectory,
  type DirectorySample,
  writeDirectorySample,
} from '../compatibility/model-directory.js';
import { type ClockSample, readClockSample, writeClockSample } from '../compatibility/pending-clocks.js';
import { recorded } from '../compatibility/releases.js';
import { type Files, unpack } from '../compatibility/stored-data.js';
import { type CopySample, readCopySample, writeCopySample } from '../compatibility/unconfirmed-copies.js';

it.each(recorded<CopySample>('unconfirmed-copies.json'))(
  'the marks and digest reports of %s give the same states and errors',
  async (_, { files, outcomes }) => {
    expect(await readCopySample(thisClone, files)).toEqual(outcomes);
  },
);

const reportTags = { plain: 22, content: 28 };

function firstReportTag(files: Files): Promise<number | undefined> {
  return withScratch(async ({ dir, defer }) => {
    unpack(files, dir);
    const options = { id: 'a1', members: ['a1'], cluster: 'shop', data: join(dir, 'reported'), tick: 5 };
    const log = await openLog({
      ...options,
      transport: memoryNetwork(['a1']).transport('a1'),
      log: () => {},
    });
    defer(() => log.stop());
    for await (const entry of log.entries()) {
      const tag = entry.type === 'command' ? entry.command[0] : undefined;
      if (tag === reportTags.plain || tag === reportTags.content) return tag;
    }
    return undefined;
  });
}

it('records a sample whose outcomes depend on its marks and its digest report', async () => {
  const state = 'reported@a';
  const { files, outcomes } = await writeCopySample(thisClone);
  expect(await firstReportTag(files)).toBe(reportTags.content);
  expect(outcomes).toEqual({
    'a marked snapshot': `unconfirmed: ${state} later@b`,
    'a marked backup': `unconfirmed: ${state}`,
    'a confirmed backup': state,
    'the reported results': state,
    'other results': 'replay-mismatch',
  });
});

it.each(recorded<ClockSample>('pending-clocks.json'))(
  'the pending clocks of %s reach the trace',
  async (_, { files, events }) => {
    expect(await readClockSample(thisClone, files)).toEqual(events);
  },
);

it('records a node whose trace depends on its pending clocks', async () => {
  const { files, events } = await writeClockSample(thisClone);
  expect(events).toEqual([{ action: 'Phase1b', clock: { a1: expect.any(Number), a2: 1 } }]);
  const others = Object.entries(files).filter(([name]) => !name.endsWith('.clocks'));
  expect(await readClockSample(thisClone, Object.fromEntries(others))).not.toEqual(events);
});

it.each(recorded<DirectorySample>('model-directory.json'))(
  'the cfg directives of %s keep their verdicts',
  async (_, { files, verdicts }) => {
    expect(await checkDirectory(thisClone, files)).toEqual(verdicts);
  },
);

it('records models whose verdicts depend on their directives', async () => {
  expect((await writeDirectorySample(thisClone)).verdicts).toEqual({
    'Choice.cfg': 'conforms',
    'Lock.cfg': 'conforms',
    'ToggleOverride.cfg': 'conforms',
    'LockIsSafe.cfg': 'diverges',
    'LockIsStuck.cfg': 'conforms',
    'Renamed.cfg': 'conforms',
    'Toggle.cfg': 'conforms',
    'ToggleEither.cfg': 'conforms',
    'ToggleLiveness.cfg': 'conforms',
  });
});
