// The bundled Consensus, Voting and Paxos take any JSON as a value. A reader cannot tell them from a user's modules of
// the same names, so it keeps what is no TLA+ value, and `Binder` rejects it unless the state space interprets it.
import type { Pattern } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import type { EventParameters } from '../trace.js';
import { InvalidValueError, maxDepth, type PatternReader, rawPattern } from './read.js';

export function takesAnyJson(spec: string | undefined): boolean {
  return spec === 'Consensus' || spec === 'Voting' || spec === 'Paxos';
}

/** Falls back on `keep` if the JSON is no TLA+ value. */
export function readOrKeep<T>(json: unknown, read: () => T, keep: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof InvalidValueError && isComparable(json)) return keep();
    throw error;
  }
}

/** All numbers beyond the range of a double are parsed to the same value, and written as `null`. */
export function isComparable(json: unknown, levels: number = maxDepth): boolean {
  if (typeof json !== 'object' || json === null) return typeof json !== 'number' || Number.isFinite(json);
  return levels > 0 && Object.values(json).every((part) => isComparable(part, levels - 1));
}

function byName(values: object = {}): Map<string, Pattern> {
  return new Map(Object.entries(values).map(([name, json]) => [name, rawPattern(json as Json)]));
}

function rawParameters(params: object): EventParameters {
  if (Array.isArray(params)) return { by: 'position', values: params.map(rawPattern) };
  return { by: 'name', values: byName(params) };
}

export function keepingAnyJson(reader: PatternReader): PatternReader {
  return {
    parameters: (params, place) =>
      readOrKeep(
        params,
        () => reader.parameters(params, place),
        () => rawParameters(params),
      ),
    observation: (values, field, place) =>
      readOrKeep(
        values,
        () => reader.observation(values, field, place),
        () => byName(values),
      ),
  };
}
