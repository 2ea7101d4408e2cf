// Reads a `Specification` object, which is called the table here, and gives it and its module the same symbols.
import type { Exports } from '../code/files.js';
import { assignment } from '../code/library.js';
import { call, expectKind, type ObjectValue, object, toText } from '../code/value.js';
import { elementOf, type Shape, unknown, untested } from '../formula/shape.js';
import { leaf, type Origin, operands, refuse, type Term } from '../formula/term.js';
import { type Scope, type TlaTranslator, valueOf } from '../tla.js';

/** Two terms that must be the same formula. Translating them may be refused. */
export type Obligation = () => readonly [code: Term, spec: Term];

export interface Sources {
  readonly module: string;
  readonly tla: TlaTranslator;
  /** The first line of the module, for what belongs to no definition. */
  readonly header: Origin;
  /** The functions that the module's entry point exports. */
  readonly exports: Exports;
  readonly tablesOf: (module: string) => readonly ObjectValue[];
}

/** A symbolic state, for the code and for the TLA+. */
interface World {
  readonly state: ObjectValue;
  readonly scope: Scope;
}

type Entries = ReadonlyMap<string, ObjectValue>;

export interface Subject extends Sources {
  readonly table: ObjectValue;
  readonly at: Origin;
  /** The constants, as the code reads them. Their shapes hold for all that it accepts. */
  readonly k: ObjectValue;
  readonly assumptions: readonly Term[];
  /** TypeOK is compared in all states, and every other definition in the states that have its shapes. */
  readonly anyState: World;
  readonly typedState: World;
  readonly next: string;
  /** The actions by label, and their labels by the name of their definition. */
  readonly actions: Entries;
  readonly labels: ReadonlyMap<string, string>;
  readonly operators: Entries;
  readonly refinements: Entries;
}

export function readSubject(sources: Sources, table: ObjectValue): Subject {
  const { module, tla, header } = sources;
  const { fields, at = header } = table;
  const read = call(fields.get('constants'), [assignment], at);
  const k = expectKind('object', read.kind === 'assuming' ? read.result : read, at);
  const world = (shapeOf: (variable: string) => Shape): World => {
    const variable = (name: string): Term => leaf('variable', name, shapeOf(name));
    return {
      state: object(tla.declaredIn(module, 'variables').map((name) => [name, variable(name)])),
      scope: tla.scopeOf(module, (name, type) => (type === 'variables' ? variable(name) : constant(k, name))),
    };
  };
  const anyState = world(() => untested);
  const shapes = variableShapes(anyState.scope, header);
  const entries = (field: string): Entries => {
    const listed = expectKind('object', fields.get(field), at).fields;
    return new Map(Array.from(listed, ([name, entry]) => [name, expectKind('object', entry, at)]));
  };
  const actions = entries('actions');
  const labels = Array.from(
    actions,
    ([label, entry]) => [textOr(entry, 'definition', label, at), label] as const,
  );
  const refinements = expectKind('array', fields.get('refinements'), at).items.map((item) => {
    const entry = expectKind('object', item, at);
    return [toText(entry.fields.get('name'), at), entry] as const;
  });
  return {
    ...sources,
    table,
    at,
    k,
    assumptions: read.kind === 'assuming' ? read.assumptions : [],
    anyState,
    typedState: world((name) => shapes.get(name) ?? unknown),
    next: nextOf(table, at),
    actions,
    labels: distinct(labels, at),
    operators: entries('operators'),
    refinements: distinct(refinements, at),
  };
}

/** An entry that another one replaced would go uncompared. */
function distinct<T>(entries: readonly (readonly [string, T])[], at: Origin): ReadonlyMap<string, T> {
  const map = new Map(entries);
  return map.size === entries.length ? map : refuse('two entries for one definition', at);
}

function textOr({ fields }: ObjectValue, field: string, otherwise: string, at: Origin): string {
  return fields.has(field) ? toText(fields.get(field), at) : otherwise;
}

/** The name of a table's next-state relation. */
export const nextOf = (table: ObjectValue, at: Origin): string => textOr(table, 'nextName', 'Next', at);

export function constant(k: ObjectValue, name: string): Term {
  const value = k.fields.get(name);
  return leaf('constant', name, value?.kind === 'term' ? value.shape : unknown);
}

/** The sets over which the parameters of an entry range. */
export function domainsOf(subject: Subject, entry: ObjectValue | undefined): readonly Term[] {
  const formals = entry?.fields.get('formals');
  if (formals === undefined) return [];
  const { fields, at = subject.at } = expectKind('object', formals, subject.at);
  return Array.from(fields.values(), (set) => ({ ...constant(subject.k, toText(set, at)), at }));
}

/** The shapes that a module's type invariant gives its variables. */
export function variableShapes(scope: Scope, at: Origin): ReadonlyMap<string, Shape> {
  return new Map(shapesIn(valueOf(scope, 'TypeOK', [], at)));
}

function shapesIn(t: Term): readonly (readonly [string, Shape])[] {
  const [variable, set] = operands(t);
  if (t.op === '\\E') return shapesIn(set);
  if (t.op === '/\\' || t.op === 'use') return t.args.flatMap(shapesIn);
  if ((t.op !== '\\in' && t.op !== '\\subseteq') || variable.op !== 'variable') return [];
  return [[String(variable.name), t.op === '\\in' ? elementOf(set.shape) : set.shape]];
}
