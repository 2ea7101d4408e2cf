// The successor function that applies a model's constraints. Only the tuned search in `insert.ts` has its own.
import type { Engine } from '../engine.js';

/** The cfg entry that excludes a state or a step from the model, such as `CONSTRAINT Bound`. */
export type Exclusion = string;

/**
 * Finds the first constraint that excludes the state in `engine.successor`, or the step to it. As in TLC, state
 * constraints come first.
 *
 * @param from undefined for an initial state
 */
export function exclusionOf(engine: Engine, from: Int32Array | undefined): Exclusion | undefined {
  const { constraints, actionConstraints, successor } = engine;
  for (const { name, holds } of constraints) if (!holds(successor, 0)) return `CONSTRAINT ${name}`;
  if (from === undefined) return undefined;
  for (const { name, holds } of actionConstraints)
    if (!holds(from, 0, successor, 0)) return `ACTION_CONSTRAINT ${name}`;
  return undefined;
}

/**
 * Generates the successors of a state, each in `engine.successor`. An excluded step is visited too, because the
 * specification allows it: a constraint only bounds the search.
 *
 * @param from undefined to generate the initial states
 */
export function forEachSuccessor(
  engine: Engine,
  from: Int32Array | undefined,
  visit: (label: number, excludedBy: Exclusion | undefined) => void,
): void {
  const emit = (label: number): void => visit(label, exclusionOf(engine, from));
  if (from === undefined) engine.init(emit);
  else engine.next(from, 0, emit);
}
