import {
  type AskedOperator,
  type Definition,
  type EngineOperator,
  type Expression,
  type Lowered,
  type Modules,
  subexpressions,
} from '@synod/compiler';
import type { Operator, Refinement, TransitionSystem } from '@synod/spec';
import { InputError, key, product, type TlaValue } from '@synod/tla';
import { namesOf } from '../../model/opened-module.js';
import { applied, findApplied } from '../operators/applications.js';
import { implementedBy, type ModuleText } from './open-sides.js';

/** The operators that a specification in TypeScript and a module have in common. */
export interface CommonOperators<S> {
  /** The system with these operators alone. */
  readonly system: TransitionSystem<S>;
  readonly asked: readonly AskedOperator[];
  /** The operator in the module's text, given how to find one there. */
  readonly find: (
    name: string,
    inText: (name: string) => EngineOperator | undefined,
  ) => EngineOperator | undefined;
  /** The names that the TypeScript has and the module has not. */
  readonly missing: readonly string[];
}

/**
 * Pairs the operators of a system, and of those that it refines, with those of a module's text.
 *
 * @param except the names of those that are left out
 */
export function commonOperators<S>(
  system: TransitionSystem<S>,
  lowered: Lowered,
  except: ReadonlySet<string>,
): CommonOperators<S> {
  const asked: AskedOperator[] = [];
  const missing: string[] = [];
  const [first] = system.init();
  const common = among(system, '', first);
  return {
    system: common,
    asked,
    find(name, inText) {
      const operator = findApplied(name, inText);
      return operator && operator.formals.length > 0 ? onlyTruths(name, operator) : operator;
    },
    missing,
  };

  function among<T>(of: TransitionSystem<T>, prefix: string, sample: T | undefined): TransitionSystem<T> {
    // In the order in which `signatures` lists them.
    const operators = of.operators.flatMap((operator) => paired(operator, prefix + operator.name, sample));
    const refinements = of.refinements.map((refinement): Refinement<T> => {
      const seen = sample === undefined ? undefined : refinement.map(sample);
      return { ...refinement, above: among(refinement.above, `${prefix}${refinement.name}!`, seen) };
    });
    return { ...of, operators, refinements };
  }

  function paired<T>(operator: Operator<T>, name: string, sample: T | undefined): readonly Operator<T>[] {
    if (except.has(name)) return [];
    const { name: bare, fixed: given } = applied(name);
    if (lowered.operators.get(bare)?.formals.length !== given.length + operator.formals.length) {
      missing.push(name);
      return [];
    }
    const parameters = [...product(operator.formals.map(({ domain }) => domain))];
    const [some] = parameters;
    if (operator.formals.length === 0) {
      asked.push({ name, parameters });
      return [operator];
    }
    if (sample === undefined || some === undefined || typeof operator.value(sample, some) === 'boolean') {
      asked.push({ name, parameters });
      return [{ ...operator, value: truthOf(name, operator) }];
    }
    // A set of arguments would not say which value it has for each: then it is one operator for each of them.
    return parameters.map((fixed) => {
      const one = `${name}(${fixed.map(key).join(', ')})`;
      asked.push({ name: one, parameters: [[]] });
      const own = one.slice(name.length - operator.name.length);
      return { name: own, formals: [], value: (state: T) => operator.value(state, fixed) };
    });
  }
}

function truthOf<T>(name: string, operator: Operator<T>): Operator<T>['value'] {
  return (state, parameters) => truth(name, operator.value(state, parameters));
}

/** The same operator, refusing to be what it is not: with arguments, only those are compared for which it is TRUE. */
function onlyTruths(name: string, operator: EngineOperator): EngineOperator {
  const { formals, value, bind } = operator;
  return {
    formals,
    value: (states, at, parameters) => truth(name, value(states, at, parameters)),
    ...(bind === undefined
      ? {}
      : {
          bind(parameters) {
            const bound = bind(parameters);
            return { ...bound, value: (number) => truth(name, bound.value(number)) };
          },
        }),
  };
}

