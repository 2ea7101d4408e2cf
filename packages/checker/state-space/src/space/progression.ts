// Monitors a temporal formula along a behaviour by formula progression (Bacchus and Kabanza 2000).
import type { Behaviour, Temporal } from '@synod/compiler';
import { InputError } from '@synod/tla';
import type { Obligation, PropertyMonitor } from './state-space.js';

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
  /** The subformulas `[]F`, to which obligations refer by index. */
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
  const start = compile(root, true);
  if (start === undefined) return undefined;
  return {
    isComplete,
    start: (state) => normalize(start({ from: undefined, to: words(state).slice() })),
    next(obligation, from, to) {
      const position = { from: words(from).slice(), to: words(to).slice() };
      return normalize(
        all(obligation, (clause) => some(clause, (box) => (boxes[box] as Progress)(position))),
      );
    },
  };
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
  const clauses = obligation.map((clause) => [...new Set(clause)].toSorted((a, b) => a - b));
  const byKey = new Map(clauses.map((clause) => [clause.join(), clause]));
  return byKey.has('') ? violated : [...byKey.keys()].toSorted().map((key) => byKey.get(key) as number[]);
}
