import { describe, expect, it } from 'vitest';
import { smallConsensus, smallPaxos } from '../test/models.js';
import { checkLiveness, type LivenessClaim, type LivenessRow } from './claims.js';
import { unroll } from './lasso.js';

/** Summarizes each result as the name of the dropped premise, followed by the labels of the lasso's steps or by "holds". */
function summarize({ graph }: LivenessClaim, rows: readonly LivenessRow[]) {
  return rows.map(({ dropped, verdict, expected }) => {
    expect(expected).toBe(true);
    if (verdict.holds) return [dropped?.name, 'holds'];
    const { labels, stutters } = unroll(graph, verdict.lasso);
    return [dropped?.name, ...labels.map(({ key }) => key), stutters ? 'stutters' : 'repeats'];
  });
}

describe('checkLiveness', () => {
  it('Consensus chooses a value only if Next is fair', () => {
    const claim = smallConsensus();
    expect(summarize(claim, checkLiveness(claim))).toEqual([
      [undefined, 'holds'],
      ['Next', 'stutters'],
    ]);
  });

  it('Paxos chooses a value, and each premise is necessary', () => {
    const claim = smallPaxos();
    expect(claim.graph.size).toBe(3921);
    const rows = checkLiveness(claim);
    expect(summarize(claim, rows)).toEqual([
      [undefined, 'holds'],
      ['Phase1a', 'stutters'],
      ['Phase1b', 'Phase1a(0)', 'stutters'],
      ['Phase2a', 'Phase1a(0)', 'Phase1b(a1)', 'Phase1b(a2)', 'stutters'],
      ['Phase2b', 'Phase1a(0)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(0, v1)', 'stutters'],
      ['NoHigherBallot', 'Phase1a(0)', 'Phase1a(1)', 'Phase1b(a1)', 'Phase1b(a2)', 'stutters'],
    ]);
    // The same state counts as in TLC, without and with 1a messages above ballot 0.
    expect(rows.map(({ verdict }) => verdict.states)).toEqual([73, 73, 73, 73, 73, 3921]);
  });

  it('Paxos chooses a value when a lower ballot may have votes', () => {
    const claim = smallPaxos({
      Acceptor: '{a1, a2}',
      Quorum: '{{a2}, {a1, a2}}',
      Ballot: '{0, 1, 2}',
      LiveBallot: '1',
      LiveQuorum: '{a2}',
    });
    const rows = checkLiveness(claim);
    // TLC finds the same counts.
    expect(rows.map(({ verdict }) => [verdict.holds, verdict.states])).toEqual([
      [true, 377],
      ...[377, 377, 377, 377, 6253].map((states) => [false, states]),
    ]);
  });

  it('requires no fairness for acceptors outside LiveQuorum', () => {
    expect(smallPaxos().premises.flatMap(({ fairness }) => fairness.map(({ name }) => name))).toEqual([
      'WF_vars(Phase1a(0))',
      'WF_vars(Phase1b(a1))',
      'WF_vars(Phase1b(a2))',
      'WF_vars(\\E v \\in Value : Phase2a(0, v))',
      'WF_vars(Phase2b(a1))',
      'WF_vars(Phase2b(a2))',
    ]);
  });

  it('reports a redundant premise', () => {
    const { premises, ...claim } = smallConsensus();
    const idle = { name: 'Idle', text: 'TRUE', fairness: [] };
    expect(
      checkLiveness({ ...claim, premises: [...premises, idle] }).map(({ expected }) => expected),
    ).toEqual([true, true, false]);
  });

  it('reports a missing premise', () => {
    const claim = smallPaxos();
    const rows = checkLiveness({ ...claim, premises: claim.premises.slice(1) });
    expect(rows[0]).toMatchObject({ expected: false, verdict: { holds: false } });
  });
});

describe('paxosClaim', () => {
  it.each([
    [{ LiveBallot: '1' }, 'no ballot is higher than LiveBallot (1)'],
    [{ LiveBallot: '2' }, 'LiveBallot must be an element of Ballot'],
    [{ LiveBallot: '"0"' }, 'LiveBallot must be an element of Ballot'],
    [{ LiveQuorum: '{a1}' }, 'LiveQuorum must be an element of Quorum'],
    [{ LiveQuorum: 'a1' }, 'LiveQuorum must be an element of Quorum'],
  ])('rejects %j', (text, message) => {
    expect(() => smallPaxos(text)).toThrow(message);
  });
});
