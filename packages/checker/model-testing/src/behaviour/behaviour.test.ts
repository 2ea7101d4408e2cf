import { modelSpace, type StateSpace } from '@synod/state-space/internal';
import { key, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../../trace-validation/test/ticks.js';
import { graphModel, mailbox, seededRandom } from '../../test/mailbox.js';
import { endOf, type SpaceBehaviour } from './behaviour.js';
import { behaviourOf, stepLookup } from './by-labels.js';
import { randomBehaviour } from './random.js';
import { shrinkCandidates } from './shrink.js';

const model = graphModel(mailbox(3, ['a', 'b']));
const { space } = model;

function labels({ steps }: SpaceBehaviour): readonly string[] {
  return steps.map(({ label }) => label.key);
}

/** Whether the behaviour starts in an initial state and follows transitions of the space. */
function isBehaviour(stateSpace: StateSpace, { start, steps }: SpaceBehaviour): boolean {
  let state = start;
  for (const { label, to } of steps) {
    if (!stepLookup(stateSpace)(state, label).some((step) => step.to === to)) return false;
    state = to;
  }
  return stateSpace.initial.includes(start);
}

/** Shrinks greedily: continues from the first failing candidate until no candidate fails. */
function shrunk(
  stateSpace: StateSpace,
  behaviour: SpaceBehaviour,
  fails: (b: SpaceBehaviour) => boolean,
): SpaceBehaviour {
  for (const candidate of shrinkCandidates(stateSpace, behaviour)) {
    if (fails(candidate)) return shrunk(stateSpace, candidate, fails);
  }
  return behaviour;
}

describe('shrinkCandidates', () => {
  it('yields distinct, strictly shorter behaviours of the specification', () => {
    for (let seed = 1; seed < 40; seed++) {
      const behaviour = randomBehaviour(space, seed, seededRandom(seed));
      const candidates = [...shrinkCandidates(space, behaviour)];
      for (const candidate of candidates) {
        expect(candidate.steps.length).toBeLessThan(behaviour.steps.length);
        expect(isBehaviour(space, candidate)).toBe(true);
      }
      const texts = candidates.map(({ steps }) => steps.map(({ label, to }) => label.key + to).join());
      expect(new Set(texts).size).toBe(texts.length);
    }
    expect([...shrinkCandidates(space, { start: 0, steps: [] })]).toEqual([]);
  });

  it('yields the empty behaviour first', () => {
    const [first] = shrinkCandidates(space, randomBehaviour(space, 12, seededRandom(1)));
    expect(first?.steps).toEqual([]);
  });

  it('drops steps that depend on a removed step, and keeps the choice of message where possible', () => {
    const behaviour = behaviourOf(space, [
      'Send(1)',
      'Send(2)',
      'Take("a")',
      'Send(3)',
      'Take("a")',
      'Clear',
    ]);
    if (behaviour === undefined) throw new Error('no such behaviour');
    const candidates = [...shrinkCandidates(space, behaviour)].map((candidate) =>
      labels(candidate).join(' '),
    );
    // Without Send(3), message 3 cannot be taken and there is nothing to clear.
    expect(candidates).toContain('Send(1) Send(2) Take("a") Take("a")');
    // Without Send(1), the first Take takes 2 instead.
    expect(candidates).toContain('Send(2) Take("a") Send(3) Take("a") Clear');
    const taken = behaviourOf(space, [
      'Send(1)',
      'Send(2)',
      'Send(3)',
      'Take("b")',
      'Take("b")',
      'Take("b")',
    ]);
    const firstFiveSteps = taken && { ...taken, steps: taken.steps.slice(0, 5) };
    const withoutSend1 = [...shrinkCandidates(space, firstFiveSteps as SpaceBehaviour)].find(
      (candidate) => labels(candidate).join(' ') === 'Send(2) Send(3) Take("b") Take("b")',
    );
    // The original took 1, then 2. The candidate takes 2, then the only message left, 3.
    const last = withoutSend1?.steps.map(({ to }) => key(space.values(to)[1] as TlaValue));
    expect(last?.slice(2)).toEqual(['[a |-> 0, b |-> 2]', '[a |-> 0, b |-> 3]']);
  });

  it('keeps the steps after one that is no longer enabled', () => {
    const behaviour = behaviourOf(space, ['Send(3)', 'Take("a")', 'Send(1)', 'Clear', 'Send(2)']);
    const candidates = [...shrinkCandidates(space, behaviour as SpaceBehaviour)];
    expect(candidates.map((candidate) => labels(candidate).join(' '))).toContain('Send(1) Send(2)');
  });

  it('prefers the step with the same effect among steps with the same label', () => {
    const sent = behaviourOf(space, ['Send(1)', 'Send(2)', 'Send(3)']) as SpaceBehaviour;
    const label = { action: 'Take', parameters: ['b'], key: 'Take("b")' };
    for (const step of stepLookup(space)(endOf(sent), label)) {
      const candidates = shrinkCandidates(space, { ...sent, steps: [...sent.steps, step] });
      const taken = key(space.values(step.to)[1] as TlaValue);
      const ends = [...candidates].flatMap((candidate) =>
        labels(candidate).length === 3 && labels(candidate).at(-1) === label.key ? [endOf(candidate)] : [],
      );
      expect(ends.map((end) => key(space.values(end)[1] as TlaValue))).toContain(taken);
    }
  });

  it('shrinks 40 steps to the 3 that cause the failure and those that enable them', () => {
    let failingCount = 0;
    for (let seed = 1; seed <= 60; seed++) {
      const behaviour = randomBehaviour(space, 40, seededRandom(seed));
      // The failure: a takes 3, then b takes any message, then Clear.
      const fails = ({ steps }: SpaceBehaviour): boolean => {
        const expected = ['Take("a")', 'Take("b")', 'Clear'];
        let matched = 0;
        for (const { label, to } of steps) {
          const isMatch =
            label.key === expected[matched] &&
            (matched > 0 || key(space.values(to)[1] as TlaValue).startsWith('[a |-> 3'));
          if (isMatch) matched += 1;
        }
        return matched === 3;
      };
      if (!fails(behaviour)) continue;
      failingCount += 1;
      const result = shrunk(space, behaviour, fails);
      const sent = labels(result).filter((label) => label.startsWith('Send'));
      expect(labels(result).filter((label) => !label.startsWith('Send'))).toEqual([
        'Take("a")',
        'Take("b")',
        'Clear',
      ]);
      expect(sent.length).toBeLessThanOrEqual(2);
      // The result is minimal: removing any step and its dependants makes it pass.
      for (const candidate of shrinkCandidates(space, result)) expect(fails(candidate)).toBe(false);
    }
    expect(failingCount).toBeGreaterThan(20);
  });

  it('generates candidates lazily', () => {
    let queryCount = 0;
    const counting: StateSpace = {
      ...space,
      steps: (state, filter) => {
        queryCount += 1;
        return space.steps(state, filter);
      },
    };
    const behaviour = randomBehaviour(space, 1000, seededRandom(3));
    const [first, second] = shrinkCandidates(counting, behaviour);
    expect([first?.steps.length, second?.steps.length]).toEqual([0, 500]);
    expect(queryCount).toBe(0);
  });
});

describe('randomBehaviour', () => {
  it('returns a behaviour of the specification, deterministically for a given seed', () => {
    for (const seed of [1, 2, 3]) {
      const behaviour = randomBehaviour(space, 30, seededRandom(seed));
      expect(behaviour.steps).toHaveLength(30);
      expect(isBehaviour(space, behaviour)).toBe(true);
      expect(randomBehaviour(space, 30, seededRandom(seed))).toEqual(behaviour);
    }
    const inTypeScript = modelSpace(ticks(['p', 'q'], 3));
    expect(isBehaviour(inTypeScript, randomBehaviour(inTypeScript, 30, seededRandom(1)))).toBe(true);
  });

  it('picks actions uniformly, however many transitions each has', () => {
    const largeSpace = graphModel(mailbox(8, ['a'])).space;
    const clear = { action: 'Clear', parameters: [], key: 'Clear' };
    const behaviour = randomBehaviour(largeSpace, 3000, seededRandom(7));
    let [possible, taken, state] = [0, 0, behaviour.start];
    for (const { label, to } of behaviour.steps) {
      if (stepLookup(largeSpace)(state, clear).length > 0) possible += 1;
      if (label.action === 'Clear') taken += 1;
      state = to;
    }
    // A state has 8 Send transitions and 1 Clear transition.
    expect(possible).toBeGreaterThan(100);
    expect(taken / possible).toBeGreaterThan(0.4);
  });

  it('stops when no action is enabled', () => {
    const none: StateSpace = { ...space, steps: () => [] };
    expect(randomBehaviour(none, 5, seededRandom(1)).steps).toEqual([]);
  });
});

describe('behaviourOf', () => {
  it('finds a behaviour when a label leads to several states', () => {
    const expected = ['Send(1)', 'Send(3)', 'Take("a")', 'Take("a")', 'Clear'];
    const behaviour = behaviourOf(space, expected);
    expect(behaviour && labels(behaviour)).toEqual(expected);
    expect(behaviour && isBehaviour(space, behaviour)).toBe(true);
  });

  it('returns undefined if no behaviour has the labels', () => {
    expect(behaviourOf(space, ['Send(1)', 'Clear'])).toBeUndefined();
    expect(behaviourOf(space, [])).toEqual({ start: space.initial[0], steps: [] });
  });
});
