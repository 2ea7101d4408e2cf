import { randomNumbers } from '@synod/spec/internal';
import type { Engine } from '../engine.js';
import {
  collectWarnings,
  type EvaluationContext,
  evaluationContext,
  withContext,
} from '../values/context.js';
import { drawCount, seededGenerator } from '../values/random.js';
import { Renewal } from '../walks/renewal.js';
import { Stepper } from '../walks/stepper.js';
import { Strategy } from '../walks/strategy.js';
import { wideRandom } from '../walks/wide-random.js';
import { runTimeSliced } from './deadline.js';
import { checkAssumptions, outcomeOf, type SearchFailure } from './failure.js';
import { type ExploredGraph, graphOfWalks } from './state-graph.js';
import { TlcRuntime } from './tlc-runtime.js';
import type { Turn } from './turns.js';
import type { Ending, EngineExploreOptions, PathState } from './types.js';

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
  /** The number of steps that the walks took. Present only if the simulation had a duration. */
  readonly steps?: number;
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
  const { tlc: _, ...simulation } = await takeWalks(engine, options);
  return simulation;
}

export interface WalkOptions extends SimulationOptions {
  readonly turn?: Turn | undefined;
  /** Receives each finished walk: its length, and a function that decodes one of its states during the call. */
  readonly onWalk?: ((length: number, stateAt: (index: number) => PathState) => void) | undefined;
}

/** What `TLCGet` reads after a simulation. */
export type TlcValues = Pick<EvaluationContext, 'tlcGet' | 'registers'>;

/** Makes a simulation stop after a time, and mix several kinds of walks. */
interface Timing {
  readonly durationMs: number;
  /** Requires a model in which `findImpurity` finds nothing. */
  readonly isGuided: boolean;
}

/** The implementation of {@link simulateEngine}, and of one thread of a timed simulation. */
export async function takeWalks(
  engine: Engine,
  options: WalkOptions,
  timing?: Timing,
): Promise<Simulation & { readonly tlc: TlcValues }> {
  const random = timing ? wideRandom(options.seed ?? 0, 'operators') : seededGenerator(options.seed);
  const run = new RandomWalks(engine, options, timing);
  const { tlcGet, registers } = run.runtime.context;
  const onExit = (): void => {
    run.exitRequested = true;
    evaluationContext.warnings?.set('exit', 'TLCSet("exit", TRUE) ended the simulation');
  };
  const context = { print: options.onPrint, tlcGet, registers, random, onExit };
  return collectWarnings(context, async (inContext) => {
    const afterSlice = (): void => {
      if (run.stats.generated > 0) options.onProgress?.(run.stats);
    };
    const step = (): Ending | undefined => {
      const before = run.work;
      const result = run.step();
      options.turn?.spend(1 + run.work - before);
      return result;
    };
    const ending = await runTimeSliced(options, inContext, step, afterSlice);
    return {
      ending: ending === 'cancelled' ? { type: ending } : ending,
      ...run.stats,
      tlc: { tlcGet, registers },
    };
  });
}

export const defaultDepth = 100;

/** Walks are passed to `onWalks` once they total this many states, which bounds the memory of a long simulation. */
const batchStates = 20_000;

class RandomWalks {
  readonly runtime: TlcRuntime;
  exitRequested = false;
  readonly #options: WalkOptions;
  readonly #limits: { readonly walks: number; readonly depth: number };
  readonly #random: () => number;
  readonly #stats = { walks: 0, states: 0, depth: 0 };
  readonly #timing: Timing | undefined;
  #strategy: Strategy | undefined;
  #stopAt: number | undefined;
  #steps = 0;
  /** The length at which the current walk ends. */
  #end = 0;
  /** How often the successors of the walk's last state were generated again. */
  #retries = 0;
  #stepper: Stepper;
  #renewal: Renewal | undefined;
  #initial: readonly Int32Array[] | undefined;
  #walk: Int32Array[] = [];
  #batch: Int32Array[][] = [];
  #batchStates = 0;

  constructor(engine: Engine, options: WalkOptions, timing: Timing | undefined) {
    const { check, seed = 0, walks = 1000, depth = defaultDepth } = options;
    this.#options = options;
    this.#limits = { walks, depth };
    this.#timing = timing;
    this.#random = timing ? wideRandom(seed, 'walks') : randomNumbers(seed);
    this.runtime = new TlcRuntime(engine, {
      // TLC reports no limit as -1.
      config: { mode: 'simulate', depth, traces: walks < 2 ** 31 ? walks : -1, seed: String(seed) },
      counts: () => ({
        level: this.#walk.length,
        traces: this.#stats.walks,
        generated: this.#stepper.generated,
      }),
    });
    this.#stepper = new Stepper(engine, { check, random: this.#random, runtime: this.runtime });
  }

  get work(): number {
    return this.#strategy?.work ?? 0;
  }

