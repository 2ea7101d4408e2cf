import type { StateGraph } from '@synod/spec';
import { isTuple, type Json, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Random } from '../../../tla/fuzz/random.js';
import type { JsonObject, Payload } from './lines.js';
import { observe } from './observe.js';
import { chance, randomSubset, shuffled } from './random.js';
import type { OracleSpace } from './steps.js';

/** A specification with sample values, from which random traces are generated. */
export interface SampledSpec extends OracleSpace {
  /** The module name in trace headers. */
  readonly spec: string;
  readonly constants?: JsonObject;
  readonly model?: string;
  /** The label IDs of each action. */
  readonly labelsOf: ReadonlyMap<string, readonly number[]>;
  /** A sample of the scalars within each variable, as JSON. */
  readonly leaves: ReadonlyMap<string, readonly Json[]>;
}

export interface SampledSpecSource extends OracleSpace {
  readonly constants?: JsonObject;
  readonly model?: string;
}

export function sampleSpec(source: SampledSpecSource): SampledSpec {
  const { graph } = source;
  const labelsOf = new Map<string, number[]>();
  graph.labels.forEach(({ action }, label) => {
    labelsOf.set(action, [...(labelsOf.get(action) ?? []), label]);
  });
  return { ...source, spec: graph.name, labelsOf, leaves: leavesOf(graph) };
}

/** Samples about 100 evenly spaced states. */
function leavesOf(graph: StateGraph): ReadonlyMap<string, readonly Json[]> {
  const scalars = graph.variables.map(() => new Set<Json>());
  const stride = Math.max(1, Math.floor(graph.size / 100));
  for (let state = 0; state < graph.size; state += stride) {
    graph.values(state).forEach((value, index) => collect(value, scalars[index] as Set<Json>));
  }
  return new Map(graph.variables.map((name, index) => [name, [...(scalars[index] as Set<Json>)]]));
}

function collect(value: TlaValue, into: Set<Json>): void {
  if (typeof value === 'symbol') into.add(nameOf(value));
  else if (typeof value === 'bigint') return;
  else if (typeof value !== 'object') into.add(value);
  else {
    const inner =
      value instanceof TlaSet
        ? value.elements
        : value instanceof TlaFunction
          ? value.values
          : isTuple(value)
            ? value
            : Object.values(value);
    for (const child of inner) collect(child, into);
  }
}

/** The transitions from a state. */
export function stepsOf(
  graph: StateGraph,
  state: number,
): readonly { readonly label: number; readonly to: number }[] {
  const [start, end] = [graph.offsets[state] as number, graph.offsets[state + 1] as number];
  return Array.from(graph.targets.subarray(start, end), (to, index) => ({
    label: graph.stepLabels[start + index] as number,
    to,
  }));
}

/** The action of a label, with all, some or none of its parameters. */
export function encodeLabel(
  { graph, formals }: SampledSpec,
  label: number,
  random: Random,
): Pick<Payload, 'action' | 'params'> {
  const { action, parameters } = graph.labels[label] as StateGraph['labels'][number];
  const values = parameters.map((value) => observe(random, value));
  const names = formals.get(action);
  if (chance(random, 15)) return { action };
  if (names === undefined || chance(random, 20)) return { action, params: values };
  const seen = randomSubset(random, shuffled(random, [...names.entries()]), 80);
  return {
    action,
    params: Object.fromEntries(seen.map(([position, name]) => [name, values[position] ?? 0])),
  };
}

/** Encodes a random non-empty subset of a state's variables. */
export function observation({ graph }: SampledSpec, state: number, random: Random): JsonObject {
  const values = [...graph.values(state).entries()];
  const picked = chance(random, 10) ? values : randomSubset(random, values, 30);
  const seen = picked.length > 0 ? picked : [random.pick(values)];
  return Object.fromEntries(
    shuffled(random, seen).map(([index, value]) => [
      graph.variables[index] as string,
      observe(random, value),
    ]),
  );
}
