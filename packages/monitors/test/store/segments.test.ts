import { describe, expect, test } from 'vitest';
import { fromCheckpoints, fromStart, Script } from './segment-script.js';

const allows = '\\E Q \\in Quorum : Answered(b, Q) /\\ Allows(b, Q, s, v)';
const proposed = '[type |-> "2a", bal |-> b, slot |-> s, val |-> v] \\in msgs';

describe('after trusted checkpoints', () => {
  test('the report lists the validated slot range and the trusted checkpoints', async () => {
    const script = fromCheckpoints().commit('a1', 'a2', 3, 101).commit('a1', 'a3', 3, 102);
    const { verdict, covered } = await script.validate();
    expect(verdict).toBe('conforms');
    expect(covered).toMatchObject({ slots: { from: 101, to: 102 }, assumedEvents: 0, gaps: [] });
    expect(covered?.trusted).toHaveLength(3);
  });

  test('checkpoints without events are inconclusive', async () => {
    expect(await fromCheckpoints().outcome()).toBe('could not tell');
  });

  test.each<[string, (script: Script) => Script, string]>([
    [
      'a vote below the checkpoint’s promise',
      (s) => s.event('a2', 'Phase2b', { b: 1, s: 101, v: '1.101' }),
      'a2:2 b >= maxBal[a]',
    ],
    [
      'a vote that the traced leader never requested',
      (s) => s.event('a2', 'Phase2b', { b: 3, s: 101, v: '3.101' }),
      `a2:2 ${proposed}`,
    ],
    [
      'an execution without votes',
      (s) => s.event('a2', 'Execute', { s: 101, v: '3.101' }),
      'a2:2 v \\in Chosen(s)',
    ],
    ['a skipped slot', (s) => s.event('a1', 'Phase2a', { b: 3, s: 102, v: '3.102' }), `a1:2 ${allows}`],
    [
      'a new ballot without promises',
      (s) => s.event('a2', 'Phase2a', { b: 4, s: 101, v: '4.101' }),
      `a2:2 ${allows}`,
    ],
    [
      'a new leader that ignores a vote',
      (s) => s.choose('a1', 'a2', 3, 101).elect('a2', 'a3', 4).choose('a2', 'a3', 4, 101),
      `a2:5 ${allows}`,
    ],
    [
      'installing a snapshot that no member has taken',
      (s) => s.event('a3', 'Install', { s: 120 }),
      'a3:2 Len(m.log) = s',
    ],
  ])('%s diverges', async (_, run, outcome) => {
    expect(await run(fromCheckpoints()).outcome()).toBe(outcome);
  });

  test('a new leader must adopt a vote that only a checkpoint shows', async () => {
    const elected = (): Script => fromCheckpoints({ votes: [[101, 101, 0, 0]] }).elect('a2', 'a3', 4);
    const adopted = elected()
      .choose('a2', 'a3', 4, 101, '0.101')
      .event('a2', 'Execute', { s: 101, v: '0.101' });
    expect(await adopted.commit('a2', 'a3', 4, 102).outcome()).toBe('conforms');
    expect(await elected().choose('a2', 'a3', 4, 101).outcome()).toBe(`a2:4 ${allows}`);
  });

  test('one member’s late checkpoint does not hide violations by the others', async () => {
    const late = (): Script => fromCheckpoints({ base: 200, done: 200 });
    const withLeaderVote = (): Script =>
      late()
        .event('a1', 'Phase2a', { b: 3, s: 101, v: '3.101' })
        .event('a1', 'Phase2b', { b: 3, s: 101, v: '3.101' });
    const execute = { s: 101, v: '3.101' };
    // a3 may have cast the second vote, but it is not a quorum by itself.
    expect((await withLeaderVote().event('a1', 'Execute', execute).validate()).covered).toMatchObject({
      assumedEvents: 1,
    });
    expect(await late().event('a1', 'Execute', execute).outcome()).toBe('a1:2 v \\in Chosen(s)');
    const other = withLeaderVote()
      .event('a1', 'Execute', execute)
      .event('a2', 'Execute', { s: 101, v: 'noop' });
    expect(await other.outcome()).toBe('a2:2 v \\in Chosen(s)');
  });
});

