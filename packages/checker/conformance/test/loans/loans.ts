import { type Specification, steps } from '@synod/spec';
import { difference, including, type ModelValue, set, type TlaSet, type TlaValue } from '@synod/tla';

type Readers = TlaSet<ModelValue>;
type Constants = { readonly Reader: Readers; readonly Copies: number };
type State = { readonly asked: Readers; readonly lent: Readers };

/** The module Shelf. */
const Shelf: Specification<{ readonly Copies: number }, { readonly there: number }> = {
  name: 'Shelf',
  constantNames: ['Copies'],
  variables: ['there'],
  constants: (assignment) => assignment as Constants,
  *Init(k) {
    yield { there: k.Copies };
  },
  *Next(k, { there }) {
    for (const next of [there - 1, there + 1])
      if (next >= 0 && next <= k.Copies) yield { action: 'Next', parameters: [], state: { there: next } };
  },
  actions: {},
  operators: { Empty: { formals: {}, value: (_, s) => s.there === 0 } },
  invariants: [],
  refinements: [],
};

/** A bug that a test seeds in the transcription. */
export interface SeededBug {
  /** An action that Next omits. */
  readonly without?: string;
  readonly lend?: (k: Constants, s: State, r: ModelValue) => Iterable<State>;
  readonly must?: (k: Constants, s: State, r: ModelValue) => TlaValue;
  readonly place?: (s: State, r: ModelValue) => TlaValue;
  readonly enough?: (k: Constants, s: State) => TlaValue;
  readonly there?: (k: Constants, s: State) => number;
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
  const place = (s: State, r: ModelValue): TlaValue => (s.lent.has(r) ? 2 : s.asked.has(r) ? 1 : 0);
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
      Must: {
        formals: { r: 'Reader' },
        value: bug.must ?? ((k, s, r: ModelValue) => s.asked.has(r) && free(k, s) === 0),
      },
      Place: { formals: { r: 'Reader' }, value: (_, s, r: ModelValue) => (bug.place ?? place)(s, r) },
      Enough: { formals: {}, value: bug.enough ?? ((k, s) => s.lent.size <= k.Copies) },
    },
    invariants: ['Enough'],
    refinements: [
      {
        name: 'S',
        above: Shelf,
        constants: (k: Constants) => k,
        mapping: (k: Constants, s: State) => ({ there: (bug.there ?? free)(k, s) }),
      },
    ],
    ...bug.specification,
  };
}
