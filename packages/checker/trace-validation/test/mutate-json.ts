import type { Random } from '../../tla/fuzz/random.js';

/** Replacement values. */
const replacements: readonly unknown[] = [
  null,
  true,
  0,
  -1,
  0.5,
  1e300,
  2 ** 53,
  '',
  'a1',
  '#set',
  '__proto__',
  'x\ny',
  'x'.repeat(10_000),
  [],
  {},
  [[]],
  { '#set': [] },
  { '#contains': [{}] },
  {
    '#map': [
      [1, 2],
      [1, 2],
    ],
  },
  { '#tup': 1 },
  { '#bigint': '9'.repeat(100) },
  { '#bigint': 'x' },
  { '#unserializable': 'Nat' },
];

/** Field names, mostly from the supported trace formats. */
const names: readonly string[] = [
  'trace',
  'spec',
  'constants',
  'init',
  'hidden',
  'order',
  'action',
  'params',
  'state',
  'derived',
  'process',
  'seq',
  'clock',
  'start',
  'end',
  'meta',
  '#meta',
  'vars',
  'states',
  'loop',
  'counterexample',
  '#set',
  '#contains',
  '#map',
  'odd\nname',
];

/** Mutates JSON at one point: replaces a value, renames a field, or duplicates or deletes a part. */
export function mutateJson(json: unknown, random: Random): unknown {
  if (typeof json !== 'object' || json === null || random.below(6) === 0) return random.pick(replacements);
  if (Array.isArray(json)) {
    const elements: unknown[] = [...json];
    if (elements.length === 0) return [random.pick(replacements)];
    const index = random.below(elements.length);
    const change = random.below(8);
    if (change === 0) elements.splice(index, 1);
    else if (change === 1) elements.splice(index, 0, elements[index]);
    else if (change === 2) elements.splice(index, 1, ...elements.slice(0, 2));
    else elements[index] = mutateJson(elements[index], random);
    return elements;
  }
  const fields: [string, unknown][] = Object.entries(json);
  if (fields.length === 0) return { [random.pick(names)]: random.pick(replacements) };
  const index = random.below(fields.length);
  const [name, value] = fields[index] as [string, unknown];
  const change = random.below(8);
  if (change === 0) fields.splice(index, 1);
  else if (change === 1) fields[index] = [random.pick(names), value];
  else if (change === 2) fields.push([random.pick(names), random.pick(replacements)]);
  else fields[index] = [name, mutateJson(value, random)];
  return Object.fromEntries(fields);
}

/** A deeply nested value, which may overflow the stack of a recursive reader. */
export function nestedText(random: Random): string {
  const [before, after] = random.pick([
    ['[', ']'],
    ['{"a":', '}'],
    ['{"#contains":[', ']}'],
    ['{"#map":[[1,', ']]}'],
  ] as const);
  const times = random.pick([400, 499, 501, 20_000]);
  return `${before.repeat(times)}1${after.repeat(times)}`;
}
