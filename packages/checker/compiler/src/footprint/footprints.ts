import { equal, lazy, modelValue, product, TlaSet, type TlaValue } from '@synod/tla';
import { isExact, KnownParts, mayBeEqual, type PartialValue } from '@synod/tla/internal';
import type { Formula, Local } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { planOfAction } from '../plan/query/specialize.js';
import { type Access, isSamePlace, readsOf, solve } from './accesses.js';
import { type Branch, branchesOf, type Clause } from './branches.js';
import { type Bindings, evaluate } from './evaluate.js';
import { changedInstances, type Family, familiesOf } from './instances.js';
import { conjunctsOf, normalize, operandsOf, Unrecognized } from './normalize.js';

/** Returns every result that a read can have, or undefined if they are not known. */
export type PossibleResults = (read: Access) => readonly TlaValue[] | undefined;

/** All that a step may read and write, in any state. */
export interface Footprint {
  readonly accesses: readonly Access[];
  /** Whether it has at most one successor, and no `guard` affects which. */
  readonly isDeterministic: boolean;
  /** Whether it is disabled for all these results of its reads. */
  readonly isRefuted: (results: PossibleResults) => boolean;
  /** Set if each of its steps changes one entry of a function, or one element of a set. */
  readonly entry?: () => EntryAccesses | undefined;
}

/** The accesses of a step that changes one entry. The keys that lead to it may be unknown. */
export interface EntryAccesses {
  readonly variable: number;
  /** The number of those keys. */
  readonly depth: number;
  readonly inside: readonly Access[];
  /** Reads only. */
  readonly outside: readonly Access[];
  /** Whether its only condition is `x \in variable`, for a name `x` that it chooses freely. */
  readonly takesAnyElement: boolean;
}

interface BoundBranch extends Pick<Branch, 'conditions' | 'assignments'> {
  readonly bindings: Bindings;
}

type BranchBinder = (parameters: readonly PartialValue[]) => BoundBranch | undefined;

/** The number of combinations of results for which a condition is evaluated. */
const maxCombinations = 10_000;

/** The read and write sets of a specification that is compiled for queries. */
export class FootprintAnalysis {
  /** The footprint of a step that may do anything. */
  readonly everything: Footprint;
  readonly #lowered: Lowered;
  readonly #binders = new Map<string, readonly BranchBinder[] | 'unrecognized'>();
  readonly #operators = new Map<string, readonly Access[]>();

  constructor(lowered: Lowered) {
    this.#lowered = lowered;
    const accesses = lowered.variables.flatMap((_, variable) => [
      plainAccess('read', variable, []),
      plainAccess('assign', variable, []),
    ]);
    this.everything = { accesses, isDeterministic: false, isRefuted: () => false };
  }

