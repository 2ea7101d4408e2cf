import { type Specification, steps } from '@synod/spec';
import { difference, including, type ModelValue, set, type TlaSet, type TlaValue } from '@synod/tla';

type Readers = TlaSet<ModelValue>;
type Constants = { readonly Reader: Readers; readonly Copies: number };
type State = { readonly asked: Readers; readonly lent: Readers };

/** The module Shelf. */
const Shelf: Specification<{ readonly Copies: number }, { readonly available: number }> = {
  name: 'Shelf',
  constantNames: ['Copies'],
  variables: ['available'],
  constants: (assignment) => assignment as Constants,
  *Init(k) {
    yield { available: k.Copies };
  },
  *Next(k, { available }) {
    for (const next of [available - 1, available + 1])
      if (next >= 0 && next <= k.Copies) yield { action: 'Next', parameters: [], state: { available: next } };
  },
  actions: {},
  operators: { Empty: { formals: {}, value: (_, s) => s.available === 0 } },
  invariants: [],
  refinements: [],
};

/** A bug that a test seeds in the TypeScript version of Loans.tla. */
export interface SeededBug {
  /** An action that Next omits. */
  readonly without?: string;
  readonly lend?: (k: Constants, s: State, r: ModelValue) => Iterable<State>;
  readonly mustWait?: (k: Constants, s: State, r: ModelValue) => TlaValue;
  readonly status?: (s: State, r: ModelValue) => TlaValue;
  readonly withinCopies?: (k: Constants, s: State) => TlaValue;
  readonly available?: (k: Constants, s: State) => number;
  readonly specification?: Partial<Specification<Constants, State>>;
}

const free = (k: Constants, s: State): number => k.Copies - s.lent.size;

export function* lend(k: Constants, s: State, r: ModelValue): Iterable<State> {
  if (!s.asked.has(r)) return; // /\ r \in asked
  if (!(free(k, s) > 0)) return; // /\ Free > 0
  yield { asked: difference(s.asked, set([r])), lent: including(s.lent, r) };
}

/** The module Loans in TypeScript, correct except for the seeded bug. */
export function loans(bug: SeededBug = {}): Specification<Constants, State> {
  const actions: Specification<Constants, State>['actions'] = {
    Ask: {
      formals: { r: 'Reader' },
      *next(_, s, r: ModelValue) {
        if (!s.asked.has(r) && !s.lent.has(r)) yield { ...s, asked: including(s.asked, r) };
      },
    },
    Lend: { formals: { r: 'Reader' }, next: (k, s, r: ModelValue) => (bug.lend ?? lend)(k, s, r) },
    Return: {
      formals: { r: 'Reader' },
      *next(_, s, r: ModelValue) {
        if (s.lent.has(r)) yield { ...s, lent: difference(s.lent, set([r])) };
      },
    },
  };
  const status = (s: State, r: ModelValue): TlaValue => (s.lent.has(r) ? 2 : s.asked.has(r) ? 1 : 0);
  return {
    name: 'Loans',
    constantNames: ['Reader', 'Copies'],
    variables: ['lent', 'asked'],
    constants: (assignment) => assignment as Constants,
    *Init() {
      yield { asked: set([]), lent: set([]) };
    },
    *Next(k, s) {
      for (const [name, action] of Object.entries(actions))
        if (name !== bug.without) for (const r of k.Reader) yield* steps(name, [r], action.next(k, s, r));
    },
    actions,
    operators: {
      Free: { formals: {}, value: free },
      MustWait: {
        formals: { r: 'Reader' },
        value: bug.mustWait ?? ((k, s, r: ModelValue) => s.asked.has(r) && free(k, s) === 0),
      },
      Status: { formals: { r: 'Reader' }, value: (_, s, r: ModelValue) => (bug.status ?? status)(s, r) },
      WithinCopies: { formals: {}, value: bug.withinCopies ?? ((k, s) => s.lent.size <= k.Copies) },
    },
    invariants: ['WithinCopies'],
    refinements: [
      {
        name: 'S',
        above: Shelf,
        constants: (k: Constants) => k,
        mapping: (k: Constants, s: State) => ({ available: (bug.available ?? free)(k, s) }),
      },
    ],
    ...bug.specification,
  };
}
