import type { Random } from '../../../tla/fuzz/random.js';
import type { Draft, DraftEvent } from './draft.js';
import type { JsonObject } from './lines.js';
import { type Material, observation } from './material.js';
import { mutateOrder, orderMutations } from './mutate-order.js';
import { mutatePayload, payloadMutations } from './mutate-payload.js';
import { mutateValue } from './mutate-value.js';
import { chance } from './random.js';
import { randomTrace } from './random-trace.js';

/** All trace mutations. */
export const mutations = [
  ...orderMutations,
  ...payloadMutations,
  'another init',
  'hidden no more',
  'another execution',
] as const;

export type Mutation = (typeof mutations)[number];

/** Applies one to three mutations. The result is still a valid trace, and may even conform. */
export function mutateTrace(draft: Draft, material: Material, random: Random): Draft {
  let left = random.pick([1, 1, 1, 2, 2, 3]);
  let mutated = draft;
  for (let attempts = 0; left > 0 && attempts < 100; attempts++) {
    // Mixing two executions produces traces with several maximal cuts.
    const type = chance(random, 12) ? 'another execution' : random.pick(mutations);
    const done = applyMutation(type, mutated, material, random);
    if (done === undefined) continue;
    mutated = { ...done, damages: [...mutated.damages, type] };
    left--;
  }
  return mutated;
}

/** Applies one mutation. Returns undefined if it does not apply. */
export function applyMutation(
  type: Mutation,
  draft: Draft,
  material: Material,
  random: Random,
): Draft | undefined {
  if (type === 'another init') return mutateInit(draft, material, random);
  if (type === 'hidden no more') return mutateHidden(draft, random);
  if (type === 'another execution') return mixed(draft, material, random);
  const isOrderMutation = (orderMutations as readonly Mutation[]).includes(type);
  if (isOrderMutation) return mutateOrder(type as (typeof orderMutations)[number], draft, random);
  const index = random.below(draft.events.length);
  const event = draft.events[index] as DraftEvent;
  const payload = mutatePayload(type as (typeof payloadMutations)[number], event.payload, material, random);
  return payload && { ...draft, events: draft.events.with(index, { ...event, payload }) };
}

function mutateInit(draft: Draft, material: Material, random: Random): Draft | undefined {
  const { init } = draft.header;
  const withInit = (changed: JsonObject): Draft => ({ ...draft, header: { ...draft.header, init: changed } });
  if (init === undefined) return withInit(observation(material, random.below(material.graph.size), random));
  const name = random.pick(Object.keys(init));
  const value = mutateValue(random, init[name] ?? {}, material.leaves.get(name) ?? []);
  return value === undefined ? undefined : withInit({ ...init, [name]: value });
}

function mutateHidden(draft: Draft, random: Random): Draft | undefined {
  const { hidden = [] } = draft.header;
  if (hidden.length === 0) return undefined;
  const removed = random.pick(hidden);
  return { ...draft, header: { ...draft.header, hidden: hidden.filter((name) => name !== removed) } };
}

/** Interleaves the events of another behaviour, attributed to one process. */
function mixed(draft: Draft, material: Material, random: Random): Draft {
  const other = randomTrace(material, random, { order: draft.order, steps: 8 }).events;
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
