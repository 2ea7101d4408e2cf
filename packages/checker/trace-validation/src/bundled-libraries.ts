// Bundlers resolve `#libraries` to this file, because they cannot follow the calls in libraries.ts. The condition
// `node-addons` selects that one: Node sets it, and a bundler for Node does not.
import { RE2JS, RE2JSException } from 're2js';
import * as z from 'zod';

/** A file tracer such as @vercel/nft resolves as a bundler does, but Node runs its output. This makes it copy Node's file. */
export function fileForNode(): URL {
  return new URL('./libraries.js', import.meta.url);
}

/** Only these parts of zod are bundled. */
export type Zod = Pick<
  typeof z,
  | 'array'
  | 'boolean'
  | 'enum'
  | 'exactOptional'
  | 'int'
  | 'lazy'
  | 'literal'
  | 'looseObject'
  | 'number'
  | 'object'
  | 'record'
  | 'strictObject'
  | 'string'
  | 'toJSONSchema'
  | 'tuple'
  | 'union'
  | 'unknown'
>;

export function zod(): Zod {
  return {
    array: z.array,
    boolean: z.boolean,
    enum: z.enum,
    exactOptional: z.exactOptional,
    int: z.int,
    lazy: z.lazy,
    literal: z.literal,
    looseObject: z.looseObject,
    number: z.number,
    object: z.object,
    record: z.record,
    strictObject: z.strictObject,
    string: z.string,
    toJSONSchema: z.toJSONSchema,
    tuple: z.tuple,
    union: z.union,
    unknown: z.unknown,
  };
}

export function re2js(): { readonly RE2JS: typeof RE2JS; readonly RE2JSException: typeof RE2JSException } {
  return { RE2JS, RE2JSException };
}
