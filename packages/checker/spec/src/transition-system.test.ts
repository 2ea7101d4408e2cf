import { describe, expect, it } from 'vitest';
import { floors, Lift } from '../test/lift.js';
import { explore } from './explore.js';
import { instantiate } from './instantiate.js';
import { withInitialPredicate } from './transition-system.js';

const lift = instantiate(Lift, floors(3));

describe('withInitialPredicate', () => {
  it('starts in every type-correct state that satisfies the operator', () => {
    const { graph } = explore(withInitialPredicate(lift, 'Open', true));
    expect([graph.initial.length, graph.size]).toEqual([3, 6]);
  });

  it('can disable all transitions', () => {
    const { graph } = explore(withInitialPredicate(lift, 'Open', false));
    expect([graph.initial.length, graph.size, graph.targets.length]).toEqual([3, 3, 0]);
  });

  it.each(['Opens', 'Reaches'])('rejects %s, which is not an operator without parameters', (operator) => {
    expect(() => withInitialPredicate(lift, operator, true)).toThrow(
      `Lift cannot use ${operator} as its initial predicate; its initial states are defined by Init`,
    );
  });

  it('rejects a system that cannot enumerate its type-correct states', () => {
    expect(() => withInitialPredicate({ ...lift, typeCorrect: undefined }, 'Open', true)).toThrow(
      expect.objectContaining({ code: 'unknown-init' }),
    );
  });
});
