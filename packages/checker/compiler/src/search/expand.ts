import type { Emit, Engine } from '../engine.js';
import type { Checks } from './checks.js';
import { failureFromError, type SearchFailure } from './failure.js';
import { batchEntry, createInserter, type StateSink } from './insert.js';
import { hashOf, type Rows } from './seen-set.js';
import type { WriteKey } from './state-keys.js';

/** States are looked up in batches, so that their CPU cache misses overlap. */
const batchSize = 128;

/** Thrown to abort state generation after a failure, because there may be millions of initial states left. */
const stopGenerating = new Error('the search has ended');

/** Generates the successors of states, and inserts and checks them. */
export interface Expander {
  /** The number of states that the last call generated, including duplicates. */
  readonly generated: number;
  /**
   * Expands a range of rows (state indices in the seen set). Row -1 generates the initial states.
   *
   * @returns the first failure in those states or their successors
   */
  expand(from: number, end: number): SearchFailure | undefined;
}

/** @param sink receives the successors, in batches and in the order of generation */
// oxlint-disable-next-line max-lines-per-function -- This is the hot loop, and it keeps its state in local variables.
export function createExpander(
  engine: Engine,
  seen: Rows,
  writeKey: WriteKey | undefined,
  checks: Checks,
  sink: StateSink,
): Expander {
  const { successor, width } = engine;
  const { stateAt, stride, keyWidth } = seen.layout;
  const insert = createInserter(seen, checks, sink);
  const entries = new Int32Array(batchSize * (batchEntry.row + stride));
  const multiplicity = multiplicityOf(engine);
  let batchEnd = 0;
  // If the VIEW reads TLCGet("level"), even a stuttering step may lead to a new state.
  const viewMayReadLevel = engine.hasEffects === true && engine.view !== undefined;
  let [generated, parent, parentOffset] = [0, -1, 0];
  let parentStates: Int32Array = successor;
  let failure: SearchFailure | undefined;

  const flush = (): SearchFailure | undefined => {
    if (batchEnd > 0) failure ??= insert(entries, batchEnd);
    batchEnd = 0;
    return failure;
  };
  const emit: Emit = () => {
    // One call may stand for several identical successors (`multiplicity`). If the search stops at this state, only the
    // first of them counts as generated.
    const first = generated + 1;
    generated += multiplicity() ?? 1;
    if (batchEnd === entries.length && flush() !== undefined) throw stopGenerating;
    const row = batchEnd + batchEntry.row;
    let isChanged = parent < 0 || viewMayReadLevel;
    for (let i = 0; i < width; i++) {
      const word = successor[i] as number;
      if (word !== parentStates[parentOffset + i]) isChanged = true;
      entries[row + stateAt + i] = word;
    }
    // A stuttering step leads to a state that has been seen.
    if (!isChanged) return;
    writeKey?.(entries, row + stateAt, entries, row);
    entries[batchEnd + batchEntry.hash] = hashOf(entries, row, keyWidth);
    entries[batchEnd + batchEntry.parent] = parent;
    entries[batchEnd + batchEntry.generated] = first;
    batchEnd = row + stride;
  };
  return {
    get generated() {
      return failure?.generated ?? generated;
    },
    expand(from, end) {
      [batchEnd, generated, failure] = [0, 0, undefined];
      for (parent = from; parent < end && failure === undefined; parent++) {
        const previousCount = generated;
        try {
          if (parent < 0) engine.init(emit);
          else {
            parentStates = seen.segment(parent);
            parentOffset = seen.start(parent) + stateAt;
            engine.next(parentStates, parentOffset, emit);
          }
        } catch (error) {
          // A failure in an earlier successor takes precedence.
          if (flush() === undefined) failure = failureFromError(error, { row: parent, generated });
        }
        if (checks.deadlock && parent >= 0 && generated === previousCount && flush() === undefined) {
          failure = { reason: { type: 'deadlock' }, row: parent, generated };
        }
      }
      return flush();
    },
  };
}

/** V8 stores an object literal that has a getter as a dictionary, so calling the getter directly saves a slow lookup. */
function multiplicityOf(engine: Engine): () => number | undefined {
  return (
    Object.getOwnPropertyDescriptor(engine, 'multiplicity')?.get?.bind(engine) ?? (() => engine.multiplicity)
  );
}
