// Monitors a temporal formula along a behaviour by formula progression (Bacchus and Kabanza 2000).
import type { Behaviour, Temporal } from '@synod/compiler';
import { InputError } from '@synod/tla';
import { type Obligation, Obligations } from './obligations.js';
import type { PropertyMonitor } from './state-space.js';

/** A step, or the first state of a behaviour. */
interface Position {
  readonly from: Int32Array | undefined;
  readonly to: Int32Array;
}

/** Evaluates a formula at a position, and returns what the rest of the behaviour must satisfy. */
type Progress = (position: Position) => Obligation;

const satisfied: Obligation = [];
const violated: Obligation = [[]];

/** The normal form of a disjunction of conjunctions is exponential. */
const maxClauses = 10_000;

/**
 * Monitors the part of a formula that a finite behaviour can violate. Eventualities and fairness count as true.
 *
 * @returns undefined if that leaves nothing to evaluate
 */
export function monitorOf(
  root: Temporal,
  atoms: Behaviour['atoms'],
  words: (state: number) => Int32Array,
): PropertyMonitor | undefined {
  const { conjuncts, boxes, select, isComplete } = automata.getOrInsertComputed(root, () =>
    automatonOf(root, atoms),
  );
  if (select === undefined) return undefined;
  return {
    isComplete,
    start(state) {
      const position = { from: undefined, to: words(state).slice() };
      return advance(Obligations.none, conjuncts.keys(), (conjunct) =>
        (conjuncts[conjunct] as Progress)(position),
      );
    },
    next(obligations, from, to) {
      if (obligations === Obligations.violated) return obligations;
      const position = { from: words(from).slice(), to: words(to).slice() };
      return advance(obligations, select(position.from, position.to), (conjunct) =>
        all(obligations.at(conjunct), (clause) => some(clause, (box) => (boxes[box] as Progress)(position))),
      );
    },
  };
}

function advance(
  before: Obligations,
  conjuncts: Iterable<number>,
  progress: (conjunct: number) => Obligation,
): Obligations {
  let after = before;
  for (const conjunct of conjuncts) {
    const obligation = normalize(progress(conjunct));
    if (obligation === violated) return Obligations.violated;
    after = after.with(conjunct, obligation);
  }
  return after;
}

/** Returns the conjuncts that a step may affect. */
type Select = (from: Int32Array, to: Int32Array) => readonly number[];

/** An engine for traces adds this to the expansion of `\A`. It returns positions among the items. */
interface Quantified {
  readonly changed?: (from: Int32Array, at: number, to: Int32Array, toAt: number) => readonly number[];
}

interface Automaton {
  readonly conjuncts: readonly Progress[];
  /** The subformulas `[]F`, to which obligations refer by index. */
  readonly boxes: readonly Progress[];
  readonly select: Select | undefined;
  readonly isComplete: boolean;
}

/** By formula, because a long run replaces its space far more often than its engine. */
const automata = new WeakMap<Temporal, Automaton>();

/** Splits a formula at its outer conjunctions, also under `[]`. */
function split(formula: Temporal, add: (conjunct: Temporal) => Select | undefined): Select | undefined {
  const junction: Temporal & Quantified = formula.type === 'always' ? formula.of : formula;
  if (junction.type !== 'and' || (junction !== formula && junction.changed === undefined))
    return add(formula);
  const parts = junction.items.map((of) => split(formula.type === 'always' ? { ...formula, of } : of, add));
  const every = [...parts.keys()];
  return (from, to) =>
    (junction.changed?.(from, 0, to, 0) ?? every).flatMap((item) => parts[item]?.(from, to) ?? []);
}

function automatonOf(root: Temporal, atoms: Behaviour['atoms']): Automaton {
  const conjuncts: Progress[] = [];
  const boxes: Progress[] = [];
  let isComplete = true;
  const compileBox = (operand: Temporal, isPositive: boolean): Progress | undefined => {
    if (operand.type === 'step') {
      const pending = [[boxes.length]];
      boxes.push(({ from, to }) =>
        atoms.step(operand.atom, from ?? to, 0, to, 0) === isPositive ? pending : violated,
      );
      return () => pending;
    }
    const body = compile(operand, isPositive);
    if (body === undefined) return undefined;
    const clause = [boxes.length];
    boxes.push((position) => [...body(position), clause]);
    return boxes.at(-1);
  };
  /** Compiles the formula if `isPositive`, and otherwise its negation. */
  const compile = (formula: Temporal, isPositive: boolean): Progress | undefined => {
    if (formula.type === 'not') return compile(formula.of, !isPositive);
    if (formula.type === 'state')
      return ({ to }) => (atoms.state(formula.atom, to, 0) === isPositive ? satisfied : violated);
    if ('of' in formula && (formula.type === 'always') === isPositive)
      return compileBox(formula.of, isPositive);
    if (!('items' in formula)) {
      isComplete = false;
      return undefined;
    }
    const parts = formula.items.flatMap((item) => compile(item, isPositive) ?? []);
    if ((formula.type === 'and') === isPositive) return (position) => all(parts, (part) => part(position));
    return parts.length < formula.items.length
      ? undefined
      : (position) => some(parts, (part) => part(position));
  };
  const select = split(root, (formula) => {
    const start = compile(formula, true);
    if (start === undefined) return undefined;
    const own = [conjuncts.push(start) - 1];
    return () => own;
  });
  return { conjuncts, boxes, select, isComplete };
}

/** Like `some`, it stops early: an operand may be defined only where the earlier ones leave the result open. */
function all<T>(items: readonly T[], progress: (item: T) => Obligation): Obligation {
  const clauses: Obligation[number][] = [];
  for (const item of items) {
    for (const clause of progress(item)) {
      if (clause.length === 0) return violated;
      clauses.push(clause);
    }
  }
  return clauses;
}

function some<T>(items: readonly T[], progress: (item: T) => Obligation): Obligation {
  let clauses = violated;
  for (const item of items) {
    const others = normalize(progress(item));
    if (others.length === 0) return satisfied;
    if (clauses.length > 1 && clauses.length * others.length > maxClauses)
      throw new InputError('limit', 'the property has too many temporal alternatives');
    clauses = clauses.flatMap((clause) => others.map((other) => [...clause, ...other]));
  }
  return clauses;
}

/** Sorts and deduplicates, so that a formula has finitely many obligations. */
function normalize(obligation: Obligation): Obligation {
  if (obligation.length === 0 || (obligation.length === 1 && obligation[0]?.length === 1)) return obligation;
  const clauses = obligation.map((clause) => [...new Set(clause)].toSorted((a, b) => a - b));
  const byKey = new Map(clauses.map((clause) => [clause.join(), clause]));
  return byKey.has('') ? violated : [...byKey.keys()].toSorted().map((key) => byKey.get(key) as number[]);
}
