// Renames the states and events of Consensus, Voting and Paxos. An integer may be a ballot, an acceptor or a value, so
// only its position tells which.
import {
  type ExtendedSpace,
  entriesOf,
  matchesQuery,
  memoize,
  type Pattern,
} from '@synod/conformance/internal';
import type { Label } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { isTuple, type Json, key, mapping, set, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { components, functions } from './terms.js';

/** @param field the variable, parameter or field that holds the scalar, or `index` in an array of acceptors' states */
export type Rename = (scalar: TlaValue, field: string) => TlaValue;

/** What a function holds at an argument. The elements of a set have the field of the set. */
function fieldAt(field: string, argument: TlaValue): string {
  const name = typeof argument === 'string' ? argument : key(argument);
  if (field === 'msgs' || field === 'Message') return name;
  return field === 'votes' ? 'vote' : (components.get(field)?.[Number(name) - 1] ?? field);
}

export function renameValue(value: TlaValue, field: string, rename: Rename): TlaValue {
  if (typeof value !== 'object') return rename(value, field);
  if (value instanceof TlaSet) return set(value.elements.map((part) => renameValue(part, field, rename)));
  const at = (argument: TlaValue, part: TlaValue): TlaValue =>
    renameValue(part, fieldAt(field, argument), rename);
  if (value instanceof TlaFunction || functions.has(field)) {
    const { domain, values } = entriesOf(value);
    const argumentField = isTuple(value) ? 'index' : 'a';
    return mapping(domain.map((x, i) => [rename(x, argumentField), at(x, values[i] as TlaValue)]));
  }
  if (isTuple(value)) return value.map((part, i) => at(i + 1, part));
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, at(name, part)]));
}

/**
 * A model's graph under a run's names. States keep their IDs, so the invariants and properties still apply.
 *
 * @param names the run's name for each model value and ballot. Steps that use any other are left out.
 */
export function renamedSpace(space: ExtendedSpace, names: ReadonlyMap<TlaValue, TlaValue>): ExtendedSpace {
  const rename = (scalar: TlaValue): TlaValue => names.get(scalar) ?? scalar;
  const areNamed = (scalars: readonly TlaValue[]): boolean => scalars.every((scalar) => names.has(scalar));
  const renameLabel = memoize(({ action, parameters }: Label): Label => {
    const renamed = parameters.map(rename);
    return { action, parameters: renamed, key: labelKey(action, renamed) };
  });
  const anyStep = { action: undefined, parameters: [] };
  return {
    ...space,
    values: memoize((state: number) => space.values(state).map((value) => renameValue(value, '', rename))),
    *steps(state, query) {
      for (const { label, to } of space.steps(state, anyStep)) {
        // The one action of Consensus has no parameter for the value that it chooses.
        const used = label.action === 'Next' ? (space.values(to)[0] as TlaSet).elements : label.parameters;
        if (areNamed(used) && matchesQuery(renameLabel(label), query))
          yield { label: renameLabel(label), to };
      }
    },
    parameters: (query) =>
      [...space.parameters({ ...anyStep, action: query.action })]
        .filter(areNamed)
        .map((parameters) => parameters.map(rename))
        .filter((parameters) => matchesQuery({ action: query.action ?? '', parameters }, query)),
    operator(name) {
      const value = space.operator(name);
      return value && ((state) => renameValue(value(state), '', rename));
    },
  };
}

/** @param renameJson converts the pattern's JSON, which is what messages quote */
export function renamePattern(
  given: Pattern,
  field: string,
  rename: Rename,
  renameJson = (json: Json): Json => json,
): Pattern {
  const pattern = { ...given, json: renameJson(given.json) };
  const inner = (part: Pattern, at = field): Pattern => renamePattern(part, at, rename, renameJson);
  // It is no TLA+ value, which is reported when it is matched.
  if (pattern.type === 'resembles') return pattern;
  if (pattern.type === 'contains')
    return { ...pattern, elements: pattern.elements.map((part) => inner(part)) };
  if (pattern.type === 'whole') {
    // Unlike a plain array, a #tup always starts at 1.
    const inTuples: Rename = (scalar, at) => rename(scalar, at === 'index' ? 'a' : at);
    const value = renameValue(pattern.value, field, pattern.hasArrays === true ? rename : inTuples);
    return { ...pattern, value, key: key(value) };
  }
  const entries = pattern.entries.map((entry) => {
    const argument = functions.has(field) ? rename(entry.argument, 'a') : entry.argument;
    return { argument, key: key(argument), pattern: inner(entry.pattern, fieldAt(field, entry.argument)) };
  });
  return { ...pattern, entries };
}