describe('a later checkpoint', () => {
  const voted = { maxBal: 0, votes: [[1, 1, 0, 0]] };

  test.each<[string, string, object, string]>([
    ['preserves the state', 'start', voted, 'conforms'],
    ['preserves the state', 'rotation', voted, 'conforms'],
    ['has lost a promise', 'start', { votes: [] }, 'a2:1 b > maxBal[a]'],
    ['has lost a vote', 'start', { maxBal: 0 }, 'a2:1 VotesKept'],
    ['has lost a vote', 'gap', { maxBal: 0 }, 'a2:1 VotesKept'],
    ['has changed a vote', 'start', { maxBal: 0, votes: [[1, 1, 0, -1]] }, 'a2:1 VotesKept'],
    ['has an unrecorded promise', 'rotation', { ...voted, maxBal: 3 }, 'a2:1 Next'],
    ['has a vote that was never requested', 'start', { maxBal: 0, votes: [[1, 2, 0, 0]] }, 'could not tell'],
    ['preserves the state', 'gap', voted, 'could not tell'],
  ])('that %s (cause: %s)', async (_, cause, state, outcome) => {
    expect(await fromStart().header('a2', cause, state).outcome()).toBe(outcome);
  });

  test('may contain a vote that a crash left unrecorded, and that vote counts towards a quorum', async () => {
    const vote = { b: 0, s: 2, v: '0.2' };
    const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
    script.header('a2', 'start', { maxBal: 0, votes: [[1, 2, 0, 0]] }).send('a2', 'a1');
    const { verdict, covered } = await script.event('a1', 'Execute', { s: 2, v: '0.2' }).validate();
    expect({ verdict, covered }).toMatchObject({
      verdict: 'conforms',
      covered: { slots: { from: 1, to: 2 } },
    });
  });

  test('is treated as following a trace gap if a peer has seen events that the file lacks', async () => {
    const script = fromStart().skip('a2', 1).send('a2', 'a1').header('a2', 'start', voted);
    expect((await script.commit('a1', 'a3', 0, 2).validate()).reason).toContain('events of a2 are missing');
  });

  test('ends a trace gap, so that later violations are found', async () => {
    const script = fromStart().skip('a2', 5).header('a2', 'gap', voted, { error: 'ENOSPC' });
    expect((await script.validate()).reason).toContain('could not write its trace (ENOSPC)');
    expect(await script.event('a1', 'Execute', { s: 2, v: '0.2' }).outcome()).toBe('a1:7 v \\in Chosen(s)');
  });
});

test.each<[string, (script: Script) => Script, string]>([
  ['a corrupt line', (s) => s.line('a2', '{"clock":[1,2'), 'a2.c1.000001.ndjson:4: this line is corrupt'],
  [
    'a deleted line',
    (s) => s.skip('a1', 1).commit('a1', 'a3', 0, 2),
    'a1.c1.000001.ndjson:7: events are missing',
  ],
  [
    'another cluster',
    (s) => s.header('a2', 'start', {}, { disk: 'new' }).event('a2', 'Phase1a', { b: 1 }),
    'a different data directory',
  ],
])('%s is inconclusive', async (_, run, reason) => {
  expect(await run(fromStart()).validate()).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining(reason),
  });
});

test('--follow reads new files, and stops at a divergence', async () => {
  const script = fromStart();
  let polls = 0;
  const progress = (): void => {
    polls += 1;
    if (polls === 1) script.header('a3', 'rotation').commit('a1', 'a3', 0, 2);
    if (polls === 2) script.event('a3', 'Execute', { s: 2, v: '0.2' });
  };
  const report = await script.validate({ follow: new AbortController().signal, graceMs: 1, progress });
  expect(report).toMatchObject({
    verdict: 'diverges',
    matched: 11,
    divergence: { first: { process: 'a3', line: 3 } },
  });
});