  ofStep(action: string, parameters: readonly PartialValue[]): Footprint {
    const lowered = this.#lowered;
    const binders = this.#binders.getOrInsertComputed(action, () => {
      const plan = planOfAction(lowered, action);
      return (plan && ifRecognized(() => branchesOf(plan, lowered.lowering).map(binderOf))) ?? 'unrecognized';
    });
    if (binders === 'unrecognized') return this.everything;
    return footprintOf(binders.map((bind) => bind(parameters)).filter((branch) => branch !== undefined));
  }

  /** What an operator without parameters reads. */
  ofOperator(name: string): readonly Access[] {
    const { operators, lowering } = this.#lowered;
    return this.#operators.getOrInsertComputed(name, () => {
      const body = operators.get(name)?.definition().body;
      const reads = body && ifRecognized(() => readsOf(normalize(body, lowering), 0));
      return (reads?.map((read) => bound(read, new Map())) ?? this.everything.accesses).map(
        ({ variable, keys }) => plainAccess('read', variable, keys),
      );
    });
  }

  /** What all invariants, properties and constraints read. Only a state predicate has a direction that is harmless. */
  readonly ofAllChecks: () => readonly Access[] = lazy(() => {
    const { constraints, actionConstraints, invariants, properties, lowering } = this.#lowered;
    const whole = (formula: Formula): readonly Access[] => {
      const { now, next } = lowering.facts.reads(formula);
      return [...now, ...next].map((variable) => plainAccess('read', variable, []));
    };
    const predicates = [
      ...[...constraints, ...invariants].map(({ body }) => body),
      ...properties.flatMap(({ initial, always }) => [...initial, ...always]),
    ];
    const others = properties.flatMap(({ steps, temporal }) => [
      ...temporal,
      ...steps.flatMap(({ action, unchanged }) => [action, unchanged]),
    ]);
    return [
      ...predicates.flatMap(
        (body) =>
          ifRecognized(() =>
            conjunctsOf(normalize(body, lowering))
              .flatMap(checkReads)
              .map((read) => bound(read, new Map())),
          ) ?? whole(body),
      ),
      ...others.flatMap(whole),
      // It may exclude a step that changes nothing that it reads.
      ...(actionConstraints.length > 0 ? this.everything.accesses.filter(({ type }) => type === 'read') : []),
    ];
  });

  /**
   * Treats each instance of the constraints, and of some invariants and properties, as a variable.
   *
   * @returns the writes to those variables that a write implies. Undefined if any two steps may affect one instance
   */
  ofChecks(names: readonly string[]): ((write: Access) => readonly Access[]) | undefined {
    const families = ifRecognized(() => this.#familiesOf(names));
    const first = this.#lowered.variables.length;
    if (families === undefined) return undefined;
    return (write) =>
      families.flatMap((family, i) =>
        changedInstances(family, write).map((keys) => plainAccess('assign', first + i, keys)),
      );
  }

  #familiesOf(names: readonly string[]): readonly Family[] {
    const { constraints, actionConstraints, invariants, properties, lowering } = this.#lowered;
    const isNamed = ({ name }: { readonly name: string }): boolean => names.includes(name);
    const named = properties.filter(isNamed);
    if (actionConstraints.length > 0 || named.some(({ temporal }) => temporal.length > 0))
      throw new Unrecognized();
    const predicates = [...constraints, ...invariants.filter(isNamed)].map(({ body }) => body);
    predicates.push(...named.flatMap(({ always }) => always));
    // A step that changes nothing of `[A]_v` satisfies it.
    const steps = named
      .flatMap((property) => property.steps)
      .map(({ action, unchanged }) =>
        [action, unchanged].flatMap((part) => readsOf(normalize(part, lowering), 0)),
      );
    return [
      ...predicates.flatMap((predicate) => familiesOf(normalize(predicate, lowering), lowering)),
      ...steps.map((reads) => ({ names: [], reads })),
    ];
  }
}

function ifRecognized<T>(analyse: () => T): T | undefined {
  try {
    return analyse();
  } catch (error) {
    if (error instanceof Unrecognized) return undefined;
    throw error;
  }
}

function plainAccess(type: Access['type'], variable: number, keys: Access['keys']): Access {
  return { variable, keys, type, trend: 0 };
}

/** Returns a function that binds the locals of a branch, unless the parameters rule the branch out. */
function binderOf({ locals, conditions, assignments, parameters }: Branch): BranchBinder {
  const formulas = conditions.map(({ formula }) => formula);
  const stateless = conditions.filter(({ accesses }) => accesses.length === 0);
  const sources = Array.from(locals, ([local, range]) => ({
    local,
    position: parameters.findIndex((parameter) => parameter.op === 'local' && parameter.local === local),
    range: range && evaluate(range, new Map()),
    solution: solve(local, formulas),
  }));
  return (logged) => {
    const bindings = new Map<Local, PartialValue>();
    for (const { local, position, range } of sources)
      if (position >= 0) bindings.set(local, resolveName(logged[position], range));
    for (const { local, solution } of sources)
      if (solution !== undefined && bindings.get(local) === undefined)
        bindings.set(local, evaluate(solution, bindings));
    const fitsLabel = parameters.every(
      (parameter, i) => parameter.op === 'local' || mayBeEqual(evaluate(parameter, bindings), logged[i]),
    );
    const mayHold = stateless.every(({ formula }) => evaluate(formula, bindings) !== false);
    return fitsLabel && mayHold ? { conditions, assignments, bindings } : undefined;
  };
}

/** A logged name is a model value if its range lacks the string. */
function resolveName(value: PartialValue, range: PartialValue): PartialValue {
  const name = value instanceof KnownParts ? value.get('') : undefined;
  return typeof name === 'string' && range instanceof TlaSet && !range.has(name) ? modelValue(name) : value;
}

