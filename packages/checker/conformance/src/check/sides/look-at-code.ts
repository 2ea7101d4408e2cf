import {
  explore,
  type Operator,
  type Paths,
  type StateGraph,
  shortestPaths,
  type TransitionSystem,
} from '@synod/spec';
import { key, product } from '@synod/tla';
import type { InvariantDivergence, PropertyDivergence } from '../../divergence.js';
import { pathTo } from '../../divergence.js';
import { type ForAllStates, memoizeByReads } from '../operators/by-reads.js';
import {
  createTruthSetBuilder,
  type OperatorColumn,
  type OperatorTable,
  operatorTable,
  type Signature,
} from '../operators/operator-table.js';
import { checkRefinement, type RefinementCheck, type View, viewsOf } from '../refinement.js';

/**
 * The state limit for exploring a side, given the number that TLC found. A side that exceeds it certainly diverges, and
 * may have infinitely many states.
 */
export function maxStates(expected: number): number {
  return expected * 3 + 1000;
}

/** Options for exploring the TypeScript specification. */
export interface LookOptions {
  /** The expected number of states. */
  readonly expected: number;
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere: boolean;
  readonly onProgress?: ((doing: string) => void) | undefined;
}

/** Explores a TypeScript specification, evaluates its operators, and checks its invariants and refinements. */
export function lookAtCode<S>(
  system: TransitionSystem<S>,
  { expected, startsAnywhere, onProgress }: LookOptions,
): FoundInCode {
  const { graph, states, expanded } = explore(system, {
    onProgress: (count) => onProgress?.(`exploring: ${count} states`),
    limit: maxStates(expected),
  });
  onProgress?.('evaluating operators');
  const forAllStates = memoizeByReads(system, states);
  const views = viewsOf(system, states, forAllStates);
  const operators = evaluateOperators(system, states, views, forAllStates);
  const paths = shortestPaths(graph);
  onProgress?.('checking the refinement');
  const refinements = views.flatMap((view) =>
    checkRefinement(graph, paths, view as View, { startsAnywhere }),
  );
  return {
    graph,
    operators,
    expanded,
    invariants: system.invariants.flatMap((invariant) => {
      const index = operators.signatures.findIndex(({ name }) => name === invariant);
      return invariantViolations(invariant, operators.columns[index], graph, paths);
    }),
    refinements,
  };
}

/** Reports the first violation of an invariant, given its value in each state. */
export function invariantViolations(
  invariant: string,
  { texts, numbers }: OperatorColumn = { texts: [], numbers: new Int32Array(0) },
  graph: StateGraph,
  paths: Paths,
  side?: InvariantDivergence['side'],
): readonly InvariantDivergence[] {
  const truth = texts.indexOf('TRUE');
  const violating = paths.order.filter((state) => truth < 0 || numbers[state] !== truth);
  const [first] = violating;
  if (first === undefined) return [];
  const path = pathTo(graph, paths, first);
  return [{ type: 'invariant', invariant, ...(side && { side }), path, count: violating.length }];
}

/** The result of exploring one side: its state graph, and the value of each operator in each state. */
export interface Found {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
}

/** The result of exploring the TypeScript specification. */
export interface FoundInCode extends Found {
  /** The number of leading states whose transitions were fully explored. */
  readonly expanded: number;
  readonly invariants: readonly InvariantDivergence[];
  readonly refinements: readonly RefinementCheck[];
}

/** The result of exploring the compiled TLA+ specification. */
export interface FoundInText extends Found {
  readonly expanded: number;
  /** Violations of the invariants and properties in the cfg file. */
  readonly broken: readonly (InvariantDivergence | PropertyDivergence)[];
}

/** Lists the operators of a system and of every specification that it refines, with names such as `V!C!Inv`. */
export function signatures(system: TransitionSystem, prefix = ''): readonly Signature[] {
  return [
    ...system.operators.map(({ name, formals }) => ({
      name: prefix + name,
      formals: formals.map((formal) => ({ name: formal.name, constant: formal.constant })),
    })),
    ...system.refinements.flatMap(({ name, above }) => signatures(above, `${prefix}${name}!`)),
  ];
}

/**
 * Evaluates all operators in the given states. Operators of an abstract specification are evaluated once per abstract
 * state.
 *
 * @param views the states under each refinement mapping, if already computed
 * @param forAllStates evaluates functions in all of these states
 */
export function evaluateOperators<S>(
  system: TransitionSystem<S>,
  states: readonly S[],
  views?: readonly View<S>[],
  forAllStates: ForAllStates<S> = memoizeByReads(system, states),
): OperatorTable {
  const concrete = system.operators.map((operator) => evaluateColumn(operator, states.length, forAllStates));
  const above = (views ?? viewsOf(system, states, forAllStates)).map(
    ({ refinement, numbers, distinct, forAllStates: forAllAbstract, further }) => {
      const table = evaluateOperators(refinement.above, distinct, further, forAllAbstract);
      const columns = table.columns.map(({ texts, numbers: values }) => ({
        texts,
        numbers: numbers.map((state) => values[state] as number),
      }));
      return { counts: table.arguments, columns };
    },
  );
  const counts = system.operators.map(({ formals }) =>
    formals.reduce((count, { domain }) => count * domain.length, 1),
  );
  return operatorTable(
    signatures(system),
    [...counts, ...above.flatMap((table) => table.counts)],
    [...concrete, ...above.flatMap(({ columns }) => columns)],
  );
}

/** Evaluates one operator in every state. */
function evaluateColumn<S>(
  operator: Operator<S>,
  states: number,
  forAllStates: ForAllStates<S>,
): OperatorColumn {
  const distinct = new Map<string, number>();
  const numberOf = (text: string): number => distinct.get(text) ?? distinct.set(text, distinct.size).size - 1;
  if (operator.formals.length === 0) {
    const { numbers, outcomes } = forAllStates((state) => key(operator.value(state, [])));
    const valueIds = outcomes.map(numberOf);
    return { numbers: numbers.map((outcome) => valueIds[outcome] as number), texts: [...distinct.keys()] };
  }
  const tuples = [...product(operator.formals.map(({ domain }) => domain))];
  const sets = createTruthSetBuilder(states);
  for (const parameters of tuples) {
    const { numbers, outcomes } = forAllStates((state) => operator.value(state, parameters) === true);
    sets.add(numbers, Uint8Array.from(outcomes, Number));
  }
  return sets.column(tuples);
}
