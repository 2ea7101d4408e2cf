import type { Engine } from '../engine.js';
import type { FoundGraph } from './found-steps.js';

/**
 * The states and steps that some random walks took. It is a subgraph of the model's state graph, so each of its cycles is a cycle
 * of the model.
 */
export function graphOfWalks(engine: Engine, walks: readonly (readonly Int32Array[])[]): FoundGraph {
  const numbers = new Map<string, number>();
  const states: Int32Array[] = [];
  const successors: Set<number>[] = [];
  const initial = new Set<number>();
  for (const walk of walks) {
    let from: number | undefined;
    for (const words of walk) {
      const key = words.join();
      let to = numbers.get(key);
      if (to === undefined) {
        to = states.push(words) - 1;
        numbers.set(key, to);
        successors.push(new Set());
      }
      if (from === undefined) initial.add(to);
      else if (from !== to) successors[from]?.add(to);
      from = to;
    }
  }
  let end = 0;
  return {
    size: states.length,
    initial: [...initial],
    offsets: Int32Array.from([0, ...successors.map(({ size }) => (end += size))]),
    targets: Int32Array.from(successors.flatMap((targets) => [...targets])),
    engine,
    words: (state) => states[state] as Int32Array,
    at: () => 0,
    isCut: () => false,
  };
}
