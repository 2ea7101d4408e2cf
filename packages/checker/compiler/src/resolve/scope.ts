import { counted, InputError } from '@synod/tla';
import {
  type Application,
  type Bound,
  type Definition,
  type Expression,
  type Instance,
  type Module,
  type Parameter,
  type Span,
  type Statement,
  wrongAt,
} from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import { language, type StandardOperator, standardModules, standardOperators } from './load-modules.js';

/** The meaning of a name in a module. */
export type Entity =
  | { readonly type: 'variable'; readonly name: string; readonly index: number }
  | { readonly type: 'constant'; readonly name: string; readonly arity: number; readonly span: Span }
  | DefinitionEntity
  | StandardOperator
  | {
      readonly type: 'instance';
      readonly name: string;
      readonly scope: Scope;
      /** How many arguments it takes, `I(3)!Op`: in front of those of its operators. */
      readonly arity: number;
      /** How many it takes of the instances around it. */
      readonly ofInstances: number;
      /** The names around it that it takes besides, if it stands in a LET. Nobody writes them. */
      readonly locals: readonly string[];
    }
  /** A construct that can be read but not used. */
  | { readonly type: 'unsupported'; readonly construct: string };

export type Constant = Extract<Entity, { type: 'constant' }>;

export interface DefinitionEntity {
  /** An expression that WITH puts in the place of a constant or a variable is `substituted`, if it needs no arguments. */
  readonly type: 'definition' | 'substituted';
  readonly definition: Definition;
  readonly scope: Scope;
  /** How many of its parameters are those of instances around it. They are the first ones. */
  readonly ofInstances: number;
  /** The kind of name of the module that WITH, or a name around the INSTANCE, gives it for. */
  readonly standsFor?: 'constant' | 'variable';
}

export type Names = Iterable<readonly [name: string, entity: Entity]>;

/** The names of one module, as seen from one chain of INSTANCEs. */
export interface Scope {
  readonly module: Module;
  readonly context: Context;
  readonly names: Map<string, Entity>;
  /** The place that gives a name its meaning: above the end of that, it has none. Those of a module around this one are not here. */
  readonly since: Map<string, Span>;
  /** Names that EXTENDS and INSTANCE do not pass on. */
  readonly local: Set<string>;
  readonly statements: Statement[];
  /** The modules within it, and the names that each can use of it. */
  readonly nested: Map<string, { readonly module: Module; readonly names: ReadonlyMap<string, Entity> }>;
}

/** The modules that share constants and variables through EXTENDS: those of the root, or of one INSTANCE. */
export interface Context {
  readonly scopes: Map<string, Scope>;
  /** The parameters of the instances around it: the first ones of each definition. */
  readonly formals: readonly Parameter[];
  /** The names of the INSTANCEs that the root reaches it by, as TLC puts them before an action's name: `J!K!`; '' for none. */
  readonly path: string;
  /** Its constants and variables by kind, name and arity, `constant N 0`. Each of the modules may declare one of all: it is the same one. */
  readonly given: Map<string, Entity>;
  /** Returns what a constant or a variable is that has not been declared before. */
  readonly declared: (kind: 'constant' | 'variable', name: Parameter & { readonly span: Span }) => Entity;

  // All that follows is the same for one `link`.
  readonly modules: Modules;
  readonly builtIn: Map<string, Scope>;
  /** The modules that the specification itself names in EXTENDS and INSTANCE. */
  readonly named: ReadonlySet<Module | string>;
  /** Every scope made so far, in whatever context. */
  readonly all: Scope[];
  readonly instances: InstanceContext[];
  /** Names that have two meanings, of which the first counts, a sentence each. */
  readonly warnings: Set<string>;
}

export interface InstanceContext extends Context {
  readonly given: Map<string, DefinitionEntity>;
  readonly instance: Instance;
  readonly around: Scope;
}

export function newScope(module: Module, context: Context, names: Scope['names'] = new Map()): Scope {
  const nothing = { since: new Map(), local: new Set<string>(), nested: new Map(), statements: [] };
  const scope = { module, context, names, ...nothing };
  context.all.push(scope);
  return scope;
}

/** An expression as a definition. */
export function newDefinition(
  name: string,
  body: Expression,
  parameters: readonly Parameter[] = [],
  span: Span = body.span,
): Definition {
  return { type: 'definition', name, parameters, body, span, recursive: false, local: false };
}

