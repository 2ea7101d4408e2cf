import type { StateGraph } from '@synod/spec';
import type { Random } from '../../../tla/fuzz/random.js';
import { type Draft, type DraftEvent, seedFrom } from './draft.js';
import type { Payload } from './lines.js';
import { observe } from './observe.js';
import { chance, shuffled } from './random.js';
import { encodeLabel, observation, type SampledSpec, stepsOf } from './sampled-spec.js';

/** Options for `randomTrace`. All other properties of the trace are chosen at random. */
export interface TraceOptions {
  readonly order?: Draft['order'];
  /** The maximum number of steps. Default: 20. */
  readonly steps?: number;
  /** The maximum number of hidden actions. Default: 2. */
  readonly hidden?: number;
}

interface WalkStep {
  /** Undefined for an observation between two steps. */
  readonly label: number | undefined;
  readonly to: number;
}

/** Generates a conforming trace from a random behaviour. */
export function randomTrace(sampled: SampledSpec, random: Random, options: TraceOptions = {}): Draft {
  const { graph, spec, model, constants } = sampled;
  const initial = random.pick(graph.initial);
  const steps = 3 + random.below((options.steps ?? 20) - 2);
  const walked = walk(graph, initial, steps, random);
  const actions = [...sampled.labelsOf.keys()];
  const hidden = chance(random, 45)
    ? shuffled(random, actions).slice(0, 1 + random.below(options.hidden ?? 2))
    : [];
  const logged = walked.filter(
    ({ label }) => label === undefined || !hidden.includes(actionOf(graph, label)) || chance(random, 40),
  );
  const init = chance(random, 30) ? observation(sampled, initial, random) : undefined;
  // A trace without events is invalid.
  const taken = logged.length > 0 ? logged : [{ label: undefined, to: initial }];
  const order = options.order ?? random.pick(['total', 'clock', 'interval'] as const);
  return {
    header: {
      trace: 1,
      spec,
      ...(model !== undefined && chance(random, 50) && { model }),
      ...(constants && { constants }),
      ...(init && { init }),
      ...((hidden.length > 0 || chance(random, 10)) && { hidden }),
      ...(chance(random, 10) && { meta: { seed: 1 } }),
    },
    order,
    events: assignProcesses(
      taken.map((step) => payloadOf(sampled, step, random)),
      order,
      random,
    ),
    namesProcesses: chance(random, 30),
    mergesClocks: chance(random, 80),
    eventsPerTimestamp: 1 + random.below(3),
    lines: random.pick(['chronological', 'grouped by process', { shuffledBy: seedFrom(random) }] as const),
    mutations: [],
  };
}

function walk(graph: StateGraph, initial: number, length: number, random: Random): WalkStep[] {
  const taken: WalkStep[] = [];
  let state = initial;
  while (taken.length < length) {
    const steps = stepsOf(graph, state);
    const nonStuttering = steps.filter(({ to }) => to !== state);
    if (steps.length === 0 || chance(random, 8)) {
      taken.push({ label: undefined, to: state });
      if (steps.length === 0) break;
      continue;
    }
    const step = random.pick(nonStuttering.length > 0 && chance(random, 85) ? nonStuttering : steps);
    taken.push(step);
    state = step.to;
  }
  return taken;
}

function actionOf(graph: StateGraph, label: number): string {
  return (graph.labels[label] as StateGraph['labels'][number]).action;
}

/** Generates the payload of a step's event. */
function payloadOf(sampled: SampledSpec, { label, to }: WalkStep, random: Random): Payload {
  const omitsAction = label === undefined || chance(random, 10);
  const state = omitsAction || chance(random, 50) ? observation(sampled, to, random) : undefined;
  const operators = [...sampled.operators];
  const derived =
    operators.length > 0 && chance(random, 12)
      ? Object.fromEntries(
          [random.pick(operators)].map(([name, value]) => [name, observe(random, value(to))] as const),
        )
      : undefined;
  return {
    ...(!omitsAction && encodeLabel(sampled, label, random)),
    ...(state && { state }),
    ...(derived && { derived }),
    ...(chance(random, 5) && { meta: 'x' }),
  };
}

/** Process names whose order changes if they are sorted numerically or case-insensitively. */
const names = [
  ['a1', 'a2', 'a3', 'p0'],
  ['9', '10', '-1', '010'],
  ['b', 'B', 'aé', 'a'],
] as const;

/** Assigns events to processes, with random dependencies. */
function assignProcesses(
  payloads: readonly Payload[],
  order: Draft['order'],
  random: Random,
): readonly DraftEvent[] {
  const processes = shuffled(random, random.pick(names)).slice(0, 2 + random.below(3));
  const density = random.pick([0, 0, 1, 2, 4]);
  const maxSlack = random.pick([0, 8, 25, 60, 200]);
  return payloads.map((payload, id) => ({
    id,
    payload,
    process: random.pick(processes),
    dependsOn:
      order === 'clock' && id > 0
        ? Array.from({ length: random.below(density + 1) }, () => random.below(id))
        : [],
    tick: chance(random, 90) ? 1 : 2 + random.below(3),
    slack: [random.below(maxSlack + 1), random.below(maxSlack + 1)],
  }));
}
