import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCommand, thisClone, withScratch } from '../compatibility/clone.js';
import { recorded } from '../compatibility/releases.js';
import {
  type AdapterSamples,
  adapterErrors,
  type ProjectSample,
  type ProofSample,
  recordStrategies,
  type ScheduleSample,
  type SegmentSample,
  validateSegments,
} from '../compatibility/samples.js';
import { unpack } from '../compatibility/stored-data.js';

async function json(...args: string[]): Promise<unknown> {
  return JSON.parse((await runCommand(thisClone, [...args, '--json'])).stdout);
}

describe.each(recorded<AdapterSamples>('adapters.json'))('an adapter written for %s', (_, adapters) => {
  it.each(Object.entries(adapters))('compiles with regenerated types: %s', async (__, source) => {
    expect(await adapterErrors(thisClone, source)).toBe('');
  });
});

it.each(recorded<ProjectSample>('project.json'))(
  'the project of %s conforms, and as much is compared as with that release',
  (release, { files, compared }) =>
    withScratch(async ({ dir }) => {
      unpack(files, dir);
      const addedLater = ['661145b', '0773d21a', '4f5dd073'].includes(release)
        ? ['LastVote', 'InductiveInv']
        : [];
      expect(await json('--project', dir, 'check')).toMatchObject({
        exitCode: 0,
        models: [{ verdict: 'conforms', ...compared }],
        unchecked: addedLater.map((name) => ({ kind: 'operator', name, waiver: 'not-in-module' })),
      });
    }),
);

/**
 * The number of moves that are still applied in each schedule that no longer replays in full. Until 4f5dd073, a candidate
 * granted the pre-votes of its rivals, and these schedules continue with the ballots that followed.
 */
const partialReplays: Readonly<Record<string, number>> = { '0773d21a log-11': 108, '4f5dd073 log-11': 108 };

describe.each(recorded<Record<string, ScheduleSample>>('schedules.json'))(
  'a schedule of %s',
  (release, schedules) => {
    it.each(Object.entries(schedules))(
      'applies the same moves, or says that it does not: %s',
      (name, sample) =>
        withScratch(async ({ dir }) => {
          const file = join(dir, 'saved.ndjson');
          writeFileSync(file, sample.text);
          const moves = partialReplays[`${release} ${name}`] ?? sample.applied;
          expect(await json('simulate', ...(sample.isLog ? ['--log'] : []), '--replay', file)).toMatchObject({
            exitCode: 0,
            moves,
            reproduced: moves === sample.applied,
          });
        }),
    );
  },
);

it.each(recorded<SegmentSample>('segments.json'))(
  'the production trace of %s conforms, and as much is covered as with that release',
  async (_, { files, covered }) => {
    expect(await validateSegments(thisClone, files)).toMatchObject(covered);
  },
);

it.each(recorded<ProofSample>('proof.json'))(
  'the proof strategies recorded by %s are tried first',
  async (_, { module, strategies }) => {
    // A search would find each strategy in round 1 again, so only a strategy that was read keeps the later round.
    const inLaterRound = strategies.replaceAll('round 1', 'round 2');
    expect(inLaterRound).not.toBe(strategies);
    expect(await recordStrategies(thisClone, module, inLaterRound)).toBe(inLaterRound);
  },
);
