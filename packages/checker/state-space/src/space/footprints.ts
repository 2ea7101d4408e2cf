// Applies the compiler's read and write sets to what an event has logged.
import type { Lowered } from '@synod/compiler';
import { type Access, type Footprint, FootprintAnalysis } from '@synod/compiler/internal';
import { KnownParts, type PartialValue, partsOf } from '@synod/tla/internal';
import { integerKey, type Pattern } from './pattern.js';
import type { StepQuery } from './state-space.js';

/** What the steps of a state space read and write. */
export interface Footprints {
  readonly ofStep: (query: StepQuery) => Footprint;
  /** What it reads to compare a pattern with a variable, by its index, or with an operator. */
  readonly ofObservation: (source: number | string, pattern: Pattern) => readonly Access[];
  readonly ofChecks: FootprintAnalysis['ofChecks'];
  readonly ofAllChecks: FootprintAnalysis['ofAllChecks'];
}

const analyses = new WeakMap<Lowered, FootprintAnalysis>();

export function footprintsOf(lowered: Lowered, modelValue: (name: string) => unknown): Footprints {
  const analysis = analyses.getOrInsertComputed(lowered, () => new FootprintAnalysis(lowered));
  const ofValue = (value: unknown): PartialValue => {
    if (typeof value === 'string')
      return modelValue(value) === undefined ? value : new KnownParts([['', value]]);
    if (typeof value === 'number' || typeof value === 'boolean') return value;
    // An array may start at 0 or at 1, so it is not exact.
    return Array.isArray(value) ? partsOf(value.map(ofValue)) : undefined;
  };
  const isField = (name: unknown): name is string =>
    typeof name === 'string' && modelValue(name) === undefined && integerKey(name) === undefined;
  const ofPattern = (pattern: Pattern | undefined): PartialValue => {
    if (pattern?.type === 'whole')
      return (pattern.untyped ?? pattern.alternatives) === undefined ? ofValue(pattern.value) : undefined;
    if (pattern?.type !== 'at') return undefined;
    const fields = pattern.entries.filter(({ argument }) => isField(argument));
    return partsOf(Object.fromEntries(fields.map((field) => [field.argument, ofPattern(field.pattern)])));
  };
  const pathsOf = (pattern: Pattern): readonly Access['keys'][] => {
    if (pattern.type === 'contains' && pattern.elements.length > 0)
      return pattern.elements.map((element) => [ofPattern(element)]);
    if (pattern.type !== 'at' || pattern.entries.length === 0) return [[]];
    return pattern.entries.flatMap(({ argument, pattern: inner }) => {
      const key = typeof argument === 'object' ? undefined : new KnownParts([['', argument]]);
      return pathsOf(inner).map((keys) => [key, ...keys]);
    });
  };
  return {
    ofStep: ({ action, parameters, or }) =>
      action === undefined || or !== undefined
        ? analysis.everything
        : analysis.ofStep(action, parameters.map(ofPattern)),
    ofObservation: (source, pattern) =>
      typeof source === 'string'
        ? analysis.ofOperator(source)
        : pathsOf(pattern).map((keys) => ({ variable: source, keys, type: 'read', trend: 0 })),
    ofChecks: (names) => analysis.ofChecks(names),
    ofAllChecks: analysis.ofAllChecks,
  };
}
