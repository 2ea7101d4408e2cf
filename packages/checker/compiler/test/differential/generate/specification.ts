import { type Random, random } from '../../../../tla/fuzz/random.js';
import { action, type Variable } from './action.js';
import { type CfgOverrides, cfgOverrides } from './configured.js';
import { anyDomain, argumentSets, termsFor, value } from './domain.js';
import { expression } from './expression.js';
import { type GeneratedInstance, generateInstance } from './instance.js';
import { type Instrumentation, next } from './next.js';
import { boolean } from './type.js';
import { newName, oneIn, someType, type Writer, withTerms } from './writer.js';

/** A small specification. Its definitions end in `_<number>`, so that many specifications can share a module. */
export interface Specification {
  readonly number: number;
  /** The definitions of the root module. The variables are x, y and z. */
  readonly units: (instrument: Instrumentation) => readonly string[];
  /** The modules that it instantiates, by name. */
  readonly modules: { readonly [name: string]: string };
  /** The lines of the cfg file for constants and definitions. */
  readonly cfg: readonly string[];
  /** The name of one of `symmetries`, if it has a SYMMETRY. */
  readonly symmetry: string | undefined;
  readonly hasView: boolean;
  readonly checksDeadlock: boolean;
  /** The enclosing action's label, for each action that TLC does not label by name. */
  readonly enclosingLabels: ReadonlyMap<string, string>;
}

/** The variables of every generated specification. */
export const variableNames: readonly string[] = ['x', 'y', 'z'];

/** Sets of permutations for SYMMETRY: of two model values, of all three, and a union that generates the full group. */
export const symmetries: readonly (readonly [string, string])[] = [
  ['Two', 'Permutations({m1, m2})'],
  ['All', 'Permutations({m1, m2, m3})'],
  ['Generating', 'Permutations({m1, m2}) \\union Permutations({m2, m3})'],
];

/**
 * Generates `Init_n`, `Next_n`, the invariants `InvA_n` and `InvB_n`, `Constraint_n`, `StepConstraint_n`, the
 * property's conditions on steps and initial states (`Step_n`, `First_n`), and possibly `View_n`.
 */
export function specification(seed: number, number: number): Specification {
  const rng = random(seed, number);
  const variables: readonly Variable[] = variableNames.map((name) => ({ name, domain: anyDomain(rng) }));
  const writer: Writer = {
    random: rng,
    terms: [],
    depth: 2,
    illTypedOneIn: 0,
    avoidsErrors: number % 6 > 0,
    names: { count: 0 },
  };
  const overrides = cfgOverrides(writer, number);
  const baseWriter = withTerms(
    writer,
    ...variables.flatMap(({ name, domain }) => termsFor(name, domain)),
    ...overrides.terms,
  );
  const instance = oneIn(writer, 3) ? undefined : generateInstance(baseWriter, { number, variables });
  const state = withTerms(baseWriter, ...(instance?.stateTerms ?? []));
  const step = withTerms(
    state,
    ...variables.flatMap(({ name, domain }) => termsFor(`${name}'`, domain)),
    ...(instance?.stepTerms ?? []),
  );
  const kind = number % 4;
  const parts = { number, variables, rng, writer, overrides, instance, state, step };
  const hasView = kind === 2 || (kind === 3 && oneIn(writer, 3));
  const { units, enclosingLabels } = definitionsOf(parts, hasView);
  return {
    number,
    units,
    modules: instance?.modules ?? {},
    cfg: [...overrides.cfg, ...(instance?.cfg ?? [])],
    symmetry: kind === 3 ? symmetries[Math.floor(number / 48) % symmetries.length]?.[0] : undefined,
    hasView,
    checksDeadlock: oneIn(writer, 3),
    enclosingLabels,
  };
}

interface Parts {
  readonly number: number;
  readonly variables: readonly Variable[];
  readonly rng: Random;
  readonly writer: Writer;
  readonly overrides: CfgOverrides;
  readonly instance: GeneratedInstance | undefined;
  readonly state: Writer;
  readonly step: Writer;
}

function definitionsOf(
  { number, variables, rng, writer, overrides, instance, state, step }: Parts,
  hasView: boolean,
): Pick<Specification, 'units' | 'enclosingLabels'> {
  const goal = { prime: "'", remaining: variables } as const;
  const parameter = newName(writer, 'p');
  const { text, type } = argumentSets[rng.pick(['m', 'n'] as const)];
  const actionWriter = { ...state, depth: 2 + rng.below(2) };
  const invariant = (): string => expression({ ...state, depth: 2 }, boolean);
  const stepCondition = (): string => expression({ ...step, depth: 2 }, boolean);
  const rarely = (write: () => string): string => (rng.below(3) === 0 ? write() : 'TRUE');
  const start = { prime: '', remaining: variables } as const;
  // The second disjunct ensures that there is an initial state.
  const initial = `${action({ ...writer, depth: 1 + rng.below(2) }, start)} \\/ ${action({ ...writer, depth: 0 }, start)}`;
  const bodies = {
    A: action(withTerms(actionWriter, { text: parameter, type }), goal),
    B: action(actionWriter, goal),
  };
  const relation = next(state, number, [
    { name: `A_${number}`, parameter: { text, type } },
    { name: `B_${number}` },
    ...(instance?.action === undefined ? [] : [instance.action]),
  ]);
  const predicates = {
    InvA: oneIn(writer, 3) ? invariant() : seldomFalse(state, variables),
    InvB: `(${invariant()} \\/ ${invariant()} \\/ ${seldomFalse(state, variables)})`,
    Constraint: rarely(() => `(${invariant()} \\/ ${invariant()})`),
    StepConstraint: rarely(stepCondition),
    Step: oneIn(writer, 3) ? stepCondition() : `(${stepCondition()} \\/ ${stepCondition()})`,
    First: oneIn(writer, 8) ? invariant() : 'TRUE',
    ...(hasView ? { View: view(state) } : {}),
  };
  const define = (name: string, body: string): string => `${name.replace(/^\w+/, `$&_${number}`)} == ${body}`;
  return {
    enclosingLabels: relation.enclosingLabels,
    units: (instrument) => [
      ...overrides.units,
      ...(instance?.units ?? []),
      ...Object.entries(predicates).map(([name, body]) => define(name, body)),
      define('Init', initial),
      define(`A(${parameter})`, instrument.action(bodies.A, `A_${number}`, [parameter])),
      define('B', instrument.action(bodies.B, `B_${number}`, [])),
      ...relation.units(instrument),
    ],
  };
}

/** A condition that few states violate, so that a violation is several steps deep. */
function seldomFalse(writer: Writer, variables: readonly Variable[]): string {
  const shallow = { ...writer, depth: 0, terms: [] };
  return `(${variables.map(({ name, domain }) => `${name} # ${value(shallow, domain)}`).join(' \\/ ')})`;
}

function view(writer: Writer): string {
  const viewVariables = variableNames.filter(() => !oneIn(writer, 3));
  const extra = oneIn(writer, 2) ? [expression({ ...writer, depth: 1 }, someType(writer))] : [];
  return `<<${[...viewVariables, ...extra].join(', ')}>>`;
}
