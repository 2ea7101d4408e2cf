import { parseValue } from '@synod/tla';
import type { Acceptor, Ballot, Value } from '@synod/voting';
import { describe, expect, it } from 'vitest';
import {
  constants,
  m1a,
  m1b,
  m2a,
  m2b,
  message,
  type PerAcceptor,
  state,
  texts,
  type Variables,
} from '../test/fixtures.js';
import { Init } from './Init.js';
import { Phase1a } from './Phase1a.js';
import { Phase1b } from './Phase1b.js';
import { Phase2a } from './Phase2a.js';
import { Phase2b } from './Phase2b.js';
import { Send } from './Send.js';

const k = constants();
const a1 = parseValue('a1') as Acceptor;

/** The expected states after a step. */
function expected(...after: readonly Variables[]): readonly string[] {
  return texts(after.map(state));
}

it('Init: no acceptor has promised or voted, and no message has been sent', () => {
  expect(texts(Init(k))).toEqual(expected({}));
});

describe('Send', () => {
  const s = state({ msgs: [m1a(0)] });

  it('adds a message', () => {
    expect(Send(s, message(m1a(1)))).toEqual(state({ msgs: [m1a(0), m1a(1)] }).msgs);
  });

  it('changes nothing if the message was already sent', () => {
    expect(Send(s, message(m1a(0)))).toBe(s.msgs);
  });
});

describe('Phase1a', () => {
  it('is always enabled, and only sends a 1a', () => {
    const before: Variables = { maxBal: [1, 0, 2], maxVBal: [0, -1, -1], maxVal: ['v1', 'None', 'None'] };
    const after = texts(Phase1a(state({ ...before, msgs: [m2a(0, 'v1')] }), 1 as Ballot));
    expect(after).toEqual(expected({ ...before, msgs: [m2a(0, 'v1'), m1a(1)] }));
    expect(texts(Phase1a(state({ msgs: [m1a(1)] }), 1 as Ballot))).toEqual(expected({ msgs: [m1a(1)] }));
  });
});

describe('Phase1b', () => {
  const phase1b = (variables: Variables): readonly string[] => texts(Phase1b(state(variables), a1));

  it('promises, and reports that there is no vote', () => {
    const after = { maxBal: [1, 2, -1], msgs: [m1a(1), m1b('a1', 1)] } as const;
    expect(phase1b({ maxBal: [0, 2, -1], msgs: [m1a(1)] })).toEqual(expected(after));
  });

  it('reports the last vote, and keeps it', () => {
    const vote = { maxVBal: [0, 1, -1], maxVal: ['v2', 'v3', 'None'] } as const;
    const after = { ...vote, maxBal: [2, 1, -1], msgs: [m1a(2), m1b('a1', 2, 0, 'v2')] } as const;
    expect(phase1b({ ...vote, maxBal: [0, 1, -1], msgs: [m1a(2)] })).toEqual(expected(after));
  });

  it('yields one successor for each 1a message with a higher ballot', () => {
    const msgs = [m1a(0), m1a(1), m1a(2)];
    expect(phase1b({ maxBal: [0, 0, 0], msgs })).toEqual(
      expected(
        { maxBal: [1, 0, 0], msgs: [...msgs, m1b('a1', 1)] },
        { maxBal: [2, 0, 0], msgs: [...msgs, m1b('a1', 2)] },
      ),
    );
  });

  it.each([
    ['Phase1b: a message that is not a 1a', m2a(1, 'v1')],
    ['Phase1b: a 1b from another acceptor', m1b('a2', 1)],
    ['Phase1b: a 2b from another acceptor', m2b('a2', 1, 'v1')],
  ])('%s does not enable the action: /\\ m.type = "1a"', (_, other) => {
    expect(phase1b({ msgs: [other] })).toEqual([]);
    expect(phase1b({ msgs: [other, m1a(1)] })).toHaveLength(1);
  });

  it.each([1, 2])('is disabled by a promise for ballot %i: /\\ m.bal > maxBal[a]', (maxBal) => {
    expect(phase1b({ maxBal: [maxBal, -1, -1], msgs: [m1a(1)] })).toEqual([]);
  });
});

