import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { errorAt } from '../parse/errors.js';
import {
  type Application,
  type Bound,
  type Definition,
  type Expression,
  type Instance,
  type Module,
  type Parameter,
  parsedRange,
  type Span,
  type Statement,
} from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import {
  languageOperators,
  type StandardOperator,
  standardModules,
  standardOperators,
} from './standard-modules.js';

/** What a module-level name refers to. */
export type Entity =
  | { readonly type: 'variable'; readonly name: string; readonly index: number }
  | { readonly type: 'constant'; readonly name: string; readonly arity: number; readonly span: Span }
  | DefinitionEntity
  | StandardOperator
  | {
      readonly type: 'instance';
      readonly name: string;
      readonly scope: Scope;
      /** The number of instance arguments: 1 in `I(3)!Op`. They precede the operator's own arguments. */
      readonly arity: number;
      /** The number of parameters that this instance inherits from enclosing parameterized instances. */
      readonly ofInstances: number;
      /** For an instance in a LET, the enclosing names that it takes as implicit parameters. */
      readonly locals: readonly string[];
    }
  /** A construct that is parsed but not supported. */
  | { readonly type: 'unsupported'; readonly construct: string };

export type Constant = Extract<Entity, { type: 'constant' }>;

export interface DefinitionEntity {
  /** `substituted` for an explicit or implicit substitution that takes no arguments. */
  readonly type: 'definition' | 'substituted';
  readonly definition: Definition;
  readonly scope: Scope;
  /** The number of leading parameters that were lambda-lifted from enclosing instances. */
  readonly ofInstances: number;
  /** For an explicit or implicit substitution, the kind of declaration that it replaces. */
  readonly standsFor?: 'constant' | 'variable';
}

export type Names = Iterable<readonly [name: string, entity: Entity]>;

/** The names of one module, as seen from one chain of INSTANCEs. */
export interface Scope {
  readonly module: Module;
  readonly context: Context;
  readonly names: Map<string, Entity>;
  /**
   * The declaration site of each name. A name is not in scope before the end of that span. Names of an enclosing module are not
   * listed.
   */
  readonly since: Map<string, Span>;
  /** Names that EXTENDS and INSTANCE do not export. */
  readonly local: Set<string>;
  readonly statements: Statement[];
  /** The nested modules, each with the names of this module that it can see. */
  readonly nested: Map<string, { readonly module: Module; readonly names: ReadonlyMap<string, Entity> }>;
}

/** The modules that share constants and variables through EXTENDS: those of the root, or of one INSTANCE. */
export interface Context {
  readonly scopes: Map<string, Scope>;
  /** The parameters of the enclosing instances, which are prepended to those of each definition. */
  readonly formals: readonly Parameter[];
  /** The instance path from the root, which TLC prefixes to action names: `J!K!`. Empty for the root. */
  readonly path: string;
  /**
   * The declared constants and variables by kind, name and arity, such as `constant N 0`. Identical declarations in
   * several modules refer to one entity.
   */
  readonly given: Map<string, Entity>;
  /** Creates the entity for the first declaration of a constant or variable. */
  readonly declared: (kind: 'constant' | 'variable', name: Parameter & { readonly span: Span }) => Entity;

  // The remaining fields are shared by all contexts of one `link` call.
  readonly modules: Modules;
  readonly builtIn: Map<string, Scope>;
  /** The modules that the specification itself names in EXTENDS and INSTANCE. */
  readonly named: ReadonlySet<Module | string>;
  /** Every scope created so far, in any context. */
  readonly all: Scope[];
  readonly instances: InstanceContext[];
  /** Warnings about names that are defined twice. The first definition is used. */
  readonly warnings: Set<string>;
  /** The pairs of the user's definitions that a module imports under one name. */
  readonly clashes: { owner: Scope; used: DefinitionEntity; ignored: DefinitionEntity; span: Span }[];
}

export interface InstanceContext extends Context {
  /** The explicit or implicit substitution for each declared constant and variable. */
  readonly given: Map<string, DefinitionEntity>;
  readonly instance: Instance;
  /** The enclosing scope, in which the INSTANCE is written. */
  readonly around: Scope;
}

export function newScope(module: Module, context: Context, names: Scope['names'] = new Map()): Scope {
  const empty = { since: new Map(), local: new Set<string>(), nested: new Map(), statements: [] };
  const scope = { module, context, names, ...empty };
  context.all.push(scope);
  return scope;
}

/** Wraps an expression in a definition. */
export function newDefinition(
  name: string,
  body: Expression,
  parameters: readonly Parameter[] = [],
  span: Span = body.span,
): Definition {
  return { type: 'definition', name, parameters, body, span, recursive: false, local: false };
}

/** The source name of an INSTANCE. The internal name of an instance in a LET has its location appended to make it unique. */
export function sourceName(name: string): string {
  return name.split(' ', 1)[0] as string;
}

