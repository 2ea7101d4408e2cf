// The specifications assume that the ballots are 0..n, and some definitions enumerate the ballots below a given one.
// So they run on the ranks of a trace's ballots, behind a state space that has the ballots themselves.
import { modelSpace, type StateSpace } from '@synod/conformance/internal';
import { type Constants, instantiate, type Specification, type TransitionSystem } from '@synod/spec';
import { equal, interval, isTuple, set, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

/** The variables and record fields whose integers are ballots. */
export const ballotFields: ReadonlySet<string> = new Set(['maxBal', 'maxVBal', 'bal', 'mbal']);

/** The variables and operators that hold pairs of a ballot and a value. */
export const voteFields: ReadonlySet<string> = new Set(['votes', 'VotesIn']);

/** The name of an operator without its instance and arguments: `votes` for `V(1)!votes`. */
export function baseName(name: string): string {
  return name.replace(/^.*!/, '').replace(/\(.*/, '');
}

export function ballotValue(ballot: bigint): TlaValue {
  return ballot <= Number.MAX_SAFE_INTEGER ? Number(ballot) : ballot;
}

/** A specification's state space for a set of ballots. */
export interface RankedSpace {
  readonly space: StateSpace;
  /** The specification's constants, with the ballots themselves. */
  readonly constants: Constants;
  /** The same states with ranks instead of ballots. Undefined if each ballot is its own rank. */
  readonly ranked?: {
    readonly space: StateSpace;
    readonly constants: Constants;
    readonly parameters: (action: string, parameters: readonly TlaValue[]) => readonly TlaValue[];
  };
}

/**
 * Creates the state space of a specification.
 *
 * @param ballots in ascending order
 * @param show converts the ballots and values of the run, if they are stand-ins
 * @param adapt changes the steps of the system, whose ballots are ranks
 * @throws InputError if the constants are invalid
 */
export function rankedSpace(
  specification: Specification,
  others: Constants,
  ballots: readonly bigint[],
  show: (value: TlaValue) => TlaValue,
  adapt: (system: TransitionSystem) => TransitionSystem,
): RankedSpace {
  const values = ballots.map(ballotValue);
  const hasBallots = specification.constantNames.includes('Ballot');
  const rankConstants = { ...others, ...(hasBallots && { Ballot: interval(0, values.length - 1) }) };
  const system = adapt(instantiate(withRanges(specification), rankConstants));
  if (values.every((ballot, rank) => ballot === rank) && equal(show(others), others))
    return { space: modelSpace(system), constants: rankConstants };
  const restore = createRestorer(values, show);
  const actions = system.actions.map((action) => ({
    ...action,
    formals: action.formals.map((formal) => {
      const field = formal.constant === 'Ballot' ? 'bal' : '';
      const showPart = (rank: TlaValue): TlaValue => (typeof rank === 'object' ? rank : restore(rank, field));
      const ranks = new Map(formal.domain.map((rank) => [showPart(rank), rank]));
      return { ...formal, domain: [...ranks.keys()], showPart, ranks };
    }),
  }));
  const formals = new Map(actions.map((action) => [action.name, action.formals]));
  const toRanks = (action: string, parameters: readonly TlaValue[]): readonly TlaValue[] =>
    parameters.map((value, i) => formals.get(action)?.[i]?.ranks.get(value) ?? value);
  const toBallots = (action: string, parameters: readonly TlaValue[]): readonly TlaValue[] =>
    parameters.map((value, i) => formals.get(action)?.[i]?.showPart(value) ?? value);
  const withBallotParameters: TransitionSystem = {
    ...system,
    actions,
    perform: (state, action, parameters) => system.perform(state, action, toRanks(action, parameters)),
    *next(state) {
      for (const step of system.next(state))
        yield { ...step, parameters: toBallots(step.action, step.parameters) };
    },
  };
  const inner = modelSpace(withBallotParameters);
  const space: StateSpace = {
    ...inner,
    values: (state) => inner.values(state).map((value, i) => restore(value, inner.variables[i] as string)),
    operator(name) {
      const value = inner.operator(name);
      return value && ((state) => restore(value(state), baseName(name)));
    },
  };
  return {
    space,
    constants: { ...others, Ballot: set(values) },
    ranked: { space: inner, constants: rankConstants, parameters: toRanks },
  };
}

/** Skips the assumption that `Ballot` or `Slot` has no gaps where it evidently holds, because it takes cubic time. */
function withRanges(specification: Specification): Specification {
  return {
    ...specification,
    constants(assignment) {
      const ranges = Object.entries({ Ballot: 0, Slot: 1 }).filter(([name, low]) => {
        const range = assignment[name];
        return range instanceof TlaSet && range.size > 0 && range.elements.every((n, i) => n === low + i);
      });
      const short = Object.fromEntries(ranges.map(([name, low]) => [name, interval(low, low)]));
      const checked = specification.constants({ ...assignment, ...short }) as Constants;
      return { ...checked, ...Object.fromEntries(ranges.map(([name]) => [name, assignment[name]])) };
    },
  };
}

/** Returns a function that replaces the ranks in a value. Successive states share most parts, so it caches them. */
function createRestorer(
  ballots: readonly TlaValue[],
  show: (value: TlaValue) => TlaValue,
): (value: TlaValue, field: string) => TlaValue {
  const caches = new Map<string, WeakMap<object, TlaValue>>();
  const restore = (value: TlaValue, field: string): TlaValue => {
    if (typeof value === 'number') return ballotFields.has(field) ? show(ballots[value] ?? value) : value;
    if (typeof value !== 'object') return show(value);
    const cache = caches.get(field) ?? new WeakMap<object, TlaValue>();
    caches.set(field, cache);
    const restored = cache.get(value) ?? restoreParts(value, field);
    cache.set(value, restored);
    return restored;
  };
  const restoreParts = (value: TlaValue & object, field: string): TlaValue => {
    const inner = (part: TlaValue): TlaValue => restore(part, field);
    if (value instanceof TlaSet) return set(value.elements.map(inner));
    if (value instanceof TlaFunction) return new TlaFunction(value.domain, value.values.map(inner));
    if (isTuple(value))
      return value.map((part, i) => restore(part, i === 0 && voteFields.has(field) ? 'bal' : field));
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, restore(part, name)]));
  };
  return restore;
}
