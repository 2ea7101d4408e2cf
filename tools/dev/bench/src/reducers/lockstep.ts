// The oracle for mutants. It shares no code with Synod's comparison, and does not read the specification.
import { isDeepStrictEqual } from 'node:util';
import { serialize } from 'node:v8';

export interface Program<State = unknown, Event = object> {
  readonly initial: State;
  readonly reduce: (state: State, event: Event) => State;
  readonly view?: (state: State) => unknown;
  readonly snapshot?: (state: State) => unknown;
}

/** Whether every sequence of events leads both programs to equal views. */
export function compareInLockstep<State, Event>(
  original: Program<State, Event>,
  mutant: Program<State, Event>,
  events: readonly Event[],
  maxPairs = 100_000,
): 'same' | 'differs' | 'undecided' {
  const pairs = new Map<string, readonly [State, State]>();
  const visit = (left: State, right: State): boolean => {
    // The bytes include hidden fields, the order of collections and shared objects.
    const bytes = serialize([apply(original.snapshot, left), apply(mutant.snapshot, right)]);
    pairs.set(bytes.toString('latin1'), [left, right]);
    return isDeepStrictEqual(apply(original.view, left), apply(mutant.view, right));
  };
  if (!visit(original.initial, mutant.initial)) return 'differs';
  // A Map's iterator also yields the keys that are added meanwhile.
  for (const [left, right] of pairs.values()) {
    if (pairs.size > maxPairs) return 'undecided';
    for (const event of events) {
      if (!visit(original.reduce(left, event), mutant.reduce(right, event))) return 'differs';
    }
  }
  return 'same';
}

function apply<State>(map: ((state: State) => unknown) | undefined, state: State): unknown {
  return map === undefined ? state : map(state);
}
