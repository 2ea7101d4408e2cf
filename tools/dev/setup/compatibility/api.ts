// A structural description of the public TypeScript API. Type names serve only as labels, and parameter names are omitted.

/**
 * A type. A string is a primitive (`number`), a string literal (`'put'`), a reference into `Api.types` (`#Options`), or `*` for a
 * type that depends on a type parameter. An array is a union, from which `undefined`, `null` and `void` are omitted.
 */
export type Shape = string | readonly Shape[] | ObjectShape;

export interface ObjectShape {
  /** Properties and methods, including inherited ones. Optional members end in `?`, and `[]` is the index signature. */
  readonly members?: Readonly<Record<string, Shape>>;
  readonly calls?: readonly Signature[];
  readonly constructors?: readonly Signature[];
  /** The name of a type that Synod does not declare, such as `Promise`. Only its type arguments are described. */
  readonly external?: string;
  /** The type arguments of an external type. */
  readonly of?: readonly Shape[];
}

export interface Signature {
  readonly parameters: readonly Shape[];
  /** The number of required parameters. */
  readonly required: number;
  readonly returns: Shape;
}

export interface Api {
  /** The exports of each entry point. A type is listed as `type Name`, so a class appears twice. */
  readonly exports: Readonly<Record<string, Readonly<Record<string, Shape>>>>;
  readonly types: Readonly<Record<string, Shape>>;
}

const isUnion = (shape: Shape): shape is readonly Shape[] => Array.isArray(shape);

/** The members of a union, or the type itself, with references resolved. */
export function alternatives(api: Api, shape: Shape): readonly (string | ObjectShape)[] {
  if (isUnion(shape)) return shape.flatMap((member) => alternatives(api, member));
  if (typeof shape !== 'string' || !shape.startsWith('#')) return [shape];
  const target = api.types[shape.slice(1)];
  if (target === undefined) throw new Error(`the API record refers to the unknown type ${shape}`);
  return alternatives(api, target);
}
