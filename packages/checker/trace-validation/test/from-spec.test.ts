import { explore, instantiate } from '@synod/spec';
import { modelOf } from '@synod/state-space/internal';
import { modelValue, set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { constants, counter } from '../../state-space/test/counter.js';
import { anyStep } from '../src/search/matcher.js';

describe('a model of a TypeScript specification', () => {
  it('is explored lazily, and only once', () => {
    let calls = 0;
    const add = (n: number): readonly number[] => {
      calls += 1;
      return [Math.min(n + 1, 4)];
    };
    const model = modelOf(counter({ add }), constants);
    expect([model.spec, model.name, model.space.name, model.space.variables, calls]).toEqual([
      'Counter',
      'Counter in TypeScript',
      'Counter',
      ['n'],
      0,
    ]);
    model.graph();
    const once = calls;
    expect(once).toBeGreaterThan(0);
    expect(model.space.initial).toEqual([0]);
    model.graph();
    expect(calls).toBe(once);
  });

  it('uses the same state IDs in its space and its graph', () => {
    const model = modelOf(counter(), constants);
    const graph = model.graph();
    const { graph: explored } = explore(instantiate(counter(), constants));
    expect(graph.size).toBe(explored.size);
    for (let state = 0; state < graph.size; state++) {
      expect(model.space.values(state)).toEqual(graph.values(state));
      const steps = Array.from(model.space.steps(state, anyStep), ({ label, to }) => [label.key, to]);
      const from = graph.offsets[state] as number;
      const to = graph.offsets[state + 1] as number;
      const inGraph = Array.from({ length: to - from }, (_, i) => [
        graph.labels[graph.stepLabels[from + i] as number]?.key,
        graph.targets[from + i],
      ]);
      expect(steps).toEqual(inGraph);
    }
  });

  it('exposes parameter names and the operators of abstract specifications', () => {
    const { space } = modelOf(counter(), constants);
    expect(space.actions.get('Add')).toEqual({ formals: ['by'], arity: 1 });
    expect(space.operators).toEqual(['Even', 'Small', 'L!Bright']);
    const two = space.initial.length === 1 ? modelOf(counter(), constants).graph().find([2]) : -1;
    expect(space.operator('Even')?.(two)).toBe(true);
    expect(space.operator('L!Bright')?.(two)).toBe(true);
    expect(space.operator('L!Bright')?.(0)).toBe(false);
    expect(space.operator('Reaches')).toBeUndefined();
  });

  it('has no graph beyond its state limit, but a space that is explored on demand', () => {
    let calls = 0;
    const add = (n: number, by: number): readonly number[] => {
      calls += 1;
      return [n + by];
    };
    const model = modelOf(counter({ add }), constants, { limit: 50 });
    const message = 'Counter in TypeScript has more than 50 states with these constants';
    expect(() => model.graph()).toThrow(message);
    const once = calls;
    expect(() => model.graph()).toThrow(message);
    expect(model.space.initial).toEqual([0]);
    expect(calls).toBe(once);
    expect(modelOf(counter(), constants, { limit: 5 }).graph().size).toBe(5);
    expect(() => modelOf(counter(), constants, { limit: 4 }).graph()).toThrow('more than 4 states');
  });

  it('rejects a trace with different constants', () => {
    const model = modelOf(counter(), { Max: 4, By: set([modelValue('a')]) });
    const header = {
      format: 'synod',
      spec: 'Counter',
      model: undefined,
      init: new Map(),
      hidden: [],
      order: 'total',
      place: {},
    } as const;
    const checkHeader = (found: ReadonlyMap<string, string | number | readonly string[]>): unknown =>
      model.checkHeader?.({ header: { ...header, constants: found } });
    expect(checkHeader(new Map([['By', ['a']]]))).toEqual([]);
    expect(() => checkHeader(new Map([['Max', 3]]))).toThrow('constants.Max: the trace has 3');
    expect(() => checkHeader(new Map([['Min', 3]]))).toThrow('Counter has no constant Min');
  });
});