/** The name of an INSTANCE in the text: one in a LET has its place behind that, so that no other has the same name. */
export function writtenName(name: string): string {
  return name.split(' ', 1)[0] as string;
}

/** Whether something ends before another thing begins. */
export function isBefore({ endLine, endColumn }: Span, { line, column }: Span): boolean {
  return endLine < line || (endLine === line && endColumn <= column);
}

/** How many of the arguments are those of instances and definitions before the name: 1 in `I(3)!Op(4)`. */
export function ofInstances({ pathArguments = [] }: Application): number {
  return pathArguments.reduce((sum, count) => sum + count, 0);
}

/** A name with arguments, as if it were written so. */
export function callOf(name: string, operands: readonly Expression[], span: Span): Application {
  return { type: 'apply', form: 'name', path: [], name, arguments: operands, span };
}

const numberSets: ReadonlyMap<string, string> = new Map(Object.entries({ ℕ: 'Nat', ℤ: 'Int', ℝ: 'Real' }));

/** The name to fall back on where a module does not declare `ℕ`, `ℤ` or `ℝ` itself. Other names are returned unchanged. */
export function asciiName(name: string): string {
  return numberSets.get(name) ?? name;
}

/** An error about a name that nothing declares. */
export function unknownName(name: string, span: Span, hint?: string): InputError {
  const module = standardOperators.get(asciiName(name))?.module;
  const more = hint ?? (module === undefined ? '' : `: add ${module} to EXTENDS`);
  return wrongAt(span, `\`${name}\` is neither declared nor defined${more}`, 'tla-unknown-name');
}

/** All that the modules of a specification name, and what standard modules pass on. */
export function namedBy(modules: Modules): Context['named'] {
  const own = Array.from(modules.values()).filter(({ isBuiltIn }) => isBuiltIn !== true);
  const named = new Set(own.flatMap(({ needs }) => needs.map(({ name }) => name)));
  for (const name of named) for (const more of standardModules.get(name)?.extends ?? []) named.add(more);
  return new Set([...named, ...Array.from(named, (name) => modules.get(name) ?? name)]);
}

/**
 * Whether a name has only come along, as `Range` of Functions does with SequencesExt. Modules of the community have passed on more from
 * year to year: what a specification defines itself counts.
 */
function cameAlong(entity: Entity | undefined, named: Context['named']): boolean {
  if (entity?.type === 'standard') return !named.has(entity.module);
  if (entity?.type !== 'definition') return false;
  const { module } = entity.scope;
  return module.isBuiltIn === true && !named.has(module);
}

/**
 * Puts a name into a scope, in the place of what has only come along. The same thing may come twice, over two paths; two things of
 * one name may not.
 */
export function declare(scope: Scope, name: string, entity: Entity, span: Span): void {
  if (language.has(name)) {
    throw wrongAt(span, `\`${name}\` is a part of TLA+: take another name`, 'tla-duplicate');
  }
  const known = scope.names.get(name);
  if (known !== undefined && known !== entity && !cameAlong(known, scope.context.named)) {
    throw wrongAt(span, `\`${name}\` is declared or defined twice`, 'tla-duplicate');
  }
  // It has its meaning since it came first.
  if (known !== entity) scope.since.set(name, span);
  scope.names.set(name, entity);
}

/**
 * Gives a scope the names that another module passes on. If it has a definition of such a name, that stays, as for SANY. SANY warns
 * of it unless both come from one module.
 *
 * @param span the EXTENDS or INSTANCE that names the module
 * @throws InputError `tla-duplicate` for what cannot be taken for each other
 */
export function importNames(scope: Scope, names: Names, span: Span, instance?: Instance): void {
  const { named, warnings } = scope.context;
  for (const [name, entity] of names) {
    const known = scope.names.get(name);
    if (known === undefined || known === entity) {
      if (instance?.local === true && known === undefined) scope.local.add(name);
      declare(scope, name, entity, span);
    } else if (cameAlong(entity, named)) continue;
    else if (cameAlong(known, named)) scope.names.set(name, entity);
    else {
      if (!isSecond(known, entity, instance === undefined)) declare(scope, name, entity, span);
      if (fileOf(known) === fileOf(entity)) continue;
      const kept = `${scope.module.name} has the one of ${fileOf(known)}`;
      warnings.add(`${name} is defined twice: ${kept}, not that of ${fileOf(entity)}`);
    }
  }
}

