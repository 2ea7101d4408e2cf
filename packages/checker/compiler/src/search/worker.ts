import { receiveMessageOnPort, workerData } from 'node:worker_threads';
import { InputError } from '@synod/tla';
import { Bailout } from '../deltas/bailout.js';
import { type Engine, RestartSearch } from '../engine.js';
import { withContext } from '../values/context.js';
import { CacheBudget } from './cache-budget.js';
import { selectChecks } from './checks.js';
import { ChunkExpander } from './chunk-expander.js';
import { createExpander } from './expand.js';
import type { StateSink } from './insert.js';
import { Tickets } from './round.js';
import { SeenSet, type SeenSetMemory } from './seen-set.js';
import { stateKeys, withReductionsOf } from './state-keys.js';
import type { LoadEngine } from './types.js';
import type { WorkerData } from './worker-pool.js';

/** A round waits for its slowest chunk, so a worker first fills its caches on states that have been expanded. */
const warmUp = { rows: 4096, batchRows: 32, ms: 200 };

const { setup, memory, port, seen: firstMemory } = workerData as WorkerData;
const { load } = (await import(setup.module)) as { readonly load: LoadEngine };
const joinDeltas = setup.deltas && (await import('../deltas/join.js')).joinDeltas;
const tickets = new Tickets(memory);

function receiveMemory(seen: SeenSet): void {
  for (let next; (next = receiveMessageOnPort(port)) !== undefined;)
    seen.attach(next.message as SeenSetMemory);
}

function expandAgain(engine: Engine, seen: SeenSet): void {
  const { expanded } = tickets;
  const deadline = performance.now() + warmUp.ms;
  const sink: StateSink = { limit: 1, reserve: () => undefined, add: () => 0, exclude: () => undefined };
  const expander = createExpander(
    engine,
    seen,
    stateKeys(engine).write,
    selectChecks(engine, setup.check),
    sink,
  );
  receiveMemory(seen);
  engine.catchUp?.();
  for (let from = Math.max(0, expanded - warmUp.rows); from < expanded && performance.now() < deadline;)
    expander.expand(from, (from = Math.min(from + warmUp.batchRows, expanded)));
}

function serve(first: Engine, enter: (work: () => void) => void): void {
  let engine = first;
  const seen = new SeenSet(stateKeys(engine).layout, firstMemory);
  const cacheBudget = new CacheBudget(setup.maxBytes);
  const expander = new ChunkExpander(memory, seen, setup);
  withContext({ print: () => undefined }, () => enter(() => expandAgain(engine, seen)));
  tickets.serve((plan, chunk) => {
    receiveMemory(seen);
    seen.rows = plan.rows;
    engine = cacheBudget.replacementFor(engine, plan.rows) ?? engine;
    enter(() => expander.run(engine, plan, chunk));
  });
}

try {
  // Building an engine may take the lock of the shared values too.
  if (tickets.enter()) {
    const loaded = withReductionsOf(setup.reductions, await load(setup.from));
    const deltas = setup.deltas && joinDeltas?.(loaded, setup.deltas);
    serve(deltas?.engine ?? loaded, deltas?.enter ?? ((work) => work()));
  }
} catch (error) {
  // The main thread expands the chunk again, and replaces its engine if it has to.
  if (!(error instanceof RestartSearch || error instanceof Bailout || error instanceof InputError))
    throw error;
} finally {
  tickets.leave();
}
