import { createHash } from 'node:crypto';
import type { StateGraph } from '@synod/spec';
import { key } from '@synod/tla';

const digestCache = new WeakMap<StateGraph, string>();

/** The number of characters hashed per update. */
const chunkLength = 1 << 16;

/**
 * The SHA-256 of a graph's states, labels and transitions in ID order. Graphs with equal digests assign the same
 * IDs.
 */
export function graphDigest(graph: StateGraph): string {
  return digestCache.getOrInsertComputed(graph, () => digestOf(graph));
}

function digestOf(graph: StateGraph): string {
  const hash = createHash('sha256');
  let text = '';
  for (const line of lines(graph)) {
    text += `${line}\n`;
    if (text.length < chunkLength) continue;
    hash.update(text);
    text = '';
  }
  return hash.update(text).digest('hex');
}

function* lines(graph: StateGraph): Iterable<string> {
  const { name, variables, size, labels, initial, offsets, stepLabels, targets } = graph;
  // The counts come first, so that lines of different kinds cannot be confused.
  yield JSON.stringify([name, variables, size, labels.length, initial.length, targets.length]);
  for (let state = 0; state < size; state++) yield JSON.stringify(graph.values(state).map(key));
  for (const label of labels) yield JSON.stringify([label.action, label.key]);
  for (const state of initial.toSorted((a, b) => a - b)) yield String(state);
  for (let state = 0; state < size; state++) {
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      yield `${state} ${stepLabels[step]} ${targets[step]}`;
    }
  }
}