/** Whether one span ends before another starts. */
export function isBefore(first: Span, second: Span): boolean {
  const [{ endLine, endColumn }, { line, column }] = [parsedRange(first), parsedRange(second)];
  return endLine < line || (endLine === line && endColumn <= column);
}

/** The number of arguments that belong to the path before the name: 1 in `I(3)!Op(4)`. */
export function pathArgumentCount({ pathArguments = [] }: Application): number {
  return pathArguments.reduce((sum, count) => sum + count, 0);
}

/** Builds the AST node for an operator application. */
export function callOf(name: string, operands: readonly Expression[], span: Span): Application {
  return { type: 'apply', form: 'name', path: [], name, arguments: operands, span };
}

const numberSets: ReadonlyMap<string, string> = new Map(Object.entries({ ℕ: 'Nat', ℤ: 'Int', ℝ: 'Real' }));

/** The name to fall back on where a module does not declare `ℕ`, `ℤ` or `ℝ` itself. Other names are returned unchanged. */
export function asciiName(name: string): string {
  return numberSets.get(name) ?? name;
}

/** An error for an undeclared name. */
export function unknownName(name: string, span: Span, hint?: string): InputError {
  const module = standardOperators.get(asciiName(name))?.module;
  const suffix = hint ?? (module === undefined ? '' : `: add ${module} to EXTENDS`);
  return errorAt(span, `\`${name}\` is not defined${suffix}`, 'tla-unknown-name');
}

/** The modules that user modules list in EXTENDS or INSTANCE, plus the modules that the listed standard modules extend. */
export function directlyNamedModules(modules: Modules): Context['named'] {
  const userModules = Array.from(modules.values()).filter(({ isBuiltIn }) => isBuiltIn !== true);
  const named = new Set(userModules.flatMap(({ needs }) => needs.map(({ name }) => name)));
  for (const name of named) for (const parent of standardModules.get(name)?.extends ?? []) named.add(parent);
  return new Set([...named, ...Array.from(named, (name) => modules.get(name) ?? name)]);
}

/**
 * Whether a name is imported only transitively from the library, such as `Range`, which SequencesExt imports from
 * Functions.
 * Community modules export more with each release, so the specification's own definition takes precedence.
 */
function isTransitiveImport(entity: Entity | undefined, named: Context['named']): boolean {
  if (entity?.type === 'standard') return !named.has(entity.module);
  if (entity?.type !== 'definition') return false;
  const { module } = entity.scope;
  return module.isBuiltIn === true && !named.has(module);
}

/**
 * Adds a name to a scope, replacing a transitive library import. The same entity may be imported twice, but two entities
 * may not share a name.
 */
export function declare(scope: Scope, name: string, entity: Entity, span: Span): void {
  if (languageOperators.has(name)) {
    throw errorAt(span, `\`${name}\` is built into TLA+: choose another name`, 'tla-duplicate');
  }
  const existing = scope.names.get(name);
  if (existing !== undefined && existing !== entity && !isTransitiveImport(existing, scope.context.named)) {
    const first = scope.since.get(name);
    const origin = first === undefined ? '' : `, first on line ${first.line}`;
    const remedy = /^\w+-\w/.test(span.text)
      ? 'a name has only letters, digits and underscores'
      : existing.type === 'variable' && entity.type === 'definition'
        ? 'give a variable its value with `=`, in Init'
        : 'rename or remove one';
    throw errorAt(span, `\`${name}\` is declared or defined twice${origin}: ${remedy}`, 'tla-duplicate');
  }
  // A name is in scope from its first introduction.
  if (existing !== entity) scope.since.set(name, span);
  scope.names.set(name, entity);
}

/**
 * Imports the exports of another module. As in SANY, an existing definition of the same name wins, with a warning
 * unless both come from the same module.
 *
 * @param span the EXTENDS or INSTANCE that names the module
 * @throws InputError `tla-duplicate` if the two entities are incompatible
 */
export function importNames(scope: Scope, names: Names, span: Span, instance?: Instance): void {
  const { named, warnings, clashes } = scope.context;
  for (const [name, entity] of names) {
    const existing = scope.names.get(name);
    if (existing === undefined || existing === entity) {
      if (instance?.local === true && existing === undefined) scope.local.add(name);
      declare(scope, name, entity, span);
    } else if (isTransitiveImport(entity, named)) continue;
    else if (isTransitiveImport(existing, named)) scope.names.set(name, entity);
    else {
      if (!isToleratedDuplicate(existing, entity, instance === undefined)) declare(scope, name, entity, span);
      if (isImportedDefinition(existing, scope) && isImportedDefinition(entity, scope))
        clashes.push({ owner: scope, used: existing, ignored: entity, span });
      if (fileOf(existing) === fileOf(entity)) continue;
      const choice = `${scope.module.name} uses the definition from ${fileOf(existing)}`;
      warnings.add(`${name} is defined twice: ${choice}, not the one from ${fileOf(entity)}`);
    }
  }
}

