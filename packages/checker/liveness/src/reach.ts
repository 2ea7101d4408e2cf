import { InputError } from '@synod/tla';
import type { Steps, Test } from './momentary.js';
import type { Phases } from './phases.js';
import { searchTree } from './search-tree.js';

/** A {@link Phase}, ready to be asked. */
export interface TestedPhase {
  readonly stay: Test;
  readonly moves: readonly { readonly when: Test; readonly to: number }[];
}

/** Where behaviours can be, in each phase. */
export interface Reach {
  /** The states in which behaviours can stay in a phase, nearest to an initial one first. */
  readonly within: (phase: number) => Int32Array;
  /** A shortest way to one of them. */
  readonly path: (
    phase: number,
    state: number,
  ) => { readonly start: number; readonly steps: readonly number[] };
}

/**
 * Breadth first through states and phases. A phase can end without a step: formulas of TLA+ do not see whether a behaviour
 * stays in a state for a while.
 *
 * @param start what initial states must satisfy
 */
export function reach(
  graph: Steps,
  phases: readonly TestedPhase[],
  starts: Phases['starts'],
  start: Test,
): Reach {
  const { size, offsets, targets } = graph;
  if (size * phases.length >= 2 ** 31)
    throw new InputError('liveness', 'there are too many states for so many of its parts');
  const tree = searchTree(size * phases.length);
  const discover = (state: number, phase: number, parent: number, step: number): void => {
    const node = phase * size + state;
    if (!tree.add(node, parent, step)) return;
    for (const { when, to } of (phases[phase] as TestedPhase).moves) {
      if (when.holds(state, -1)) discover(state, to, node, -1);
    }
  };
  for (const state of graph.initial) {
    if (start.holds(state, -1)) for (let phase = 0; phase < starts; phase++) discover(state, phase, -1, -1);
  }
  for (let node = tree.next(); node !== -1; node = tree.next()) {
    const phase = Math.floor(node / size);
    const from = node - phase * size;
    const { stay, moves } = phases[phase] as TestedPhase;
    if (!stay.holds(from, -1)) continue;
    const leaving = moves.filter(({ when }) => when.ofSteps);
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      if (to === from) continue;
      if (!stay.ofSteps || stay.holds(from, step)) discover(to, phase, node, step);
      for (const move of leaving) if (move.when.holds(from, step)) discover(to, move.to, node, step);
    }
  }
  return {
    within(phase) {
      const first = phase * size;
      const { stay } = phases[phase] as TestedPhase;
      const there = tree
        .visited()
        .filter((node) => node >= first && node < first + size && stay.holds(node - first, -1));
      return there.map((node) => node - first);
    },
    path(phase, state) {
      const { root, steps } = tree.path(phase * size + state);
      return { start: root % size, steps };
    },
  };
}
