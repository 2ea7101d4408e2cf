import { node } from '../../values/files.js';
import type { Engine } from '../engine.js';
import { checksOf, noChecks, noConstraints } from './checks.js';
import { type Expander, expander } from './expand.js';
import type { EngineExploration, EngineExploreOptions, PathState } from './exploration.js';
import { Parents, Steps } from './found-steps.js';
import type { Moment } from './moment.js';
import { endingOf, type Problem } from './problem.js';
import { entry, type Settle, settler } from './settle.js';
import { keysOf, StateTable } from './state-table.js';
import type { Ahead, Team } from './team.js';

/** Rows are expanded so many at a time that it takes about a millisecond. */
const firstPiece = 16;
const largestPiece = 1024;

/** The sizes at which the partial graph is offered grow geometrically, so checking them all takes linear time. */
const firstCheckpoint = 100_000;
const checkpointGrowth = 8;

type Highest = NonNullable<EngineExploration['highest']>;

/** A search through all states, breadth first. It can be interrupted, and goes on from there. */
export class Search {
  readonly table: StateTable;
  readonly #parents: Parents = new Parents();
  readonly #steps: Steps | undefined;
  /** The level that is expanded. The initial states are the first. */
  depth = 0;
  readonly #engine: Engine;
  readonly #hand: Expander;
  readonly #add: Settle;
  /** States generated before what the hand has generated last. */
  #generated = 0;
  /** The rows of the level that are still to be expanded. The initial states are found from row -1. */
  #next = -1;
  #end = 0;
  /** The first row of each level. */
  readonly #levelStarts: number[] = [0];
  #piece = firstPiece;
  /** Where what is found depends on the moment, rows are expanded one by one. */
  readonly #moment: Moment | undefined;
  readonly #onPartialGraph: EngineExploreOptions['onPartialGraph'];
  #checkpoint = firstCheckpoint;
  /** Others that help where there is enough to do. */
  team: Team | undefined;

  constructor(model: Engine, options: EngineExploreOptions, moment: Moment) {
    const engine = moment.engineFor(model);
    moment.search = this;
    this.#moment = model.hasEffects === true ? moment : undefined;
    this.#engine = engine;
    this.#onPartialGraph = model.hasEffects === true ? undefined : options.onPartialGraph;
    const keys = keysOf(engine);
    const checks = checksOf(engine, options.check);
    const table = new StateTable(keys.layout);
    this.table = table;
    const makeRoom = (): boolean => {
      const isRoom = hasMemory(table, options.memory);
      if (isRoom) table.grow();
      return isRoom;
    };
    const take = (entries: Int32Array, at: number): number => {
      const row = table.add(entries, at + entry.row, entries[at + entry.hash] as number);
      if (row >= 0) this.#parents.add(entries[at + entry.parent] as number);
      return row;
    };
    const { limit, steps = false } = options;
    this.#steps = steps ? new Steps() : undefined;
    const taking = { take, makeRoom, limit, steps: this.#steps };
    // Where every step counts, this thread finds out which of them constraints leave out.
    const unchecked = checksOf(steps ? engine : { ...engine, ...noConstraints }, noChecks);
    this.#add = settler(table, unchecked, taking);
    this.#hand = expander(engine, table, keys.write, checks, taking);
  }

  /** States generated so far: initial ones and successors, each as often as it was found. */
  get generated(): number {
    return this.#generated + this.#hand.generated;
  }

  /** States that have not been expanded. */
  get queue(): number {
    return this.table.rows - this.#next;
  }

  /** The states on the shortest way to a row, from an initial one on: none for row -1. */
  pathTo(row: number): readonly PathState[] {
    return this.#parents.pathTo(row).map((at) => this.#stateAt(at));
  }

  #stateAt(row: number): PathState {
    const { table } = this;
    return this.#engine.decode(table.segment(row), table.start(row) + table.layout.stateAt);
  }

