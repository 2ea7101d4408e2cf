import { InputError, type TlaValue } from '@synod/tla';
import { StaticAnalysis } from '../ir/analysis.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import { type Expression, placeOf, type Span } from '../parse/syntax.js';
import type { Entity, Scope } from '../resolve/scope.js';

/** The context for lowering a syntax tree to the IR. It is shared by all formulas of one specification. */
export interface Lowering {
  readonly constants: ReadonlyMap<string, TlaValue>;
  /** The name by which the root module refers to an entity: `Send`, `V!SafeAt`. */
  readonly names: ReadonlyMap<Entity, string>;
  /** A cache of the module-level definitions that have been lowered so far. */
  readonly known: Map<Entity | Definition, Definition>;
  /** The static analysis of formulas. Its caches fill during compilation, and are discarded after code generation. */
  facts: StaticAnalysis;
  readonly nextId: () => number;
  /** Lowers a subexpression. This is `lowerExpression` or a wrapper of it. */
  readonly lower: (expression: Expression, env: Environment) => Formula;
  /** Counts a node toward the size limit. @throws InputError `tla-too-large` if the limit is exceeded */
  readonly count: (part: { readonly span: Span }) => void;
}

/** What a locally bound name refers to. A LET definition is lowered on first use. */
type NameBinding = Local | (() => Definition);

/** The names that are in scope at an expression. */
export interface Environment {
  readonly lowering: Lowering;
  readonly scope: Scope;
  /** The names that enclosing expressions bind. */
  readonly names: ReadonlyMap<string, NameBinding>;
}

/** The size limit, far above any hand-written specification. Only definitions that expand exponentially reach it. */
const maxNodes = 300_000;

/** @param root the scope in which names are resolved */
export function createLowering(
  constants: ReadonlyMap<string, TlaValue>,
  root: Scope,
  lower: Lowering['lower'],
): Lowering {
  let lastId = 0;
  let size = 0;
  const count = ({ span }: { readonly span: Span }): void => {
    size += 1;
    if (size <= maxNodes) return;
    const message = `the specification has more than ${maxNodes} subexpressions after expanding its definitions: they refer to each other too many times`;
    throw new InputError('tla-too-large', message, placeOf(span));
  };
  const names = qualifiedNames(root);
  return {
    constants,
    names,
    known: new Map(),
    facts: new StaticAnalysis(),
    nextId: () => ++lastId,
    lower,
    count,
  };
}

/**
 * Maps each entity that the root module exports, including the members of named instances, to its qualified name.
 */
function qualifiedNames(root: Scope): ReadonlyMap<Entity, string> {
  const names = new Map<Entity, string>();
  // Breadth first, so that each entity gets its shortest name.
  const queue = [{ scope: root, prefix: '' }];
  for (const { scope, prefix } of queue) {
    for (const [name, entity] of scope.names) {
      if (scope.local.has(name)) continue;
      if (entity.type !== 'instance') {
        if (!names.has(entity)) names.set(entity, prefix + name);
      } else if (entity.arity === 0) {
        // A parameterized instance differs at each use, so its definitions are inlined instead.
        queue.push({ scope: entity.scope, prefix: `${prefix}${name}!` });
      }
    }
  }
  return names;
}

export function moduleEnvironment(lowering: Lowering, scope: Scope): Environment {
  return { lowering, scope, names: new Map() };
}

export function withNames(env: Environment, names: Iterable<readonly [string, NameBinding]>): Environment {
  return { ...env, names: new Map([...env.names, ...names]) };
}

export function withLocals(env: Environment, locals: readonly Local[]): Environment {
  const names = locals.map((local) => [local.name, local] as const);
  return withNames(env, names);
}
