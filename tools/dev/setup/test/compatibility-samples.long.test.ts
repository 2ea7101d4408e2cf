// @module-tag tlc
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findExercise, gradeWith } from '@synod/course/internal';
import { findTlc } from '@synod/tlc';
import { assert, describe, expect, it } from 'vitest';
import { runCommand, thisClone, withScratch } from '../compatibility/clone.js';
import { type CourseSample, unpackCourse } from '../compatibility/course.js';
import { readBackup, readWithEachCode, type VersionSample } from '../compatibility/machine-versions.js';
import { type QuarantineSample, readFinding } from '../compatibility/quarantine.js';
import { type RaftSample, validateRaftTraces } from '../compatibility/raft-traces.js';
import { recorded } from '../compatibility/releases.js';
import { replayToken, type TokenSamples } from '../compatibility/replay-tokens.js';
import {
  type ProjectSample,
  type ProofSample,
  recordStrategies,
  type ScheduleSample,
  type SegmentSample,
  validateSegments,
} from '../compatibility/samples.js';
import { recoverSearch, type SearchSample } from '../compatibility/search-checkpoint.js';
import { unpack } from '../compatibility/stored-data.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

async function json(...args: string[]): Promise<unknown> {
  return JSON.parse((await runCommand(thisClone, [...args, '--json'])).stdout);
}

it.each(recorded<ProjectSample>('project.json'))(
  'the project of %s conforms, and as much is compared as with that release',
  (release, { files, compared }) =>
    withScratch(async ({ dir }) => {
      unpack(files, dir);
      const addedLater = release === '661145b' ? ['LastVote', 'InductiveInv'] : [];
      expect(await json('--project', dir, 'conform')).toMatchObject({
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
const partialReplays: Readonly<Record<string, number>> = { '0773d21a log-11': 108 };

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
            exitCode: moves === sample.applied ? 0 : 2,
            moves,
            reproduced: moves === sample.applied,
          });
        }),
    );
  },
);

describe.each(['segments.json', 'client-records.json'])('the production trace in %s', (file) => {
  it.each(recorded<SegmentSample>(file))(
    'of %s conforms, and as much is covered as with that release',
    async (_, sample) => {
      const { records = [], ...ranges } = sample.covered;
      const covered = await validateSegments(thisClone, sample.files);
      expect(covered).toMatchObject(ranges);
      // Classes of record may be added, and their descriptions reworded.
      for (const { subject: _subject, unit: _unit, ...counts } of records)
        expect(covered.records).toContainEqual(expect.objectContaining(counts));
    },
  );
});

it.each(recorded<ProofSample>('proof.json'))(
  'the proof strategies recorded by %s are tried first',
  async (_, { module, strategies }) => {
    // A search would find each strategy in round 1 again, so only a strategy that was read keeps the later round.
    const inLaterRound = strategies.replaceAll('round 1', 'round 2');
    expect(inLaterRound).not.toBe(strategies);
    expect(await recordStrategies(thisClone, module, inLaterRound)).toBe(inLaterRound);
  },
);

describe.each(recorded<Record<string, QuarantineSample>>('quarantines.json'))(
  'a member of %s without witnesses',
  (_, samples) => {
    it.each(Object.entries(samples))('reads and honours %s', async (__, sample) => {
      expect(await readFinding(thisClone, sample)).toMatchObject(sample.finding);
    });
  },
);

/** In these samples a leader changes the voters before it commits an entry of its term, which earlier releases missed. */
const earlyChanges: Readonly<Record<string, number>> = {
  'ObservedRaft.ndjson': 10,
  'observed-raft/OneChangeAtATime.ndjson': 3,
};

it.each(['raft-traces.json', 'buffered-raft-traces.json'].flatMap(recorded<RaftSample>))(
  'the Raft and log traces of %s keep their verdicts',
  async (_, { files, results }) => {
    const predatesRule = !('observed-raft/CommitsBeforeChange.ndjson' in files);
    const expected = Object.entries(results).map(([name, result]) => [
      name,
      predatesRule && name in earlyChanges
        ? { ...result, exitCode: 1, matched: earlyChanges[name], rule: 'CommitsBeforeChange' }
        : result,
    ]);
    expect(await validateRaftTraces(thisClone, files)).toEqual(Object.fromEntries(expected));
  },
);

describe.each(recorded<VersionSample>('machine-versions.json'))(
  'the switched state machine of %s',
  (_, sample) => {
    it('opens with its own code, and stops older code and code that gives other results', async () => {
      expect(await readWithEachCode(thisClone, sample.files)).toEqual(sample.member);
    });

    it('is restored from a backup that is still marked as unverified', async () => {
      expect(await readBackup(thisClone, sample.files)).toMatchObject(sample.backup);
    });
  },
);

describe.each(recorded<TokenSamples>('replay-tokens.json'))('a replay token of %s', (_, samples) => {
  it.each(Object.entries(samples))('selects the same schedule: %s', async (token, events) => {
    expect(await replayToken(thisClone, token)).toBe(events);
  });
});

describe.each(recorded<CourseSample>('course.json'))('the course directory of %s', (_, sample) => {
  it('keeps its record of passed exercises', () =>
    withScratch(async ({ dir }) => {
      unpackCourse(sample, dir);
      const progress = (): string => readFileSync(join(dir, '.synod/passed'), 'utf8');
      const before = progress();
      // No answer can be graded in a millisecond, so only the record can pass one.
      const { exitCode, stdout } = await runCommand(thisClone, [
        'learn',
        dir,
        '--write',
        '--timeout',
        '0.001',
      ]);
      expect(exitCode).toBe(0);
      expect(sample.passed.filter((name) => stdout.includes(`-${name}/`))).toEqual([]);
      expect(progress()).toBe(before);
    }));

  it('has the given files and lines that each grader requires', () =>
    withScratch(async ({ dir }) => {
      unpackCourse(sample, dir);
      for (const name of sample.passed) {
        const exercise = findExercise(name);
        assert(exercise, `${name} is gone`);
        const folder = join(dir, 'exercises', `${exercise.number}-${name}`);
        const files = readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]);
        // The graders themselves are slow, and the course's own tests run them on the solutions.
        const { verdict, message } = await gradeWith(async () => '', exercise, Object.fromEntries(files));
        expect(verdict, `${name}: ${message}`).toBe('passed');
      }
    }));

  it.each(['enabled-steps', 'counter', 'consensus-generator', 'break-failover'])('passes %s again', (name) =>
    withScratch(async ({ dir }) => {
      unpackCourse(sample, dir);
      expect(await json('learn', dir, '--check', '--exercise', name)).toMatchObject({
        exitCode: 0,
        passed: 1,
      });
    }),
  );
});

it.skipIf(!hasTlc).each(recorded<SearchSample>('search-checkpoint.json'))(
  'the search checkpoint of %s leads to the same counterexample',
  async (_, { files, recovered }) => {
    expect(await recoverSearch(thisClone, files)).toMatchObject(recovered);
  },
);
