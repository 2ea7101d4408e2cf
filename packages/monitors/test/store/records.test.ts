import { describe, expect, test } from 'vitest';
import { Script } from './segment-script.js';

/** A new cluster whose members record one class, in which `a1` leads ballot 0 and has executed slot 1. */
const recording = (name: string): Script => new Script().configuration(1, { records: [name] });

/** The state of `a2` in `recording`, for a later header. */
const a2 = { maxBal: 0, votes: [[1, 1, 0, 0]] };

async function coverage(script: Script, name: string): Promise<unknown> {
  const { verdict, covered } = await script.validate();
  const { examined, skipped } = covered?.records?.find((other) => other.name === name) ?? {};
  return { verdict, examined, skipped };
}

describe('reads', () => {
  test.each([
    ['Read', { seen: 3, index: 4, applied: 4 }, 'conforms'],
    ['Read', { seen: 3, applied: 4 }, 'a3:2 FreshRead'],
    ['Read', { seen: 3, index: 4, applied: 3 }, 'a3:2 FreshRead'],
    ['Read', { seen: 3, index: 2, applied: 4 }, 'a3:2 FreshRead'],
    ['Read', { seen: 3, index: 4 }, 'could not tell'],
    ['LocalRead', { seen: 3, applied: 3 }, 'conforms'],
    ['LocalRead', { seen: 3, applied: 2 }, 'a3:2 FreshRead'],
  ])('%s %j: %s', async (action, fields, outcome) => {
    expect(await recording('reads').event('a3', action, fields).outcome()).toBe(outcome);
  });

  test.each([
    [5, 'conforms'],
    [1, 'a3:3 FreshRead'],
  ])("a follower's read index %i is compared with the leader's answer: %s", async (index, outcome) => {
    const script = recording('reads');
    const answer = (answered: number): void => {
      const asked = script.event('a1', 'Ask', {}).count('a1');
      script.send('a1', 'a2').event('a2', 'Confirm', { b: 0 }).send('a2', 'a1');
      script.event('a1', 'Answer', { b: 0, asked, seen: answered, index: answered });
    };
    answer(1);
    const asked = script.event('a3', 'Ask', {}).send('a3', 'a1').count('a3');
    answer(5);
    const origin = { leader: 'a1', asked, answered: script.send('a1', 'a3').count('a1') };
    expect(await script.event('a3', 'Read', { seen: 0, index, applied: 5, ...origin }).outcome()).toBe(
      outcome,
    );
  });
});

describe('syncs', () => {
  const vote = { b: 0, s: 1, v: '0.1' };
  /** `a3` starts to record its syncs, and has received the proposal for slot 1. */
  const restarted = (fields: object = {}): Script =>
    new Script()
      .configuration(1)
      .header('a3', 'start', {}, { records: ['syncs'], ...fields })
      .send('a1', 'a3');

  test.each([
    [{ by: 'O_DSYNC', votes: [[1, 2, 0]] }, 'conforms'],
    [{ by: 'none', votes: [[1, 1, 0]] }, 'a3:3 VoteFollowsSync'],
    [{ by: 'fdatasync', votes: [[2, 2, 0]] }, 'a3:3 VoteFollowsSync'],
    [{ by: 'fdatasync', votes: [[1, 1, 3]] }, 'a3:3 VoteFollowsSync'],
    [{ by: 'fdatasync', promises: [0] }, 'a3:3 VoteFollowsSync'],
    [{ by: 'hope', votes: [[1, 1, 0]] }, 'could not tell'],
  ])('a vote after %j: %s', async (sync, outcome) => {
    expect(await restarted().event('a3', 'Sync', sync).event('a3', 'Phase2b', vote).outcome()).toBe(outcome);
  });

  test('a promise needs a sync too', async () => {
    expect(await restarted().event('a3', 'Phase1b', { b: 0 }).outcome()).toBe('a3:2 VoteFollowsSync');
  });

  test('a vote is skipped if its sync precedes the trace, or if the method is unknown', async () => {
    const unknown = restarted().event('a3', 'Sync', { by: 'unknown', votes: [[1, 1, 0]] });
    for (const script of [restarted({ written: [0, 1] }), unknown])
      expect(await coverage(script.event('a3', 'Phase2b', vote), 'syncs')).toEqual({
        verdict: 'conforms',
        examined: 0,
        skipped: 1,
      });
    expect(
      await restarted({ written: [0, 0] })
        .event('a3', 'Phase2b', vote)
        .outcome(),
    ).toBe('a3:2 VoteFollowsSync');
  });
});

