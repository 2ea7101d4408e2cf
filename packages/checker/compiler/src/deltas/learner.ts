import type { TlaValue } from '@synod/tla';
import { bindInternTable, runCode } from '../codegen/run.js';
import type { Code } from '../codegen/writer.js';
import type { Engine } from '../engine.js';
import type { Lowered } from '../ir/model.js';
import type { PathState } from '../search/types.js';
import { fromTla } from '../values/convert.js';
import { bytesPerEntry, InternTable, type WithTable } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import { Actions } from './actions.js';
import { Cursor } from './cursor.js';
import { type Entry, Facts, type Kind, kindOf } from './facts.js';
import { Keys } from './keys.js';
import { PairTable } from './pair-table.js';
import type { Predicate, SearchCode } from './program.js';
import { createRuntime, type Fuel } from './runtime.js';
import { Segments } from './segments.js';
import { type FactsMemory, SharedFacts } from './shared-facts.js';
import { Source, type Tables } from './source.js';
import { Subformulas } from './subformulas.js';
import { type Operand, TrackedValue } from './tracked-value.js';
import { type CachedQuery, type MemoizedFunction, Trees } from './trees.js';

/** What a search with learned deltas runs, in any thread. */
export interface DeltaProgram {
  readonly code: Code;
  readonly texts: readonly string[];
  /** Whether a step that changes only hidden variables is as good as stuttering, because nothing looks at it. */
  readonly ignoresHidden: boolean;
}

/** What a worker needs to join a search. */
export interface SharedDeltas extends DeltaProgram {
  readonly facts: FactsMemory;
  readonly claimed: Segments['claimed'];
}

export interface DeltaModel extends DeltaProgram {
  /** See `EligibleModel.plain`. */
  readonly plain: Engine;
  /** Only the main thread has it, for the probes. */
  readonly lowered?: Lowered;
  readonly origin: Samples | SharedDeltas;
  readonly shouldSplit: (memoized: MemoizedFunction) => boolean;
  /** One state in this many is evaluated by the plain engine too. */
  readonly auditInterval: number;
}

export interface Samples {
  /** Some reachable states, which suggest the kinds of the variables. */
  readonly sample: readonly PathState[];
  /** The kinds of the variables for which the sample has turned out to be misleading. */
  readonly widened: ReadonlyMap<number, Kind>;
}

/** About a third of a second. */
const fuelPerState = 5_000_000;

/** The memoizing engine may prune a larger `SUBSET S`, which would fill the heap here within one operation. */
const maxEnumerated = 30_000;

/** Loads a model's code on tracked values, and owns all that is learned from it. */
export class Learner {
  readonly table: InternTable;
  readonly enter: WithTable;
  readonly tables: Tables;
  readonly actions: Actions;
  readonly keys: Keys;
  readonly code: SearchCode;
  readonly fuel: Fuel = { used: 0, limit: fuelPerState };
  readonly load: (code: Code) => unknown;
  /** Set once there are workers. */
  shared: SharedFacts | undefined;
  #firstState: readonly ConcreteValue[] = [];
  /** The facts below this one have their images. */
  #permuted = 1;

  constructor({ texts, plain, code, origin, shouldSplit }: DeltaModel) {
    this.table = new InternTable(texts, true);
    this.table.maxEnumerated = maxEnumerated;
    this.enter = bindInternTable(this.table);
    const facts = this.enter(() => {
      if ('facts' in origin) return (this.shared = new SharedFacts(origin.facts)).facts;
      const states = origin.sample.map((state) => state.map((value) => fromTla(value)));
      const kinds = plain.variables.map(
        (_, i) => origin.widened.get(i) ?? kindOf(states.map((state) => state[i] as ConcreteValue)),
      );
      this.#firstState = states[0] as ConcreteValue[];
      return new Facts(kinds, this.#firstState);
    });
    const cursor = new Cursor(facts, new Segments('facts' in origin ? origin.claimed : undefined));
    const tables = { facts, cursor, trees: new Trees(facts, cursor, shouldSplit), lists: new PairTable() };
    this.tables = tables;
    this.actions = new Actions(tables, (label, entries) => this.#addStep(label, entries));
    const read = facts.variables.map((variable) => {
      const slot = variable.kind === 'scalar' ? variable.slots[0] : undefined;
      const sides = [0, 1].map(
        (side) => new TrackedValue(new Source(tables, variable, side), variable.kind, undefined, slot),
      );
      return (side: number) => sides[side] as TrackedValue;
    });
    const write = read.map((tracked) => (value: Operand) => this.actions.write(tracked(0), value));
    const runtime = createRuntime(new Subformulas(tables), this.actions, this.fuel);
    this.load = (program) => this.enter(() => runCode(program.code, program.data, runtime, { read, write }));
    this.code = this.load(code) as SearchCode;
    this.keys = this.enter(() => {
      this.code.actions((action) => this.actions.add(action));
      return new Keys(
        tables,
        plain.view && plain.viewIndices,
        plain.representative && this.code.symmetry?.(),
      );
    });
  }

  /** What the values and closures take of Node's heap. */
  get heapBytes(): number {
    const images = (this.keys.groupSize - 1) * this.table.count * bytesPerEntry;
    return this.table.bytes + images + this.tables.trees.heapBytes;
  }

  /** Everything but the stored states. */
  get bytes(): number {
    const { facts, cursor, trees, lists } = this.tables;
    const steps = cursor.steps.byteLength + this.actions.bytes;
    return this.heapBytes + facts.bytes + trees.bytes + lists.bytes + steps + this.keys.tableBytes;
  }

  share(): Pick<SharedDeltas, 'facts' | 'claimed'> {
    const { facts, cursor } = this.tables;
    this.shared = new SharedFacts({ facts, state: this.#firstState });
    return { facts: this.shared.memory, claimed: cursor.segments.claimed };
  }

  /** Call it before using the states of another thread. */
  catchUp(): void {
    const { shared, keys } = this;
    const { values } = this.tables.facts;
    if (shared === undefined || (this.#permuted === values.length && !shared.values.isBehind)) return;
    this.enter(() => {
      shared.values.catchUp();
      while (this.#permuted < values.length) keys.permute(this.#permuted++);
    });
  }

  refuel(): void {
    this.fuel.limit = this.fuel.used + fuelPerState;
  }

  /** A step from the cursor's state to a given one. */
  stepTo(state: PathState): number {
    const { facts, cursor } = this.tables;
    const entries = facts.variables.flatMap((variable): readonly Entry[] => {
      const list = cursor.list(variable, 0);
      const old = Array.from(
        list.subarray(1, 1 + (list[0] as number)),
        (fact) => facts.slotOf[fact] as number,
      );
      const value = fromTla(state[variable.index] as TlaValue);
      return [...old.map((slot): Entry => [slot, undefined]), ...facts.split(variable, value)];
    });
    return this.#addStep(-1, [...new Map(entries)]);
  }

  /** A state predicate is about side 1, so that a successor can be checked before it is stored. */
  query(predicate: Predicate, isStep: boolean): CachedQuery {
    const { trees } = this.tables;
    return trees.query(trees.memoize(() => Number(predicate(isStep ? 0 : 1, 0, 1))));
  }

  #addStep(label: number, entries: readonly Entry[]): number {
    const step = this.tables.cursor.addStep(label, entries);
    this.keys.prepare(step);
    return step;
  }
}