describe('a read', () => {
  /** Records the arrival of a read (Ask), and returns the fields for its response (Answer). */
  const ask = (script: Script, member = 'a1', b = 0): object => ({
    b,
    asked: script.event(member, 'Ask', {}).count(member),
    seen: 1,
    index: 1,
  });
  const confirm = (script: Script, leader: string, follower: string, b: number): Script =>
    script.send(leader, follower).event(follower, 'Confirm', { b }).send(follower, leader);

  test('conforms if a quorum confirms the leader between the request and the response', async () => {
    const script = fromStart();
    const answer = ask(script);
    const { covered } = await confirm(script, 'a1', 'a3', 0).event('a1', 'Answer', answer).validate();
    expect(covered).toMatchObject({ checked: { reads: 1 }, assumedEvents: 0, gaps: [] });
  });

  test('diverges if the confirmation predates the request or is still in transit', async () => {
    const early = confirm(fromStart(), 'a1', 'a3', 0);
    expect(await early.event('a1', 'Answer', ask(early)).outcome()).toBe('a1:8 Confirmed');
    const late = fromStart();
    const answer = ask(late);
    expect(
      await late.send('a1', 'a3').event('a3', 'Confirm', { b: 0 }).event('a1', 'Answer', answer).outcome(),
    ).toBe('a1:8 Confirmed');
  });

  test('needs a confirmation after trusted checkpoints too', async () => {
    const script = fromCheckpoints();
    expect(await script.event('a1', 'Answer', ask(script, 'a1', 3)).outcome()).toBe('a1:3 Confirmed');
  });

  test('may have been confirmed before a restart that reset the clock of a trusted checkpoint', async () => {
    const outcome = (started: number): Promise<string> => {
      const state = { maxBal: 3, done: 100 };
      const script = new Script().header('a1', 'rotation', state).header('a2', 'rotation', state);
      script.send('a3', 'a1').skip('a3', 500).header('a3', 'rotation', state, { started });
      return script
        .event('a1', 'Answer', ask(script, 'a1', 3))
        .commit('a1', 'a2', 3, 101)
        .outcome();
    };
    expect(await outcome(1400)).toBe('conforms');
    expect(await outcome(1000)).toBe('a1:3 Confirmed');
  });

  test('cannot be confirmed by a member that has promised a higher ballot', async () => {
    expect(await confirm(fromStart().elect('a2', 'a3', 1), 'a1', 'a3', 0).outcome()).toBe(
      'a3:3 maxBal[a] <= read.bal',
    );
  });

  test.each<[string, (script: Script) => Script, object, string]>([
    ['a leader', (s) => s, {}, 'a2:5 Leads(read.bal)'],
    [
      'a leader that has executed the slots reported in phase 1',
      (s) => s.elect('a2', 'a3', 1),
      {},
      'a2:7 CaughtUp(read.bal)',
    ],
    [
      'the current state',
      (s) => s.event('a2', 'Execute', { s: 1, v: '0.1' }).elect('a2', 'a3', 1),
      { index: 0 },
      'a2:8 run[read.bal]',
    ],
  ])('needs %s', async (_, prepare, fields, outcome) => {
    const script = prepare(fromStart().send('a1', 'a2'));
    const answer = { ...ask(script, 'a2', 1), ...fields };
    expect(await confirm(script, 'a2', 'a3', 1).event('a2', 'Answer', answer).outcome()).toBe(outcome);
  });
});

test('a vote counts only if it was durable before the execution', async () => {
  const vote = { b: 0, s: 2, v: '0.2' };
  const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
  script.send('a1', 'a2').send('a2', 'a1').event('a2', 'Phase2b', vote);
  expect(await script.event('a1', 'Execute', { s: 2, v: '0.2' }).outcome()).toBe('a1:9 v \\in Chosen(s)');
});

test.each([
  ['Execute', { s: 2, v: '0.2' }, 'SameCommands'],
  ['Applied', { s: 1 }, 'SameResults'],
  ['State', { index: 1 }, 'SameState'],
])('members must agree on the digest of %s', async (action, fields, condition) => {
  const run = (digest: number): Promise<string> => {
    const script = fromStart()
      .choose('a1', 'a2', 0, 2)
      .event('a1', action, { ...fields, digest: 7 })
      .send('a1', 'a2');
    return script
      .event('a2', 'Execute', { s: 1, v: '0.1' })
      .event('a2', action, { ...fields, digest })
      .outcome();
  };
  expect([await run(7), await run(8)]).toEqual(['conforms', `a2:6 ${condition}`]);
});
