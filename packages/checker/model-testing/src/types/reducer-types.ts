import type { StateGraph } from '@synod/spec';
import { type ExtendedSpace, type NativeEvent, nativeEvents, ValueLayout } from '@synod/state-space/internal';
import type { Json, TlaValue } from '@synod/tla';
import { addValue, emptyShape, shapeType } from './state-types.js';
import { literal, propertyName } from './type-text.js';

/** Generates the types `NAMEState` and `NAMEEvent`, of the values that `assertEquivalent` expects and sends. */
export function reducerTypes(space: ExtendedSpace, graph: StateGraph, name: string): string {
  const columns = graph.variables.map(() => new Set<TlaValue>());
  for (let state = 0; state < graph.size; state++)
    for (const [i, value] of graph.values(state).entries()) columns[i]?.add(value);
  const fields = graph.variables.map((variable, i) => {
    const values = [...(columns[i] ?? [])];
    const layout = new ValueLayout();
    for (const value of values) layout.add(value);
    return `  ${fieldType(variable, values, (value) => layout.toNative(value))};\n`;
  });
  return `export interface ${name}State {\n${fields.join('')}}\n\nexport type ${name}Event =${eventTypes(space, graph)};\n`;
}

function eventTypes(space: ExtendedSpace, graph: StateGraph): string {
  const { labels } = (space.eventLabels ?? space.nextLabels)?.(graph) ?? graph;
  const byAction = new Map<string, NativeEvent[]>();
  for (const event of nativeEvents(labels, (action) => space.actions.get(action)?.formals))
    byAction.getOrInsertComputed(event.type, () => []).push(event);
  // Sorted, so that a module and its export give the same text.
  const variants = [...byAction.keys()].toSorted().map((action) => {
    const events = byAction.get(action) ?? [];
    const parameters = Object.keys(events[0] ?? {}).filter((field) => field !== 'type');
    const fields = parameters.map((parameter) => fieldType(parameter, events, (event) => event[parameter]));
    return `\n  | { ${[`readonly type: ${literal(action)}`, ...fields].join('; ')} }`;
  });
  return variants.join('') || ' never';
}

function fieldType<T>(name: string, sources: readonly T[], valueOf: (source: T) => unknown): string {
  const shape = emptyShape();
  for (const source of sources) addValue(shape, toShapeJson(valueOf(source)));
  return `readonly ${propertyName(name)}: ${shapeType([shape])}`;
}

/** Encodes a value for `addValue`. Numbers lose their values, because `n + 1` is not assignable to `0 | 1 | 2`. */
function toShapeJson(value: unknown): Json {
  if (typeof value === 'number') return { '#number': true };
  if (typeof value === 'bigint') return { '#bigint': String(value) };
  if (typeof value !== 'object' || value === null) return value as Json;
  if (Array.isArray(value)) return value.map(toShapeJson);
  if (value instanceof Set) return { '#set': Array.from(value, toShapeJson) };
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  // A field that starts with `#` would be read as a tag.
  if (value instanceof Map || Object.keys(value).some((name) => name.startsWith('#')))
    return { '#map': entries.map(toShapeJson) };
  return Object.fromEntries(entries.map(([name, field]) => [name, toShapeJson(field)]));
}
