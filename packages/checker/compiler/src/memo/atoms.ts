import { lazily } from '../cache.js';
import type { Atoms, StepPredicate } from '../engine.js';
import type { WithTable } from '../values/intern-table.js';
import type { Group, Memoizer, ReadSet } from './memoizer.js';
import { type StateFunction, speculate } from './state-layout.js';

/** An atom of a temporal formula. These property names also appear in the code generator. */
export interface GeneratedAtom {
  /** Its value in a state or over a step. */
  readonly holds: StepPredicate['holds'];
  /** For the action `<<A>>_v` of a fairness condition: `ENABLED <<A>>_v`. */
  readonly enabled?: StepPredicate['holds'];
  /** Whether it evaluates to false, without an error, on every stuttering step. */
  readonly excludesStuttering?: boolean;
  /** Lists the disjuncts of `enabled`, or of `holds` for a state predicate. Absent if the atom cannot be memoized. */
  readonly disjuncts?: (add: (holds: Disjunct['holds'], reads: ReadSet) => void) => void;
}

interface Disjunct {
  readonly holds: StateFunction<boolean | undefined>;
  readonly reads: ReadSet;
  readonly index: number;
}

const noState = new Int32Array(0);

/** Evaluates atoms, with state predicates and ENABLED memoized by read set. */
export function createAtoms(
  atoms: readonly GeneratedAtom[],
  getMemoizer: () => Memoizer,
  withTable: WithTable,
): Atoms {
  const predicates = atoms.map(({ holds, enabled = holds, disjuncts }) => {
    const unmemoized: StateFunction<boolean> = (states, at) => enabled(states, at, noState, 0);
    return lazily(() =>
      disjuncts === undefined
        ? unmemoized
        : memoizeDisjunction(disjuncts, unmemoized, getMemoizer(), withTable),
    );
  });
  const holdsIn: Atoms['state'] = (atom, states, at) => predicates[atom]?.()(states, at) === true;
  return {
    state: holdsIn,
    enabled: (atom, states, at) => atoms[atom]?.enabled !== undefined && holdsIn(atom, states, at),
    step(atom, from, fromAt, to, toAt) {
      const action = atoms[atom];
      if (action?.excludesStuttering === true && from === to && fromAt === toAt) return false;
      return action?.holds(from, fromAt, to, toAt) === true;
    },
  };
}

/**
 * Disjuncts are grouped by read set, and each group's outcome is memoized as a number. `allFalse` means that all its disjuncts are
 * false. Otherwise, if i is the index of the first disjunct that is not false, the outcome is `2 * i + 1` if that disjunct is true,
 * and `2 * i + 2` if it must be evaluated without memoization. The outcome of the whole disjunction is the minimum over its groups.
 */
const allFalse = 2 ** 30 - 1;

/** The size limit of each memo table, so that memory use does not grow with the number of states. */
const maxEntries = 1 << 15;

function memoizeDisjunction(
  split: NonNullable<GeneratedAtom['disjuncts']>,
  unmemoized: StateFunction<boolean>,
  memoizer: Memoizer,
  withTable: WithTable,
): StateFunction<boolean> {
  // Splitting evaluates constant guards, which may fail.
  const groups = withTable(() =>
    speculate(() => {
      const disjuncts: Disjunct[] = [];
      split((holds, reads) => disjuncts.push({ holds, reads, index: disjuncts.length }));
      return memoizer.groupByReadSet(disjuncts);
    }),
  );
  if (groups === undefined) return unmemoized;
  // A table keyed by the whole state never has a hit, because each state is evaluated once.
  const limits = groups.map(({ table }) => (memoizer.isKeyedByState(table) ? 0 : maxEntries));
  const memoize = ({ items, table }: Group<Disjunct>, states: Int32Array, at: number): number => {
    const outcome = withTable(() => evaluate(items, memoizer.masked(table, states, at)));
    table.set(states, at, outcome);
    return outcome;
  };
  return (states, at) => {
    let outcome = allFalse;
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i] as Group<Disjunct>;
      const { items, table } = group;
      if (outcome <= 2 * (items[0] as Disjunct).index) break;
      const cached = table.isDisabled ? 0 : table.get(states, at);
      if (cached === 0 && (table.isDisabled || table.size >= (limits[i] as number)))
        return unmemoized(states, at);
      outcome = Math.min(outcome, cached || memoize(group, states, at));
    }
    return outcome !== allFalse && (outcome % 2 === 1 || unmemoized(states, at));
  };
}

function evaluate(disjuncts: readonly Disjunct[], masked: Int32Array): number {
  for (const { holds, index } of disjuncts) {
    const value = speculate(() => holds(masked, 0) === true);
    if (value !== false) return 2 * index + (value === true ? 1 : 2);
  }
  return allFalse;
}
