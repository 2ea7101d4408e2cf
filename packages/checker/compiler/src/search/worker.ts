import { parentPort, workerData } from 'node:worker_threads';
import { IntList } from '@synod/spec';
import { withContext } from '../values/context.js';
import { noConstraints, selectChecks } from './checks.js';
import { createExpander } from './expand.js';
import { batchEntry } from './insert.js';
import { SeenSet } from './seen-set.js';
import { stateKeys } from './state-keys.js';
import type { LoadEngine } from './types.js';
import type { BatchResult, WorkBatch, WorkerData } from './worker-pool.js';

const { options, search, port, results, seen: memory } = workerData as WorkerData;
const { load } = (await import(options.module)) as { readonly load: LoadEngine };
const engine = await load(options.from);
const keys = stateKeys(engine);
// When the graph is recorded, the main thread applies the constraints, so that it sees the excluded steps.
const checks = selectChecks(search.steps ? { ...engine, ...noConstraints } : engine, search.check);
const seen = new SeenSet(keys.layout, memory);
const width = batchEntry.row + keys.layout.stride;

/** The unseen successors, or all of them if the graph is recorded. */
let found = new IntList();

function insert(entries: Int32Array, at: number): number {
  const row = seen.find(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
  if (row >= 0 && !search.steps) return ~row;
  for (let i = at; i < at + width; i++) found.push(entries[i] as number);
  return row < 0 ? 0 : ~row;
}

const batchExpander = createExpander(engine, seen, keys.write, checks, { insert });

/**
 * Expands a batch speculatively. If it fails or has output (`PrintT`, a warning), the main thread expands it again in
 * its turn, so that results and output match a single-threaded search.
 */
function expandBatch({ from, end }: WorkBatch): BatchResult | undefined {
  found = new IntList();
  const output = new Map<string, string>();
  const print = (text: string): unknown => output.set('', text);
  try {
    const problem = withContext({ print, warnings: output }, () => batchExpander.expand(from, end));
    if (problem === undefined && output.size === 0) {
      return { generated: batchExpander.generated, entries: found.toArray() };
    }
  } catch {
    // The main thread will hit the same exception.
  }
  return undefined;
}

port.on('message', (batch: WorkBatch) => {
  if (batch.seen !== undefined) seen.attach(batch.seen);
  port.postMessage(expandBatch(batch));
  Atomics.add(results, 0, 1);
  Atomics.notify(results, 0);
});
parentPort?.postMessage('ready');
