import type { Engine } from '../engine.js';
import type { StateLayout } from '../memo/state-layout.js';
import { type InternTable, internTable, type WithTable } from '../values/intern-table.js';
import { type Coset, GroupAction } from '../values/symmetry.js';
import type { ConcreteValue, Value } from '../values/types.js';
import { createMinimizer, createPermuters } from './permuters.js';
import { hashOf, SeenSet } from './seen-set.js';
import { canUnroll, compileMinimizer } from './unrolled-minimizer.js';

type Layout = Pick<StateLayout, 'width' | 'out' | 'read' | 'write' | 'words' | 'sets' | 'functions'>;
type Canonicalize = NonNullable<Engine['representative']>;

/** Canonicalizes one variable under a coset of permutations. @returns the permutations that yield its representative */
type CanonicalizeVariable = (coset: Coset, ...states: Parameters<Canonicalize>) => Coset;

/** A VIEW that is a tuple of variables. */
interface Projection {
  readonly variables: readonly number[];
  /** Called if a hidden variable would take part in choosing the representative of the others. */
  readonly onAsymmetry: () => never;
}

/**
 * Returns a function that maps all symmetric states to one representative. Each variable in turn is mapped to the
 * representative of its orbit, and only the permutations that achieve this are applied to the next variable. The
 * cost depends on the size of the orbits, not of the group.
 *
 * @param symmetry the set of permutations that the cfg file names; they stand for the group that they generate
 * @param hasView whether states are keyed by the VIEW of their representative. The state counts then depend on the
 * choice of representative, so that choice must not depend on the layout.
 * @param projection restricts it to the variables of a VIEW
 */
export function createCanonicalizer(
  symmetry: () => Value,
  layout: Layout,
  withTable: WithTable,
  hasView: boolean,
  projection?: Projection,
): Canonicalize {
  const variables = projection?.variables ?? [...layout.words.keys()];
  const prepare = (): Canonicalize => {
    const action = new GroupAction(symmetry(), hasView ? 'first' : 'least');
    const canonicalize = canonicalizerFor(action);
    return projection === undefined ? canonicalize : watchingHidden(canonicalize, action, layout, projection);
  };
  const canonicalizerFor = (action: GroupAction): Canonicalize => {
    // Packed variables have the largest number of distinct values, so they come last, when few permutations remain.
    const packed = hasView || projection !== undefined ? [] : createPermuters(action, layout);
    const unpacked = variables.filter((index) => !packed.some(({ variable }) => variable === index));
    const steps = [...unpacked.toReversed(), ...packed.map(({ variable }) => variable)].map((variable) =>
      createVariableCanonicalizer(action, layout, variable),
    );
    if (canUnroll(action.wholeGroup.size, packed)) {
      const compile = (coset: Coset): Canonicalize => compileMinimizer(coset.members(), packed, layout.width);
      if (unpacked.length === 0) return compile(action.wholeGroup);
      const byCoset: Canonicalize[] = [];
      return (states, at, target, targetAt) => {
        let coset = action.wholeGroup;
        for (let i = 0; i < unpacked.length; i++)
          coset = (steps[i] as CanonicalizeVariable)(coset, states, at, target, targetAt);
        (byCoset[coset.id] ??= compile(coset))(states, at, target, targetAt);
      };
    }
    const maxPermutations = [...unpacked.map(() => 0), ...packed.map((item) => item.maxPermutations)];
    const minimize = packed.map((_, index) => createMinimizer(packed.slice(index), layout.width));
    return (states, at, target, targetAt) => {
      let coset = action.wholeGroup;
      for (let i = 0; i < steps.length; i++) {
        if (coset.size <= (maxPermutations[i] as number))
          return minimize[i - unpacked.length]?.(coset.members(), states, at, target, targetAt);
        coset = (steps[i] as CanonicalizeVariable)(coset, states, at, target, targetAt);
      }
    };
  };
  let ready: { readonly table: InternTable; readonly run: Canonicalize } | undefined;
  const enter: Canonicalize = (...states) =>
    withTable(() => (ready ??= { table: internTable, run: prepare() }).run(...states));
  // A search calls this for every successor, with the table already entered.
  return (states, at, target, targetAt) =>
    ready?.table === internTable
      ? ready.run(states, at, target, targetAt)
      : enter(states, at, target, targetAt);
}

/**
 * A whole state is canonicalized from its last variable to its first. If no hidden variable rules out a permutation before
 * the last visible one has had its turn, two states get one key exactly if their views are symmetric, whichever
 * representatives are chosen. So threads need not agree on which came first.
 */
function watchingHidden(
  canonicalize: Canonicalize,
  action: GroupAction,
  layout: Layout,
  { variables, onAsymmetry }: Projection,
): Canonicalize {
  const { wholeGroup } = action;
  const hidden = [...layout.words.keys()]
    .filter((variable) => variable > Math.min(...variables) && !variables.includes(variable))
    .map((variable) => createVariableCanonicalizer(action, layout, variable));
  return (states, at, target, targetAt) => {
    for (const narrow of hidden)
      if (narrow(wholeGroup, states, at, target, targetAt).size < wholeGroup.size) onAsymmetry();
    canonicalize(states, at, target, targetAt);
  };
}

/** Creates the `CanonicalizeVariable` function for one variable, memoized by the coset and the variable's encoded words. */
function createVariableCanonicalizer(
  action: GroupAction,
  { out, read, write, words }: Layout,
  variable: number,
): CanonicalizeVariable {
  const [firstWord = 0] = words[variable] ?? [];
  const count = words[variable]?.length ?? 0;
  // A cache row holds a coset and the words of a value, followed by the remaining coset and the words of the representative.
  const half = 1 + count;
  const cache = new SeenSet({ keyWidth: half, stateAt: half, stride: 2 * half }, 1 << 10);
  const entry = new Int32Array(2 * half);
  const compute = (coset: Coset, states: Int32Array, at: number, hash: number): number => {
    const [representative, rest] = action.narrow(coset, read[variable]?.(states, at) as ConcreteValue);
    entry[half] = rest.id;
    // Encoding overwrites the engine's successor, which may be the state that is being read.
    for (let i = 0; i < count; i++) entry[half + 1 + i] = out[firstWord + i] as number;
    write[variable]?.(representative);
    for (let i = 0; i < count; i++) {
      const word = out[firstWord + i] as number;
      out[firstWord + i] = entry[half + 1 + i] as number;
      entry[half + 1 + i] = word;
    }
    if (cache.rows === cache.capacity) cache.grow();
    return cache.add(entry, 0, hash);
  };
  // The successors of a state share most of their variables.
  let row = -1;
  return (coset, states, at, target, targetAt) => {
    let difference = row < 0 ? 1 : (entry[0] as number) ^ coset.id;
    entry[0] = coset.id;
    for (let i = 0; i < count; i++) {
      const word = states[at + firstWord + i] as number;
      difference |= (entry[1 + i] as number) ^ word;
      entry[1 + i] = word;
    }
    if (difference !== 0) {
      const hash = hashOf(entry, 0, half);
      row = cache.find(entry, 0, hash);
      if (row < 0) row = compute(coset, states, at, hash);
    }
    const segment = cache.segment(row);
    const start = cache.start(row) + half;
    for (let i = 0; i < count; i++) target[targetAt + firstWord + i] = segment[start + 1 + i] as number;
    return action.cosets[segment[start] as number] as Coset;
  };
}
