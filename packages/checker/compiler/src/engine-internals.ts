import type { Engine } from './engine.js';
import type { ConcreteValue } from './values/types.js';

/** Encodes a state into `Engine.successor`. `build` runs with the engine's intern table. It may throw `RestartSearch`. */
export type Encoder = (build: () => readonly ConcreteValue[]) => void;

/** What only this package may know of an engine. */
interface Internals {
  readonly encode: Encoder;
  /** How often a memoizing engine has evaluated an action. */
  readonly misses?: () => number;
}

/** By `Engine.successor`, which copies of an engine share. */
const internals = new WeakMap<Int32Array, Internals>();

export function attachInternals({ successor }: Engine, fields: Internals): void {
  internals.set(successor, fields);
}

export function encoderOf({ successor }: Engine): Encoder {
  return (internals.get(successor) as Internals).encode;
}

export function missesOf({ successor }: Engine): number {
  return internals.get(successor)?.misses?.() ?? 0;
}

/** What random walks need of a compiled engine. */
export interface WalkSupport {
  /** Together they emit what `Engine.next` does. They must be called through `EngineHeap.enter`. */
  readonly disjuncts: () => readonly Engine['next'][];
  readonly memoBytes: () => number;
  /** Creates an engine that has only the constants of this one. Undefined if they cannot be carried over. */
  readonly resume: () => Engine | undefined;
}

/** By the engine itself, so that a copy with other checks or actions has none. */
export const walkSupport: WeakMap<Engine, WalkSupport> = new WeakMap();
