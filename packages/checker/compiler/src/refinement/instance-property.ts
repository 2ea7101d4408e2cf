// Turns the name of an INSTANCE into a property of the model, so that the cfg file need not list one.
import { type Config, InputError, type TlaValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import {
  type Application,
  type Expression,
  type Module,
  type Span,
  startOf,
  type Unit,
} from '../parse/syntax.js';
import { link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { callOf, type InstanceContext, newDefinition, type Scope } from '../resolve/scope.js';
import { abstractSpecification } from './abstract-specification.js';

interface Model {
  readonly modules: Modules;
  readonly root: string;
  readonly config: Config;
}

/** The claim that a model refines an instance. */
interface Claim {
  /** The name of the property to add. */
  readonly property: string;
  /** Instances, or modules that are extended, separated by `!`. The last name may be that of a specification. */
  readonly name: string;
  /** The arguments of all instances in `name`. */
  readonly boundArguments: readonly TlaValue[];
  readonly next?: string | undefined;
  /** The specifications to prefer to `Spec`. */
  readonly formulas?: readonly string[] | undefined;
}

/** A model with one more property. */
export interface ModelWithInstance extends Model {
  /** The instantiated module. */
  readonly module: string;
  /** The name of an added operator: the abstract state, as a record. */
  readonly state: string;
  /** The names of the abstract initial predicate and next-state relation, if they have names. */
  readonly init: string | undefined;
  readonly next: string | undefined;
  /** What the root module prefixes to those names, such as `V!C!`. */
  readonly prefix: string;
}

/**
 * Adds the specification of an instance to the properties of a model.
 *
 * @throws InputError `refinement` if there is no such instance, or it is not evident what its specification is
 */
export function withInstanceProperty({ modules, root, config }: Model, claim: Claim): ModelWithInstance {
  const { property, boundArguments } = claim;
  const { scope, module, path, pathArguments, formula } = resolve(link(modules, root, config).scope, claim);
  const specification = abstractSpecification(scope, {
    module,
    instance: claim.name,
    formula,
    next: claim.next,
    preferred: claim.formulas ?? [],
  });
  const rootModule = modules.get(root) as Module;
  const span = spanAfter(rootModule, claim.name);
  // The syntax has no literal for a model value, so each argument becomes a constant.
  const constants = Object.fromEntries(boundArguments.map((value, index) => [`${property} ${index}`, value]));
  const operands = Object.keys(constants).map((name) => callOf(name, [], span));
  const use = (name: string): Application => ({ ...callOf(name, operands, span), path, pathArguments });
  const fields = variablesOf(scope).map((name) => ({ name, value: use(name) }));
  const subscript: Expression = { type: 'tuple', elements: fields.map(({ value }) => value), span };
  const body =
    specification.formula === undefined
      ? safetyFormula(use(specification.init), use(specification.next), subscript)
      : use(specification.formula);
  const state = `${property} state`;
  const names = Object.keys(constants).map((name) => ({ name, arity: 0, span: startOf(rootModule.file) }));
  const units: readonly Unit[] = [
    ...rootModule.units,
    { type: 'constants', names, span, documentation: '' },
    { ...newDefinition(property, body), documentation: '' },
    { ...newDefinition(state, { type: 'record', fields, span }), documentation: '' },
  ];
  return {
    modules: new Map(modules).set(root, { ...rootModule, units }),
    root,
    config: {
      ...config,
      constants: { ...config.constants, ...constants },
      properties: [...config.properties, property],
    },
    module,
    state,
    init: specification.init,
    next: specification.next,
    prefix: path.map((name) => `${name}!`).join(''),
  };
}

interface Resolved {
  readonly scope: Scope;
  readonly module: string;
  readonly path: readonly string[];
  readonly pathArguments: readonly number[];
  readonly formula?: string;
}

function resolve(root: Scope, { name, boundArguments }: Claim): Resolved {
  const parts = name.split('!');
  let resolved: Resolved = { scope: root, module: root.module.name, path: [], pathArguments: [] };
  for (const [index, part] of parts.entries()) {
    const { scope, path, pathArguments } = resolved;
    const entity = scope.names.get(part);
    const extended = scope.context.scopes.get(part);
    if (entity?.type === 'instance') {
      const { module } = (entity.scope.context as InstanceContext).instance;
      resolved = {
        scope: entity.scope,
        module,
        path: [...path, part],
        pathArguments: [...pathArguments, entity.arity],
      };
    } else if (entity?.type === 'definition' && index > 0 && index === parts.length - 1) {
      resolved = { ...resolved, formula: part };
    } else if (extended !== undefined) resolved = { ...resolved, scope: extended, module: part };
    else throw unknownInstance(part, resolved);
  }
  const arity = resolved.pathArguments.reduce((sum, count) => sum + count, 0);
  if (arity === boundArguments.length) return resolved;
  const message = `the instance ${name} expects ${counted(arity, 'argument')}, got ${boundArguments.length}`;
  throw new InputError('refinement', message);
}

function unknownInstance(name: string, { scope, module }: Resolved): InputError {
  const known = [...scope.names.keys()].filter((other) => scope.names.get(other)?.type === 'instance');
  const hint = known.length === 0 ? '' : `; it has ${known.join(', ')}`;
  return new InputError('refinement', `module ${module} has no INSTANCE named ${name}${hint}`);
}

function variablesOf({ names }: Scope): readonly string[] {
  return [...names].flatMap(([name, entity]) =>
    entity.type === 'variable' || ('standsFor' in entity && entity.standsFor === 'variable') ? [name] : [],
  );
}

/** `init /\ [][action]_subscript` */
function safetyFormula(init: Expression, action: Expression, subscript: Expression): Expression {
  const { span } = init;
  const always = callOf('[]', [{ type: 'box', action, subscript, span }], span);
  return { type: 'conjunction', bulleted: false, items: [init, { ...always, form: 'prefix' }], span };
}

/** A position at which all names of a module are in scope. */
function spanAfter({ file, lines }: Module, text: string): Span {
  const line = lines.length + 1;
  return { ...startOf(file, text), parsed: { line, column: 1, endLine: line, endColumn: 1 } };
}