describe('Phase2a', () => {
  const phase2a = (b: number, v: string, msgs: readonly string[]): readonly string[] =>
    texts(Phase2a(k, state({ maxBal: [2, 2, 2], msgs }), b as Ballot, parseValue(v) as Value));
  const promisesWithoutVotes = [m1b('a1', 1), m1b('a2', 1)];

  it('proposes any value if a quorum reports no votes, and changes nothing else', () => {
    for (const v of ['v1', 'v2', 'v3']) {
      const after: Variables = { maxBal: [2, 2, 2], msgs: [...promisesWithoutVotes, m2a(1, v)] };
      expect(phase2a(1, v, promisesWithoutVotes)).toEqual(expected(after));
    }
  });

  it('yields one successor for each quorum that has promised', () => {
    expect(phase2a(1, 'v1', [...promisesWithoutVotes, m1b('a3', 1)])).toHaveLength(3);
  });

  it('is disabled by an earlier proposal in the same ballot: /\\ ~ \\E m \\in msgs : m.type = "2a" /\\ m.bal = b', () => {
    expect(phase2a(1, 'v1', [...promisesWithoutVotes, m2a(1, 'v1')])).toEqual([]);
    expect(phase2a(1, 'v1', [...promisesWithoutVotes, m2a(1, 'v2')])).toEqual([]);
    // Neither a proposal in another ballot nor a vote in this ballot disables it.
    expect(phase2a(1, 'v1', [...promisesWithoutVotes, m2a(0, 'v1')])).toHaveLength(1);
    expect(phase2a(1, 'v1', [...promisesWithoutVotes, m2b('a1', 1, 'v1')])).toHaveLength(1);
  });

  it.each<[string, number, string, readonly string[]]>([
    ['a single promise', 1, 'v1', [m1b('a1', 1)]],
    ['promises for two different ballots', 1, 'v1', [m1b('a1', 1), m1b('a2', 2)]],
    [
      'Phase2a: a quorum has sent messages, but not 1b messages',
      0,
      'v2',
      [m2b('a1', 0, 'v1'), m2b('a2', 0, 'v1')],
    ],
    ['two promises from one acceptor', 2, 'v1', [m1b('a1', 2), m1b('a1', 2, 0, 'v1')]],
  ])('is disabled by %s: /\\ \\A a \\in Q : \\E m \\in Q1b : m.acc = a', (_, b, v, msgs) => {
    expect(phase2a(b, v, msgs)).toEqual([]);
  });

  const votedTwice = [m1b('a1', 2, 0, 'v1'), m1b('a2', 2, 1, 'v2')];
  const votedTwiceSwapped = [m1b('a1', 2, 1, 'v2'), m1b('a2', 2, 0, 'v1')];

  it.each<[string, string, readonly string[], number]>([
    ['Phase2a: a quorum member has voted for another value', 'v2', [m1b('a1', 2), m1b('a2', 2, 0, 'v1')], 0],
    ['Phase2a: a quorum member has voted for the value', 'v1', [m1b('a1', 2), m1b('a2', 2, 0, 'v1')], 1],
    [
      'Phase2a: a quorum has voted in two ballots, and the value comes from the lower ballot',
      'v1',
      votedTwice,
      0,
    ],
    [
      'Phase2a: a quorum has voted in two ballots, and the value comes from the higher ballot',
      'v2',
      votedTwice,
      1,
    ],
    [
      'Phase2a: the value comes from the lower ballot, with the acceptors swapped',
      'v1',
      votedTwiceSwapped,
      0,
    ],
    [
      'Phase2a: the value comes from the higher ballot, with the acceptors swapped',
      'v2',
      votedTwiceSwapped,
      1,
    ],
    ['Phase2a: a value that no quorum member voted for', 'v3', votedTwice, 0],
  ])('%s', (_, v, msgs, successors) => {
    expect(phase2a(2, v, msgs)).toHaveLength(successors);
  });

  it('ignores votes reported by acceptors outside the quorum', () => {
    const msgs = [m1b('a1', 2), m1b('a2', 2), m1b('a3', 2, 1, 'v1')];
    // {a1, a2} is the only quorum without a vote.
    expect([phase2a(2, 'v2', msgs).length, phase2a(2, 'v1', msgs).length]).toEqual([1, 3]);
  });
});

describe('Phase2b', () => {
  const phase2b = (variables: Variables): readonly string[] => texts(Phase2b(state(variables), a1));

  it('votes for the proposed value, and raises maxBal', () => {
    const initialMaxBal: PerAcceptor = [0, 2, -1];
    const before: Variables = { maxBal: initialMaxBal, maxVBal: [0, 1, -1], maxVal: ['v1', 'v3', 'None'] };
    const after: Variables = {
      maxBal: [1, 2, -1],
      maxVBal: [1, 1, -1],
      maxVal: ['v2', 'v3', 'None'],
      msgs: [m2a(1, 'v2'), m2b('a1', 1, 'v2')],
    };
    expect(phase2b({ ...before, msgs: [m2a(1, 'v2')] })).toEqual(expected(after));
  });

  it('votes in the ballot that it has promised', () => {
    expect(phase2b({ maxBal: [1, -1, -1], msgs: [m2a(1, 'v2')] })).toHaveLength(1);
  });

  it.each([m1a(1), m1b('a2', 1), m2b('a2', 1, 'v1')])(
    'is not enabled by a message other than a 2a: %s: /\\ m.type = "2a"',
    (other) => {
      expect(phase2b({ msgs: [other] })).toEqual([]);
      expect(phase2b({ msgs: [other, m2a(1, 'v1')] })).toHaveLength(1);
    },
  );

  it('is disabled by a promise for a higher ballot: /\\ m.bal >= maxBal[a]', () => {
    expect(phase2b({ maxBal: [2, -1, -1], msgs: [m2a(1, 'v1')] })).toEqual([]);
  });

  it('yields one successor for each 2a message', () => {
    expect(phase2b({ msgs: [m2a(0, 'v1'), m2a(1, 'v2')] })).toHaveLength(2);
  });
});
