// A user's test that imports only the entry points for test tools. It works with versions 4 and 5 of vitest and
// fast-check.
import { type Adapter, assertDriven, behaviours, driven } from '@synod/conformance/fast-check';
import { type Model, openSpecification, type TraceInput } from '@synod/conformance/vitest';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';

/** A counter modulo 2, as TLC would export it. */
const dot = [
  'strict digraph DiskGraph {',
  'nodesep=0.35;',
  'subgraph cluster_graph {',
  'color="white";',
  '1 [label="x = 0",style = filled]',
  '2 [label="x = 1"];',
  '1 -> 2 [label="Flip",color="black",fontcolor="black"];',
  '2 -> 1 [label="Flip",color="black",fontcolor="black"];',
  '{rank = same; 1;}',
  '}',
  '}',
  '',
].join('\n');

const module = `---- MODULE Flip ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Flip == x' = 1 - x
====
`;

interface Flip {
  readonly actions: { readonly Flip: Readonly<Record<string, never>> };
  readonly variables: 'x';
}

it('validates traces against a state graph', async () => {
  const { writeFileSync } = await import('node:fs');
  writeFileSync('flip.dot', dot);
  const model: Model<Flip> = await openSpecification<Flip>({ graph: 'flip.dot' });
  const header = { trace: 1, spec: 'Flip' };
  const singleFlip: TraceInput = [header, { action: 'Flip', state: { x: 1 } }];
  expect(singleFlip).toConformTo(model);
  expect([header, { action: 'Flip', state: { x: 0 } }]).not.toConformTo(model);
  expect([singleFlip]).toCover(model, { actions: 100, states: 100, steps: 50 });
  expect([singleFlip]).not.toCover(model, { steps: 51 });
  const labels = new Set<string>();
  const property = fc.property(behaviours(model), async ({ steps }) => {
    for (const { action } of steps) labels.add(action);
  });
  await fc.assert(property, { numRuns: 20 });
  expect([...labels]).toEqual(['Flip']);
});

it('runs model-based tests on a program, and shrinks a failure to the shortest behaviour', async () => {
  const { writeFileSync } = await import('node:fs');
  writeFileSync('Flip.tla', module);
  writeFileSync('Flip.cfg', 'INIT Init NEXT Flip');
  const model = await openSpecification<Flip>({ spec: 'Flip.tla' });
  await assertDriven(model, counterAdapter(1000), { numRuns: 20 });
  await fc.assert(driven(model, counterAdapter(1000)), { numRuns: 20 });
  await expect(assertDriven(model, counterAdapter(3), { seed: 1 })).rejects.toThrow(
    /shrunk .*: Flip, Flip, Flip, Flip\n\nto reproduce, .*\{ seed: 1, path/,
  );
});

/** A counter that gets stuck after `times` flips. */
function counterAdapter(times: number): Adapter<Flip> {
  let flips = 0;
  return {
    reset() {
      flips = 0;
    },
    step() {
      flips = Math.min(flips + 1, times);
    },
    observe: () => ({ x: flips % 2 }),
  };
}
