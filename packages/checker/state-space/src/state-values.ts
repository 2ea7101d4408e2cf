import type { StateGraph } from '@synod/spec';
import type { TlaValue } from '@synod/tla';

/** A state, as the values of its variables by name. */
export type StateValues = { readonly [variable: string]: TlaValue };

/** Returns a state of a graph as values by variable name. */
export function stateValues(graph: StateGraph, state: number): StateValues {
  return namedValues(graph.variables, graph.values(state));
}

/** Pairs values with their variable names. */
export function namedValues(variables: readonly string[], values: readonly TlaValue[]): StateValues {
  return Object.fromEntries(variables.map((variable, index) => [variable, values[index] as TlaValue]));
}
