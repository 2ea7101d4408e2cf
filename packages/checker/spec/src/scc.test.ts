import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createSccFinder } from './scc.js';
import { GraphBuilder } from './state-graph.js';

const graphs = fc.integer({ min: 1, max: 8 }).chain((size) => {
  const state = fc.nat({ max: size - 1 });
  return fc.record({
    size: fc.constant(size),
    steps: fc.array(fc.tuple(state, fc.constant('A'), state), { maxLength: 20 }),
    first: fc.uniqueArray(state),
    second: fc.uniqueArray(state),
  });
});

it('two states share a component iff each is reachable from the other, even when the finder is reused', async () => {
  await fc.assert(
    fc.property(graphs, ({ size, steps, first, second }) => {
      const builder = new GraphBuilder('Small', ['x']);
      for (let state = 0; state < size; state++) builder.state([state]);
      for (const [from, label, to] of steps) builder.step(from, builder.label(label, []), to);
      const split = createSccFinder(builder.build(), () => true);
      for (const subset of [first, second]) {
        const { states, ends } = split(Int32Array.from(subset), (state) => subset.includes(state));
        expect([...states].toSorted()).toEqual(subset.toSorted());
        const componentOf = (state: number): number => ends.findIndex((end) => states.indexOf(state) < end);
        const reachable = closure(
          steps.filter(([from, , to]) => subset.includes(from) && subset.includes(to)),
        );
        for (const a of subset) {
          for (const b of subset) {
            const mutuallyReachable = a === b || (reachable.has(`${a} ${b}`) && reachable.has(`${b} ${a}`));
            expect(componentOf(a) === componentOf(b)).toBe(mutuallyReachable);
          }
        }
      }
    }),
  );
});

/** The transitive closure of the edges, as "from to" strings. */
function closure(steps: readonly (readonly [number, string, number])[]): ReadonlySet<string> {
  const reachable = new Set(steps.map(([from, , to]) => `${from} ${to}`));
  for (let size = -1; size !== reachable.size;) {
    size = reachable.size;
    for (const pair of reachable) {
      const [from, via] = pair.split(' ');
      for (const [start, , to] of steps) if (`${start}` === via) reachable.add(`${from} ${to}`);
    }
  }
  return reachable;
}
