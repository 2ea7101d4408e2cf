import type { Label } from '@synod/spec';
import type { Model, StateSpace } from '@synod/state-space/internal';
import { type Json, type TlaValue, toJson } from '@synod/tla';

/** Values by name, in the trace format's JSON encoding. */
export type JsonValues = { readonly [name: string]: Json };

/** Encodes all variables of a state for a trace. */
export function stateJson(space: StateSpace, state: number): JsonValues {
  const values = space.values(state);
  return Object.fromEntries(space.variables.map((variable, i) => [variable, toJson(values[i] as TlaValue)]));
}

/** Encodes a label's parameters for a trace: by name, or by position if the names are unknown. */
export function paramsJson(space: StateSpace, { action, parameters }: Label): JsonValues | readonly Json[] {
  const formals = space.actions.get(action)?.formals;
  if (parameters.length === 0) return {};
  if (formals?.length !== parameters.length) return parameters.map(toJson);
  return Object.fromEntries(formals.map((formal, i) => [formal, toJson(parameters[i] as TlaValue)]));
}

/** The header line of a trace whose initial state matches `init`. */
export function headerLine({ spec, space }: Pick<Model, 'spec' | 'space'>, init: JsonValues): string {
  const name = space.name === '' ? spec : space.name;
  // A TLC dump does not name its module, but a trace header must.
  return JSON.stringify({ trace: 1, spec: name === '' ? 'Unknown' : name, init });
}

/** An event line: a step and the observed values after it. */
export function eventLine(space: StateSpace, label: Label, state: JsonValues | undefined): string {
  const params = paramsJson(space, label);
  const hasParams = Object.keys(params).length > 0;
  return JSON.stringify({
    action: label.action,
    ...(hasParams ? { params } : {}),
    ...(state === undefined ? {} : { state }),
  });
}
