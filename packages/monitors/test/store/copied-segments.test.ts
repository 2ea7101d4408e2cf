import { readFileSync, renameSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TraceReport } from '@synod/conformance';
import { describe, expect, test } from 'vitest';
import { fromStart, Script } from './segment-script.js';

const voted = { maxBal: 0, votes: [[1, 1, 0, 0]] };

/** The last event of a2 is missing from its file, and the events of slot 2 depend on it. */
const early = (): Script => fromStart().skip('a2', 1).send('a2', 'a1').commit('a1', 'a3', 0, 2);

describe('a copy in which one member’s files end early', () => {
  test('conforms up to the consistent prefix, and reports what it left out', async () => {
    const report = await early().validate();
    expect(report).toMatchObject({
      verdict: 'conforms',
      events: 7,
      covered: { slots: { from: 1, to: 1 }, omitted: { events: 4, members: ['a2'] }, gaps: [] },
    });
    expect(report.unchecked?.map(({ name }) => name)).toContain('the end of the traces');
  });

  test.each<[string, (script: Script) => Script, string]>([
    [
      'different digests',
      (s) =>
        s
          .event('a1', 'Applied', { s: 2, digest: 7 })
          .send('a1', 'a3')
          .event('a3', 'Applied', { s: 2, digest: 8 }),
      'a3:3 SameResults',
    ],
    ['a member’s own illegal step', (s) => s.event('a3', 'Phase1b', { b: 0 }), 'a3:3 b > maxBal[a]'],
    ['a lost promise', (s) => s.header('a3', 'start'), 'a3:1 b > maxBal[a]'],
  ])('diverges after the prefix at %s', async (_, run, outcome) => {
    expect(await run(early()).outcome()).toBe(outcome);
  });

  test('diverges at an event that does not depend on the missing ones, although they could excuse it', async () => {
    const vote = { b: 0, s: 2, v: '0.2' };
    const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
    script.event('a1', 'Execute', { s: 2, v: '0.2' }).skip('a2', 1).send('a2', 'a3').event('a3', 'Ask', {});
    expect(await script.outcome()).toBe('a1:9 v \\in Chosen(s)');
  });

  test.each([
    [60_000, undefined],
    [60_001, expect.stringMatching(/events of a2 that are missing.*more than 60 s/) as unknown],
  ])('is a gap only if the others continue for more than 60 s (%i ms)', async (ms, reason) => {
    const script = early().event('a1', 'Ask', { wallTime: 5000 });
    // The members' clocks need not agree.
    script.event('a3', 'Ask', { wallTime: 9e9 }).event('a1', 'Ask', { wallTime: 5000 + ms });
    expect((await script.validate()).reason).toEqual(reason);
  });

  test.each([
    [65_000, 'conforms'],
    [65_001, 'could not tell'],
  ])('counts the time for which the others are idle after it (%i ms)', async (ms, verdict) => {
    const script = new Script().configuration(1, { previousBytes: 0 }).event('a1', 'Ask', { wallTime: 0 });
    script.skip('a2', 1).send('a2', 'a1').event('a1', 'Ask', {}).event('a1', 'Ask', { wallTime: ms });
    expect(await script.outcome()).toBe(verdict);
  });

  test('is a gap if the others continue for too long in the next configuration', async () => {
    const script = fromStart().stop('a2').skip('a2', 1).send('a2', 'a1');
    script.event('a1', 'Ask', { wallTime: 0 }).stop('a1').configuration(2);
    expect((await script.event('a1', 'Ask', { wallTime: 70_000 }).validate()).reason).toContain('60 s');
  });

  test('is a gap if the member has told a peer that it does not record', async () => {
    expect((await early().event('a1', 'Untraced', { member: 'a2' }).validate()).reason).toContain(
      'a2 is running without recording',
    );
  });

  test('is a gap if the member has a file of the next configuration, but has not recorded the change', async () => {
    const { reason } = await early().stop('a1').configuration(2).validate();
    expect(reason).toContain('events of a2 that are missing');
  });

  test('may end after the change, because the member then writes to both configurations', async () => {
    const script = fromStart().stop('a2').skip('a2', 1).send('a2', 'a1').stop('a1').configuration(2);
    expect((await script.validate()).reason ?? '').not.toContain('events of a2 that are missing');
  });

  test('may lack the next configuration, if the prefix ends before the change', async () => {
    expect(await early().stop('a1').outcome()).toBe('conforms');
  });

  test('ignores the temporary files of a copying tool', async () => {
    const script = fromStart();
    for (const name of ['.a1.c1.000002.ndjson.Xq3z9A', '.tmp.a1.c1.000002.ndjson'])
      writeFileSync(join(script.directory, name), '{"segm');
    expect(await script.outcome()).toBe('conforms');
  });
});

