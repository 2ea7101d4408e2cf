import { TupleTable } from '@synod/spec/internal';
import { isStressTest, limitError, renewalOf } from '@synod/state-space/core/internal';
import type { Matcher } from '../matcher.js';
import {
  type Attempt,
  defaultMaxFrontier,
  type SearchNode,
  type SearchOptions,
  type Trail,
  timeoutError,
} from '../search.js';
import type { PartialOrderSuccessors } from './partial-order-successors.js';

/** The number of transitions after which the search drops the states of its earlier levels. */
const renewalInterval = isStressTest ? 0 : 10_000;

/**
 * Searches breadth first by cut size. Only two levels are stored, so memory depends on the amount of concurrency and
 * not on the length of the trace. A search that enforces checks also keeps one order of the events to each pair.
 *
 * @param filterLevel selects the pairs of a level to keep
 * @throws InputError `limit` if a level is too large or time runs out
 */
export function searchByLevels(
  successors: PartialOrderSuccessors,
  starts: readonly Int32Array[],
  { maxFrontier = defaultMaxFrontier, expired }: SearchOptions,
  filterLevel: (level: TupleTable) => TupleTable = (level) => level,
): Attempt {
  const { processCount, eventCount } = successors;
  const place = successors.order.event(0, 0)?.place;
  const pair = new Int32Array(processCount + 1);
  const held = new HeldPairs(successors, starts);
  let [visited, isDecided] = [0, true];
  const keepsOrder = renewalOf(successors.matcher.space).enforced !== undefined;
  let trails: readonly Trail[] = [];
  while (held.level.size > 0) {
    const { level, deadEnds } = held;
    const next = new TupleTable(pair.length);
    const nextTrails: Trail[] = [];
    for (let row = 0; row < level.size; row++) {
      for (let i = 0; i < pair.length; i++) pair[i] = level.at(row, i);
      const size = successors.size(pair);
      if ((++visited & 255) === 0 && expired?.() === true) throw timeoutError(size, place);
      const chosen = successors.selectProcesses(pair);
      for (const process of chosen)
        successors.forEachSuccessor(pair, process, (reached) => {
          const id = next.add(reached);
          if (keepsOrder) nextTrails[id] ??= { process, previous: trails[row] };
        });
      if (chosen.length > 0) continue;
      const last = pair.slice();
      if (keepsOrder) held.trails.set(last, trails[row]);
      if (size === eventCount)
        return { end: held.release([last])[0], deadEnds: [], visited, isDecided: true };
      deadEnds.push(last);
    }
    if (next.size > maxFrontier) {
      const message = `the search frontier exceeds ${maxFrontier} (cut, state) pairs after ${successors.size(pair) + 1} of ${eventCount} events. Increase --max-frontier, or log more actions or state.`;
      throw limitError(message, place);
    }
    held.level = filterLevel(next);
    trails = held.level === next ? nextTrails : rowsOf(held.level).map((kept) => nextTrails[next.add(kept)]);
    isDecided &&= held.level.size === next.size;
    held.reclaim();
  }
  return { end: undefined, deadEnds: held.release(held.deadEnds), visited, isDecided };
}

function rowsOf(level: TupleTable): readonly Int32Array[] {
  return Array.from({ length: level.size }, (_, row) =>
    new Int32Array(level.width).map((_zero, column) => level.at(row, column)),
  );
}

/** The (cut, state) pairs that a search still needs, which it takes along when it renews its state space. */
class HeldPairs {
  level: TupleTable;
  deadEnds: Int32Array[] = [];
  readonly trails = new WeakMap<Int32Array, Trail>();
  readonly #successors: PartialOrderSuccessors;
  readonly #original: Matcher;

  constructor(successors: PartialOrderSuccessors, starts: readonly Int32Array[]) {
    this.#successors = successors;
    this.#original = successors.matcher;
    this.level = this.#tableOf(starts);
  }

  reclaim(): void {
    const { level } = this;
    const { matcher, processCount } = this.#successors;
    const renewal = renewalOf(matcher.space);
    if (level.size === 0 || renewal.size() <= renewalInterval + 4 * level.size + this.deadEnds.length) return;
    const pairs = rowsOf(level);
    // A cut that a live one contains is not maximal.
    const live = (pairs[0] as Int32Array).subarray(0, processCount);
    this.deadEnds = this.deadEnds.filter((pair) =>
      live.some((count, process) => count < (pair[process] as number)),
    );
    this.#move([...pairs, ...this.deadEnds], matcher.restricted(renewal.renew()));
    this.level = this.#tableOf(pairs);
  }

  /** Returns to the caller's state space, with these pairs. */
  release(pairs: readonly Int32Array[]): readonly SearchNode[] {
    this.#move(pairs, this.#original);
    return pairs.map((pair) => ({
      cut: Array.from(pair.subarray(0, -1)),
      state: pair.at(-1) as number,
      trail: this.trails.get(pair),
      walk: () => undefined,
    }));
  }

  #move(pairs: readonly Int32Array[], target: Matcher): void {
    const { matcher, processCount } = this.#successors;
    const [{ save }, { load }] = [renewalOf(matcher.space), renewalOf(target.space)];
    for (const pair of pairs) pair[processCount] = load(save(pair[processCount] as number));
    this.#successors.matcher = target;
  }

  #tableOf(pairs: readonly Int32Array[]): TupleTable {
    const table = new TupleTable(this.#successors.processCount + 1);
    for (const pair of pairs) table.add(pair);
    return table;
  }
}
