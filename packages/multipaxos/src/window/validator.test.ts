import { describe, expect, it } from 'vitest';
import type { LogEvent } from './event.js';
import { initialState } from './state.js';
import { apply, checkInvariants, newWindow } from './validator.js';

const constants = {
  acceptors: ['a1', 'a2', 'a3'],
  quorums: [
    ['a1', 'a2'],
    ['a1', 'a3'],
    ['a2', 'a3'],
  ],
};

const prepare = (b: number): LogEvent => ({ action: 'Phase1a', params: { b } });
const promise = (a: string, b: number): LogEvent => ({ action: 'Phase1b', params: { a, b } });
const propose = (b: number, s: number, v: string): LogEvent => ({ action: 'Phase2a', params: { b, s, v } });
const vote = (a: string, b: number, s: number, v: string): LogEvent => ({
  action: 'Phase2b',
  params: { a, b, s, v },
});
const execute = (a: string, s: number, v: string): LogEvent => ({ action: 'Execute', params: { a, s, v } });
const snapshot = (a: string, s: number): LogEvent => ({ action: 'Snapshot', params: { a, s } });
const install = (a: string, s: number): LogEvent => ({ action: 'Install', params: { a, s } });

it.each([
  ['b \\in Ballot', prepare(-1)],
  ['s \\in Slot', propose(0, 0, 'x')],
  ['Next', { action: 'Phase3', params: {} } as unknown as LogEvent],
])('rejects an event that does not satisfy %s', (guard, event) => {
  expect(newWindow(constants).take(event)).toMatchObject({ type: 'refused', guards: [{ guard }] });
});

describe('the invariant checks', () => {
  // The guards would prevent these states, so the tests bypass them.
  const after = (...events: readonly LogEvent[]): ReturnType<typeof initialState> => {
    const state = initialState(constants, { spare: 10, most: 10 });
    for (const event of events) apply(state, event);
    return state;
  };
  const first = [prepare(0), propose(0, 1, 'x'), vote('a1', 0, 1, 'x'), vote('a2', 0, 1, 'x')];

  it('detect a second chosen command in a slot', () => {
    const state = after(...first, prepare(1), propose(1, 1, 'y'), vote('a2', 1, 1, 'y'));
    expect(checkInvariants(state, vote('a2', 1, 1, 'y'))).toBeUndefined();
    expect(checkInvariants(state, vote('a3', 1, 1, 'y'))).toEqual({
      type: 'violated',
      invariant: 'Agreement',
      because: 'both x and y are chosen for slot 1',
    });
  });

  it('detect a proposal while a different command may be chosen', () => {
    const state = after(...first.slice(0, 3), promise('a2', 1), promise('a3', 1));
    // Neither a2 nor a3 will vote in ballot 0 any more, so nothing can be chosen there.
    expect(checkInvariants(state, propose(1, 1, 'y'))).toBeUndefined();
    expect(checkInvariants(after(...first), propose(1, 1, 'x'))).toBeUndefined();
    expect(checkInvariants(after(...first), propose(1, 1, 'y'))).toMatchObject({ invariant: 'NamedSafe' });
  });
});

describe('a window', () => {
  it('accepts a returning member that installs a snapshot, and is inconclusive on dropped slots', () => {
    const window = newWindow(constants, { spare: 0, most: 20 });
    const take = (...events: readonly LogEvent[]): void => {
      for (const event of events) expect([event, window.take(event)]).toEqual([event, undefined]);
    };
    take(prepare(0), promise('a1', 0), promise('a2', 0));
    for (let s = 1; s <= 100; s += 1) {
      const v = `0.${s}`;
      take(
        propose(0, s, v),
        vote('a1', 0, s, v),
        vote('a2', 0, s, v),
        execute('a1', s, v),
        execute('a2', s, v),
      );
      if (s % 10 === 0) take(snapshot('a1', s), snapshot('a2', s));
      expect(window.size).toBeLessThanOrEqual(20);
    }
    expect(window.take(execute('a3', 1, '0.1'))).toEqual({
      type: 'unjudged',
      because: expect.stringMatching(/slot 1, .* from 81 on/),
    });
    expect(window.take(install('a3', 95))).toMatchObject({ type: 'refused' });
    take(install('a3', 90), execute('a3', 91, '0.91'), promise('a3', 0), vote('a3', 0, 95, '0.95'));
    expect(window.size).toBe(10);
  });

  it.each([
    [{ ...constants, quorums: [['a1'], ['a2', 'a3']] }, 'two quorums are disjoint'],
    [{ ...constants, quorums: [['a1', 'a4']] }, 'a4 is in a quorum but is not an acceptor'],
    [{ ...constants, quorums: [] }, 'there are no quorums'],
    [{ ...constants, acceptors: [] }, '1 to 30 acceptors'],
  ])('rejects constants that violate an assumption: %#', (invalid, message) => {
    expect(() => newWindow(invalid)).toThrow(message);
  });
});
