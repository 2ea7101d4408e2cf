import { describe, expect, it } from 'vitest';
import { formatEffects, from, propose, runInputs } from '../test/inputs.js';
import { clusterOf } from './cluster.js';
import { node } from './node.js';
import type { Input } from './role.js';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const a1 = node('a1', cluster);

const promise = (acc: string): Input => from(acc, { type: '1b', acc, bal: 0, mbal: -1, mval: undefined });
const vote = (acc: string): Input => from(acc, { type: '2b', acc, bal: 0, val: 'A' });

describe('a node', () => {
  it('has the roles that the cluster assigns to it', () => {
    expect(Object.keys(a1.initial)).toEqual(['acceptor', 'proposer', 'learner']);
    const splitRoles = clusterOf(['a1', 'a2'], { proposers: ['p'], learners: ['p', 'l'] });
    expect(Object.keys(node('a1', splitRoles).initial)).toEqual(['acceptor']);
    expect(Object.keys(node('p', splitRoles).initial)).toEqual(['proposer', 'learner']);
    expect(node('x', splitRoles).initial).toEqual({});
  });

  it('passes a proposal to its proposer and its learner', () => {
    const { state, effects } = runInputs(a1, propose('A'));
    expect(state).toMatchObject({ proposer: { value: 'A' }, learner: { proposing: true } });
    expect(formatEffects(effects).filter((effect) => effect.startsWith('timer'))).toEqual([
      'timer proposer 1 in 200',
      'timer learner 1 in 200',
    ]);
  });

  it('informs its proposer of the value that its learner learns', () => {
    const { state, effects } = runInputs(a1, propose('A'), vote('a2'), vote('a3'));
    expect(state.proposer?.phase).toEqual({ type: 'decided', val: 'A' });
    expect(formatEffects(effects)).toEqual(['learned 0 A']);
  });

  it('makes its learner wait for any value that its proposer proposes', () => {
    const voted: Input = from('a3', { type: '1b', acc: 'a3', bal: 3, mbal: 1, mval: 'K' });
    const inputs = [from('a2', { type: 'rejected', bal: 0, maxBal: 1 }), from('a2', { type: 'finish' })];
    const { state, effects } = runInputs(
      a1,
      ...inputs,
      from('a2', { type: '1b', acc: 'a2', bal: 3, mbal: -1, mval: undefined }),
      voted,
    );
    expect(formatEffects(effects)[0]).toBe('Phase2a(3, K)');
    expect(formatEffects(effects).at(-1)).toBe('timer learner 1 in 200');
    expect(state.learner).toMatchObject({ waiting: true, proposing: true });
  });

  it('replies to a query with its vote and with the chosen value', () => {
    const accepted = from('a2', { type: '2a', bal: 1, val: 'A' });
    const { effects } = runInputs(a1, accepted, vote('a2'), vote('a3'), from('a3', { type: 'ask' }));
    expect(formatEffects(effects)).toEqual(['to a3: 2b a1 1 A', 'to a3: chosen 0 A']);
  });

  it('restores each role from the WAL', () => {
    const records = [
      { type: 'ballot', bal: 3 },
      { type: 'vote', bal: 4, val: 'A' },
      { type: 'promise', bal: 5 },
    ] as const;
    expect(records.reduce((state, record) => a1.restore(state, record), a1.initial)).toEqual({
      acceptor: { maxBal: 5, maxVBal: 4, maxVal: 'A' },
      proposer: { ...a1.initial.proposer, ballot: 3 },
      learner: a1.initial.learner,
    });
  });

  it('takes at most one action per step', () => {
    const { effects } = runInputs(a1, propose('A'), promise('a1'), promise('a2'));
    expect(effects.filter(({ type }) => type === 'action')).toHaveLength(1);
  });
});
