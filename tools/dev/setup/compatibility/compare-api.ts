// Finds the changes to the API that break a program written against a release.
import { type Api, alternatives, type ObjectShape, type Shape, type Signature } from './api.js';

/** Whether a user's program receives a value (`output`) or supplies it (`input`). For an exported type, the direction is unknown. */
type Direction = 'output' | 'input' | 'declared';

const reversed = { output: 'input', input: 'output', declared: 'declared' } as const;

interface Pair {
  readonly path: string;
  readonly before: Shape;
  readonly after: Shape;
  readonly direction: Direction;
}

interface Comparison {
  readonly before: Api;
  readonly after: Api;
  /** Pairs are compared breadth first, so that a change is reported under its shortest path. */
  readonly queue: Pair[];
  readonly visited: Map<ObjectShape, Map<ObjectShape, Set<Direction>>>;
  readonly features: Map<ObjectShape, ReadonlySet<string>>;
  readonly problems: string[];
  /** Inputs that have a new required member. */
  readonly extendedInputs: { readonly type: ObjectShape; readonly problem: string }[];
  readonly additions: Set<string>;
}

/** Returns one line for each breaking change. Additions, and new names for parameters and unexported types, are not breaking. */
export function breakingChanges(before: Api, after: Api): readonly string[] {
  return compareApis(before, after).breaking;
}

/**
 * Returns the new members and parameters of the interfaces and callbacks that users implement. Even an optional one may
 * collide with something that an implementation already has under that name or in that position.
 */
export function possibleBreaks(before: Api, after: Api): readonly string[] {
  return compareApis(before, after).possible;
}

function compareApis(before: Api, after: Api): Record<'breaking' | 'possible', readonly string[]> {
  const comparison: Comparison = {
    before,
    after,
    queue: [],
    visited: new Map(),
    features: new Map(),
    problems: [],
    extendedInputs: [],
    additions: new Set(),
  };
  const { queue, problems, visited, extendedInputs } = comparison;
  for (const [entry, exports] of Object.entries(before.exports)) {
    for (const [name, shape] of Object.entries(exports)) {
      const path = `${entry}: ${name}`;
      const current = after.exports[entry]?.[name];
      const direction = name.startsWith('type ') ? 'declared' : 'output';
      if (current === undefined) problems.push(`${path} is no longer exported`);
      else queue.push({ path, before: shape, after: current, direction });
    }
  }
  if (queue.length + problems.length === 0) throw new Error('the API record has no exports');
  const compared = new Set<string>();
  for (const pair of queue) {
    const key = JSON.stringify([pair.before, pair.after, pair.direction]);
    // Only references are skipped, because equal inline types may belong to unrelated members.
    if (!compared.has(key)) compare(comparison, pair);
    if (typeof pair.before === 'string' && pair.before.startsWith('#')) compared.add(key);
  }
  // A type that Synod also returns may gain members: programs forward such values rather than construct them.
  const isOutput = (type: ObjectShape): boolean =>
    [...(visited.get(type)?.values() ?? [])].some((directions) => directions.has('output'));
  const breaking = [
    ...new Set([
      ...problems,
      ...extendedInputs.filter(({ type }) => !isOutput(type)).map(({ problem }) => problem),
    ]),
  ];
  return { breaking, possible: [...comparison.additions] };
}

function compare(comparison: Comparison, pair: Pair): void {
  const { path, direction } = pair;
  const candidates = alternatives(comparison.after, pair.after);
  if (candidates.includes('*') || (direction === 'input' && candidates.includes('unknown'))) return;
  for (const before of alternatives(comparison.before, pair.before)) {
    if (typeof before === 'string') {
      if (!hasPrimitive(candidates, before, direction))
        comparison.problems.push(`${path} no longer includes ${before}`);
      continue;
    }
    const after = findCounterpart(comparison, before, candidates);
    if (after === undefined)
      comparison.problems.push(`${path} no longer includes ${before.external ?? 'an object'}`);
    else if (isFirstVisit(comparison, before, after, direction))
      compareObjects(comparison, pair, before, after);
  }
}

const isLiteral = (shape: Shape): boolean => typeof shape === 'string' && shape.startsWith("'");

function hasPrimitive(candidates: readonly Shape[], primitive: string, direction: Direction): boolean {
  if (primitive === '*' || candidates.includes(primitive)) return true;
  // An input may become wider, and an output narrower.
  if (direction === 'input') return isLiteral(primitive) && candidates.includes('string');
  return primitive === 'unknown' || (primitive === 'string' && candidates.some(isLiteral));
}

