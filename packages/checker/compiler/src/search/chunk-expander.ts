import { InputError } from '@synod/tla';
import type { Engine } from '../engine.js';
import { capabilitiesOf } from '../engine-internals.js';
import { withContext } from '../values/context.js';
import { type CheckOptions, selectChecks } from './checks.js';
import { createExpander, type Expander } from './expand.js';
import type { SearchFailure } from './failure.js';
import { batchEntry, type StateSink } from './insert.js';
import { chunkField, chunkStatus, type Plan, type RoundMemory, stepTo } from './round.js';
import type { SeenSet } from './seen-set.js';
import { stateKeys } from './state-keys.js';

/** What every thread must know of a search. */
export interface ChunkOptions {
  readonly check: CheckOptions | undefined;
  /** Whether to record the steps of the state graph. */
  readonly steps: boolean;
}

/** In a stored copy of a state, this field is 0, or the offset of the copy that has displaced it. */
export const displacedBy: number = batchEntry.generated;

const regionIsFull: SearchFailure = { reason: { type: 'limit' }, row: -1, generated: 0 };

/**
 * Expands and checks chunks in one thread, while other threads run other chunks of the round. The seen set is only read.
 *
 * Invariant: of the copies of a new state, the one at the least offset stays in the round's table. Regions are in the
 * order of the rows, so that is the copy that one thread would have found first. Every copy is checked when it enters.
 */
export class ChunkExpander implements StateSink {
  readonly limit: number = 2 ** 31 - 1;
  /** What this thread's chunks have raised, by source location. A chunk that adds one fails. */
  readonly warnings: Map<string, string> = new Map();
  readonly #chunks: Int32Array;
  readonly #slots: Int32Array;
  readonly #lists: RoundMemory['lists'];
  readonly #seen: SeenSet;
  readonly #options: ChunkOptions;
  readonly #width: number;
  #engine: Engine | undefined;
  #expander: Expander | undefined;
  #base = 0;
  #mask = 0;
  #regionStart = 0;
  #statesEnd = 0;
  #stepsStart = 0;

  constructor(memory: RoundMemory, seen: SeenSet, options: ChunkOptions) {
    this.#chunks = memory.chunks;
    this.#slots = memory.slots;
    this.#lists = memory.lists;
    this.#seen = seen;
    this.#options = options;
    this.#width = batchEntry.row + seen.layout.stride;
  }

  /** @throws whatever makes the engine unfit for further use */
  run(engine: Engine, plan: Plan, chunk: number): void {
    const from = plan.from + chunk * plan.chunkRows;
    const end = Math.min(from + plan.chunkRows, plan.end);
    if (plan.chunkWords === 0) return this.#seen.index(from, end, true);
    const chunks = this.#chunks;
    const start = chunk * plan.chunkWords;
    this.#base = plan.base;
    this.#mask = plan.mask;
    this.#regionStart = start;
    this.#statesEnd = start + chunkField.actionSteps + (engine.actionPaths?.length ?? 0);
    this.#stepsStart = start + plan.chunkWords;
    const { warnings } = this;
    const { size: known } = warnings;
    const printed: string[] = [];
    let status: number = chunkStatus.failed;
    try {
      const expander = this.#expanderFor(engine);
      expander.actionSteps.fill(0);
      const failure = withContext({ print: (text) => void printed.push(text), warnings }, () => {
        engine.catchUp?.();
        return expander.expand(from, end);
      });
      chunks[start + chunkField.generated] = expander.generated;
      chunks[start + chunkField.statesEnd] = this.#statesEnd;
      chunks[start + chunkField.stepsStart] = this.#stepsStart;
      chunks.set(expander.actionSteps, start + chunkField.actionSteps);
      if (failure === regionIsFull) status = chunkStatus.full;
      else if (failure === undefined && printed.length === 0 && warnings.size === known)
        status = chunkStatus.done;
    } catch (error) {
      // This is the model's fault, and counts only if the search gets as far as this chunk.
      if (!(error instanceof InputError)) throw error;
    } finally {
      Atomics.store(chunks, start + chunkField.status, status);
    }
  }

  reserve(count: number): SearchFailure | undefined {
    const words = count * (this.#width + (this.#options.steps ? 2 : 0));
    return this.#statesEnd + words > this.#stepsStart ? regionIsFull : undefined;
  }

  add(entries: Int32Array, at: number): number {
    const end = this.#statesEnd;
    const row = this.#seen.find(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
    const target = row >= 0 ? row : stepTo(this.#insert(entries, at));
    this.#addStep(entries[at + batchEntry.parent] as number, target);
    return this.#statesEnd === end ? -1 : 0;
  }

  exclude(parent: number): void {
    this.#addStep(parent, -1);
  }

  #addStep(parent: number, target: number): void {
    if (!this.#options.steps) return;
    this.#chunks[--this.#stepsStart] = parent;
    this.#chunks[--this.#stepsStart] = target;
  }

  /** @returns the offset of the first copy of the state so far */
  #insert(entries: Int32Array, at: number): number {
    const chunks = this.#chunks;
    const slots = this.#slots;
    const base = this.#base;
    const own = this.#statesEnd;
    const hash = entries[at + batchEntry.hash] as number;
    let isStored = false;
    for (let slot = hash & this.#mask; ;) {
      // A stale entry does no harm: it fails the exchange, or leads to a displaced copy.
      const entry = slots[slot] as number;
      const other = entry - base;
      if (other >= 0) {
        if (!this.#isCopy(slot, other, entries, at)) {
          slot = (slot + 1) & this.#mask;
          continue;
        }
        if (other < own) return other;
      }
      if (!isStored) this.#store(entries, at);
      isStored = true;
      if (Atomics.compareExchange(slots, slot, entry, base + own) !== entry) continue;
      if (other >= 0) chunks[other + displacedBy] = own;
      this.#statesEnd += this.#width;
      return own;
    }
  }

  #isCopy(slot: number, offset: number, entries: Int32Array, at: number): boolean {
    const isForeign = offset < this.#regionStart || offset >= this.#statesEnd;
    // This orders the reads below after the writes of the thread that has stored the copy.
    if (isForeign) Atomics.load(this.#slots, slot);
    if (this.#chunks[offset + batchEntry.hash] !== entries[at + batchEntry.hash]) return false;
    // An external state is compared by values that may be new to this thread.
    if (isForeign && this.#seen.layout.external !== undefined) this.#engine?.catchUp?.();
    return this.#seen.isSame(this.#chunks, offset + batchEntry.row, entries, at + batchEntry.row);
  }

  #store(entries: Int32Array, at: number): void {
    const chunks = this.#chunks;
    const own = this.#statesEnd;
    for (let i = 0; i < this.#width; i++) chunks[own + i] = entries[at + i] as number;
    chunks[own + displacedBy] = 0;
    this.#seen.layout.external?.keep(chunks, own + batchEntry.row);
  }

  #expanderFor(engine: Engine): Expander {
    if (engine !== this.#engine) {
      const checks = selectChecks(engine, this.#options.check);
      this.#expander = createExpander(engine, this.#seen, stateKeys(engine).write, checks, this);
      capabilitiesOf(engine).shareLists?.(this.#lists);
      this.#engine = engine;
    }
    return this.#expander as Expander;
  }
}