/** @throws InputError if a value is neither TRUE nor FALSE */
function truth(name: string, value: TlaValue): TlaValue {
  if (typeof value === 'boolean') return value;
  const message = `${name} is TRUE or FALSE for some arguments, and ${key(value)} for others: that is not compared. Name it in "except".`;
  throw new InputError('operator', message);
}

/**
 * The parts of a module that the TypeScript does not have: derived operators, and the instances that the
 * module implements. An operator that Init, Next or a compared operator uses is compared with these.
 *
 * @returns a name and a sentence for each
 */
export function notTranscribed(
  { modules, root, config, lowered }: ModuleText,
  system: TransitionSystem,
): ReadonlyMap<string, string> {
  const definitions = definitionsOf(modules, root);
  // A cfg file cannot name a theorem: the model's module gives it the name with this ending.
  const transcribed = system.operators.flatMap((operator) => {
    const { name } = applied(operator.name);
    return [name, `${name}Holds`];
  });
  const { specification, init = 'Init', next = 'Next', constraints, actionConstraints } = config;
  const moves = specification === undefined ? [init, next] : [specification];
  const used = usedBy([...moves, ...constraints, ...actionConstraints, ...transcribed], definitions);
  const found = new Map<string, string>();
  for (const [name, definition] of definitions) {
    if (used.has(name) || name === 'Init' || !lowered.operators.has(name)) continue;
    if (variablesOf(lowered, name).length === 0 || isTupleOfVariables(definition.body, lowered)) continue;
    found.set(name, `the operator ${name}: the module defines it, and the TypeScript has none of that name`);
  }
  const refinements = new Set(system.refinements.map(({ name }) => name));
  const instances = namesOf(modules, root).flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? [] : implementedBy(module, modules);
  });
  for (const { name = '', module, parameters } of instances) {
    if (refinements.has(name) || parameters.length > 0) continue;
    found.set(name, `${name}, an instance of ${module}: the TypeScript has no refinement of that name`);
  }
  return found;
}

function definitionsOf(modules: Modules, root: string): ReadonlyMap<string, Definition> {
  const units = namesOf(modules, root).flatMap((name) => modules.get(name)?.units ?? []);
  return new Map(units.flatMap((unit) => (unit.type === 'definition' ? [[unit.name, unit] as const] : [])));
}

/** The definitions with these names, and all that they use. */
function usedBy(names: readonly string[], definitions: ReadonlyMap<string, Definition>): ReadonlySet<string> {
  const used = new Set<string>();
  const use = (name: string): void => {
    const definition = definitions.get(name);
    if (definition === undefined || used.has(name)) return;
    used.add(name);
    visit(definition.body);
  };
  const visit = (expression: Expression): void => {
    if (expression.type === 'apply' && expression.path.length === 0) use(expression.name);
    for (const part of subexpressions(expression)) visit(part);
  };
  names.forEach(use);
  return used;
}

/** `vars == <<owner, waiting>>` says nothing. */
function isTupleOfVariables(body: Expression, { variables }: Lowered): boolean {
  return (
    body.type === 'tuple' &&
    body.elements.every((element) => element.type === 'apply' && variables.includes(element.name))
  );
}

/**
 * The variables, by their places, that an operator's text mentions, in whatever it uses too: states that agree in them
 * have the same value.
 */
export function variablesOf({ operators, variables }: Lowered, name: string): readonly number[] {
  const definition = operators.get(applied(name).name)?.definition();
  const found = new Set<number>();
  const seen = new Set<object>();
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null || seen.has(part)) return;
    seen.add(part);
    if ('op' in part && part.op === 'variable' && 'index' in part) found.add(part.index as number);
    for (const [field, inner] of Object.entries(part)) if (field !== 'span') visit(inner);
  };
  if (definition === undefined) return variables.map((_, i) => i);
  visit(definition);
  return [...found].toSorted((left, right) => left - right);
}
