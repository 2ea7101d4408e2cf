import type { CompiledModel, PathState } from '@synod/compiler/explore/internal';
import type { TlaValue } from '@synod/tla';
import type { State } from './trace.js';

/** Converts a state from an array in the engine's variable order to a record keyed by variable name. */
export function toState({ engine }: CompiledModel, values: PathState): State {
  return Object.fromEntries(engine.variables.map((name, index) => [name, values[index] as TlaValue]));
}
