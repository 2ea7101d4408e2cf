import { randomNumbers } from '@synod/spec';
import type { Engine } from '../engine.js';
import { checksOf } from './checks.js';
import { type Expander, expander } from './expand.js';
import type { Ending, EngineExploreOptions } from './exploration.js';
import type { FoundGraph } from './found-steps.js';
import { inSlices, warned } from './in-time.js';
import { endingOf, falseAssumption } from './problem.js';
import { entry } from './settle.js';
import { keysOf, type Rows } from './state-table.js';
import { graphOfWalks } from './walk-graph.js';

export interface SimulationOptions
  extends Pick<EngineExploreOptions, 'check' | 'signal' | 'onPrint' | 'deadline' | 'onInterrupt'> {
  /** The same one gives the same walks: 0 unless given. */
  readonly seed?: number | undefined;
  /** The most walks (1,000 unless given), and the most states of each (100). */
  readonly walks?: number | undefined;
  readonly depth?: number | undefined;
  /** Receives the graph of each batch of finished walks, for checking temporal properties. Returning false ends the simulation. */
  readonly onWalks?: ((graph: FoundGraph) => boolean) | undefined;
  /** Called some times a second. */
  readonly onProgress?: ((progress: Pick<Simulation, 'walks' | 'states'>) => void) | undefined;
}

/** The result of random walks. It says nothing of states that no walk came to. */
export interface Simulation {
  /** Never `complete`. */
  readonly ending: Ending;
  /** How many were begun. */
  readonly walks: number;
  /** The states on them, each as often as a walk came there. */
  readonly states: number;
  /** Initial states and successors that were checked, also where no walk went on from them. */
  readonly generated: number;
  /** The most states of a walk. */
  readonly depth: number;
  /** Likely mistakes that were met on the way, a sentence each. */
  readonly warnings?: readonly string[];
}

/**
 * Walks at random through a compiled model, for models that are too large to be explored: from an initial state, each time on to one
 * of the successors. All of these are checked as {@link exploreEngine} checks them. The first that is wrong ends it, with the walk
 * that led there, which need not be the shortest way.
 *
 * @throws what is not a mistake of the specification
 */
export async function simulateEngine(engine: Engine, options: SimulationOptions = {}): Promise<Simulation> {
  return warned({ print: options.onPrint }, async (during) => {
    const run = new Walks(engine, options);
    const before = (): void => {
      if (run.figures.generated > 0) options.onProgress?.(run.figures);
    };
    const ending = await inSlices(options, during, () => run.step(), before);
    return { ending: ending === 'cancelled' ? { type: ending } : ending, ...run.figures };
  });
}

/** Walks are passed to `onWalks` once they total this many states, which bounds the memory of a long simulation. */
const batchStates = 20_000;

class Walks {
  readonly #onWalks: SimulationOptions['onWalks'];
  #batch: Int32Array[][] = [];
  #batchStates = 0;
  readonly #engine: Engine;
  readonly #hand: Expander;
  readonly #most: { readonly walks: number; readonly depth: number };
  readonly #random: () => number;
  #initial: Int32Array[] | undefined;
  #walk: Int32Array[] = [];
  /** One of the successors, and how many of them there are. */
  #next: Int32Array | undefined;
  #choices = 0;
  readonly #figures = { walks: 0, states: 0, generated: 0, depth: 0 };

  constructor(model: Engine, { check, seed = 0, walks = 1000, depth = 100, onWalks }: SimulationOptions) {
    // A walk goes on from the state that was found, and not from one that stands for it.
    const engine = { ...model, view: undefined, representative: undefined };
    const checks = checksOf(engine, check);
    const rows: Rows = {
      layout: keysOf(engine).layout,
      rows: 0,
      room: Number.POSITIVE_INFINITY,
      segment: (row) => this.#walk[row] as Int32Array,
      start: () => 0,
      touch: () => undefined,
    };
    const take = (entries: Int32Array, at: number): number => {
      const state = entries.subarray(at + entry.row, at + entry.row + engine.width);
      if (this.#walk.length === 0) this.#initial?.push(state.slice());
      // Of all of them, each is as likely to be the one that stays.
      else if (this.#random() * ++this.#choices < 1) this.#next = state.slice();
      return 0;
    };
    this.#engine = engine;
    this.#hand = expander(engine, rows, undefined, checks, { take });
    this.#most = { walks, depth };
    this.#onWalks = onWalks;
    this.#random = randomNumbers(seed);
  }

  get figures(): Omit<Simulation, 'ending'> {
    return { ...this.#figures, generated: this.#figures.generated + this.#hand.generated };
  }

  /** Takes one step on a walk, or begins another one. @returns how it ends, if something is wrong or there are enough */
  step(): Ending | undefined {
    if (this.#initial === undefined) {
      this.#initial = [];
      return falseAssumption(this.#engine) ?? this.#expand();
    }
    const figures = this.#figures;
    this.#next = undefined;
    if (this.#walk.length === 0) {
      if (figures.walks === this.#most.walks || this.#initial.length === 0) return { type: 'walked' };
      figures.walks++;
      this.#next = this.#initial[Math.floor(this.#random() * this.#initial.length)];
    } else if (this.#walk.length < this.#most.depth) {
      const ending = this.#expand();
      if (ending !== undefined) return ending;
    }
    if (this.#next === undefined) return this.#endWalk();
    figures.states++;
    figures.depth = Math.max(figures.depth, this.#walk.push(this.#next));
    return undefined;
  }

  #endWalk(): Ending | undefined {
    const walk = this.#walk;
    this.#walk = [];
    if (this.#onWalks === undefined) return undefined;
    this.#batch.push(walk);
    this.#batchStates += walk.length;
    if (this.#batchStates < batchStates && this.#figures.walks < this.#most.walks) return undefined;
    const graph = graphOfWalks(this.#engine, this.#batch);
    this.#batch = [];
    this.#batchStates = 0;
    return this.#onWalks(graph) ? undefined : { type: 'walked' };
  }

  #expand(): Ending | undefined {
    this.#choices = 0;
    this.#figures.generated += this.#hand.generated;
    const { length } = this.#walk;
    const problem = this.#hand.expand(length - 1, length);
    if (problem === undefined) return undefined;
    const path = this.#walk.map((state) => this.#engine.decode(state, 0));
    return endingOf(this.#engine, problem, path);
  }
}
