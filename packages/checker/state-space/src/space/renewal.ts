// A space that is explored on demand remembers every state. A long run therefore continues in a new space from time
// to time, with only the states that it needs, and leaves the old one to the garbage collector. No state ID can dangle.
import type { InPlaceEngine, InPlaceOptions } from '@synod/compiler/internal';
import type { Json, TlaValue } from '@synod/tla';
import type { Footprints } from './footprints.js';
import type { Pattern } from './pattern.js';
import type { ExtendedSpace, StateSpace } from './state-space.js';

/** Set by tests, so that short traces cross every threshold that is meant for long ones. */
export const isStressTest: boolean = typeof process === 'object' && process.env['SYNOD_TEST_STRESS'] === '1';

/** A state that any space of its model can load. It keeps the values of its engine alive. */
export interface SavedState {
  readonly state: unknown;
  /** What the monitors of properties remember. A space without monitors ignores it. */
  readonly memory?: unknown;
}

/** A formula that has visited many elements of large collections. */
export interface Scan {
  readonly span: { readonly text: string; readonly file: string; readonly line: number };
  readonly elements: number;
}

export interface Renewal {
  /** The number of transitions that the space has generated. */
  readonly size: () => number;
  readonly stateCount: () => number;
  /** Whether most of its values are likely to be dead. */
  readonly isFull: () => boolean;
  /** Whether a constraint has excluded an initial state or, in a renewed space, a transition. */
  readonly hasExcluded: () => boolean;
  /** Whether a constraint has excluded a transition, in any space. */
  readonly hasExcludedStep?: () => boolean;
  /** The scans since the last call. */
  readonly takeScans: () => readonly Scan[];
  /** The user's own formulas that lead to a scan in a bundled module. */
  readonly callersOf?: ((span: Scan['span']) => readonly Scan['span'][]) | undefined;
  /** A running count of the iterations of loops, and of recursive calls. Absent without a compiled module. */
  readonly operations?: () => number;
  /** The milliseconds of each action, invariant and property since the last call. Absent without a compiled module. */
  readonly takeTimes?: () => ReadonlyMap<string, number>;
  /** Returns a space with the same transitions, which knows no states. Its `initial` is meaningless. */
  readonly renew: () => ExtendedSpace;
  readonly save: (state: number) => SavedState;
  readonly load: (saved: SavedState) => number;
  /** The state in which the set in a variable lacks an element. */
  readonly without?: ((state: number, variable: number, element: TlaValue) => number) | undefined;
  /** Absent without a compiled module. It is kept here because a copy of the space with other steps must lose it. */
  readonly footprints?: (() => Footprints) | undefined;
  /** Creates an engine whose states `load` accepts too. Absent without a compiled module. */
  readonly inPlace?:
    | ((names: InPlaceOptions['names'], read: (json: Json) => Pattern) => InPlaceEngine)
    | undefined;
  /** The invariants and properties that have excluded a step so far. Undefined if one could not be evaluated. */
  readonly enforced?: () => readonly string[] | undefined;
}

const renewals = new WeakMap<StateSpace['steps'], readonly [StateSpace, Renewal]>();

/** Returns the space, which must have a `steps` function of its own. */
export function withRenewal<Space extends StateSpace>(space: Space, renewal: Renewal): Space {
  renewals.set(memberOf(space, 'steps'), [space, renewal]);
  return space;
}

/** A copy of a space shares its renewal, unless it has replaced something that a new space would lose. */
export function isRenewable(space: StateSpace): boolean {
  const [original] = renewals.get(memberOf(space, 'steps')) ?? [];
  return (['values', 'operator', 'invariants'] as const).every((name) => original?.[name] === space[name]);
}

/** A space that cannot be renewed, such as a complete graph, stays as it is. */
export function renewalOf(space: ExtendedSpace): Renewal {
  const renewal = isRenewable(space) ? renewals.get(memberOf(space, 'steps'))?.[1] : undefined;
  if (renewal !== undefined)
    return { ...renewal, renew: () => ({ ...renewal.renew(), checks: space.checks }) };
  return {
    size: () => 0,
    stateCount: () => 0,
    isFull: () => false,
    hasExcluded: () => false,
    takeScans: () => [],
    renew: () => space,
    save: (state) => ({ state }),
    load({ state }) {
      if (typeof state !== 'number') throw new Error('expected a state that this space has saved');
      return state;
    },
  };
}

/** A method as a key, which is never called. */
export function memberOf<Name extends keyof StateSpace>(space: StateSpace, name: Name): StateSpace[Name] {
  return space[name];
}
