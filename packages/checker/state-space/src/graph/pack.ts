import type { StateGraph } from '@synod/spec';
import { TupleTable } from '@synod/spec/internal';
import { key, parseValue, type TlaValue } from '@synod/tla';

// Converts state graphs to plain data, which can be cached in a file or sent to another thread.

/** A state graph as plain data, with values as canonical text. */
export interface PackedGraph
  extends Pick<
    StateGraph,
    'name' | 'variables' | 'size' | 'initial' | 'offsets' | 'stepLabels' | 'targets' | 'generated'
  > {
  /** The distinct values of each variable. */
  readonly components: readonly (readonly string[])[];
  /** For each state in turn, the index in `components` of each variable's value. */
  readonly tuples: Int32Array;
  readonly labels: readonly {
    readonly action: string;
    readonly parameters: readonly string[];
    readonly key: string;
  }[];
}

export function packGraph(graph: StateGraph): PackedGraph {
  const { name, variables, size, initial, offsets, stepLabels, targets, generated } = graph;
  const width = variables.length;
  const tuples = new Int32Array(size * width);
  // Equal values are usually the same object, so a lookup by identity avoids most key computations.
  const idsByObject = variables.map(() => new Map<TlaValue, number>());
  const idsByKey = variables.map(() => new Map<string, number>());
  const intern = (variable: number, value: TlaValue): number => {
    const ids = idsByKey[variable] as Map<string, number>;
    const text = key(value);
    const id = ids.get(text) ?? ids.size;
    ids.set(text, id);
    idsByObject[variable]?.set(value, id);
    return id;
  };
  for (let state = 0; state < size; state++) {
    const values = graph.values(state);
    for (let i = 0; i < width; i++) {
      const value = values[i] as TlaValue;
      tuples[state * width + i] = idsByObject[i]?.get(value) ?? intern(i, value);
    }
  }
  const labels = graph.labels.map((label) => ({ ...label, parameters: label.parameters.map(key) }));
  const steps = { offsets, stepLabels, targets };
  const components = idsByKey.map((ids) => [...ids.keys()]);
  return { name, variables, size, initial, ...steps, generated, components, tuples, labels };
}

/** Deserializes a graph. Values are parsed on demand. */
export function unpackGraph(packed: PackedGraph): StateGraph {
  const { variables, components, tuples } = packed;
  const values = components.map((): TlaValue[] => []);
  let cachedIndex: ReturnType<typeof buildIndex> | undefined;
  const index = (): ReturnType<typeof buildIndex> => (cachedIndex ??= buildIndex(packed));
  return {
    ...packed,
    labels: packed.labels.map((label) => ({
      ...label,
      parameters: label.parameters.map((text) => parseValue(text)),
    })),
    values: (state) =>
      values.map((parsed, i) => {
        const id = tuples[state * variables.length + i] as number;
        return (parsed[id] ??= parseValue(components[i]?.[id] as string));
      }),
    find(stateValues) {
      const { idsByKey, states } = index();
      return states.find(stateValues.map((value, i) => idsByKey[i]?.get(key(value)) ?? -1));
    },
  };
}

/** Indexes values by canonical text, and states by their value indices. */
function buildIndex({ components, tuples, size }: PackedGraph): {
  readonly idsByKey: readonly ReadonlyMap<string, number>[];
  readonly states: TupleTable;
} {
  const width = components.length;
  const states = new TupleTable(width);
  for (let state = 0; state < size; state++) states.add(tuples.subarray(state * width, (state + 1) * width));
  return { idsByKey: components.map((texts) => new Map(texts.map((text, id) => [text, id]))), states };
}