test('the deleted first segment of a configuration is a gap, unless all earlier ones are deleted too', async () => {
  const script = fromStart().stop('a1');
  const earlier = script.fileOf('a3');
  const first = script.configuration(2, { before: 1 }).fileOf('a3');
  script.header('a3', 'rotation');
  expect(await script.outcome()).toBe('conforms');
  rmSync(first);
  expect((await script.validate()).reason).toContain('a3.c2.000002.ndjson:1: events of a3 are missing');
  rmSync(earlier);
  expect(await script.outcome()).toBe('conforms');
});

describe('a segment whose end is missing', () => {
  const rotated = (): Script =>
    fromStart().skip('a2', 1).send('a2', 'a1').header('a2', 'rotation', voted).commit('a1', 'a2', 0, 2);

  test('ends the prefix if only its successor follows', async () => {
    expect(await rotated().validate()).toMatchObject({
      verdict: 'conforms',
      covered: { slots: { from: 1, to: 1 }, omitted: { events: 4 } },
    });
    expect(await rotated().event('a2', 'Phase1b', { b: 0 }).outcome()).toBe('a2:3 b > maxBal[a]');
  });

  test('is a gap if more segments follow', async () => {
    const script = rotated().header('a2', 'rotation', { maxBal: 0, votes: [[1, 2, 0, 0]] });
    expect((await script.validate()).reason).toContain('a file was deleted or truncated');
  });

  /** a2 votes for slot 2, but that and `lost` other events are not in its file. Then it restarts. */
  const crashed = (lost: number, missingBytes: number): Script => {
    const vote = { b: 0, s: 2, v: '0.2' };
    const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
    script
      .send('a1', 'a2')
      .skip('a2', 1 + lost)
      .send('a2', 'a1')
      .event('a1', 'Execute', { s: 2, v: '0.2' });
    const previousBytes = statSync(script.fileOf('a2')).size + missingBytes;
    return script.header('a2', 'start', { maxBal: 0, votes: [[1, 2, 0, 0]] }, { previousBytes });
  };

  test('is trusted before a restart if the member never wrote it', async () => {
    expect(await crashed(10, 0).commit('a1', 'a2', 0, 3).validate()).toMatchObject({
      verdict: 'conforms',
      covered: { slots: { from: 3, to: 3 }, trusted: [{ member: 'a2', afterCrash: true }] },
    });
  });

  test('is a gap before a restart if the file was truncated, or if a crash cannot lose so much', async () => {
    expect((await crashed(10, 1).validate()).reason).toContain('a file was deleted or truncated');
    expect((await crashed(2000, 0).validate()).reason).toContain('events of a2 are missing');
  });

  test('is a gap if all members have restarted after a ballot that no trace shows', async () => {
    const script = fromStart();
    for (const member of ['a1', 'a2', 'a3']) {
      const previousBytes = statSync(script.fileOf(member)).size;
      script.header(
        member,
        'start',
        {
          maxBal: 3,
          votes: [
            [1, 1, 3, 0],
            [2, 2, 3, 3],
          ],
        },
        { previousBytes },
      );
    }
    expect((await script.validate()).reason).toContain('more unrecorded steps than a crash can explain');
  });

  test('explains a recovered vote without a proposal only if the leader has crashed too', async () => {
    const restart = (script: Script, member: string, state: object): Script =>
      script.header(member, 'start', state, { previousBytes: statSync(script.fileOf(member)).size });
    const script = restart(fromStart(), 'a2', { maxBal: 0, votes: [[1, 2, 0, 0]] });
    expect(await script.outcome()).toBe('could not tell');
    restart(script, 'a1', voted).event('a1', 'Execute', { s: 1, v: '0.1' });
    script
      .send('a1', 'a2')
      .elect('a2', 'a1', 1)
      .choose('a2', 'a1', 1, 1, '0.1')
      .choose('a2', 'a1', 1, 2, '0.2');
    script.event('a2', 'Execute', { s: 1, v: '0.1' }).event('a2', 'Execute', { s: 2, v: '0.2' });
    expect(await script.commit('a2', 'a1', 1, 3).outcome()).toBe('conforms');
  });
});

