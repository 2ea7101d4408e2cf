import type { TlaValue } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { capabilitiesOf } from '../engine-internals.js';
import type { BreadthFirstSearch } from '../search/breadth-first.js';
import { fromTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import { isFunction } from '../values/types.js';
import { kindOf } from './facts.js';
import type { MemoizingSearch, SearchCounters } from './policy.js';

/** The number of states from which the kinds of the variables are taken. */
export const sampleSize = 20;

export function countersOf(
  { seen, generated, delegated }: BreadthFirstSearch,
  misses: number,
): SearchCounters {
  return { states: seen.rows, generated, delegated, misses };
}

export function memoizingCounters(search: BreadthFirstSearch, texts: readonly string[]): MemoizingSearch {
  const { engine, initialStates } = search;
  const hasBag = (): boolean => {
    try {
      const sample = search.sample(sampleSize);
      return bindInternTable(new InternTable(texts))(() =>
        engine.variables.some((_, i) => {
          const values = sample.map((state) => fromTla(state[i] as TlaValue));
          return (
            kindOf(values) === 'map' &&
            values.some((value) => isFunction(value) && value.shape.kind === 'general')
          );
        }),
      );
    } catch {
      // A value may be too deep to decode, which must not end the search.
      return false;
    }
  };
  return {
    ...countersOf(search, capabilitiesOf(engine).misses?.() ?? 0),
    initialStates,
    hasBag,
  };
}
