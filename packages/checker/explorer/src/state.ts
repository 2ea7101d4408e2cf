import type { CompiledModel, PathState } from '@synod/compiler/explore';
import type { TlaValue } from '@synod/tla';
import type { State } from './trace.js';

/** Names the values of a state, which the engine lists in the order of its variables. */
export function toState({ engine }: CompiledModel, values: PathState): State {
  return Object.fromEntries(engine.variables.map((name, index) => [name, values[index] as TlaValue]));
}
