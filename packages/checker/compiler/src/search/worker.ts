import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { ensureCapacity, IntList } from '@synod/spec/internal';
import { CacheBudget } from './cache-budget.js';
import { selectChecks } from './checks.js';
import { createExpander } from './expand.js';
import { batchEntry, type StateSink } from './insert.js';
import { RecentStates } from './recent-states.js';
import { SeenSet } from './seen-set.js';
import { stateKeys, withReductionsOf } from './state-keys.js';
import { checkRows, runSpeculatively, stepTarget, type Task, type TaskResult } from './tasks.js';
import type { LoadEngine } from './types.js';
import { counterIndex, type WorkerData, type WorkerReply, type WorkerRequest } from './worker-pool.js';

const { options, search, port, counters, seen: memory } = workerData as WorkerData;
const { load } = (await import(options.module)) as { readonly load: LoadEngine };
let engine = withReductionsOf(search.reductions, await load(options.from));
const { layout } = stateKeys(engine);
let checks = selectChecks(engine, search.check);
const seen = new SeenSet(layout, memory);
const width = batchEntry.row + layout.stride;

/** The current task's successor states that are not in the seen set. */
let unseen: Int32Array = new Int32Array(1 << 12);
let unseenLength = 0;
/** A state graph needs the target of every step. */
const recent = search.steps ? undefined : new RecentStates(layout.keyWidth);
let steps: IntList | undefined;

const sink: StateSink = {
  // Only the main thread can determine which states are new. It schedules the checks for each new state.
  defersChecks: true,
  limit: 2 ** 31 - 1,
  reserve(count) {
    unseen = ensureCapacity(unseen, unseenLength + count * width);
    return undefined;
  },
  add(entries, at) {
    const hash = entries[at + batchEntry.hash] as number;
    const row = seen.find(entries, at + batchEntry.row, hash);
    steps?.push(entries[at + batchEntry.parent] as number);
    steps?.push(row < 0 ? stepTarget.unseen : row);
    if (row >= 0) return ~row;
    if (recent?.add(entries, at + batchEntry.row, hash) === false) return -1;
    const [target, start] = [unseen, unseenLength];
    for (let i = 0; i < width; i++) target[start + i] = entries[at + i] as number;
    unseenLength = start + width;
    return 0;
  },
  exclude(parent) {
    steps?.push(parent);
    steps?.push(stepTarget.excluded);
  },
};
let expander = createExpander(engine, seen, stateKeys(engine).write, checks, sink);
const cacheBudget = new CacheBudget(search.maxBytes);

function limitCaches(states: number): void {
  const replacement = cacheBudget.replacementFor(engine, states);
  if (replacement === undefined) return;
  const newChecks = selectChecks(replacement, search.check);
  expander = createExpander(replacement, seen, stateKeys(replacement).write, newChecks, sink);
  [engine, checks] = [replacement, newChecks];
}

function run(task: Task): TaskResult {
  const isExpansion = task.kind === 'expand';
  unseenLength = 0;
  expander.actionSteps.fill(0);
  steps = isExpansion && search.steps ? new IntList() : undefined;
  const result = runSpeculatively(() => {
    engine.catchUp?.();
    limitCaches(task.end);
    return isExpansion ? expander.expand(task.from, task.end) : checkRows(seen, checks, task);
  });
  if (!result.isUsable || !isExpansion) return result;
  const entries = unseen.slice(0, unseenLength);
  const counts = { generated: expander.generated, actionSteps: Array.from(expander.actionSteps) };
  return { ...result, ...counts, entries, ...(steps && { steps: steps.toArray() }) };
}

function serve(request: WorkerRequest): void {
  if (request.seen !== undefined) seen.attach(request.seen);
  const startedAt = performance.now();
  const isNeeded =
    request.from >=
    Atomics.load(counters, request.kind === 'expand' ? counterIndex.expanded : counterIndex.checked);
  const reply: WorkerReply = isNeeded
    ? { result: run(request), elapsedMs: performance.now() - startedAt }
    : {};
  const { entries } = reply.result ?? {};
  port.postMessage(reply, entries === undefined ? [] : [entries.buffer as ArrayBuffer]);
  Atomics.add(counters, counterIndex.replies, 1);
  Atomics.notify(counters, counterIndex.replies);
}

port.on('message', (first: WorkerRequest) => {
  // Returning to the event loop between tasks would cost as much as a small task.
  for (let request: WorkerRequest | undefined = first; request !== undefined;) {
    serve(request);
    request = receiveMessageOnPort(port)?.message as WorkerRequest | undefined;
  }
});
// Signal readiness on `port`, which the main thread polls during the search, and on `parentPort`, which it awaits only
// before the search starts.
port.postMessage({} satisfies WorkerReply);
Atomics.add(counters, counterIndex.replies, 1);
parentPort?.postMessage('ready');