/** Finds the counterpart of an object type in a union, by its discriminants and then by the names of its members. */
function findCounterpart(
  comparison: Comparison,
  before: ObjectShape,
  candidates: readonly (string | ObjectShape)[],
): ObjectShape | undefined {
  const objects = candidates
    .filter((candidate) => typeof candidate !== 'string')
    .filter(({ external }) => external === before.external);
  if (objects.length < 2) return objects[0];
  const featuresOf = (api: Api, type: ObjectShape): ReadonlySet<string> => {
    const result = comparison.features.get(type) ?? features(api, type, 2);
    comparison.features.set(type, result);
    return result;
  };
  const expected = featuresOf(comparison.before, before);
  const distance = (candidate: ObjectShape): number => {
    const actual = featuresOf(comparison.after, candidate);
    const missing = [...expected].filter((feature) => !actual.has(feature));
    const weight = missing.reduce((sum, feature) => sum + (/^\.[^.]+:'/.test(feature) ? 100 : 1), 0);
    return weight + actual.size / (actual.size + 1);
  };
  const distances = objects.map(distance);
  return objects[distances.indexOf(Math.min(...distances))];
}

/** The member paths and primitive types within a type, down to a depth. */
function features(api: Api, shape: Shape, depth: number): ReadonlySet<string> {
  const paths = alternatives(api, shape).flatMap((type) => {
    if (typeof type === 'string') return [`:${type}`];
    if (depth === 0) return [];
    const parts = [
      ...Object.entries(type.members ?? {}),
      ...(type.calls ?? []).map((_, overload): [string, Shape] => [`(${overload})`, []]),
      ...Object.entries(type.of ?? []),
    ];
    return parts.flatMap(([key, part]) =>
      // Two members of a union may differ only in what is optional.
      ['', ...(key.endsWith('?') ? ['?'] : []), ...features(api, part, depth - 1)].map(
        (feature) => `.${nameOf(key)}${feature}`,
      ),
    );
  });
  return new Set(paths);
}

function isFirstVisit(
  { visited }: Comparison,
  before: ObjectShape,
  after: ObjectShape,
  direction: Direction,
): boolean {
  const counterparts = visited.get(before) ?? new Map<ObjectShape, Set<Direction>>();
  const directions = counterparts.get(after) ?? new Set();
  if (directions.has(direction)) return false;
  visited.set(before, counterparts.set(after, directions.add(direction)));
  return true;
}

const nameOf = (key: string): string => key.replace(/\?$/, '');

/** Tells an interface from a bag of options: it requires a method, or has nothing but methods. */
function isImplemented(api: Api, { members = {} }: ObjectShape): boolean {
  const methods = Object.entries(members).filter(([, shape]) =>
    alternatives(api, shape).some((type) => typeof type !== 'string' && type.calls !== undefined),
  );
  return methods.some(([key]) => !key.endsWith('?') || methods.length === Object.keys(members).length);
}

/** The name of a type, without the number that distinguishes its instantiations. */
function labelOf({ types }: Api, type: ObjectShape): string | undefined {
  return Object.keys(types)
    .find((label) => types[label] === type)
    ?.match(/^.*\D/)?.[0];
}

function compareObjects(comparison: Comparison, pair: Pair, before: ObjectShape, after: ObjectShape): void {
  const { queue, problems, extendedInputs } = comparison;
  const { path, direction } = pair;
  const added = new Map(Object.entries(after.members ?? {}).map((member) => [nameOf(member[0]), member]));
  for (const [key, shape] of Object.entries(before.members ?? {})) {
    const member = `${path}.${nameOf(key)}`;
    const [newKey, newShape] = added.get(nameOf(key)) ?? [];
    added.delete(nameOf(key));
    if (newShape === undefined) problems.push(`${member} was removed`);
    else queue.push({ path: member, before: shape, after: newShape, direction });
    if (direction === 'input' && key === `${newKey}?`) problems.push(`${member} is now a required input`);
    if (direction === 'output' && newKey === `${key}?`) problems.push(`${member} may now be absent`);
  }
  for (const [key] of direction === 'input' ? added.values() : []) {
    if (isImplemented(comparison.before, before))
      comparison.additions.add(`${labelOf(comparison.before, before) ?? path}.${nameOf(key)}`);
    if (!key.endsWith('?') && key !== '[]')
      extendedInputs.push({ type: before, problem: `${path}.${key} is a new required input` });
  }
  for (const [index, shape] of (before.of ?? []).entries())
    queue.push({ path: `${path}<${index}>`, before: shape, after: after.of?.[index] ?? [], direction });
  for (const kind of ['calls', 'constructors'] as const) {
    for (const [index, call] of (before[kind] ?? []).entries()) {
      // Overloads are matched by position, so a new overload goes last.
      const newCall = after[kind]?.[index];
      if (newCall === undefined) problems.push(`${path} lost signature ${index + 1}`);
      else compareSignatures(comparison, pair, call, newCall);
    }
  }
}

function compareSignatures(comparison: Comparison, pair: Pair, before: Signature, after: Signature): void {
  const { queue, problems } = comparison;
  const { path, direction } = pair;
  if (direction === 'output' && after.required > before.required)
    problems.push(`${path}() now requires ${after.required} arguments`);
  if (direction === 'input' && after.parameters.length > before.parameters.length)
    comparison.additions.add(`${path}(argument ${after.parameters.length})`);
  for (const [index, shape] of before.parameters.entries()) {
    const parameter = `${path}(argument ${index + 1})`;
    const newShape = after.parameters[index];
    if (newShape === undefined) problems.push(`${parameter} was removed`);
    else queue.push({ path: parameter, before: shape, after: newShape, direction: reversed[direction] });
  }
  queue.push({ path: `${path}()`, before: before.returns, after: after.returns, direction });
}