  /** All that was found until it ended. */
  result(end: Problem | 'complete' | 'cancelled'): EngineExploration {
    const { table, generated, depth } = this;
    const { hasBehaviour, uncounted = [] } = this.#engine;
    const ending =
      typeof end === 'string' ? { type: end } : endingOf(this.#engine, end, this.pathTo(end.row));
    const lastLevel = depth + (table.rows > this.#end ? 1 : 0);
    // Where something is wrong, TLC tells the level of the state that it found last. Where there is no state, it says 1, and 0 of a
    // model without a behaviour, which is there for its assumptions.
    const levels =
      'path' in ending
        ? Math.max(lastLevel, Math.min(ending.path.length, 1))
        : Math.max(depth, end === 'complete' && hasBehaviour !== false ? 1 : 0);
    return {
      ending,
      distinct: table.rows,
      generated,
      depth: levels,
      threads: 1 + (this.team?.ready ?? 0),
      bytes: table.bytes + this.#parents.bytes,
      ...(uncounted.length > 0 && { uncounted }),
      ...(end === 'complete' && this.#steps && { graph: this.#steps.graph(this.#engine, table) }),
      ...this.#moment?.told,
      // The specification may have ended the search by itself.
      ...(this.#moment?.isOver === true && { left: this.queue, depth: lastLevel }),
      ...(this.#moment && {
        furthest: () => this.pathTo(table.rows - 1),
        highest: (score, count) => this.#highest(score, count),
      }),
    };
  }

  #highest(...[score, count]: Parameters<Highest>): ReturnType<Highest> {
    let best: ReturnType<Highest>[number][] = [];
    let highest = Number.NEGATIVE_INFINITY;
    let level = this.#levelStarts.length;
    for (let row = this.table.rows - 1; row >= 0; row--) {
      while (row < (this.#levelStarts[level - 1] as number)) level--;
      const state = this.#stateAt(row);
      const value = score(state, level);
      if (value > highest) [best, highest] = [[], value];
      if (value === highest && best.length < count) best.push({ state, level, path: () => this.pathTo(row) });
    }
    return best;
  }

  /** Expands some states. @returns how it ends, if all are expanded or something is wrong */
  step(): Problem | 'complete' | 'cancelled' | undefined {
    if (this.#next === this.#end) {
      this.#end = this.table.rows;
      if (this.#next === this.#end) return 'complete';
      if (!this.#passesCheckpoint()) return 'cancelled';
      this.depth++;
      this.#levelStarts.push(this.#end);
    }
    return this.#moment === undefined ? this.#together() : this.#inItsMoment(this.#moment);
  }

  #passesCheckpoint(): boolean {
    const { table } = this;
    if (table.rows < this.#checkpoint || this.#steps === undefined) return true;
    this.#checkpoint = table.rows * checkpointGrowth;
    return this.#onPartialGraph?.(this.#steps.graph(this.#engine, table)) ?? true;
  }

  #inItsMoment(moment: Moment): Problem | 'complete' | undefined {
    const row = this.#next;
    const problem = this.#expand(row + 1);
    if (problem !== undefined || row < 0) return problem;
    const { table } = this;
    const what = moment.after(table.segment(row), table.start(row) + table.layout.stateAt);
    if (what !== undefined) return { what, row, generated: this.#hand.generated };
    return moment.isOver ? 'complete' : undefined;
  }

  #expand(end: number): Problem | undefined {
    this.#generated += this.#hand.generated;
    const from = this.#next;
    this.#next = end;
    return this.#hand.expand(from, end);
  }

  /** Expands the next rows, or takes what others have found of them. */
  #together(): Problem | undefined {
    const began = performance.now();
    this.team?.give(this.#next, this.#end, this.#piece);
    const { from, end } = this.team?.next ?? { from: this.#end, end: this.#end };
    if (this.#next === from) {
      const ahead = this.team?.take();
      return ahead === undefined ? this.#expand(end) : this.#takeAhead(ahead, end);
    }
    const problem = this.#expand(Math.min(this.#next + this.#piece, from));
    const milliseconds = performance.now() - began;
    if (milliseconds < 0.5) this.#piece = Math.min(this.#piece * 2, largestPiece);
    else if (milliseconds > 2) this.#piece = Math.ceil(this.#piece / 2);
    return problem;
  }

  #takeAhead({ generated, entries }: Ahead, end: number): Problem | undefined {
    this.#next = end;
    const some = atOnce * (entry.row + this.table.layout.stride);
    let problem: Problem | undefined;
    for (let from = 0; from < entries.length && problem === undefined; from += some) {
      const part = entries.subarray(from, from + some);
      problem = this.#add(part, part.length);
    }
    this.#generated += problem?.generated ?? generated;
    return problem;
  }
}

/** How many states that others have found are looked up at a time. */
const atOnce = 256;

/** Whether there is memory for the table to grow, and for what the engine itself keeps: its values. */
function hasMemory(table: StateTable, most = machineMemory() / 2): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = node
    ?.getBuiltinModule('node:v8')
    .getHeapStatistics() ?? { used_heap_size: 0, heap_size_limit: 1 };
  return table.bytesGrown <= most && used < limit * 0.9;
}

/** A container may have less than its machine; 0 or a number without meaning says that it has not. */
function machineMemory(): number {
  // A browser does not say how much it has.
  if (node === undefined) return 2 ** 31;
  return Math.min(
    node.getBuiltinModule('node:os').totalmem(),
    node.constrainedMemory() || Number.POSITIVE_INFINITY,
  );
}
