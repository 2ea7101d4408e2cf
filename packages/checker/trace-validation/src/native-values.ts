import type { Observation, Pattern } from '@synod/state-space/internal';
import { type Json, toJson } from '@synod/tla';
import { toFunctionJson } from './mapping/convert.js';
import { readExactPattern } from './pattern/read.js';
import type { TraceEvent } from './trace.js';

/** Unlike instanceof, the toString tag works across realms, as in vitest's `vmThreads` pool. */
function hasTag(value: unknown, tag: 'Map' | 'Set'): boolean {
  return Object.prototype.toString.call(value) === `[object ${tag}]`;
}

export function isMap(value: unknown): value is ReadonlyMap<Json, Json> {
  return hasTag(value, 'Map');
}

/** Encodes a Set, Map or bigint in the trace format, one level deep. Other values are returned unchanged. */
export function encodeNative(value: unknown): unknown {
  if (typeof value === 'bigint') return toJson(value);
  if (typeof value !== 'object') return value;
  if (isMap(value)) return value.size === 0 ? [] : toFunctionJson([...value]);
  return hasTag(value, 'Set') ? { '#set': [...(value as ReadonlySet<unknown>)] } : value;
}

/**
 * Makes each Map in an event require an exact match. The trace format compares a function only at the keys that
 * are present, so a Map with a missing entry would otherwise pass.
 *
 * @param source the object that the event was serialized from
 */
export function withExactMaps(event: TraceEvent, source: unknown): TraceEvent {
  const { parameters, state, derived } = event;
  const params = child(source, 'params');
  return {
    ...event,
    parameters:
      parameters?.by === 'name'
        ? { by: 'name', values: observationWithExactMaps(parameters.values, params) }
        : parameters && {
            by: 'position',
            values: parameters.values.map((pattern, i) => makeMapsExact(pattern, child(params, i))),
          },
    state: observationWithExactMaps(state, child(source, 'state')),
    derived: observationWithExactMaps(derived, child(source, 'derived')),
  };
}

/** Like {@link withExactMaps}, for a single observation. */
export function observationWithExactMaps(values: Observation, source: unknown): Observation {
  return new Map(
    Array.from(values, ([name, pattern]) => [name, makeMapsExact(pattern, child(source, name))]),
  );
}

function makeMapsExact(pattern: Pattern, source: unknown): Pattern {
  if (isMap(source)) return readExactPattern(pattern.json, 'a Map', {});
  if (pattern.type === 'contains') {
    const elements = child(source, '#contains');
    return {
      ...pattern,
      elements: pattern.elements.map((element, i) => makeMapsExact(element, child(elements, i))),
    };
  }
  if (pattern.type !== 'at') return pattern;
  const pairs = child(source, '#map');
  const entries = pattern.entries.map((entry, i) => {
    const value = pairs === undefined ? child(source, entry.argument as string) : child(child(pairs, i), 1);
    return { ...entry, pattern: makeMapsExact(entry.pattern, value) };
  });
  return { ...pattern, entries };
}

function child(parent: unknown, name: string | number): unknown {
  if (isMap(parent)) return parent.get(name);
  return (parent as Readonly<Record<string, unknown>> | null | undefined)?.[name];
}
