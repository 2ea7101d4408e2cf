// Lowers a model with its constants left open, for a translation into code that takes them as arguments.
import { type Config, InputError, parseConfig, type TlaValue } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { compileQuery } from '../explain/query.js';
import type { Definition, Formula } from '../ir/formula.js';
import type { Named } from '../ir/model.js';
import { type Module, placeOf, type Unit } from '../parse/syntax.js';
import { link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import type { Entity, InstanceContext, Scope } from '../resolve/scope.js';
import { toTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import type { Lowering } from './environment.js';
import { namedLowerer, prepareLowering } from './model.js';
import { lowerName, withOpenConstants } from './open-constants.js';
import { type Specification, splitProperty } from './specification.js';

export interface ParametricModule extends Omit<Specification, 'fairness' | 'warnings'> {
  readonly name: string;
  readonly variables: readonly string[];
  /** Each constant, and each definition that the cfg file gives a value, is a call of one of these. */
  readonly constants: ReadonlyMap<Definition, TlaValue>;
  readonly assumptions: readonly Named[];
  readonly invariants: readonly Named[];
  readonly refinements: readonly AbstractModule[];
  /** The overrides of operators, which no value can stand for, so that they are part of the formulas. */
  readonly overrides: readonly string[];
  /** The instances that are checked as properties, but are not among the refinements. */
  readonly skipped: readonly { readonly name: string; readonly reason: string }[];
  /** Each comes after those that it uses. */
  readonly modules: readonly Module[];
  readonly texts: readonly string[];
  readonly lowering: Lowering;
  /** Undefined for what replaces a constant or a variable of an instance. */
  sourceOf(definition: Definition): { readonly module: Module; readonly unit: Unit | undefined } | undefined;
}

/** A named instance whose specification is a property of the model. */
export interface AbstractModule {
  readonly name: string;
  readonly above: ParametricModule;
  /** What replaces each of its constants and variables, in terms of the refining module. */
  readonly substitutions: ReadonlyMap<string, Formula>;
}

/** Evaluates a name in the root module, or in one of its instances. */
type Evaluate = (name: string, instance?: number) => TlaValue;

/** @throws InputError as `lower` does, and for a constant without a finite value */
export function lowerParametric(modules: Modules, root: string, config: Config): ParametricModule {
  const { linked, levelOf, lowering, texts } = prepareLowering(modules, root, config, config);
  const withTable = bindInternTable(new InternTable(texts));
  const evaluate: Evaluate = (name, instance) => {
    const formula = lowerName(name, scopeOf(linked.scope, instance), lowering);
    const query = compileQuery(formula, {
      lowering,
      variables: linked.variables,
      texts,
      nextPlaceholders: [],
    });
    return withTable(() => toTla(query.value([], [], []), formula.span));
  };
  const isValue = (name: string): boolean => {
    const entity = linked.scope.names.get(name);
    return (
      entity?.type === 'definition' && entity.definition.parameters.length === 0 && levelOf(entity) === 0
    );
  };
  const constants: Record<string, TlaValue> = { ...config.constants };
  const substitutions = config.substitutions.flatMap((substitution) => {
    const { constant: name, operator, module } = substitution;
    if (!isValue(operator)) return [substitution];
    const isSame = (other: typeof substitution): boolean =>
      other.module === undefined && other.constant === name && other.operator === operator;
    const parameter = config.substitutions.some(isSame) ? name : operator;
    constants[parameter] = false;
    return module === undefined ? [] : [{ ...substitution, operator: parameter }];
  });
  return lowerModule(modules, root, { ...config, constants, substitutions }, evaluate, texts);
}

function scopeOf(root: Scope, instance: number | undefined): Scope {
  const context = instance === undefined ? undefined : root.context.instances[instance];
  return context?.scopes.get(context.instance.module) ?? root;
}

function lowerModule(
  modules: Modules,
  root: string,
  config: Config,
  evaluate: Evaluate,
  texts: readonly string[],
): ParametricModule {
  const opened = withOpenConstants(modules, root, config);
  const { scope, variables, lowering } = opened;
  const constants = new Map(Array.from(opened.constants, (one) => [one, evaluate(one.name)]));
  const lowerNamed = namedLowerer(scope, config, lowering);
  const { init, next, nextName } = opened.behaviour(config);
  const refinements = new Map<string, AbstractModule>();
  const skipped: ParametricModule['skipped'][number][] = [];
  for (const use of config.properties.flatMap((name) =>
    instanceSpecifications(lowerNamed(name, 'PROPERTY').body, lowering),
  ))
    try {
      const abstract = lowerInstance(use, { scope, lowering, texts }, evaluate);
      refinements.getOrInsert(abstract.name, abstract);
    } catch (error) {
      if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
      skipped.push({ name: use.span.text, reason: error.message });
    }
  const isOperator = (name: string): boolean => scope.names.get(name)?.type !== 'constant';
  return {
    name: root,
    variables,
    constants,
    init,
    next,
    nextName,
    skipped,
    texts,
    lowering,
    modules: [
      ...new Set(
        [...scope.context.instances, scope.context].flatMap(({ scopes }) =>
          Array.from(scopes.values(), ({ module }) => module),
        ),
      ),
    ],
    assumptions: opened.assumptions(),
    invariants: config.invariants.map((name) => lowerNamed(name, 'INVARIANT')),
    refinements: [...refinements.values()],
    overrides: config.substitutions.flatMap(({ constant: name, operator }) =>
      isOperator(operator) ? `${name} <- ${operator}` : [],
    ),
    sourceOf: (definition) => sourceOf(definition, lowering),
  };
}

function sourceOf(definition: Definition, { known }: Lowering): ReturnType<ParametricModule['sourceOf']> {
  const [entity] = [...known].find(([, other]) => other === definition) ?? [];
  if (
    entity === undefined ||
    !('scope' in entity && 'definition' in entity) ||
    entity.standsFor !== undefined
  )
    return undefined;
  const { module } = entity.scope;
  return { module, unit: module.units.find(({ span }) => span === entity.definition.span) };
}

/** The conjuncts of a property that are whole specifications of instances. */
function instanceSpecifications(formula: Formula, lowering: Lowering): readonly Formula<'call'>[] {
  if (formula.op === 'and') return formula.items.flatMap((item) => instanceSpecifications(item, lowering));
  if (formula.op !== 'call' || lowering.facts.isRecursive(formula.definition)) return [];
  if (formula.enters === undefined) return instanceSpecifications(formula.definition.body, lowering);
  const { initial, steps } = splitProperty({ name: formula.span.text, body: formula }, lowering);
  return initial.length > 0 && steps.length > 0 ? [formula] : [];
}

const spanOf = (entity: Entity | undefined): unknown =>
  entity?.type === 'definition' ? entity.definition.span : entity?.type;

function lowerInstance(
  { enters = [], definition, span }: Formula<'call'>,
  { scope, lowering, texts }: { readonly scope: Scope } & Pick<ParametricModule, 'lowering' | 'texts'>,
  evaluate: Evaluate,
): AbstractModule {
  const refuse = (reason: string): InputError => new InputError('tla-unsupported', reason, placeOf(span));
  const [index = 0] = enters;
  const { instance, path, modules } = scope.context.instances[index] as InstanceContext;
  if (
    instance.name === undefined ||
    instance.parameters.length > 0 ||
    enters.length > 1 ||
    !modules.has(instance.module)
  )
    throw refuse('only a named instance of a whole file, without parameters, becomes a refinement');
  const inner = scopeOf(scope, index);
  const constants: Record<string, TlaValue> = {};
  for (const [name, entity] of link(modules, instance.module).scope.names) {
    const used = inner.names.get(name);
    if ((entity.type !== 'definition' && entity.type !== 'standard') || spanOf(used) === spanOf(entity))
      continue;
    if (used?.type !== 'constant') throw refuse(`the cfg file overrides its operator ${name}`);
    constants[name] = false;
  }
  const config = {
    ...parseConfig(`SPECIFICATION ${definition.action?.slice(path.length)}`, `${instance.module}.cfg`),
    constants,
  };
  const above = lowerModule(modules, instance.module, config, (name) => evaluate(name, index), texts);
  const names = [...Array.from(above.constants.keys(), ({ name }) => name), ...above.variables];
  return {
    name: instance.name,
    above,
    substitutions: new Map(names.map((name) => [name, lowerName(name, inner, lowering)])),
  };
}
