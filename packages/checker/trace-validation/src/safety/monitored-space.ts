import {
  type ExtendedSpace,
  Obligations,
  renewalOf,
  type SavedState,
  type SpaceProperty,
  setVariableMatcher,
  variableMatcherOf,
  withRenewal,
} from '@synod/state-space/internal';
import { EvaluationError, InputError } from '@synod/tla';

/** A state space whose states also hold what the properties remember of the past. */
export interface MonitoredSpace extends ExtendedSpace {
  /** The ID of a state in the original space. Absent if this is that space. */
  readonly originalOf?: (state: number) => number;
}

/** For each property, its obligations, or the error that ended its evaluation. */
type Memory = readonly (Obligations | Error)[];

/**
 * The product of a state space with the monitors of its properties. A property such as `[](P => []Q)` depends on the path
 * to a state, but is an invariant of the product.
 */
export function withMonitors(space: ExtendedSpace, properties: readonly SpaceProperty[]): MonitoredSpace {
  const states: { readonly original: number; readonly memory: Memory }[] = [];
  const idsByHash = new Map<string, number[]>();
  const idOf = (original: number, memory: Memory): number => {
    const hash = `${original} ${memory.map((entry) => (entry instanceof Error ? 0 : entry.hash)).join()}`;
    const ids = idsByHash.getOrInsertComputed(hash, (): number[] => []);
    const known = ids.find((id) => at(id).memory.every((entry, index) => isSame(entry, memory[index])));
    if (known === undefined) ids.push(states.push({ original, memory }) - 1);
    return known ?? states.length - 1;
  };
  const at = (state: number): (typeof states)[number] => states[state] as (typeof states)[number];
  const originalOf = (state: number): number => at(state).original;
  const lift =
    <Rest extends unknown[], T>(read: (state: number, ...rest: Rest) => T): typeof read =>
    (state, ...rest) =>
      read(originalOf(state), ...rest);
  const successor = (state: number, to: number): number => {
    const { original, memory } = at(state);
    if (to === original) return state;
    const next = memory.map((entry, index) =>
      entry instanceof Error ? entry : orError(() => properties[index]?.monitor?.next(entry, original, to)),
    );
    return idOf(to, next);
  };
  const lifted = properties.map((property, index) =>
    liftProperty(property, originalOf, (state) => at(state).memory[index] as Memory[number]),
  );
  const start = (state: number): Memory =>
    properties.map(({ monitor }) => orError(() => monitor?.start(state)));
  const renewal = renewalOf(space);
  const load = (saved: SavedState): number => idOf(renewal.load(saved), saved.memory as Memory);
  const product: MonitoredSpace = {
    ...space,
    originalOf,
    initial: space.initial.map((state) => idOf(state, start(state))),
    values: (state) => space.values(originalOf(state)),
    steps: (state, query) =>
      Array.from(space.steps(originalOf(state), query), ({ label, to }) => ({
        label,
        to: successor(state, to),
      })),
    unfound: space.unfound && lift(space.unfound),
    operator(name) {
      const read = space.operator(name);
      return read && lift(read);
    },
    invariants: space.invariants?.map(({ name, holds }) => ({ name, holds: lift(holds) })),
    properties: () => lifted,
  };
  setVariableMatcher(product, lift(variableMatcherOf(space)));
  return withRenewal(product, {
    ...renewal,
    without: undefined,
    load,
    save: (state) => ({ ...renewal.save(originalOf(state)), memory: at(state).memory }),
    renew() {
      const next = renewal.renew();
      return withMonitors(next, next.properties?.() ?? []);
    },
  });
}

function isSame(a: Memory[number], b: Memory[number] | undefined): boolean {
  return a instanceof Error
    ? b instanceof Error && a.message === b.message
    : b instanceof Obligations && a.equals(b);
}

function liftProperty(
  property: SpaceProperty,
  originalOf: (state: number) => number,
  memoryOf: (state: number) => Memory[number],
): SpaceProperty {
  const { initial, always, step, monitor } = property;
  const holds = (state: number): boolean => {
    if (always?.(originalOf(state)) === false) return false;
    const entry = memoryOf(state);
    if (entry instanceof Error) throw entry;
    return entry !== Obligations.violated;
  };
  return {
    ...property,
    initial: initial && ((state) => initial(originalOf(state))),
    always: (always ?? monitor) && holds,
    step: step && ((from, to) => step(originalOf(from), originalOf(to))),
  };
}

/** The trace may never take the step whose evaluation fails. */
function orError(progress: () => Obligations | undefined): Memory[number] {
  try {
    return progress() ?? Obligations.none;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return error;
    throw error;
  }
}
