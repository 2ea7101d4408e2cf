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
import { byReads, type ForAllStates } from '../operators/by-reads.js';
import {
  type OperatorColumn,
  type OperatorTable,
  operatorTable,
  type Signature,
  setsOfArguments,
} from '../operators/operator-table.js';
import { checkRefinement, type RefinementCheck, type View, viewsOf } from '../refinement.js';

/**
 * How many times as many states as TLC found a side may have before its exploration ends: it diverges then, and
 * might have no end of them.
 */
export function mostStates(expected: number): number {
  return expected * 3 + 1000;
}

/** How the TypeScript is looked at. */
export interface LookOptions {
  /** How many states there should be. */
  readonly expected: number;
  /** The system starts where it pleases: its initial states need not be initial above. */
  readonly startsAnywhere: boolean;
  readonly onProgress?: ((doing: string) => void) | undefined;
}

/** Explores a specification in TypeScript, evaluates its operators, and checks its invariants and refinements. */
export function lookAtCode<S>(
  system: TransitionSystem<S>,
  { expected, startsAnywhere, onProgress }: LookOptions,
): FoundInCode {
  const { graph, states, expanded } = explore(system, {
    onProgress: (count) => onProgress?.(`exploring: ${count} states`),
    limit: mostStates(expected),
  });
  onProgress?.('evaluating operators');
  const forAllStates = byReads(system, states);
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
      const place = operators.signatures.findIndex(({ name }) => name === invariant);
      return brokenInvariant(invariant, operators.columns[place], graph, paths);
    }),
    refinements,
  };
}

/** Where an invariant does not hold, of which these are the values. */
export function brokenInvariant(
  invariant: string,
  { texts, numbers }: OperatorColumn = { texts: [], numbers: new Int32Array(0) },
  graph: StateGraph,
  paths: Paths,
  side?: InvariantDivergence['side'],
): readonly InvariantDivergence[] {
  const truth = texts.indexOf('TRUE');
  const broken = paths.order.filter((state) => truth < 0 || numbers[state] !== truth);
  const [first] = broken;
  if (first === undefined) return [];
  const path = pathTo(graph, paths, first);
  return [{ type: 'invariant', invariant, ...(side && { side }), path, count: broken.length }];
}

/** The findings of one side: the graph, and the value of each operator in each state. */
export interface Found {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
}

/** The findings of the TypeScript. */
export interface FoundInCode extends Found {
  /** How many states, in their order, have all their steps in the graph. */
  readonly expanded: number;
  readonly invariants: readonly InvariantDivergence[];
  readonly refinements: readonly RefinementCheck[];
}

/** The findings of the compiled text. */
export interface FoundInText extends Found {
  readonly expanded: number;
  /** Invariants and properties of the cfg that do not hold. */
  readonly broken: readonly (InvariantDivergence | PropertyDivergence)[];
}

/** The operators of a system and of all that it refines, `V!C!Inv` being one of the second above. */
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
 * Evaluates all operators in these states. What is defined above is evaluated once for each state above.
 *
 * @param views the states as the specifications above see them, if that is known
 * @param forAllStates applies functions to these states
 */
export function evaluateOperators<S>(
  system: TransitionSystem<S>,
  states: readonly S[],
  views?: readonly View<S>[],
  forAllStates: ForAllStates<S> = byReads(system, states),
): OperatorTable {
  const own = system.operators.map((operator) => columnOf(operator, states.length, forAllStates));
  const above = (views ?? viewsOf(system, states, forAllStates)).map(
    ({ refinement, numbers, distinct, forAllStates: forAllAbove, further }) => {
      const table = evaluateOperators(refinement.above, distinct, further, forAllAbove);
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
    [...own, ...above.flatMap(({ columns }) => columns)],
  );
}

/** One operator's value in each state. */
function columnOf<S>(operator: Operator<S>, states: number, forAllStates: ForAllStates<S>): OperatorColumn {
  const distinct = new Map<string, number>();
  const numberOf = (text: string): number => distinct.get(text) ?? distinct.set(text, distinct.size).size - 1;
  if (operator.formals.length === 0) {
    const { numbers, outcomes } = forAllStates((state) => key(operator.value(state, [])));
    const places = outcomes.map(numberOf);
    return { numbers: numbers.map((outcome) => places[outcome] as number), texts: [...distinct.keys()] };
  }
  const tuples = [...product(operator.formals.map(({ domain }) => domain))];
  const sets = setsOfArguments(states);
  for (const parameters of tuples) {
    const { numbers, outcomes } = forAllStates((state) => operator.value(state, parameters) === true);
    sets.add(numbers, Uint8Array.from(outcomes, Number));
  }
  return sets.column(tuples);
}
