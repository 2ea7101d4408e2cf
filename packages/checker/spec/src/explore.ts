import { explainMistake } from './mistakes.js';
import { GraphBuilder, type StateGraph } from './state-graph.js';
import type { TransitionSystem } from './transition-system.js';

/** The result of {@link explore}: the state graph, and each state in the system's own representation. */
export interface Exploration<S> {
  readonly graph: StateGraph;
  readonly states: readonly S[];
  /** The number of states whose successors were generated. Less than `states.length` only if the limit was reached. */
  readonly expanded: number;
}

/** Options of {@link explore}. */
export interface ExploreOptions {
  /** Called periodically with the number of distinct states found so far. */
  readonly onProgress?: (states: number) => void;
  /** Stops the search once more than this many states have been found. */
  readonly limit?: number;
}

/**
 * Builds the graph of a system's reachable states by breadth-first search, so states are numbered in order of depth.
 * Set `limit` if the state space may be infinite.
 *
 * It checks no properties. To model-check a `.tla` file, use `checkModel` from `synod/explorer`.
 */
export function explore<S>(system: TransitionSystem<S>, options: ExploreOptions = {}): Exploration<S> {
  const builder = new GraphBuilder(system.name, system.variables);
  const states: S[] = [];
  const intern = (state: S, action: string): number => {
    try {
      const id = builder.state(system.decode(state));
      // Rebuild the state from interned values, so that caches keyed by object identity get hits.
      if (id === states.length) states.push(system.encode?.(builder.values(id)) ?? state);
      return id;
    } catch (error) {
      throw explainMistake(error, action);
    }
  };

  for (const state of system.init()) builder.initial(intern(state, 'Init'));
  const limit = options.limit ?? Number.POSITIVE_INFINITY;
  let from = 0;
  for (; from < states.length && states.length <= limit; from++) {
    if ((from & 0xfff) === 0) options.onProgress?.(states.length);
    for (const { action, parameters, state } of system.next(states[from] as S)) {
      builder.step(from, builder.label(action, parameters), intern(state, action));
    }
  }
  return { graph: builder.build(), states, expanded: from };
}