describe('--follow', () => {
  /** Runs one step after each poll, and then stops. */
  function follow(script: Script, ...steps: (() => void)[]): Promise<TraceReport> {
    const stop = new AbortController();
    const progress = (): void => {
      steps.shift()?.();
      if (steps.length === 0) stop.abort();
    };
    return script.validate({ follow: stop.signal, progress });
  }

  const replacements: Record<string, (file: string, text: string) => (() => void)[]> = {
    renamed: (file, text) => [
      () => {
        writeFileSync(`${file}.part`, text);
        renameSync(`${file}.part`, file);
      },
    ],
    rewritten: (file, text) => [() => writeFileSync(file, text)],
    'truncated and rewritten': (file, text) => [
      () => truncateSync(file, 10),
      () => writeFileSync(file, text),
    ],
    'deleted and recreated': (file, text) => [() => rmSync(file), () => writeFileSync(file, text)],
  };

  describe.each(Object.entries(replacements))('with a file that is %s', (_, replace) => {
    const run = (digest: number, change = (text: string) => text): Promise<TraceReport> => {
      const script = fromStart().event('a1', 'Applied', { s: 1, digest: 7 }).send('a1', 'a2');
      for (let i = 0; i < 10; i += 1) script.event('a2', 'Ask', {});
      const file = script.fileOf('a2');
      const { size } = statSync(file);
      script.event('a2', 'Applied', { s: 1, digest });
      const text = readFileSync(file, 'utf8');
      truncateSync(file, size + 9);
      return follow(script, ...replace(file, change(text)));
    };

    test('continues if the new file extends the old one', async () => {
      const [same, different] = await Promise.all([run(7), run(8)]);
      expect(same).toMatchObject({ verdict: 'conforms', events: 19 });
      expect(different).toMatchObject({ verdict: 'diverges', divergence: { first: { line: 14 } } });
    });

    test('is inconclusive otherwise', async () => {
      const reports = await Promise.all([
        run(7, (text) => text.replace('"b":0', '"b":3')),
        run(7, (text) => ` ${text}`),
        run(7, (text) => text.slice(0, 400)),
      ]);
      for (const { reason } of reports) expect(reason).toMatch(/a2\.c1\.000001\.ndjson: .*was replaced/);
    });
  });

  test('notices a change to a segment that it has finished', async () => {
    const script = fromStart();
    const file = script.fileOf('a2');
    const change = (): void => writeFileSync(file, readFileSync(file, 'utf8').replace('"b":0', '"b":3'));
    expect((await follow(script.header('a2', 'rotation', voted), change)).reason).toContain('was replaced');
  });

  test('notices a segment that appears before those that it has read', async () => {
    const script = fromStart();
    const file = script.fileOf('a3');
    renameSync(file, `${file}.part`);
    const restore = (): void => renameSync(`${file}.part`, file);
    expect((await follow(script.header('a3', 'rotation'), restore)).reason).toContain('appeared after');
  });

  test('waits for the end of a segment whose successor was copied first', async () => {
    const script = fromStart();
    const file = script.fileOf('a2');
    const text = readFileSync(file, 'utf8');
    truncateSync(file, text.length - 20);
    script.header('a2', 'rotation', voted).commit('a1', 'a2', 0, 2);
    const { verdict, covered } = await follow(script, () => writeFileSync(file, text));
    expect([verdict, covered?.slots, covered?.omitted]).toEqual(['conforms', { from: 1, to: 2 }, undefined]);
  });
});
