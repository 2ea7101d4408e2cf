// Renames the states and events of Consensus, Voting and Paxos. An integer may be a ballot, an acceptor or a value, so
// only its position tells which.
import {
  type ExtendedSpace,
  matchesQuery,
  memoize,
  type Observation,
  type Pattern,
  type Trace,
  type TraceEvent,
} from '@synod/conformance/internal';
import { type Label, labelKey, type Specification } from '@synod/spec';
import { isTuple, key, mapping, set, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { baseName } from './ranked-space.js';

/** @param field the variable, parameter or field that holds the scalar */
export type Rename = (scalar: TlaValue, field: string) => TlaValue;

/** What the components of a tuple hold. */
const components = new Map([
  ['vote', ['bal', 'val']],
  ['vars', ['maxBal', 'maxVBal', 'maxVal', 'msgs']],
]);

/** What a function holds at an argument. The elements of a set have the field of the set. */
function fieldAt(field: string, argument: TlaValue): string {
  const name = typeof argument === 'string' ? argument : key(argument);
  if (field === 'msgs' || field === 'Message') return name;
  return field === 'votes' ? 'vote' : (components.get(field)?.[Number(name) - 1] ?? field);
}

function renameValue(value: TlaValue, field: string, rename: Rename): TlaValue {
  if (typeof value !== 'object') return rename(value, field);
  if (value instanceof TlaSet) return set(value.elements.map((part) => renameValue(part, field, rename)));
  const at = (argument: TlaValue, part: TlaValue): TlaValue =>
    renameValue(part, fieldAt(field, argument), rename);
  if (value instanceof TlaFunction)
    return mapping(value.domain.map((x, i) => [rename(x, ''), at(x, value.values[i] as TlaValue)]));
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

/** Renames what a trace logs. Its header loses the constants, which have the old names. */
export function renamedTrace(trace: Trace, { actions }: Specification, rename: Rename): Trace {
  const renameAll = (values: Observation): Observation =>
    new Map(Array.from(values, ([name, pattern]) => [name, renamePattern(pattern, baseName(name), rename)]));
  const events = trace.events.map((event): TraceEvent => {
    const { action = '', parameters, state, derived } = event;
    const renamed = { ...event, state: renameAll(state), derived: renameAll(derived) };
    if (parameters?.by !== 'position')
      return { ...renamed, parameters: parameters && { by: 'name', values: renameAll(parameters.values) } };
    const formals = Object.keys(actions[action]?.formals ?? {});
    const values = parameters.values.map((pattern, i) => renamePattern(pattern, formals[i] ?? '', rename));
    return { ...renamed, parameters: { by: 'position', values } };
  });
  const header = { ...trace.header, constants: new Map(), init: renameAll(trace.header.init) };
  return { ...trace, header, events, log: undefined };
}

/** The pattern keeps its JSON, which is what messages quote. */
function renamePattern(pattern: Pattern, field: string, rename: Rename): Pattern {
  if (pattern.type === 'resembles') throw new Error("expected a trace in Synod's format");
  if (pattern.type === 'contains')
    return { ...pattern, elements: pattern.elements.map((part) => renamePattern(part, field, rename)) };
  if (pattern.type === 'whole') {
    const value = renameValue(pattern.value, field, rename);
    return { ...pattern, value, key: key(value) };
  }
  const entries = pattern.entries.map((entry) => ({
    ...entry,
    pattern: renamePattern(entry.pattern, fieldAt(field, entry.argument), rename),
  }));
  return { ...pattern, entries };
}