/** Whether one operator stands in the place of another: through EXTENDS whatever its parameters are. */
function isSecond(known: Entity, entity: Entity, isExtended: boolean): boolean {
  const areOperators = [known, entity].every(({ type }) => /^(?:definition|standard|instance)$/.test(type));
  return areOperators && (isExtended || (known.type === entity.type && arityOf(known) === arityOf(entity)));
}

function fileOf(entity: Entity): string {
  if (entity.type === 'definition') return entity.definition.span.file;
  return entity.type === 'instance' ? entity.scope.module.file : 'a standard module';
}

/** How many parameters something has; undefined where that is not known here. */
export function arityOf(entity: Entity): number | undefined {
  if (entity.type === 'definition') return entity.definition.parameters.length - entity.ofInstances;
  return entity.type === 'constant' || entity.type === 'standard' ? entity.arity : undefined;
}

/**
 * Refuses the use of a name above its definition, as SANY does.
 *
 * @throws InputError `tla-unknown-name`
 */
export function checkKnown({ path, name, span }: Application, { names, since, module }: Scope): void {
  const first = path[0] ?? name;
  const known = since.get(first);
  if (known === undefined || isBefore(known, span)) return;
  if (module.recursive.some((one) => one.name === first && isBefore(one.span, span))) return;
  const where = known.line <= span.line ? ' within itself' : ` above this: it is in line ${known.line}`;
  const isDeclared = /^(?:constant|variable)$/.test(names.get(first)?.type ?? '');
  throw unknownName(writtenName(first), span, isDeclared ? where : `${where} (RECURSIVE can declare it)`);
}

/** Where names are bound, and the names that are bound around it. */
export interface Around {
  readonly scope: Scope;
  readonly names: ReadonlyMap<string, unknown>;
  /** Names may be bound again where nobody has written it so. */
  readonly isWritten: boolean;
}

/**
 * Refuses to bind a name which has a meaning already, as SANY does. Who writes `\A level \in 0..2 : level < 3` beside a
 * variable `level` would else believe that it speaks of the variable.
 *
 * @param of the definition whose parameters they are, or the sets that they are taken from
 * @throws InputError `tla-duplicate`
 */
export function checkFree(
  names: readonly string[],
  span: Span,
  { scope, names: around, isWritten }: Around,
  of: string | readonly Bound[] = [],
): void {
  if (!isWritten) return;
  names.forEach((name, index) => {
    const known = scope.names.get(name);
    const start = scope.since.get(name);
    const isKnown = known !== undefined && (start === undefined || isBefore(start, span));
    let meaning = around.has(name) || names.indexOf(name) < index ? 'bound' : undefined;
    if (name === of) meaning = 'a parameter';
    if (isKnown && !cameAlong(known, scope.context.named)) meaning = meaningOf(known);
    if (language.has(name)) meaning = 'a part of TLA+';
    if (meaning === undefined) return;
    const message = `\`${name}\` is ${meaning} already, and cannot mean something else here: take another name`;
    const bound = typeof of === 'string' ? undefined : of.findLast((one) => one.names.includes(name));
    throw wrongAt(bound?.span ?? span, message, 'tla-duplicate');
  });
}

function meaningOf(entity: Entity): string {
  if (entity.type === 'variable' || entity.type === 'constant') return `a ${entity.type}`;
  if (entity.type !== 'definition') return 'defined';
  const { file, line } = entity.definition.span;
  return `defined in line ${line} of ${file}`;
}

/** An operator applied to another number of arguments than it has parameters. */
export function arityError(span: Span, expected: number, given: number): InputError {
  const ofInstance = /^\w+\([^)]*\)!\S+/.exec(span.text)?.[0];
  const text = ofInstance ?? span.text.split(/[(\s]/, 1)[0] ?? '';
  const included = ofInstance === undefined ? '' : ' those of its instances included,';
  const message = `\`${text}\` takes ${counted(expected, 'argument')},${included} not ${given}`;
  return wrongAt(span, message, 'tla-arity');
}
