// Where the names and values in Quint's ITF traces differ from those of TLA+.
import type { Json } from '@synod/tla';

/**
 * Maps the variables of a trace to those of the specification. Quint qualifies a variable of an instance, as in
 * `main::counter::n`. That is `n` if no other variable ends so, and otherwise `main_counter_n`.
 */
export function unqualifiedNames(variables: readonly string[]): ReadonlyMap<string, string> {
  const spellings = [
    (name: string) => name.replace(/^.*::/, ''),
    (name: string) => name.replaceAll('::', '_'),
  ];
  return new Map(
    variables.map((name) => {
      const isFree = (candidate: string): boolean =>
        variables.every((other) => other === name || spellings.every((spell) => spell(other) !== candidate));
      const candidates = name.includes('::') ? spellings.map((spell) => spell(name)) : [];
      return [name, candidates.find(isFree) ?? name];
    }),
  );
}

/** The value of a variant that carries none: in Quint's traces, in Variants.tla, and in the TLA+ that Quint generates. */
const units: readonly Json[] = [{ '#tup': [] }, 'U_OF_UNIT', { tag: 'UNIT' }];

/** The readings of a value in which each `{"tag": t, "value": v}` is `Variant(t, v)`. Empty if it has no such part. */
export function variantReadings(json: Json): readonly Json[] {
  const texts = units.map((unit) => JSON.stringify(json, (_, part: Json) => asVariant(part, unit)));
  const original = JSON.stringify(json);
  return [...new Set(texts)].filter((text) => text !== original).map((text) => JSON.parse(text) as Json);
}

function asVariant(json: Json, unit: Json): Json {
  const { tag, value } = (json ?? {}) as { readonly tag?: Json; readonly value?: Json };
  if (typeof tag !== 'string' || value === undefined || tag.startsWith('#')) return json;
  if (Object.keys(json as object).length > 2) return json;
  return { [tag]: JSON.stringify(value) === '{"#tup":[]}' ? unit : value };
}
