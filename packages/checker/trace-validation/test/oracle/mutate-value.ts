import type { Json } from '@synod/tla';
import type { Random } from '../../../tla/fuzz/random.js';
import { chance } from './random.js';

/**
 * Values that never occur in the specifications under test. Out-of-bounds ballots are not included, because one engine reports them
 * as inconclusive.
 */
const foreignValues: readonly Json[] = [
  'foreign',
  -7,
  true,
  { '#set': ['foreign'] },
  [0, 'foreign'],
  { foreign: 1 },
];

/** Replaces one scalar in an observation, usually with one of `leaves`. Returns undefined if there is no scalar. */
export function mutateValue(random: Random, json: Json, leaves: readonly Json[]): Json | undefined {
  const paths = leafPaths(json);
  if (paths.length === 0) return undefined;
  const leafPath = random.pick(paths);
  const old = valueAt(json, leafPath);
  const sameType = leaves.filter((leaf) => leaf !== old && typeof leaf === typeof old);
  const candidates = sameType.length > 0 ? sameType : leaves.filter((leaf) => leaf !== old);
  return replaced(
    json,
    leafPath,
    candidates.length > 0 && chance(random, 80) ? random.pick(candidates) : random.pick(foreignValues),
  );
}

/** The path to a leaf, as indices and field names. */
type LeafPath = readonly (string | number)[];

function leafPaths(json: Json): readonly LeafPath[] {
  if (typeof json !== 'object' || json === null) return [[]];
  if ('#bigint' in json) return [[]];
  // The arguments of a #map are not mutated, so that they stay distinct.
  const inner = Array.isArray(json) ? [...json.entries()] : Object.entries(json);
  return inner.flatMap(([step, child]) =>
    step === '#map'
      ? (child as readonly (readonly [Json, Json])[]).flatMap(([, value], index) =>
          leafPaths(value).map((path) => [step, index, 1, ...path]),
        )
      : leafPaths(child as Json).map((path) => [step, ...path]),
  );
}

function valueAt(json: Json, [step, ...rest]: LeafPath): Json {
  if (step === undefined) return json;
  return valueAt((json as Record<string | number, Json>)[step] as Json, rest);
}

function replaced(json: Json, [step, ...rest]: LeafPath, by: Json): Json {
  if (step === undefined) return by;
  if (Array.isArray(json)) {
    return json.map((child: Json, index) => (index === step ? replaced(child, rest, by) : child));
  }
  const object = json as { readonly [name: string]: Json };
  return { ...object, [step]: replaced(object[step] as Json, rest, by) };
}
