import { randomNumbers } from '@synod/spec';
import type { Engine } from '../engine.js';
import { collectWarnings } from '../values/context.js';
import { seededGenerator } from '../values/random.js';
import { selectChecks } from './checks.js';
import { runTimeSliced } from './deadline.js';
import { createExpander, type Expander } from './expand.js';
import { checkAssumptions, outcomeOf } from './failure.js';
import { batchEntry } from './insert.js';
import type { Rows } from './seen-set.js';
import { type ExploredGraph, graphOfWalks } from './state-graph.js';
import { stateKeys } from './state-keys.js';
import type { Ending, EngineExploreOptions } from './types.js';

export interface SimulationOptions
  extends Pick<EngineExploreOptions, 'check' | 'signal' | 'onPrint' | 'deadline' | 'onInterrupt'> {
  /** The same seed gives the same walks, and the same values of `RandomElement`. The default is 0. */
  readonly seed?: number | undefined;
  /** The maximum number of walks. The default is 1,000. */
  readonly walks?: number | undefined;
  /** The maximum number of states per walk. The default is 100. */
  readonly depth?: number | undefined;
  /** Receives the graph of each batch of finished walks, for checking temporal properties. Returning false ends the simulation. */
  readonly onWalks?: ((graph: ExploredGraph) => boolean) | undefined;
  /** Called several times per second. */
  readonly onProgress?:
    | ((
        progress: Pick<Simulation, 'walks' | 'states'> & Partial<Pick<Simulation, 'generated' | 'depth'>>,
      ) => void)
    | undefined;
}

/** The result of a simulation. It does not cover states that no walk visited. */
export interface Simulation {
  /** The outcome. It is never `complete`. */
  readonly ending: Ending;
  /** The number of walks started. */
  readonly walks: number;
  /** The number of states on the walks, including repeats. */
  readonly states: number;
  /** The number of initial states and successors that were checked, including those that no walk continued from. */
  readonly generated: number;
  /** The number of successors that were checked, for each of `Engine.actionPaths`. */
  readonly actionSteps?: readonly number[];
  /** The number of states in the longest walk. */
  readonly depth: number;
  /** Warnings about likely errors that the simulation encountered. */
  readonly warnings?: readonly string[];
}

/**
 * Takes random walks through a model that is too large to explore exhaustively, like TLC's simulation mode. Every
 * successor along a walk is checked as {@link exploreEngine} checks it. The simulation stops at the first violation,
 * and reports the walk that led there, which need not be a shortest counterexample.
 *
 * @throws any exception other than an evaluation error, which is reported in `ending`
 */
export async function simulateEngine(engine: Engine, options: SimulationOptions = {}): Promise<Simulation> {
  const context = { print: options.onPrint, registers: new Map(), random: seededGenerator(options.seed) };
  return collectWarnings(context, async (inContext) => {
    const run = new RandomWalks(engine, options);
    const afterSlice = (): void => {
      if (run.stats.generated > 0) options.onProgress?.(run.stats);
    };
    const ending = await runTimeSliced(options, inContext, () => run.step(), afterSlice);
    return { ending: ending === 'cancelled' ? { type: ending } : ending, ...run.stats };
  });
}

/** Walks are passed to `onWalks` once they total this many states, which bounds the memory of a long simulation. */
const batchStates = 20_000;

class RandomWalks {
  readonly #onWalks: SimulationOptions['onWalks'];
  #batch: Int32Array[][] = [];
  #batchStates = 0;
  readonly #engine: Engine;
  readonly #expander: Expander;
  readonly #limits: { readonly walks: number; readonly depth: number };
  readonly #random: () => number;
  #initial: Int32Array[] | undefined;
  #walk: Int32Array[] = [];
  /** The successor chosen so far, and the number of candidates. */
  #next: Int32Array | undefined;
  #choices = 0;
  readonly #stats = { walks: 0, states: 0, generated: 0, depth: 0 };

  constructor(model: Engine, { check, seed = 0, walks = 1000, depth = 100, onWalks }: SimulationOptions) {
    // A walk continues from the actual state, not from its representative under VIEW or SYMMETRY.
    const engine = { ...model, view: undefined, representative: undefined };
    const checks = selectChecks(engine, check);
    const rows: Rows = {
      layout: stateKeys(engine).layout,
      rows: 0,
      segment: (row) => this.#walk[row] as Int32Array,
      start: () => 0,
      prefetch: () => undefined,
    };
    const add = (entries: Int32Array, at: number): number => {
      const state = entries.subarray(at + batchEntry.row, at + batchEntry.row + engine.width);
      if (this.#walk.length === 0) this.#initial?.push(state.slice());
      // Reservoir sampling: each successor is equally likely to be chosen.
      else if (this.#random() * ++this.#choices < 1) this.#next = state.slice();
      return 0;
    };
    this.#engine = engine;
    this.#expander = createExpander(engine, rows, undefined, checks, {
      add,
      defersChecks: false,
      limit: Number.POSITIVE_INFINITY,
      reserve: () => undefined,
      exclude: () => undefined,
    });
    this.#limits = { walks, depth };
    this.#onWalks = onWalks;
    this.#random = randomNumbers(seed);
  }

  get stats(): Omit<Simulation, 'ending'> {
    const { generated, actionSteps } = this.#expander;
    return {
      ...this.#stats,
      generated: this.#stats.generated + generated,
      ...(this.#engine.actionPaths && { actionSteps: Array.from(actionSteps) }),
    };
  }

  /** Extends the current walk by one step, or starts a new one. @returns the outcome, once the simulation is over */
  step(): Ending | undefined {
    if (this.#initial === undefined) {
      this.#initial = [];
      return checkAssumptions(this.#engine) ?? this.#expand();
    }
    const stats = this.#stats;
    this.#next = undefined;
    if (this.#walk.length === 0) {
      if (stats.walks === this.#limits.walks || this.#initial.length === 0) return { type: 'walked' };
      stats.walks++;
      this.#next = this.#initial[Math.floor(this.#random() * this.#initial.length)];
    } else if (this.#walk.length < this.#limits.depth) {
      const ending = this.#expand();
      if (ending !== undefined) return ending;
    }
    if (this.#next === undefined) return this.#endWalk();
    stats.states++;
    stats.depth = Math.max(stats.depth, this.#walk.push(this.#next));
    return undefined;
  }

  #endWalk(): Ending | undefined {
    const walk = this.#walk;
    this.#walk = [];
    if (this.#onWalks === undefined) return undefined;
    this.#batch.push(walk);
    this.#batchStates += walk.length;
    if (this.#batchStates < batchStates && this.#stats.walks < this.#limits.walks) return undefined;
    const graph = graphOfWalks(this.#engine, this.#batch);
    this.#batch = [];
    this.#batchStates = 0;
    return this.#onWalks(graph) ? undefined : { type: 'walked' };
  }

  #expand(): Ending | undefined {
    this.#choices = 0;
    this.#stats.generated += this.#expander.generated;
    const { length } = this.#walk;
    const failure = this.#expander.expand(length - 1, length);
    if (failure === undefined) return undefined;
    const path = this.#walk.map((state) => this.#engine.decode(state, 0));
    return outcomeOf(this.#engine, failure, path);
  }
}