describe('retries', () => {
  /** `a2` has executed the commands 1 to 3 of session 7, at the indexes 10 to 14. */
  const executed = (): Script => recording('retries').event('a2', 'Commands', { runs: [[7, 1, 3, 10, 14]] });
  const restart = (): Script => executed().header('a2', 'start', a2, { records: ['retries'] });

  test.each([
    ['Commands', { runs: [[7, 4, 4, 15, 15]] }, 'conforms'],
    ['Commands', { runs: [[7, 3, 4, 15, 16]] }, 'a2:5 AppliedOnce'],
    ['Commands', { runs: [[7, 5, 5, 15, 15]] }, 'a2:5 NoCommandLost'],
    ['Retry', { session: 7, sequence: 3, index: 15 }, 'conforms'],
    ['Retry', { session: 7, sequence: 4, index: 15 }, 'a2:5 NoCommandLost'],
    ['Commands', { runs: [[7, 4, 9, 15, 15]] }, 'could not tell'],
  ])('%s %j: %s', async (action, fields, outcome) => {
    expect(await executed().event('a2', action, fields).outcome()).toBe(outcome);
  });

  test('a replay is not a retry, but a command that is executed again after a restart is', async () => {
    const replay = restart()
      .event('a2', 'Commands', { runs: [[7, 1, 1, 10, 10]] })
      .event('a2', 'Commands', { runs: [[7, 2, 5, 12, 20]] });
    expect(await coverage(replay, 'retries')).toMatchObject({ verdict: 'conforms', examined: 5 });
    expect(
      await restart()
        .event('a2', 'Commands', { runs: [[7, 3, 3, 15, 15]] })
        .outcome(),
    ).toBe('a2:2 AppliedOnce');
  });

  test('a snapshot may contain commands that the member has not recorded', async () => {
    const installed = (): Script =>
      executed()
        .event('a2', 'SessionsRestored', {})
        .event('a2', 'Retry', { session: 7, sequence: 8, index: 50 });
    expect(
      await installed()
        .event('a2', 'Commands', { runs: [[7, 11, 11, 51, 51]] })
        .outcome(),
    ).toBe('conforms');
    expect(
      await installed()
        .event('a2', 'Commands', { runs: [[7, 8, 8, 51, 51]] })
        .outcome(),
    ).toBe('a2:7 AppliedOnce');
  });
});

describe('restores', () => {
  const saved = (): Script => recording('restores').event('a2', 'Saved', { index: 9, digest: 1 });

  test('a restore is compared with its own snapshot, and with that of another member', async () => {
    const own = (digest: number): Script =>
      saved()
        .header('a2', 'start', a2, { records: ['restores'] })
        .event('a2', 'Restored', { index: 9, digest });
    expect(await coverage(own(1), 'restores')).toEqual({ verdict: 'conforms', examined: 1, skipped: 0 });
    expect(await own(2).outcome()).toBe('a2:2 RestoreChangesNothing');
    const installed = saved().send('a2', 'a3').event('a3', 'Restored', { index: 9, digest: 2 });
    expect(await installed.outcome()).toBe('a3:2 RestoreChangesNothing');
  });

  test('a header carries the digest of a snapshot whose record has been deleted', async () => {
    const script = new Script().configuration(1, { records: ['restores'], saved: [9, 1] });
    const { divergence } = await script.event('a3', 'Restored', { index: 9, digest: 2 }).validate();
    expect(divergence?.first).toMatchObject({ process: 'a3', line: 2 });
  });

  test('a restore of a snapshot that precedes the trace is listed as not checked', async () => {
    const script = saved().event('a3', 'Restored', { index: 5, digest: 2 });
    expect(await coverage(script, 'restores')).toEqual({ verdict: 'conforms', examined: 0, skipped: 1 });
    expect((await script.validate()).unchecked).toContainEqual(
      expect.objectContaining({ name: 'the state after a restore', status: 'waived' }),
    );
  });
});
