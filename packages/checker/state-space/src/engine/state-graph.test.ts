import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { openEngine } from './open.js';
import { stepGraphOf } from './state-graph.js';

const spec = resolve(import.meta.dirname, '../../../../../specs/MCPaxosOne.tla');

it('finds a state by its values, and has no duplicate transitions', async () => {
  const { engine } = await openEngine({ spec });
  const { graph, expanded, isCut } = stepGraphOf(engine);
  // TLC's counts, from specs/models.json.
  expect([graph.size, graph.generated, expanded, isCut(0)]).toEqual([25, 82, 25, false]);
  expect(graph.find(graph.values(7))).toBe(7);
  const steps = Array.from({ length: graph.size }, (_, from) => {
    const outgoing = Array.from({ length: graph.offsets[from + 1] as number }, (__, step) => step).slice(
      graph.offsets[from],
    );
    return outgoing.map((step) => `${from} ${graph.stepLabels[step]} ${graph.targets[step]}`);
  }).flat();
  expect(new Set(steps).size).toBe(graph.targets.length);
});

it('stops at the state limit', async () => {
  const { engine } = await openEngine({ spec });
  const { expanded, graph } = stepGraphOf(engine, { limit: 10 });
  expect(expanded).toBeLessThan(graph.size);
  expect(graph.offsets[graph.size]).toBe(graph.targets.length);
});
