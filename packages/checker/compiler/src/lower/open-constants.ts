// Lowers a module without values for its constants, for what must hold for all of them.
import { type Config, InputError, type TlaValue } from '@synod/tla';
import { call, constant, type Definition, type Formula, newDefinition } from '../ir/formula.js';
import type { Named } from '../ir/model.js';
import { type Expression, placeOf, startOf } from '../parse/syntax.js';
import { liftDefinition, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { callOf, type DefinitionEntity, type Scope } from '../resolve/scope.js';
import { createLowering, type Environment, type Lowering, moduleEnvironment } from './environment.js';
import { lowerDefinition, lowerExpression } from './expression.js';
import { behaviourSpecification, namedLowerer } from './model.js';
import { type Specification, splitSpecification } from './specification.js';

export interface OpenModule {
  readonly scope: Scope;
  readonly variables: readonly string[];
  readonly lowering: Lowering;
  /** Each constant, and each definition that the cfg file gives a value, is a call of one of these. */
  readonly constants: ReadonlySet<Definition>;
  readonly assumptions: () => readonly Named[];
  /** The initial predicate and the next-state relation that a cfg file names. */
  readonly behaviour: (config: Config) => Specification;
  /** What a name stands for, in the module or in an instance. Its parameters start with those of the instance. */
  readonly definitionOf: (name: string, instance?: Scope) => Definition | undefined;
}

/**
 * @param fixed the values of the names that are not left open
 * @throws InputError as `link` does, and for a constant that is an operator
 */
export function withOpenConstants(
  modules: Modules,
  root: string,
  overrides: Config,
  fixed: ReadonlyMap<string, TlaValue> = new Map(),
): OpenModule {
  const linked = link(modules, root, overrides);
  const { scope, variables } = linked;
  const lowering = createLowering(fixed, scope, withLibraryDefinitions);
  const constants = new Set<Definition>();
  for (const entity of linked.constants.filter(({ name }) => !fixed.has(name))) {
    const { name, arity, span } = entity;
    if (arity > 0)
      throw new InputError('tla-unsupported', `its constant ${name} is an operator`, placeOf(span));
    const definition = { ...newDefinition(lowering, name, constant(false, span)), inner: false };
    lowering.known.set(entity, definition);
    constants.add(definition);
  }
  return {
    scope,
    variables,
    lowering,
    constants,
    assumptions: () =>
      linked.assumptions.map(({ scope: owner, statement: { name, body, span } }) => ({
        name: name ?? `ASSUME on line ${span.line} of ${owner.module.name}`,
        body: lowerExpression(body, moduleEnvironment(lowering, owner)),
        span,
      })),
    behaviour(config) {
      const lowerNamed = namedLowerer(scope, config, lowering);
      const formula = config.specification && lowerNamed(config.specification, 'SPECIFICATION');
      const specification = formula ? splitSpecification(formula, variables, lowering) : undefined;
      return behaviourSpecification(config, specification, lowerNamed, linked);
    },
    definitionOf(name, owner = scope) {
      const entity = owner.names.get(name);
      if (entity !== undefined && 'definition' in entity) return lowerDefinition(entity, lowering);
      if (entity?.type !== 'constant' && entity?.type !== 'variable') return undefined;
      return newDefinition(lowering, name, lowerName(name, owner, lowering));
    },
  };
}

export function lowerName(name: string, scope: Scope, lowering: Lowering): Formula {
  return lowerExpression(
    callOf(name, [], startOf(scope.module.file, name)),
    moduleEnvironment(lowering, scope),
  );
}

/** The native operators that are only faster than their definitions. Other definitions may be placeholders. */
const definedOperators: ReadonlySet<string> = new Set(['AntiFunction', 'Injection', 'choose', 'shiftR']);

function withLibraryDefinitions(expression: Expression, env: Environment): Formula {
  const formula = lowerExpression(expression, env);
  if (formula.op !== 'builtin' || !definedOperators.has(formula.name)) return formula;
  for (const owner of env.scope.context.builtIn.values())
    for (const unit of owner.module.units)
      if (unit.type === 'definition' && unit.name === formula.name) {
        const entity = libraryEntities
          .getOrInsertComputed(owner, () => new Map())
          .getOrInsertComputed(unit.name, () => liftDefinition(unit, owner));
        return call(lowerDefinition(entity, env.lowering), formula.span, formula.arguments);
      }
  return formula;
}

const libraryEntities = new WeakMap<Scope, Map<string, DefinitionEntity>>();