const isImportedDefinition = (entity: Entity, scope: Scope): entity is DefinitionEntity =>
  entity.type === 'definition' && entity.scope !== scope && entity.scope.module.isBuiltIn !== true;

/** Whether SANY accepts two operators with the same name. With EXTENDS, their parameters may even differ. */
function isToleratedDuplicate(existing: Entity, entity: Entity, isExtended: boolean): boolean {
  const areOperators = [existing, entity].every(({ type }) =>
    /^(?:definition|standard|instance)$/.test(type),
  );
  return (
    areOperators && (isExtended || (existing.type === entity.type && arityOf(existing) === arityOf(entity)))
  );
}

function fileOf(entity: Entity): string {
  if (entity.type === 'definition') return entity.definition.span.file;
  return entity.type === 'instance' ? entity.scope.module.file : 'a standard module';
}

/** The number of parameters of an entity, or undefined if it is not known here. */
export function arityOf(entity: Entity): number | undefined {
  if (entity.type === 'definition') return entity.definition.parameters.length - entity.ofInstances;
  return entity.type === 'constant' || entity.type === 'standard' ? entity.arity : undefined;
}

/**
 * Rejects the use of a name before its definition, as SANY does.
 *
 * @throws InputError `tla-unknown-name`
 */
export function checkDefinedBeforeUse(
  { path, name, span, arguments: operands }: Application,
  { names, since, module }: Scope,
): void {
  const first = path[0] ?? name;
  const declaredAt = since.get(first);
  if (declaredAt === undefined || isBefore(declaredAt, span)) return;
  if (module.recursive.some((item) => item.name === first && isBefore(item.span, span))) return;
  const parameters = operands.length === 0 ? '' : `(${operands.map(() => '_').join(', ')})`;
  const hint =
    parsedRange(declaredAt).line <= parsedRange(span).line
      ? ` inside its own definition: for recursion, write \`RECURSIVE ${sourceName(first)}${parameters}\` above it`
      : ` until line ${declaredAt.line}: move it above its first use${names.get(first)?.type === 'definition' ? ', or declare it RECURSIVE if the two use each other' : ''}`;
  throw unknownName(sourceName(first), span, hint);
}

/** The environment of a new binding: the module's scope, and the names bound by enclosing expressions. */
export interface BindingScope {
  readonly scope: Scope;
  readonly names: ReadonlyMap<string, unknown>;
  /** False for library and synthesized code, in which shadowing is allowed. */
  readonly isUserCode: boolean;
}

/**
 * Rejects shadowing, as SANY does. Otherwise `\A level \in 0..2 : level < 3` could be misread as a statement about a
 * variable `level`.
 *
 * @param owner the name of the definition that has `names` as its parameters, or the bounds that introduce `names`
 * @throws InputError `tla-duplicate`
 */
export function checkNoShadowing(
  names: readonly string[],
  span: Span,
  { scope, names: enclosing, isUserCode }: BindingScope,
  owner: string | readonly Bound[] = [],
): void {
  if (!isUserCode) return;
  names.forEach((name, index) => {
    const existing = scope.names.get(name);
    const start = scope.since.get(name);
    const isInScope = existing !== undefined && (start === undefined || isBefore(start, span));
    let conflict = enclosing.has(name) || names.indexOf(name) < index ? 'bound' : undefined;
    if (name === owner) conflict = 'a parameter';
    if (isInScope && !isTransitiveImport(existing, scope.context.named)) conflict = describeEntity(existing);
    if (languageOperators.has(name)) conflict = 'built into TLA+';
    if (conflict === undefined) return;
    const message = `\`${name}\` is already ${conflict} and cannot be redefined here: choose another name`;
    const bound = typeof owner === 'string' ? undefined : owner.findLast((item) => item.names.includes(name));
    throw errorAt(bound?.span ?? span, message, 'tla-duplicate');
  });
}

function describeEntity(entity: Entity): string {
  if (entity.type === 'variable' || entity.type === 'constant') return `a ${entity.type}`;
  if (entity.type !== 'definition') return 'defined';
  const { file, line } = entity.definition.span;
  return `defined on line ${line} of ${file}`;
}

/** An error for a wrong number of arguments. */
export function arityError(span: Span, expected: number, actual: number, hint = ''): InputError {
  const instanceCall = /^\w+\([^)]*\)!\S+/.exec(span.text)?.[0];
  const text = instanceCall ?? span.text.split(/[(\s]/, 1)[0] ?? '';
  const included = instanceCall === undefined ? '' : ' (including instance arguments)';
  const message = `\`${text}\` expects ${counted(expected, 'argument')}${included}, got ${actual}${hint}`;
  return errorAt(span, message, 'tla-arity');
}
