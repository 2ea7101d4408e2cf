import type { Program } from './codegen/program.js';
import type { Engine } from './engine.js';
import type { EngineHeap } from './engine-heap.js';
import type { Lowered } from './ir/model.js';
import type { Memoizer } from './memo/memoizer.js';
import type { SharedListsMemory } from './memo/shared-lists.js';
import type { MemoTable } from './memo/table.js';
import type { ConcreteValue } from './values/types.js';

export interface LoadedAction {
  readonly next: Engine['next'];
  /** The number of its disjuncts, with constant parameters expanded. */
  readonly leaves: number;
  /** Adds the read set of a memoized action to the mask of a table. */
  readonly addReadsTo: (table: MemoTable) => void;
}

/** Encodes a state into `Engine.successor`. `build` runs with the engine's intern table. It may throw `RestartSearch`. */
export type Encoder = (build: () => readonly ConcreteValue[]) => void;

/** What only Synod may know of an engine. */
interface Capabilities {
  /** The buffer of the engine that has them. A copy with another one has another encoding, and so has none. */
  readonly successor: Int32Array;
  readonly encode?: Encoder;
  readonly heap?: EngineHeap;
  /** How often a memoizing engine has evaluated an action. */
  readonly misses?: () => number;
  /** Lets a memoizing engine exchange successors with the other threads of a search. */
  readonly shareLists?: (memory: SharedListsMemory) => void;
  /** The source from which learned deltas compile the model again. */
  readonly model?: { readonly lowered: Lowered; readonly plain: Engine };
  readonly walks?: WalkSupport;
  /** Runs the Next of another program on this engine's states. A `LayoutOverflow` leaves those valid. */
  readonly loadNext?: (program: Program, isMemoized: boolean) => LoadedAction;
  readonly memoizer?: () => Memoizer;
}

/** What random walks need of a compiled engine. */
export interface WalkSupport {
  readonly engine: Engine;
  /** Together they emit what `Engine.next` does. They must be called through `EngineHeap.enter`. */
  readonly disjuncts: () => readonly { readonly run: Engine['next']; readonly action?: string }[];
  readonly memoBytes: () => number;
  /** Creates an engine that has only the constants of this one. Undefined if they cannot be carried over. */
  readonly resume: () => Engine | undefined;
}

/** A spread copies this field, and the public type does not show it. */
const field = Symbol('capabilities');

export function capabilitiesOf(engine: Engine): Partial<Capabilities> {
  const capabilities = (engine as { readonly [field]?: Capabilities })[field];
  return capabilities?.successor === engine.successor ? capabilities : {};
}

/** Copies that were made earlier do not get them. */
export function addCapabilities(engine: Engine, added: Partial<Capabilities>): void {
  Object.assign(engine, { [field]: { ...capabilitiesOf(engine), ...added, successor: engine.successor } });
}

export function encoderOf(engine: Engine): Encoder {
  return capabilitiesOf(engine).encode as Encoder;
}

/** Undefined unless the engine encodes each variable as one interned value. */
export function heapOf(engine: Engine): EngineHeap | undefined {
  return capabilitiesOf(engine).heap;
}

/** A copy has none, because it may have other checks or actions. */
export function walkSupportOf(engine: Engine): WalkSupport | undefined {
  const { walks } = capabilitiesOf(engine);
  return walks?.engine === engine ? walks : undefined;
}
