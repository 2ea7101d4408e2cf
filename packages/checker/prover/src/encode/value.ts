import type { Sort, Term, Variable } from '../smt/term.js';

/**
 * A TLA+ value during symbolic evaluation. Sets, functions and records exist only in the evaluator: the solver sees
 * scalars and relations.
 */
export type Value = Scalar | RecordValue | SetValue | FunctionValue | UnionValue | Undefined;

export interface Scalar {
  readonly kind: 'scalar';
  readonly sort: Sort;
  readonly term: Term;
  /** The name of the CONSTANT that this value represents, if its type is still unknown. */
  readonly constant?: string;
}

/** A record, or a tuple, whose fields are named `1`, `2` and so on. */
export interface RecordValue {
  readonly kind: 'record';
  readonly isTuple: boolean;
  readonly fields: ReadonlyMap<string, Value>;
}

/** A set comprehension: yields `value` for every assignment to `variables` that satisfies `guard`. */
export interface Generator {
  readonly variables: readonly Variable[];
  readonly guard: Term;
  readonly value: Value;
}

export interface SetValue {
  readonly kind: 'set';
  /** The set is the union of these generators. Each call uses fresh variables. */
  readonly generators: () => readonly Generator[];
  readonly has: (value: Value) => Term;
  /** Every element has one of these shapes. */
  readonly shapes: () => readonly Shape[];
  readonly isFinite: () => Term;
  /** The cardinality of a finite set, if it follows from the set's construction. */
  readonly size?: (sizeOf: (set: SetValue) => Term) => Term;
  readonly superset?: SetValue | undefined;
  /** For a union, its operands. */
  readonly parts?: readonly SetValue[];
  readonly interval?: readonly [from: Term, to: Term];
  /** The name of the CONSTANT that this value represents. */
  readonly constant?: string;
  readonly box?: Box;
}

export interface FunctionValue {
  readonly kind: 'function';
  readonly domain: SetValue;
  /** Meaningful only for an argument in the domain. */
  readonly at: (argument: Value) => Value;
  /** Present for a sequence. */
  readonly length?: Term | undefined;
  readonly box?: Box;
}

/** A first-order handle for a set or a function: an index in an uninterpreted sort. Values with the same box are equal. */
export interface Box {
  readonly sort: Sort;
  readonly index: Term;
}

/** One of several values of different shapes. The guards are mutually exclusive. */
export interface UnionValue {
  readonly kind: 'union';
  readonly cases: readonly (readonly [guard: Term, value: Value])[];
}

/** The result of a failed operation. A well-definedness condition ensures that this value is never used. */
export interface Undefined {
  readonly kind: 'undefined';
}

/** The structure of a value, which determines the symbols that represent it. A list of shapes denotes a union type. */
export type Shape =
  /** `text` is set if the value is a known literal. */
  | { readonly kind: 'scalar'; readonly sort: Sort; readonly text?: string | undefined }
  | { readonly kind: 'record'; readonly isTuple: boolean; readonly fields: ReadonlyMap<string, Shape> }
  | { readonly kind: 'set'; readonly elements: readonly Shape[]; readonly superset?: SetValue | undefined }
  | { readonly kind: 'sequence'; readonly range: readonly Shape[] }
  | {
      readonly kind: 'function';
      /** Undefined if the domain varies. */
      readonly domain: SetValue | undefined;
      readonly keys: readonly Shape[];
      readonly range: readonly Shape[];
    };

export const undefinedValue: Undefined = { kind: 'undefined' };

export const scalar = (sort: Sort, term: Term): Scalar => ({ kind: 'scalar', sort, term });

export const boolean = (term: Term): Scalar => scalar('Bool', term);

export const integer = (term: Term): Scalar => scalar('Int', term);

export function tuple(items: readonly Value[]): RecordValue {
  return {
    kind: 'record',
    isTuple: true,
    fields: new Map(items.map((item, index) => [String(index + 1), item])),
  };
}

export function mapFields<From, To>(
  fields: ReadonlyMap<string, From>,
  change: (field: From, name: string) => To,
): ReadonlyMap<string, To> {
  return new Map([...fields].map(([name, field]) => [name, change(field, name)]));
}

interface HasFields {
  readonly isTuple: boolean;
  readonly fields: ReadonlyMap<string, unknown>;
}

export function haveSameFields(a: HasFields, b: HasFields): boolean {
  return (
    a.isTuple === b.isTuple &&
    a.fields.size === b.fields.size &&
    [...a.fields.keys()].every((name) => b.fields.has(name))
  );
}

/** The sort of values about which nothing is known. All operations on them are uninterpreted. */
export const opaqueSort = 'atom:any';

/** The sort for the elements of a constant set, and for a constant that is not used as a set. */
export const elementSort = (constant: string): Sort => `atom:in:${constant}`;
export const constantSort = (constant: string): Sort => `atom:is:${constant}`;

/** An atom is a value without known structure. It may nevertheless equal a number, a string or a record. */
export const isAtomSort = (sort: Sort): boolean => sort.startsWith('atom:');

export function isAtom(value: Value): value is Scalar & { readonly sort: `atom:${string}` } {
  return value.kind === 'scalar' && isAtomSort(value.sort);
}
