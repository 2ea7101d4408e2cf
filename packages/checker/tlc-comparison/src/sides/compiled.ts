import type { Engine, EngineOperator, StatePredicate } from '@synod/compiler';
import { type OperatorRequest as AskedOperator, withSearchEngine } from '@synod/compiler/internal';
import { shortestPaths } from '@synod/spec';
import {
  compiledColumns,
  type OperatorRequest,
  operatorTable,
  packStates,
  resolveAppliedOperator,
  type Signature,
  type StepGraph,
  stepGraphOf,
} from '@synod/state-space/internal';
import { EvaluationError, InputError, product, type TlaValue } from '@synod/tla';
import { isInstanceProperty, type ModelWithRefinements } from '../instance-refinement.js';
import { violatedName } from '../violation-names.js';
import { deadlocks, propertyViolations, violationsBeyondConstraints } from './cfg-violations.js';
import { type CompiledResult, invariantViolations, maxStates } from './result.js';

/** Options for exploring the compiled TLA+ specification. */
export interface ExploreCompiledOptions {
  /** The expected number of states. */
  readonly expected: number;
  /** The operators to evaluate. */
  readonly operators: readonly Signature[];
  /** Returns the elements of a constant set that a parameter ranges over. */
  readonly domain: (constant: string) => readonly TlaValue[];
  /** The maximum number of states to explore. Default: about three times `expected`. */
  readonly limit?: number;
  /** The operators to evaluate, with explicit argument tuples. Needed for parameters that do not range over constants. */
  readonly asked?: readonly AskedOperator[];
  /** Looks up an operator. Default: the engine's own lookup. */
  readonly find?: (operator: string) => EngineOperator | undefined;
  /** Checks the refinements that were compiled into the engine. */
  readonly instances?: ModelWithRefinements['instances'];
  readonly onProgress?: ((phase: string) => void) | undefined;
}

/** Explores a compiled specification, evaluates operators, and checks the invariants and properties in its cfg file. */
export function exploreCompiled(engine: Engine, options: ExploreCompiledOptions): CompiledResult {
  // Operators from a custom lookup are bound to this engine's state layout, so the engine cannot be replaced.
  return options.find
    ? exploreWith(engine, options)
    : withSearchEngine(engine, (searchEngine) => exploreWith(searchEngine, options));
}

function exploreWith(engine: Engine, options: ExploreCompiledOptions): CompiledResult {
  const { expected, operators, domain, onProgress } = options;
  const { limit = maxStates(expected), asked: requested = withArgumentTuples(operators, domain) } = options;
  onProgress?.('exploring the compiled specification');
  const explored = stepGraphOf(engine, { limit });
  onProgress?.('evaluating the compiled operators');
  const requests = [
    ...requested.map(({ name, parameters }, i): NamedRequest => {
      return {
        name,
        operator: requireOperator(options, engine, operators[i] as Signature),
        tuples: parameters,
      };
    }),
    ...engine.invariants
      .filter(({ name }) => !requested.some((entry) => entry.name === name))
      .map(
        (entry): NamedRequest => ({
          name: entry.name,
          // Prefer the invariant's compiled operator, which shares subexpressions with the other operators.
          operator: engine.operator(entry.name) ?? asOperator(entry),
          tuples: [[]],
        }),
      ),
  ];
  const columns = compiledColumns(requests, packStates(engine, explored.states));
  const { graph, expanded } = explored;
  const paths = shortestPaths(graph);
  const properties = engine.properties.filter((property) => !isInstanceProperty(property));
  const violations = [
    ...engine.invariants.flatMap(({ name }) => {
      const column = columns[requests.findIndex((entry) => entry.name === name)];
      return invariantViolations(name, column, graph, paths, 'compiled');
    }),
    ...propertyViolations({ properties, width: engine.width }, explored, paths),
  ];
  const violatedNames = new Set(violations.map(violatedName));
  const isConstrained = engine.constraints.length + engine.actionConstraints.length > 0;
  const beyond = isConstrained ? violationsBeyondConstraints(engine, explored, paths, properties) : [];
  return {
    graph,
    operators: operatorTable(
      operators,
      requested.map(({ parameters }) => parameters.length),
      columns.slice(0, requested.length),
    ),
    expanded,
    broken: [...violations, ...beyond.filter((violation) => !violatedNames.has(violatedName(violation)))],
    falseSomewhere: properties
      .filter(({ initial }) => !holdsEverywhere(initial, explored))
      .map(({ name }) => name),
    ...(options.instances && { instances: options.instances(engine, explored, paths) }),
    ...(engine.checkDeadlock && { deadlocks: deadlocks(explored, paths) }),
  };
}

/** A condition on the initial states need not be defined in the others. */
function holdsEverywhere(holds: StatePredicate['holds'], { graph, states }: StepGraph): boolean {
  try {
    for (let state = 0; state < graph.size; state++) if (!holds(states.words(state), 0)) return false;
    return true;
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
}

/** Pairs each operator with all of its argument tuples. */
function withArgumentTuples(
  operators: readonly Signature[],
  domain: ExploreCompiledOptions['domain'],
): readonly AskedOperator[] {
  return operators.map(({ name, formals }) => ({
    name,
    parameters: [...product(formals.map(({ constant }) => domain(constant)))],
  }));
}

/** An operator or invariant to evaluate. */
interface NamedRequest extends OperatorRequest {
  readonly name: string;
}

/** @throws InputError if the compiled specification lacks the operator */
function requireOperator(
  {
    find = (name) => resolveAppliedOperator(name, (baseName) => engine.operator(baseName)),
  }: ExploreCompiledOptions,
  engine: Engine,
  { name, formals }: Signature,
): EngineOperator {
  const operator = find(name);
  if (operator === undefined || operator.formals.length !== formals.length) {
    const message = `cannot compare ${name}: the compiled specification has no such operator with ${formals.length} arguments`;
    throw new InputError('operators-differ', message);
  }
  return operator;
}

/** Wraps an invariant as an operator, so that it is evaluated together with the requested operators. */
function asOperator({ holds }: StatePredicate): EngineOperator {
  return {
    formals: [],
    value: holds,
    bind: () => ({
      evaluate(states, position, target, targetOffset) {
        target[targetOffset] = holds(states, position) ? 1 : 0;
      },
      value: (number) => number === 1,
    }),
  };
}
