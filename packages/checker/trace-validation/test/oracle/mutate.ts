import type { Random } from '../../../tla/fuzz/random.js';
import type { Draft, DraftEvent } from './draft.js';
import type { JsonObject } from './lines.js';
import { mutateOrder, orderMutations } from './mutate-order.js';
import { mutatePayload, payloadMutations } from './mutate-payload.js';
import { mutateValue } from './mutate-value.js';
import { chance } from './random.js';
import { randomTrace } from './random-trace.js';
import { observation, type SampledSpec } from './sampled-spec.js';

/** All trace mutations. */
export const mutations = [
  ...orderMutations,
  ...payloadMutations,
  'change init',
  'unhide an action',
  'interleave another execution',
] as const;

export type Mutation = (typeof mutations)[number];

/** Applies one to three mutations. The result is still a valid trace, and may even conform. */
export function mutateTrace(draft: Draft, sampled: SampledSpec, random: Random): Draft {
  let remaining = random.pick([1, 1, 1, 2, 2, 3]);
  let mutated = draft;
  for (let attempts = 0; remaining > 0 && attempts < 100; attempts++) {
    // Mixing two executions produces traces with several maximal cuts.
    const type = chance(random, 12) ? 'interleave another execution' : random.pick(mutations);
    const result = applyMutation(type, mutated, sampled, random);
    if (result === undefined) continue;
    mutated = { ...result, mutations: [...mutated.mutations, type] };
    remaining--;
  }
  return mutated;
}

/** Applies one mutation. Returns undefined if it does not apply. */
export function applyMutation(
  type: Mutation,
  draft: Draft,
  sampled: SampledSpec,
  random: Random,
): Draft | undefined {
  if (type === 'change init') return mutateInit(draft, sampled, random);
  if (type === 'unhide an action') return mutateHidden(draft, random);
  if (type === 'interleave another execution') return interleaveExecution(draft, sampled, random);
  const isOrderMutation = (orderMutations as readonly Mutation[]).includes(type);
  if (isOrderMutation) return mutateOrder(type as (typeof orderMutations)[number], draft, random);
  const index = random.below(draft.events.length);
  const event = draft.events[index] as DraftEvent;
  const payload = mutatePayload(type as (typeof payloadMutations)[number], event.payload, sampled, random);
  return payload && { ...draft, events: draft.events.with(index, { ...event, payload }) };
}

function mutateInit(draft: Draft, sampled: SampledSpec, random: Random): Draft | undefined {
  const { init } = draft.header;
  const withInit = (changed: JsonObject): Draft => ({ ...draft, header: { ...draft.header, init: changed } });
  if (init === undefined) return withInit(observation(sampled, random.below(sampled.graph.size), random));
  const name = random.pick(Object.keys(init));
  const value = mutateValue(random, init[name] ?? {}, sampled.leaves.get(name) ?? []);
  return value === undefined ? undefined : withInit({ ...init, [name]: value });
}

function mutateHidden(draft: Draft, random: Random): Draft | undefined {
  const { hidden = [] } = draft.header;
  if (hidden.length === 0) return undefined;
  const removed = random.pick(hidden);
  return { ...draft, header: { ...draft.header, hidden: hidden.filter((name) => name !== removed) } };
}

/** Interleaves the events of another behaviour, attributed to one process. */
function interleaveExecution(draft: Draft, sampled: SampledSpec, random: Random): Draft {
  const other = randomTrace(sampled, random, { order: draft.order, steps: 8 }).events;
  const process = random.pick([...draft.events.map((event) => event.process), 'new']);
  let id = Math.max(...draft.events.map((event) => event.id));
  let index = 0;
  const events = [...draft.events];
  for (const event of other) {
    index = Math.min(events.length, index + random.below(4));
    const slack = [event.slack[0] + 40, event.slack[1] + 40] as const;
    events.splice(index++, 0, { ...event, id: ++id, process, dependsOn: [], slack });
  }
  return { ...draft, events };
}
