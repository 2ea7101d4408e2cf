import type { Check } from '@synod/checklist/internal';
import type { EngineOperator, Expression, Lowered } from '@synod/compiler';
import type { OperatorRequest } from '@synod/compiler/internal';
import type { Operator, Refinement, TransitionSystem } from '@synod/spec';
import {
  extendedModules,
  parseAppliedName,
  resolveAppliedOperator,
  type Signature,
} from '@synod/state-space/internal';
import { InputError, key, product, type TlaValue } from '@synod/tla';
import { signatures } from '../operators/evaluate-typescript.js';
import { definitionsOf, unitsOf, usedBy } from './definitions.js';
import { refinementInstances, withMappings } from './mapping-operators.js';
import type { ParsedModule } from './open-sides.js';

/** A definition that cannot be compared, because only the module or only the TypeScript code has it. */
export interface Omission extends Check {
  readonly reason: string;
  /** How a report refers to it. Default: its kind and name. */
  readonly subject?: string;
  /** Whether it is only listed, and does not make the comparison inconclusive. */
  readonly isWaived?: boolean;
}

/** The operators that both a TypeScript specification and its TLA+ module define. */
export interface CommonOperators<S> {
  /** The system, restricted to these operators. */
  readonly system: TransitionSystem<S>;
  /** The operators to evaluate in the compiled module, each with its argument tuples. */
  readonly requests: readonly OperatorRequest[];
  /** Resolves one of these operators in the compiled module, given the module's own lookup. */
  readonly find: (
    name: string,
    lookUp: (name: string) => EngineOperator | undefined,
  ) => EngineOperator | undefined;
  /** Operators that only the TypeScript code defines. */
  readonly missing: readonly string[];
}

/**
 * Pairs the operators of a system, and of the specifications that it refines, with those of a compiled module.
 *
 * @param except the operators to exclude
 */
export function commonOperators<S>(
  system: TransitionSystem<S>,
  lowered: Lowered,
  except: ReadonlySet<string>,
): CommonOperators<S> {
  const requests: OperatorRequest[] = [];
  const missing: string[] = [];
  const [first] = system.init();
  const common = restrict(system, '', first);
  return {
    system: common,
    requests,
    find(name, lookUp) {
      const operator = resolveAppliedOperator(name, lookUp);
      return operator && operator.formals.length > 0 ? booleanOperator(name, operator) : operator;
    },
    missing,
  };

  function restrict<T>(
    subsystem: TransitionSystem<T>,
    prefix: string,
    sample: T | undefined,
  ): TransitionSystem<T> {
    // Keep the order in which `signatures()` lists operators: a system's own, then those of the specifications it refines.
    const operators = subsystem.operators.flatMap((operator) =>
      pairOperator(operator, prefix + operator.name, sample),
    );
    const refinements = subsystem.refinements.map((refinement): Refinement<T> => {
      const mapped = sample === undefined ? undefined : refinement.map(sample);
      return { ...refinement, above: restrict(refinement.above, `${prefix}${refinement.name}!`, mapped) };
    });
    return { ...subsystem, operators, refinements };
  }

  function pairOperator<T>(
    operator: Operator<T>,
    name: string,
    sample: T | undefined,
  ): readonly Operator<T>[] {
    if (except.has(name)) return [];
    const { name: baseName, boundArguments } = parseAppliedName(name);
    if (lowered.operators.get(baseName)?.formals.length !== boundArguments.length + operator.formals.length) {
      missing.push(name);
      return [];
    }
    const parameters = [...product(operator.formals.map(({ domain }) => domain))];
    const [firstTuple] = parameters;
    if (operator.formals.length === 0) {
      requests.push({ name, parameters });
      return [operator];
    }
    if (
      sample === undefined ||
      firstTuple === undefined ||
      typeof operator.value(sample, firstTuple) === 'boolean'
    ) {
      requests.push({ name, parameters });
      return [{ ...operator, value: booleanValued(name, operator) }];
    }
    // A set of argument tuples cannot represent non-Boolean values, so each tuple becomes a separate operator.
    return parameters.map((fixed) => {
      const qualifiedName = `${name}(${fixed.map(key).join(', ')})`;
      requests.push({ name: qualifiedName, parameters: [[]] });
      const localName = qualifiedName.slice(name.length - operator.name.length);
      return { name: localName, formals: [], value: (state: T) => operator.value(state, fixed) };
    });
  }
}

/**
 * Omits the operators that neither TLC's export nor the module has. The transcription can be newer than the module, as
 * with the project of an earlier release. An operator that only the export lacks is kept, so the comparison rejects it.
 */
export function exportedOperators<S>(
  system: TransitionSystem<S>,
  exported: readonly Signature[],
  parsed: ParsedModule,
): Pick<CommonOperators<S>, 'system' | 'missing'> {
  const exportedNames = new Set(exported.map(({ name }) => name));
  // `parsed.lowered` compiles the module, so it is read only if the export lacks an operator.
  const missing = signatures(system)
    .map(({ name }) => name)
    .filter((name) => !exportedNames.has(name) && !definesOperator(parsed.lowered, name));
  const restrict = <T>(subsystem: TransitionSystem<T>, prefix: string): TransitionSystem<T> => ({
    ...subsystem,
    operators: subsystem.operators.filter(({ name }) => !missing.includes(prefix + name)),
    refinements: subsystem.refinements.map((refinement) => ({
      ...refinement,
      above: restrict(refinement.above, `${prefix}${refinement.name}!`),
    })),
  });
  return { system: missing.length === 0 ? system : restrict(system, ''), missing };
}

