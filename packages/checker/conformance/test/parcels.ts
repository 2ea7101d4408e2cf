import { explore, type TransitionSystem } from '@synod/spec';
import { type Model, modelSpace } from '@synod/state-space/internal';
import { set, type TlaSet, type TlaValue } from '@synod/tla';

type Name = 'a' | 'b' | 'c' | 'd' | 'e' | 'f';
const names: readonly Name[] = ['a', 'b', 'c', 'd', 'e', 'f'];

/** The actions and variables of Parcels. */
export interface Parcels {
  readonly actions: {
    readonly Pack: { readonly p: Name };
    readonly Stamp: { readonly p: Name };
    readonly Send: { readonly p: Name; readonly q: Name };
    readonly Look: { readonly p: Name };
  };
  readonly variables: 'packed' | 'stamped' | 'sent';
}

interface State {
  readonly packed: TlaSet;
  readonly stamped: TlaSet;
  readonly sent: TlaSet;
}

const formal = (name: string) => ({ name, constant: 'Name', domain: names });
const has = (values: TlaSet, value: TlaValue): boolean => values.elements.includes(value);
const add = (values: TlaSet, ...added: readonly TlaValue[]): TlaSet => set([...values.elements, ...added]);

function perform(state: State, action: string, [p, q = '']: readonly TlaValue[]): readonly State[] {
  const { packed, stamped, sent } = state;
  if (p === undefined) return [];
  if (action === 'Pack') return has(packed, p) ? [] : [{ ...state, packed: add(packed, p) }];
  if (action === 'Stamp') {
    return has(packed, p) && !has(stamped, p) ? [{ ...state, stamped: add(stamped, p) }] : [];
  }
  if (action === 'Look') return has(packed, p) ? [state] : [];
  const ready = [p, q].every((parcel) => has(stamped, parcel) && !has(sent, parcel));
  const inOrder = names.findIndex((name) => name === p) < names.findIndex((name) => name === q);
  return ready && inOrder ? [{ ...state, sent: add(sent, p, q) }] : [];
}

/** A parcel is packed, stamped, and sent together with another. A packed parcel can be looked at. */
const parcels: TransitionSystem<State> = {
  name: 'Parcels',
  variables: ['packed', 'stamped', 'sent'],
  actions: [
    { name: 'Pack', formals: [formal('p')] },
    { name: 'Stamp', formals: [formal('p')] },
    { name: 'Send', formals: [formal('p'), formal('q')] },
    { name: 'Look', formals: [formal('p')] },
  ],
  operators: [],
  invariants: [],
  refinements: [],
  typeCorrect: undefined,
  init: () => [{ packed: set([]), stamped: set([]), sent: set([]) }],
  *next(state) {
    for (const { name: action, formals } of parcels.actions) {
      const choices =
        formals.length === 1 ? names.map((p) => [p]) : names.flatMap((p) => names.map((q) => [p, q]));
      for (const parameters of choices) {
        for (const next of perform(state, action, parameters)) yield { action, parameters, state: next };
      }
    }
  },
  decode: ({ packed, stamped, sent }) => [packed, stamped, sent],
  perform,
};

/** A fresh TypeScript model of Parcels, with nothing cached. */
export function parcelsModel(): Model<Parcels> {
  return {
    spec: 'Parcels',
    name: 'Parcels in TypeScript',
    space: modelSpace(parcels),
    graph: () => explore(parcels).graph,
    guards: undefined,
    warnings: [],
  };
}