function footprintOf(branches: readonly BoundBranch[]): Footprint {
  const [first, ...others] = branches;
  if (first === undefined) return { accesses: [], isDeterministic: true, isRefuted: () => true };
  const hasOneValue = (local: Local): boolean => {
    const value = first.bindings.get(local);
    const isSame = (other: PartialValue): boolean => isExact(other) && equal(other, value as TlaValue);
    return isExact(value) && others.every(({ bindings }) => isSame(bindings.get(local)));
  };
  const isCommon = (clause: Clause): boolean =>
    branches.every(
      ({ conditions, assignments }) => conditions.includes(clause) || assignments.includes(clause),
    ) && clause.locals.every(hasOneValue);
  const isDeterministic = branches.every(({ assignments }) => assignments.every(isCommon));
  const accesses: Access[] = [];
  for (const branch of branches) {
    const add = (clause: Clause, isGuard: boolean): void => {
      const isConditional = others.length > 0 && !isCommon(clause);
      if (branch !== first && !isConditional) return;
      const feeds = clause.accesses.find(({ type }) => type !== 'read' && type !== 'guard')?.variable;
      for (const access of clause.accesses)
        accesses.push(bound(access, branch.bindings, isGuard, isConditional, feeds));
    };
    for (const clause of branch.conditions)
      add(clause, isDeterministic || (isCommon(clause) && !clause.readsNext));
    for (const clause of branch.assignments) add(clause, false);
  }
  const isRefuted = (results: PossibleResults): boolean =>
    branches.every(({ conditions, bindings }) =>
      conditions.some((clause) => isFalse(clause, bindings, results)),
    );
  return { accesses, isDeterministic, isRefuted, entry: () => entryAccesses(branches) };
}

/** The reads of a conjunct. For `f \in [S -> T]`, that of the entries has T as its value. */
function checkReads(conjunct: Formula): readonly Access<Formula>[] {
  const [f, type] = operandsOf(conjunct, '\\in') ?? [];
  const reads = readsOf(conjunct, 1);
  if (f?.op !== 'variable' || type?.op !== 'functionSet') return reads;
  return reads.map((read) => (read.formula === f ? { ...read, keys: [undefined], value: type.range } : read));
}

function entryAccesses(branches: readonly BoundBranch[]): EntryAccesses | undefined {
  const [inside, outside]: [Access[], Access[]] = [[], []];
  let first: Access<Formula> | undefined;
  for (const { conditions, assignments, bindings } of branches) {
    const all = [...conditions, ...assignments].flatMap(({ accesses }) => accesses);
    const writes = all.filter(({ type }) => type !== 'read' && type !== 'guard');
    const [entry] = writes;
    first ??= entry;
    if (entry?.variable !== first?.variable || entry?.keys.length !== first?.keys.length) return undefined;
    if (entry === undefined || !writes.every((write) => isSamePlace(entry, write))) return undefined;
    for (const access of all) {
      const isInside = isSamePlace(entry, { ...access, keys: access.keys.slice(0, entry.keys.length) });
      (isInside ? inside : outside).push(bound(access, bindings));
    }
  }
  const takesAnyElement =
    outside.length === 0 &&
    branches.length === 1 &&
    branches
      .flatMap(({ conditions }) => conditions)
      .every(({ formula }) => {
        const [element, set] = operandsOf(formula, '\\in') ?? [];
        return (
          (element?.op === 'local' && set?.op === 'variable') || operandsOf(formula, 'label') !== undefined
        );
      }) &&
    inside.some(({ tests }) => tests === 'element');
  return first && { variable: first.variable, depth: first.keys.length, inside, outside, takesAnyElement };
}

function bound(
  access: Access<Formula>,
  bindings: Bindings,
  isGuard = false,
  isConditional = false,
  feeds?: number,
): Access {
  const { variable, aspect, type, trend, tests, isPresent } = access;
  const value = access.value && evaluate(access.value, bindings);
  return {
    variable,
    keys: access.keys.map((key) => key && evaluate(key, bindings)),
    aspect,
    type: isGuard ? 'guard' : type,
    trend: type === 'offset' && typeof value === 'number' ? Math.sign(value) : trend,
    tests,
    value,
    isPresent,
    feeds,
    isConditional: isConditional || access.isConditional,
  };
}

function isFalse({ formula, accesses }: Clause, bindings: Bindings, results: PossibleResults): boolean {
  const choices = accesses.flatMap((read) => {
    const values = read.formula && results(bound(read, bindings));
    return values === undefined ? [] : [values.map((value) => [read.formula as Formula, value] as const)];
  });
  if (choices.reduce((count, { length }) => count * length, 1) > maxCombinations) return false;
  return [...product(choices)].every(
    (choice) => evaluate(formula, new Map([...bindings, ...choice])) === false,
  );
}