/** Whether a module defines an operator of a transcription, such as `V(1)!chosen`. */
export function definesOperator({ operators }: Lowered, name: string): boolean {
  return operators.has(parseAppliedName(name).name);
}

function booleanValued<T>(name: string, operator: Operator<T>): Operator<T>['value'] {
  return (state, parameters) => assertBoolean(name, operator.value(state, parameters));
}

/**
 * Wraps an operator with parameters to reject non-Boolean values, because the comparison only covers the set of
 * argument tuples for which it is TRUE.
 */
function booleanOperator(name: string, operator: EngineOperator): EngineOperator {
  const { formals, value, bind } = operator;
  return {
    formals,
    value: (states, offset, parameters) => assertBoolean(name, value(states, offset, parameters)),
    ...(bind === undefined
      ? {}
      : {
          bind(parameters) {
            const bound = bind(parameters);
            return { ...bound, value: (number) => assertBoolean(name, bound.value(number)) };
          },
        }),
  };
}

/** @throws InputError if a value is neither TRUE nor FALSE */
function assertBoolean(name: string, value: TlaValue): TlaValue {
  if (typeof value === 'boolean') return value;
  const message = `cannot compare ${name}: it is Boolean for some arguments and ${key(value)} for others. Add it to "except".`;
  throw new InputError('operator', message);
}

/**
 * Lists the parts of a module that the TypeScript code lacks: derived operators, and refinement mappings (named instances).
 * An operator that is used by Init, Next or a compared operator is not listed, because it is compared indirectly.
 *
 * @param isDeclared whether the code is a `specification()`, which need not have more than its model uses
 */
export function notTranscribed(
  { modules, root, config, reductions, lowered }: ParsedModule,
  system: TransitionSystem,
  isDeclared: boolean,
): readonly Omission[] {
  const definitions = definitionsOf(modules, root);
  // A cfg file cannot name a theorem, so the model module defines an operator with the suffix `Holds` for it.
  const transcribed = system.operators.flatMap((operator) => {
    const { name } = parseAppliedName(operator.name);
    return [name, `${name}Holds`];
  });
  const { specification, init = 'Init', next = 'Next', constraints, actionConstraints } = config;
  const roots = specification === undefined ? [init, next] : [specification];
  const ofModel = [
    ...[constraints, actionConstraints, Object.values(reductions)].flat().flatMap((name) => name ?? []),
    ...config.substitutions.flatMap(({ constant, operator }) => [constant, operator]),
    ...unitsOf(modules, root).flatMap((unit) => (unit.type === 'assume' ? [unit.body] : [])),
  ];
  const used = usedBy([...roots, ...ofModel, ...transcribed], definitionsOf(withMappings(modules), root));
  const omissions: Omission[] = [];
  for (const [name, { parameters, body }] of definitions) {
    if (used.has(name) || name === 'Init' || isTupleOfVariables(body, lowered)) continue;
    const isStateFunction = lowered.operators.has(name) && variablesOf(lowered, name).length > 0;
    // The others with parameters can be given a state as an argument, but the code cannot always list their arguments.
    if (!isStateFunction && parameters.length === 0 && !config.invariants.includes(name)) continue;
    const reason = 'defined in the module, but not in the TypeScript code';
    omissions.push({ kind: 'operator', name, reason, isWaived: isDeclared || !isStateFunction });
  }
  const refinements = new Set(system.refinements.map(({ name }) => parseAppliedName(name).name));
  const instances = extendedModules(modules, root).flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? [] : refinementInstances(module, modules);
  });
  for (const { name = '', module, parameters } of instances) {
    if (refinements.has(name)) continue;
    const reason = 'the TypeScript code has no refinement mapping with that name';
    // A parameterized instance is often a component, such as a channel, and not a specification that is refined.
    const isWaived = isDeclared || parameters.length > 0;
    omissions.push({ kind: 'refinement', name, subject: `instance ${name} of ${module}`, reason, isWaived });
  }
  return omissions;
}

/** A definition such as `vars == <<owner, waiting>>` has nothing to compare. */
function isTupleOfVariables(body: Expression, { variables }: Lowered): boolean {
  return (
    body.type === 'tuple' &&
    body.elements.every((element) => element.type === 'apply' && variables.includes(element.name))
  );
}

/**
 * Returns the indices of the variables that an operator mentions, directly or indirectly. The operator has the same
 * value in states that agree on them.
 */
function variablesOf({ operators, variables }: Lowered, name: string): readonly number[] {
  const definition = operators.get(parseAppliedName(name).name)?.definition();
  const indices = new Set<number>();
  const visited = new Set<object>();
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null || visited.has(part)) return;
    visited.add(part);
    if ('op' in part && part.op === 'variable' && 'index' in part) indices.add(part.index as number);
    for (const [field, inner] of Object.entries(part)) if (field !== 'span') visit(inner);
  };
  if (definition === undefined) return variables.map((_, i) => i);
  visit(definition);
  return [...indices].toSorted((left, right) => left - right);
}
