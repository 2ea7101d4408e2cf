// Exposes refinement mappings as operators on both sides, so that they are compared in every state.
import type { Application, Expression, Instance, Module, Modules, Span, Unit } from '@synod/compiler';
import type { Operator, Refinement, TransitionSystem } from '@synod/spec';
import { extendedModules } from '@synod/state-space/internal';
import type { TlaValue } from '@synod/tla';

/** The named instances in a module that declare variables: the specifications that it may implement. */
export function refinementInstances(module: Module, modules: Modules): readonly Instance[] {
  return module.units.filter(
    (unit): unit is Instance & Unit =>
      unit.type === 'instance' &&
      unit.name !== undefined &&
      declaredVariables(unit.module, modules).length > 0,
  );
}

function declaredVariables(root: string, modules: Modules): readonly string[] {
  return extendedModules(modules, root).flatMap((name) =>
    (modules.get(name)?.units ?? []).flatMap((unit) =>
      unit.type === 'variables' ? unit.names.map((variable) => variable.name) : [],
    ),
  );
}

/**
 * Adds an operator for each variable of each instance, because TLA+ has no syntax to refer to such a variable.
 * `V!votes` is the expression substituted by WITH or, by default, the definition with the same name.
 */
export function withMappings(modules: Modules): Modules {
  const changed = Array.from(modules, ([name, module]): readonly [string, Module] => {
    const added = refinementInstances(module, modules).flatMap((instance) => [
      ...declaredVariables(instance.module, modules).map((variable) => mappedVariable(instance, variable)),
      ...(instance.parameters.length === 0 ? [] : nestedVariables([instance], modules)),
    ]);
    return [name, added.length === 0 ? module : { ...module, units: [...module.units, ...added] }];
  });
  return new Map(changed);
}

function mappedVariable({ name, span, parameters, substitutions }: Instance, variable: string): Unit {
  const substituted = substitutions.find((substitution) => substitution.name === variable)?.value;
  return definition(`${name}!${variable}`, parameters, substituted ?? reference(variable, span));
}

/** The compiled module has no operators inside a parameterized instance, so `V(s)!C!chosen` needs its own definition. */
function nestedVariables(outer: readonly [Instance, ...Instance[]], modules: Modules): readonly Unit[] {
  const span = { ...outer[0].span, parsed: afterAllDeclarations };
  return extendedModules(modules, (outer.at(-1) as Instance).module)
    .flatMap((name) => refinementInstances(modules.get(name) as Module, modules))
    .filter(({ local }) => !local)
    .flatMap((instance) => {
      const chain = [...outer, instance] as const;
      const path = chain.map(({ name }) => name as string);
      const pathArguments = chain.map(({ parameters }) => parameters.length);
      const formals = chain
        .flatMap(({ parameters }) => parameters)
        .map(({ arity }, i) => ({ name: `${i}!`, arity }));
      const qualified = { path, pathArguments, arguments: formals.map(({ name }) => reference(name, span)) };
      const own = declaredVariables(instance.module, modules).map((variable) =>
        definition([...path, variable].join('!'), formals, { ...reference(variable, span), ...qualified }),
      );
      return [...own, ...nestedVariables(chain, modules)];
    });
}

const afterAllDeclarations = {
  line: Number.MAX_SAFE_INTEGER,
  column: 1,
  endLine: Number.MAX_SAFE_INTEGER,
  endColumn: 1,
};

function reference(name: string, span: Span): Application {
  return { type: 'apply', form: 'name', path: [], name, arguments: [], span: { ...span, text: name } };
}

function definition(name: string, parameters: Instance['parameters'], body: Expression): Unit {
  return {
    type: 'definition',
    name,
    parameters,
    body,
    span: body.span,
    recursive: false,
    local: false,
    documentation: '',
  };
}

/**
 * The TypeScript counterpart of `withMappings`: adds an operator for each variable of each refinement's
 * abstract specification (`above`).
 */
export function withMappedVariables<S>(system: TransitionSystem<S>): TransitionSystem<S> {
  const mapped = system.refinements.flatMap((refinement) =>
    refinement.above.variables.map(
      (variable, i): Operator<S> => ({
        name: `${refinement.name}!${variable}`,
        formals: [],
        value: (state) => refinement.above.decode(refinement.map(state))[i] as TlaValue,
      }),
    ),
  );
  const refinements = system.refinements.map(
    (refinement): Refinement<S> => ({ ...refinement, above: withMappedVariables(refinement.above) }),
  );
  return { ...system, operators: [...system.operators, ...mapped], refinements };
}
