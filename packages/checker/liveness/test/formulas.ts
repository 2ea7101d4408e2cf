import * as fc from 'fast-check';
import type { Lasso } from '../src/lasso.js';
import type { GraphStructure } from '../src/predicates.js';
import type { GraphAtoms, Temporal } from '../src/temporal-formula.js';
import { graphOf, type Triple } from './graphs.js';

const step = fc.nat({ max: 2 }).map((atom): Temporal => ({ type: 'step', atom }));
const state = fc.nat({ max: 2 }).map((atom): Temporal => ({ type: 'state', atom }));
const fair = fc.record({
  type: fc.constant('fair' as const),
  kind: fc.constantFrom('weak' as const, 'strong' as const),
  atom: fc.nat({ max: 2 }),
});
const not = (of: Temporal): Temporal => ({ type: 'not', of });

/** Random TLA+ formulas. Steps occur only as `<><<A>>_v` and `[][~A]_v`. */
const { formula } = fc.letrec<{ formula: Temporal }>((tie) => ({
  formula: fc.oneof(
    { maxDepth: 4, depthSize: 'small' },
    state,
    state.map(not),
    fair,
    step.map((of): Temporal => ({ type: 'eventually', of })),
    step.map((of): Temporal => ({ type: 'always', of: not(of) })),
    fc.record({
      type: fc.constantFrom('always' as const, 'eventually' as const, 'not' as const),
      of: tie('formula'),
    }),
    fc.record({
      type: fc.constantFrom('always' as const, 'eventually' as const),
      of: tie('formula'),
    }),
    fc.record({
      type: fc.constantFrom('and' as const, 'or' as const),
      items: fc.array(tie('formula'), { minLength: 2, maxLength: 2 }),
    }),
  ),
}));

export interface SmallClaim {
  readonly graph: GraphStructure;
  readonly atoms: GraphAtoms;
  readonly given: readonly Temporal[];
  readonly property: Temporal;
}

/** Claims about graphs of at most four states. A failing test prints the generated input. */
export const smallClaims: fc.Arbitrary<SmallClaim> = fc.integer({ min: 1, max: 4 }).chain((size) => {
  const node = fc.nat({ max: size - 1 });
  const steps = fc.array(fc.tuple(node, fc.constantFrom('A', 'B', 'C'), node), {
    minLength: 1,
    maxLength: 7,
  });
  const stateValues = fc.array(fc.array(fc.boolean(), { minLength: size, maxLength: size }), {
    minLength: 3,
    maxLength: 3,
  });
  const extraEnabled = fc.array(fc.tuple(fc.nat({ max: 2 }), node));
  return fc
    .record({
      steps,
      stateValues,
      // States in which an action is enabled without a step in the graph, as at the boundary of a CONSTRAINT.
      extraEnabled,
      given: fc.array(fc.oneof(fair, fair, formula), { maxLength: 2 }),
      property: formula,
    })
    .map((parts) =>
      Object.assign(claimOf(size, parts), { [fc.toStringMethod]: () => JSON.stringify(parts) }),
    );
});

function claimOf(
  size: number,
  {
    steps,
    stateValues,
    extraEnabled,
    given,
    property,
  }: {
    readonly steps: readonly Triple[];
    readonly stateValues: readonly (readonly boolean[])[];
    readonly extraEnabled: readonly (readonly [number, number])[];
    readonly given: readonly Temporal[];
    readonly property: Temporal;
  },
): SmallClaim {
  const isStep = (atom: number, from: number, to: number): boolean =>
    from !== to && steps.some(([a, name, b]) => a === from && b === to && name === 'ABC'[atom]);
  const all = Array.from({ length: size }, (_, number) => number);
  return {
    graph: graphOf(size, [0], steps),
    given,
    property,
    atoms: {
      state: (atom, number) => stateValues[atom]?.[number] ?? false,
      step: isStep,
      enabled: (atom, from) =>
        all.some((to) => isStep(atom, from, to)) ||
        extraEnabled.some(([a, index]) => a === atom && index === from),
    },
  };
}

/** The lassos of a graph, shortest first. A cycle may visit a state several times. */
export function lassos({ initial, offsets, targets }: GraphStructure, maxCount: number): readonly Lasso[] {
  const result: Lasso[] = [];
  const walks = initial.map((start) => ({ start, states: [start], steps: [] as readonly number[] }));
  for (const { start, states, steps } of walks) {
    const last = states.at(-1) as number;
    result.push({ start, prefix: steps, cycle: [] });
    for (const [index, other] of states.slice(0, -1).entries()) {
      if (other === last) result.push({ start, prefix: steps.slice(0, index), cycle: steps.slice(index) });
    }
    if (result.length > maxCount || steps.length === 9) break;
    for (let edge = offsets[last] as number; edge < (offsets[last + 1] as number); edge++) {
      const to = targets[edge] as number;
      if (to !== last) walks.push({ start, states: [...states, to], steps: [...steps, edge] });
    }
  }
  return result;
}
