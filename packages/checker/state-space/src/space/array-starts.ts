// An array does not say whether it starts at 0 or at 1. Where a model has both, a wrong step could therefore match.
import { InputError, key, type Place, TlaSet, type TlaValue } from '@synod/tla';
import { getOrCreate } from '../memoize.js';
import { arrayStart, entriesOf, type Pattern } from './pattern.js';

interface LastMatch {
  value?: TlaValue;
  isZeroBased?: boolean;
}

/** Makes a run inconclusive if its arrays match both a sequence and a function on 0..N-1 in the same place. */
export class ArrayStartGuard {
  readonly #lastMatches = new Map<string, LastMatch>();

  /** Returns an equal pattern, whose matches throw an InputError if they contradict the previous match at `path`. */
  watch(pattern: Pattern, path: string, place: Place): Pattern {
    if (!hasArrays(pattern)) return pattern;
    if (pattern.type === 'contains')
      return {
        ...pattern,
        elements: pattern.elements.map((element) => this.watch(element, `${path}[…]`, place)),
      };
    if (pattern.type === 'at') {
      const entries = pattern.entries.map((entry) => ({
        ...entry,
        pattern: this.watch(entry.pattern, `${path}[${entry.key}]`, place),
      }));
      return { ...pattern, entries };
    }
    if (pattern.type !== 'whole') return pattern;
    const last = getOrCreate(this.#lastMatches, path, (): LastMatch => ({}));
    const onMatch = (value: TlaValue, isZeroBased: boolean): void => {
      if (isZeroBased || last.isZeroBased === true) assertOneStart([last.value ?? value, value], path, place);
      last.value = value;
      last.isZeroBased = isZeroBased;
    };
    return { ...pattern, onMatch };
  }
}

export function hasArrays(pattern: Pattern): boolean {
  if (pattern.type === 'whole') return pattern.hasArrays === true;
  if (pattern.type === 'at') return pattern.entries.some((entry) => hasArrays(entry.pattern));
  return pattern.type === 'contains' && pattern.elements.some(hasArrays);
}

/** The pattern with each array restricted to a sequence. */
export function withSequences(pattern: Pattern): Pattern {
  if (pattern.type === 'whole') return { ...pattern, hasArrays: false };
  if (pattern.type !== 'at') return pattern;
  return {
    ...pattern,
    entries: pattern.entries.map((entry) => ({ ...entry, pattern: withSequences(entry.pattern) })),
  };
}

function assertOneStart(values: readonly TlaValue[], root: string, place: Place): void {
  const starts = new Map<string, number>();
  const visit = (value: TlaValue, path: string): void => {
    if (typeof value !== 'object') return;
    if (value instanceof TlaSet) {
      for (const element of value.elements) visit(element, `${path}[…]`);
      return;
    }
    const start = arrayStart(value);
    if (start !== undefined && getOrCreate(starts, path, () => start) !== start) {
      const message = `${path} can be both a sequence and a function on 0..N-1, so an array is ambiguous. Use a Map, or {"#map":[[index,value],…]} in a trace.`;
      throw new InputError('trace-value', message, place);
    }
    const { domain, values: parts } = entriesOf(value);
    for (const [i, argument] of domain.entries()) visit(parts[i] as TlaValue, `${path}[${key(argument)}]`);
  };
  for (const value of values) visit(value, root);
}