  get stats(): Omit<Simulation, 'ending'> {
    const { engine, generated, actionSteps } = this.#stepper;
    return {
      ...this.#stats,
      ...(this.#timing && { steps: this.#steps }),
      generated,
      ...(engine.actionPaths && { actionSteps: Array.from(actionSteps) }),
    };
  }

  /** Extends the current walk by one step, or starts a new one. @returns the outcome, once the simulation is over */
  step(): Ending | undefined {
    if (this.#initial === undefined) return this.#start();
    if (this.#renewal?.isDue === true) this.#renew(this.#renewal);
    const last = this.#walk.at(-1);
    if (last === undefined) return this.#beginWalk(this.#initial);
    if (this.#hasExited || this.#isTimeUp()) return this.#endWalk({ isLast: true }) ?? { type: 'walked' };
    if (this.#walk.length >= this.#end) return this.#endWalk();
    return this.#extend(last);
  }

  #extend(last: Int32Array): Ending | undefined {
    const stepper = this.#stepper;
    const { stutters } = stepper;
    const draws = drawCount;
    const failure = this.#strategy ? this.#strategy.step(stepper, last) : stepper.step(last);
    if (failure !== undefined) return this.#outcome(failure);
    if (stepper.chosen === undefined) {
      // The next draw or register in the same state can differ. TLC, which counts stuttering steps, gives up no later.
      const mayDiffer = drawCount > draws || this.runtime.context.registers.size > 0;
      return mayDiffer && stepper.stutters > stutters && ++this.#retries < this.#limits.depth
        ? undefined
        : this.#endWalk();
    }
    this.#steps++;
    this.#append(stepper.chosen);
    return undefined;
  }

  /** Like the duration, an exit leaves time for one step, so that the run checks something. */
  get #hasExited(): boolean {
    return this.exitRequested && this.#stats.states > 1;
  }

  get #isLastWalk(): boolean {
    return this.#stats.walks >= this.#limits.walks || this.#hasExited;
  }

  /** The time starts with the first step, so that slow initial states cannot use it up. */
  #isTimeUp(): boolean {
    if (this.#timing === undefined) return false;
    const now = performance.now();
    this.#stopAt ??= now + this.#timing.durationMs;
    return now > this.#stopAt;
  }

  #start(): Ending | undefined {
    const { engine, initial } = this.#stepper;
    const ending = checkAssumptions(engine) ?? this.#outcome(this.#stepper.start());
    this.#initial = initial;
    this.#renewal = Renewal.of(engine);
    return ending;
  }

  #beginWalk(initial: readonly Int32Array[]): Ending | undefined {
    if (this.#isLastWalk || initial.length === 0) return { type: 'walked' };
    this.#stats.walks++;
    this.#strategy ??= this.#timing && new Strategy(this.#stepper, this.#random, this.#timing.isGuided);
    const { prefix = [], end = this.#limits.depth } = this.#strategy?.nextWalk(this.#stepper) ?? {};
    this.#walk = prefix;
    this.#end = Math.min(end, this.#limits.depth);
    if (prefix.length > 0) return undefined;
    const state = initial[Math.floor(this.#random() * initial.length)] as Int32Array;
    this.#append(this.#renewal?.import(state) ?? state);
    return undefined;
  }

  #append(state: Int32Array): void {
    this.#retries = 0;
    this.#stats.states++;
    this.#stats.depth = Math.max(this.#stats.depth, this.#walk.push(state));
    // No walk could continue from the last level.
    if (this.#walk.length < this.#limits.depth) this.#strategy?.guide?.visit(state, this.#walk.length);
  }

  #endWalk({ isLast = this.#isLastWalk } = {}): Ending | undefined {
    const { onWalk, onWalks } = this.#options;
    const walk = this.#walk;
    this.#walk = [];
    onWalk?.(walk.length, (index) => this.#stepper.engine.decode(walk[index] as Int32Array, 0));
    if (onWalks === undefined) return undefined;
    this.#batch.push(walk);
    this.#batchStates += walk.length;
    if (this.#batchStates < batchStates && !isLast) return undefined;
    const unreduced = { ...this.#stepper.engine, view: undefined, representative: undefined };
    const graph = graphOfWalks(unreduced, this.#batch);
    this.#batch = [];
    this.#batchStates = 0;
    // A state of the graph has no level, so a temporal formula that reads one must stay undecided.
    const tlcGet: TlcValues['tlcGet'] = (name) =>
      name === 'config' ? this.runtime.context.tlcGet?.(name) : undefined;
    return withContext({ tlcGet }, () => onWalks(graph)) ? undefined : { type: 'walked' };
  }

  #renew(renewal: Renewal): void {
    const saved = this.#strategy?.guide?.states ?? [];
    const engine = renewal.renew(new Set([...this.#walk, ...this.#batch.flat(), ...saved]));
    if (engine === undefined) return;
    this.#strategy?.afterRenewal(renewal.liveBytes);
    const options = { check: this.#options.check, random: this.#random, runtime: this.runtime };
    this.#stepper = new Stepper(engine, options, this.#stepper);
  }

  #outcome(failure: SearchFailure | undefined): Ending | undefined {
    const { engine } = this.#stepper;
    const path = this.#walk.map((state) => engine.decode(state, 0));
    return failure && outcomeOf(engine, failure, path);
  }
}
