import type { Specification } from '@synod/spec';
import { set, type TlaSet, type TlaValue } from '@synod/tla';

/** The constants of a counter. Each step adds one of the numbers in By, without exceeding Max. */
export type Constants = { readonly Max: number; readonly By: TlaSet<number> };
export type State = { readonly n: number };

/** Overrides that a test applies to the counter. */
export interface CounterOverrides {
  readonly start?: readonly number[];
  readonly add?: (n: number, by: number, max: number) => readonly number[];
  readonly even?: (n: number) => TlaValue;
  readonly small?: (n: number, max: number) => boolean;
}

const add = (n: number, by: number, max: number): readonly number[] => (n + by <= max ? [n + by] : []);

/** The specification that the counter refines: a light that can be switched on but never off. */
const Light: Specification<unknown, { readonly on: boolean }> = {
  name: 'Light',
  constantNames: [],
  variables: ['on'],
  constants: () => ({}),
  *Init() {
    yield { on: false };
  },
  *Next(_, s) {
    if (!s.on) yield { action: 'Next', parameters: [], state: { on: true } };
  },
  actions: {},
  operators: { Bright: { formals: {}, value: (_, s) => s.on } },
  invariants: [],
  refinements: [],
};

/** The counter with a test's overrides. Under the refinement mapping, the light is on from 2 upwards. */
export function counter(overrides: CounterOverrides = {}): Specification<Constants, State> {
  const next = overrides.add ?? add;
  return {
    name: 'Counter',
    constantNames: ['Max', 'By'],
    variables: ['n'],
    constants: (assignment) => assignment as unknown as Constants,
    *Init() {
      for (const n of overrides.start ?? [0]) yield { n };
    },
    *Next(k, s) {
      for (const by of k.By) {
        for (const n of next(s.n, by, k.Max)) yield { action: 'Add', parameters: [by], state: { n } };
      }
    },
    actions: {
      Add: {
        formals: { by: 'By' },
        *next(k, s, by: number) {
          for (const n of next(s.n, by, k.Max)) yield { n };
        },
      },
    },
    operators: {
      Even: { formals: {}, value: (_, s) => (overrides.even ?? ((n) => n % 2 === 0))(s.n) },
      Small: { formals: {}, value: (k, s) => (overrides.small ?? ((n, max) => n <= max))(s.n, k.Max) },
      Reaches: { formals: { by: 'By' }, value: (k, s, by: number) => s.n + by <= k.Max },
    },
    invariants: ['Small'],
    refinements: [
      { name: 'L', above: Light, constants: (k) => k, mapping: (_, s: State) => ({ on: s.n >= 2 }) },
    ],
  };
}

export const constants: { readonly Max: number; readonly By: TlaSet<number> } = { Max: 4, By: set([1, 2]) };
