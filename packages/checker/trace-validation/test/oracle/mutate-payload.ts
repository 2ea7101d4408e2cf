import { key } from '@synod/tla';
import type { Random } from '../../../tla/fuzz/random.js';
import type { JsonObject, Payload } from './lines.js';
import { mutateValue } from './mutate-value.js';
import { observe } from './observe.js';
import { chance } from './random.js';
import { encodeLabel, observation, type SampledSpec } from './sampled-spec.js';

/** Mutations of an event's payload. */
export const payloadMutations = [
  'change a parameter',
  'change the label within its action',
  'change the action',
  'change a value',
  'observe a different state',
  'observe an operator in a different state',
] as const;

/** Mutates an event's payload. Returns undefined if the mutation does not apply. */
export function mutatePayload(
  type: (typeof payloadMutations)[number],
  payload: Payload,
  sampled: SampledSpec,
  random: Random,
): Payload | undefined {
  const { graph, operators } = sampled;
  const { action } = payload;
  switch (type) {
    case 'change a parameter':
      return mutateParameter(payload, sampled, random);
    case 'change the label within its action':
      return action === undefined ? undefined : relabelled(payload, action, sampled, random);
    case 'change the action': {
      const others = [...sampled.labelsOf.keys()].filter((name) => name !== action);
      return others.length === 0 ? undefined : relabelled(payload, random.pick(others), sampled, random);
    }
    case 'change a value': {
      const { state = {} } = payload;
      const changed = mutateField(random, state, (name) => sampled.leaves.get(name) ?? []);
      return changed && { ...payload, state: changed };
    }
    case 'observe a different state': {
      const state = observation(sampled, random.below(graph.size), random);
      return { ...payload, state: chance(random, 50) ? state : { ...payload.state, ...state } };
    }
    case 'observe an operator in a different state': {
      const state = random.below(graph.size);
      const [initial = 0] = graph.initial;
      const varied = [...operators].filter(([, value]) => key(value(state)) !== key(value(initial)));
      if (varied.length === 0) return undefined;
      const [name, value] = random.pick(varied);
      return { ...payload, derived: { ...payload.derived, [name]: observe(random, value(state)) } };
    }
  }
}

/** Relabels an event with a random label of this action. */
function relabelled(
  { action: _, params: __, ...payload }: Payload,
  action: string,
  sampled: SampledSpec,
  random: Random,
): Payload {
  const labels = sampled.labelsOf.get(action) ?? [];
  return { ...encodeLabel(sampled, random.pick(labels), random), ...payload };
}

/** Changes one parameter, usually to another value that occurs in the model. */
function mutateParameter(payload: Payload, sampled: SampledSpec, random: Random): Payload | undefined {
  const { action, params } = payload;
  if (action === undefined || params === undefined) return undefined;
  const { graph, formals } = sampled;
  const valuesAt = (position: number): JsonObject[string][] =>
    (sampled.labelsOf.get(action) ?? []).map((label) =>
      observe(random, graph.labels[label]?.parameters[position] ?? 0),
    );
  if (Array.isArray(params)) {
    if (params.length === 0) return undefined;
    const position = random.below(params.length);
    const value = mutateValue(random, params[position] as JsonObject[string], valuesAt(position));
    return value === undefined ? undefined : { ...payload, params: params.with(position, value) };
  }
  const changed = mutateField(random, params as JsonObject, (name) =>
    valuesAt(formals.get(action)?.indexOf(name) ?? -1),
  );
  return changed && { ...payload, params: changed };
}

function mutateField(
  random: Random,
  object: JsonObject,
  leaves: (name: string) => readonly JsonObject[string][],
): JsonObject | undefined {
  const names = Object.keys(object);
  if (names.length === 0) return undefined;
  const name = random.pick(names);
  const value = mutateValue(random, object[name] ?? {}, leaves(name));
  return value === undefined ? undefined : { ...object, [name]: value };
}
