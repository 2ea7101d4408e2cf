import { compileModel, type Engine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it, onTestFinished } from 'vitest';
// The pool starts the compiled worker script, so import the pool from dist too.
import { hashOf, SeenSet } from '../dist/search/seen-set.js';
import { WorkerPool } from '../dist/search/worker-pool.js';

const text = String.raw`---- MODULE M ----
EXTENDS Naturals, FiniteSets
VARIABLE sent
Init == sent = {}
Next == \E n \in 1..3 : sent' = sent \cup {n}
Empty == Cardinality(sent) = 0
View == 0
====`;

it('a worker sees the set elements that were found after it started, and applies only the reductions that the search enables', async () => {
  const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
  const config = parseConfig('INIT Init NEXT Next INVARIANT Empty VIEW View');
  const model = compileModel({ modules, root: 'M', config });
  const engine = model.engine.forSearch?.() as Engine;
  const { width, successor } = engine;
  const seen = new SeenSet({ keyWidth: width, stateAt: 0, stride: width });
  const threads = { ...model.threads(2), from: { ...model.programs, joined: engine.share?.() } };
  const reductions = { view: false, symmetry: false };
  const pool = new WorkerPool(
    threads,
    { check: undefined, steps: false, maxBytes: 2 ** 30, reductions },
    seen,
  );
  onTestFinished(() => pool.terminate());
  await pool.started;

  const add = (): void => void seen.add(successor, 0, hashOf(successor, 0, width));
  engine.init(add);
  engine.next(seen.segment(0), 0, add);
  const run = (kind: 'always' | 'expand', stateIndex: number): unknown => {
    const task = pool.assign(pool.ready[0] as (typeof pool.ready)[0], {
      kind,
      from: stateIndex,
      end: stateIndex + 1,
    });
    pool.waitFor(task, Number.POSITIVE_INFINITY);
    return task.result;
  };
  expect(run('always', 0)).toMatchObject({ isUsable: true });
  expect(run('always', 1)).toMatchObject({ isUsable: false });
  // All successors of the initial state have been seen.
  expect(run('expand', 0)).toMatchObject({ generated: 3, entries: new Int32Array() });
});
