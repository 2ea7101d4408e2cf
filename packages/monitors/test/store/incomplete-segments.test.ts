import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fromCheckpoints, fromStart, Script } from './segment-script.js';

test('a membership change conforms if both configurations have traces', async () => {
  expect(await fromStart().stop('a1').configuration(2).outcome()).toBe('conforms');
});

/** `a3` restarts twice, and no peer sees the events between the restarts. */
function withoutMiddleSegment(remove: (file: string) => void): Script {
  const script = fromStart().header('a3', 'start').event('a3', 'Phase1a', { b: 2 });
  remove(script.fileOf('a3'));
  return script.header('a3', 'start');
}

test.each<[string, () => Script, string]>([
  ['a missing last configuration', () => fromStart().stop('a1'), 'configuration 2 (a1, a2, a3) are missing'],
  [
    'a missing configuration after one whose traces have no slot in common',
    () => fromCheckpoints().stop('a1').configuration(3),
    'configuration 2 (a1, a2, a3) are missing',
  ],
  ['a deleted segment before a restart', () => withoutMiddleSegment(rmSync), 'events of a3 are missing'],
  [
    'an empty segment before a restart',
    () => withoutMiddleSegment((file) => writeFileSync(file, '')),
    'events of a3 are missing',
  ],
  [
    'a configuration of a cluster with another name',
    () => fromStart().stop('a1').configuration(2, { cluster: 'other' }),
    'its name is "other"',
  ],
  [
    'a configuration of another cluster with the same name',
    () => fromStart().stop('a1').configuration(2, { identity: 'second' }),
    'its identity is "second"',
  ],
  [
    'an idle member of another cluster',
    () => {
      const script = fromStart();
      rmSync(script.fileOf('a3'));
      return script.header('a3', 'start', {}, { identity: 'second', disk: 'new' });
    },
    'its identity is "second"',
  ],
  [
    'a segment of another data directory, even without events',
    () => fromStart().header('a3', 'start', {}, { disk: 'new' }),
    'a different data directory',
  ],
])('%s is inconclusive', async (_, script, reason) => {
  expect(await script().validate()).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining(reason),
  });
});

test('counts all gaps, including those that are not listed', async () => {
  const script = fromStart();
  for (let i = 0; i < 25; i++) {
    script.header('a3', 'start').event('a3', 'Ask', {});
    rmSync(script.fileOf('a3'));
    script.header('a3', 'start');
  }
  expect((await script.validate()).reason).toContain('There are 24 more problems');
});

test('no slot is covered in a configuration in which a member has no file', async () => {
  const script = fromStart().stop('a1');
  rmSync(script.fileOf('a3'));
  const { verdict, covered } = await script.configuration(2).validate();
  expect([verdict, covered?.configuration, covered?.slots]).toEqual(['conforms', 1, undefined]);
});

test('--follow reports a member’s first segment if it arrives after its unseen events were assumed', async () => {
  const vote = { b: 0, s: 2, v: '0.2' };
  const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
  // The file of a3 shows that it has not voted.
  script.event('a3', 'Ask', {}).send('a3', 'a1').event('a1', 'Execute', { s: 2, v: '0.2' });
  script.commit('a1', 'a2', 0, 3);
  expect(await script.outcome()).toBe('a1:9 v \\in Chosen(s)');
  const late = readFileSync(script.fileOf('a3'));
  rmSync(script.fileOf('a3'));
  const stop = new AbortController();
  const progress = (message: string): void => {
    if (stop.signal.aborted || !message.startsWith('14 events')) return;
    writeFileSync(script.fileOf('a3'), late);
    stop.abort();
  };
  const { reason } = await script.validate({ follow: stop.signal, graceMs: 0, progress });
  expect(reason).toContain('this file arrived after the events that depend on it');
});

test('a vote is not assumed if the member’s checkpoint shows that it was never cast', async () => {
  const vote = { b: 3, s: 101, v: '3.101' };
  const outcome = (votes: readonly number[][]): Promise<string> =>
    fromCheckpoints({ maxBal: 4, votes })
      .event('a1', 'Phase2a', vote)
      .event('a1', 'Phase2b', vote)
      .event('a1', 'Execute', { s: 101, v: '3.101' })
      .commit('a1', 'a2', 3, 102)
      .commit('a1', 'a2', 3, 103)
      .outcome();
  expect(await outcome([[102, 102, 3, 3]])).toBe('a1:4 v \\in Chosen(s)');
  // The vote in ballot 4 may have replaced a vote in ballot 3.
  expect(await outcome([[101, 101, 4, 3]])).toBe('conforms');
});

test('a leader’s checkpoint before its first proposal does not justify votes that it never requested', async () => {
  const script = new Script();
  for (const member of ['a1', 'a2', 'a3']) script.header(member, 'rotation', { maxBal: 3, done: 100 });
  script.commit('a1', 'a2', 3, 101).event('a2', 'Phase2b', { b: 3, s: 102, v: '3.102' });
  expect(await script.outcome()).toMatch(/^a2:3 \[type \|-> "2a"/);
});
