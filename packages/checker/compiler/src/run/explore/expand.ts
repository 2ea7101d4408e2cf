import type { Emit, Engine } from '../engine.js';
import type { Checks } from './checks.js';
import { failure, type Problem } from './problem.js';
import { entry, type SettleOptions, settler } from './settle.js';
import { hashOf, type Rows, type WriteKey } from './state-table.js';

/** How many states are looked up at a time: memory is read for all, and the processor waits once. */
const batchSize = 128;

/** Finds the successors of states, and hands them on. */
export interface Expander {
  /** How many states the last call has generated: each as often as it was found. */
  readonly generated: number;
  /**
   * Expands the states of these rows. Initial states are found from row -1.
   *
   * @returns the first that is wrong, with them or with what they lead to
   */
  expand(from: number, end: number): Problem | undefined;
}

/** @param taking says what becomes of successors: they are taken many at a time, in the order in which they were found */
// oxlint-disable-next-line max-lines-per-function -- The loop that takes most of the time: what it needs are local variables.
export function expander(
  engine: Engine,
  table: Rows,
  write: WriteKey | undefined,
  checks: Checks,
  taking: SettleOptions,
): Expander {
  const { successor, width } = engine;
  const { stateAt, stride, keyWidth } = table.layout;
  const settle = settler(table, checks, taking);
  const entries = new Int32Array(batchSize * (entry.row + stride));
  let filled = 0;
  // A state that was met before may be another one for a VIEW that asks for its level.
  const isByLevel = engine.hasEffects === true && engine.view !== undefined;
  let [generated, parent, parentAt] = [0, -1, 0];
  let parentStates: Int32Array = successor;
  let problem: Problem | undefined;

  const flush = (): Problem | undefined => {
    if (filled > 0) problem ??= settle(entries, filled);
    filled = 0;
    return problem;
  };
  const emit: Emit = () => {
    if (problem !== undefined) return;
    // A search that stops at this state has generated only the first of its copies.
    const first = generated + 1;
    generated += engine.multiplicity ?? 1;
    if (filled === entries.length && flush() !== undefined) return;
    const row = filled + entry.row;
    let isChanged = parent < 0 || isByLevel;
    for (let i = 0; i < width; i++) {
      const word = successor[i] as number;
      if (word !== parentStates[parentAt + i]) isChanged = true;
      entries[row + stateAt + i] = word;
    }
    // A step that changes nothing leads to a state that is known.
    if (!isChanged) return;
    write?.(entries, row + stateAt, entries, row);
    entries[filled + entry.hash] = hashOf(entries, row, keyWidth);
    entries[filled + entry.parent] = parent;
    entries[filled + entry.generated] = first;
    filled = row + stride;
  };
  return {
    get generated() {
      return problem?.generated ?? generated;
    },
    expand(from, end) {
      [filled, generated, problem] = [0, 0, undefined];
      for (parent = from; parent < end && problem === undefined; parent++) {
        const before = generated;
        try {
          if (parent < 0) engine.init(emit);
          else {
            parentStates = table.segment(parent);
            parentAt = table.start(parent) + stateAt;
            engine.next(parentStates, parentAt, emit);
          }
        } catch (error) {
          // What was found before it goes first.
          if (flush() === undefined) problem = failure(error, { row: parent, generated });
        }
        if (checks.deadlock && parent >= 0 && generated === before && flush() === undefined) {
          problem = { what: { type: 'deadlock' }, row: parent, generated };
        }
      }
      return flush();
    },
  };
}
