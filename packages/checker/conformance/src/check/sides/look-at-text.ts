import {
  type AskedOperator,
  type Engine,
  type EngineOperator,
  type StatePredicate,
  searching,
} from '@synod/compiler';
import { type Label, shortestPaths } from '@synod/spec';
import { InputError, product, type TlaValue } from '@synod/tla';
import { type PropertyDivergence, pathTo, stateValues } from '../../divergence.js';
import { type StepGraph, stepGraphOf } from '../../engine/step-graph.js';
import { findApplied } from '../operators/applications.js';
import { type Asked, compiledColumns, packedStates } from '../operators/compiled-column.js';
import { operatorTable, type Signature } from '../operators/operator-table.js';
import { brokenInvariant, type FoundInText, mostStates } from './look-at-code.js';

/** How a compiled text is looked at. */
export interface LookAtTextOptions {
  /** How many states there should be. */
  readonly expected: number;
  /** The operators that are evaluated. */
  readonly operators: readonly Signature[];
  /** The elements of the constants that formals range over. */
  readonly domain: (constant: string) => readonly TlaValue[];
  /** @deprecated What an operator reads is found out: this changes nothing. */
  readonly mentions?: (operator: string) => readonly number[];
  /** The most states that are explored; about three times as many as there should be, unless given. */
  readonly limit?: number;
  /** The operators with all their parameters, where these are not the elements of constants. */
  readonly asked?: readonly AskedOperator[];
  /** Finds an operator; the engine does, unless it is given. */
  readonly find?: (operator: string) => EngineOperator | undefined;
  readonly onProgress?: ((doing: string) => void) | undefined;
}

/** Explores a compiled specification, evaluates operators, and checks the invariants and properties of its cfg. */
export function lookAtText(engine: Engine, options: LookAtTextOptions): FoundInText {
  // The operators that somebody finds are for the states of this engine.
  return options.find ? lookWith(engine, options) : searching(engine, (faster) => lookWith(faster, options));
}

function lookWith(engine: Engine, options: LookAtTextOptions): FoundInText {
  const { expected, operators, domain, onProgress } = options;
  const { limit = mostStates(expected), asked = askedOperators(operators, domain) } = options;
  onProgress?.('exploring the compiled text');
  const explored = stepGraphOf(engine, { limit });
  onProgress?.('evaluating the compiled operators');
  const wanted = [
    ...asked.map(({ name, parameters }, i): Wanted => {
      return {
        name,
        operator: operatorNamed(options, engine, operators[i] as Signature),
        tuples: parameters,
      };
    }),
    ...engine.invariants
      .filter(({ name }) => !asked.some((one) => one.name === name))
      .map(
        (one): Wanted => ({
          name: one.name,
          // The operator shares what it has in common with others.
          operator: engine.operator(one.name) ?? truthOf(one),
          tuples: [[]],
        }),
      ),
  ];
  const columns = compiledColumns(wanted, packedStates(engine, explored.states));
  const { graph, expanded } = explored;
  const paths = shortestPaths(graph);
  return {
    graph,
    operators: operatorTable(
      operators,
      asked.map(({ parameters }) => parameters.length),
      columns.slice(0, asked.length),
    ),
    expanded,
    broken: [
      ...engine.invariants.flatMap(({ name }) => {
        const column = columns[wanted.findIndex((one) => one.name === name)];
        return brokenInvariant(name, column, graph, paths, 'compiled');
      }),
      ...brokenProperties(engine, explored),
    ],
  };
}

/** Operators with all the parameters that they are evaluated for. */
export function askedOperators(
  operators: readonly Signature[],
  domain: LookAtTextOptions['domain'],
): readonly AskedOperator[] {
  return operators.map(({ name, formals }) => ({
    name,
    parameters: [...product(formals.map(({ constant }) => domain(constant)))],
  }));
}

/** An operator or an invariant that is evaluated. */
interface Wanted extends Asked {
  readonly name: string;
}

/** @throws InputError if the compiled text does not have it */
function operatorNamed(
  { find = (name) => findApplied(name, (known) => engine.operator(known)) }: LookAtTextOptions,
  engine: Engine,
  { name, formals }: Signature,
): EngineOperator {
  const operator = find(name);
  if (operator === undefined || operator.formals.length !== formals.length) {
    const message = `the compiled text has no operator ${name} of ${formals.length} arguments, which TLC evaluated; export the model again`;
    throw new InputError('operators-differ', message);
  }
  return operator;
}

/** An invariant as an operator: evaluated with the others, it shares what they have in common. */
function truthOf({ holds }: StatePredicate): EngineOperator {
  return {
    formals: [],
    value: holds,
    bind: () => ({
      evaluate(states, at, target, targetAt) {
        target[targetAt] = holds(states, at) ? 1 : 0;
      },
      value: (number) => number === 1,
    }),
  };
}

function brokenProperties(
  { properties, width }: Engine,
  { graph, states }: StepGraph,
): readonly PropertyDivergence[] {
  const paths = shortestPaths(graph);
  const from = new Int32Array(width);
  return properties.flatMap(({ name, initial, always, step }): PropertyDivergence[] => {
    let first: { readonly state: number; readonly step?: number } | undefined;
    let count = 0;
    const note = (at: NonNullable<typeof first>): void => {
      first ??= at;
      count++;
    };
    for (const state of graph.initial) if (!initial(states.words(state), 0)) note({ state });
    for (const state of paths.order) {
      from.set(states.words(state));
      if (always?.(from, 0) === false) note({ state });
      if (step === undefined) continue;
      for (let at = graph.offsets[state] as number; at < (graph.offsets[state + 1] as number); at++) {
        if (!step(from, 0, states.words(graph.targets[at] as number), 0)) note({ state, step: at });
      }
    }
    if (first === undefined) return [];
    const at = first.step;
    const taken =
      at === undefined
        ? {}
        : {
            label: graph.labels[graph.stepLabels[at] as number] as Label,
            target: stateValues(graph, graph.targets[at] as number),
          };
    return [{ type: 'property', property: name, path: pathTo(graph, paths, first.state), ...taken, count }];
  });
}
