import { type Specification, steps } from '@synod/spec';
import { difference, including, type ModelValue, set, type TlaSet } from '@synod/tla';

type Clients = TlaSet<ModelValue>;
type Constants = { readonly Client: Clients };
type State = { readonly owner: Clients; readonly waiting: Clients };

function* Ask(s: State, c: ModelValue): Iterable<State> {
  if (s.owner.has(c) || s.waiting.has(c)) return;
  yield { owner: s.owner, waiting: including(s.waiting, c) };
}

function* Grant(s: State, c: ModelValue): Iterable<State> {
  if (s.owner.size > 0 || !s.waiting.has(c)) return;
  yield { owner: set([c]), waiting: difference(s.waiting, set([c])) };
}

function* Release(s: State, c: ModelValue): Iterable<State> {
  if (s.owner.has(c)) yield { owner: set([]), waiting: s.waiting };
}

function* GiveUp(s: State, c: ModelValue): Iterable<State> {
  if (s.waiting.has(c)) yield { owner: s.owner, waiting: difference(s.waiting, set([c])) };
}

const formals = { c: 'Client' };

export const Lock: Specification<Constants, State> = {
  name: 'Lock',
  constantNames: ['Client'],
  variables: ['owner', 'waiting'],
  constants: (assigned) => assigned as Constants,
  *Init() {
    yield { owner: set([]), waiting: set([]) };
  },
  *Next({ Client }, s) {
    for (const c of Client) {
      yield* steps('Ask', [c], Ask(s, c));
      yield* steps('Grant', [c], Grant(s, c));
      yield* steps('Release', [c], Release(s, c));
      yield* steps('GiveUp', [c], GiveUp(s, c));
    }
  },
  actions: {
    Ask: { formals, next: (_, s, c: ModelValue) => Ask(s, c) },
    Grant: { formals, next: (_, s, c: ModelValue) => Grant(s, c) },
    Release: { formals, next: (_, s, c: ModelValue) => Release(s, c) },
    GiveUp: { formals, next: (_, s, c: ModelValue) => GiveUp(s, c) },
  },
  operators: { Exclusive: { formals: {}, value: (_, s) => s.owner.size <= 1 } },
  invariants: ['Exclusive'],
  refinements: [],
};
