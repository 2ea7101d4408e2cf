import type { Json } from '@synod/tla';

/** A JSON Schema, or a part of one. */
export type Schema = { readonly [keyword: string]: Json };

type Check = (
  json: unknown,
  operand: Json,
  isValid: (json: unknown, schema: Json) => boolean,
  schema: Schema,
) => boolean;

const isObject = (json: unknown): json is Schema =>
  typeof json === 'object' && json !== null && !Array.isArray(json);
const isFieldOf = (name: string, parent: Json | undefined): boolean =>
  isObject(parent) && Object.hasOwn(parent, name);
const asArray = (json: unknown): readonly Json[] => json as readonly Json[];

const types: { readonly [type: string]: (json: unknown) => boolean } = {
  object: isObject,
  array: Array.isArray,
  string: (json) => typeof json === 'string',
  boolean: (json) => typeof json === 'boolean',
  number: (json) => typeof json === 'number' && Number.isFinite(json),
  integer: (json) => Number.isInteger(json),
};

/** The check for each keyword. It passes for JSON of a type to which the keyword does not apply. */
const checks: { readonly [keyword: string]: Check } = {
  type: (json, type) => types[type as string]?.(json) ?? false,
  const: (json, value) => json === value,
  enum: (json, values) => asArray(values).includes(json as Json),
  anyOf: (json, schemas, isValid) => asArray(schemas).some((schema) => isValid(json, schema)),
  not: (json, schema, isValid) => !isValid(json, schema),
  required: (json, names) =>
    !isObject(json) || asArray(names).every((name) => Object.hasOwn(json, name as string)),
  properties: (json, schemas, isValid) =>
    !isObject(json) ||
    Object.entries(schemas as Schema).every(
      ([name, schema]) => !Object.hasOwn(json, name) || isValid(json[name], schema),
    ),
  additionalProperties: (json, schema, isValid, { properties }) =>
    !isObject(json) ||
    Object.keys(json).every((name) => isFieldOf(name, properties) || isValid(json[name], schema)),
  propertyNames: (json, schema, isValid) =>
    !isObject(json) || Object.keys(json).every((name) => isValid(name, schema)),
  dependentRequired: (json, operand) =>
    !isObject(json) ||
    Object.entries(operand as Schema).every(
      ([name, names]) =>
        !Object.hasOwn(json, name) || asArray(names).every((other) => Object.hasOwn(json, other as string)),
    ),
  minProperties: (json, min) => !isObject(json) || Object.keys(json).length >= Number(min),
  items: (json, schema, isValid, { prefixItems = [] }) =>
    !Array.isArray(json) ||
    json.slice(asArray(prefixItems).length).every((element) => isValid(element, schema)),
  prefixItems: (json, schemas, isValid) =>
    !Array.isArray(json) ||
    asArray(schemas).every((schema, i) => i >= json.length || isValid(json[i], schema)),
  minItems: (json, min) => !Array.isArray(json) || json.length >= Number(min),
  maxItems: (json, max) => !Array.isArray(json) || json.length <= Number(max),
  minimum: (json, min) => typeof json !== 'number' || json >= Number(min),
  maximum: (json, max) => typeof json !== 'number' || json <= Number(max),
  minLength: (json, min) => typeof json !== 'string' || json.length >= Number(min),
  pattern: (json, pattern) => typeof json !== 'string' || new RegExp(pattern as string, 'u').test(json),
};

/** Keywords that impose no constraint. */
const annotations = new Set(['$schema', '$defs', 'title', 'description']);

/**
 * An independent JSON Schema validator, which shares no code with the schema's generator.
 *
 * @throws Error for an unknown keyword
 */
export function validator(root: Schema): (json: unknown, schema?: Json) => boolean {
  const isValid = (json: unknown, schema: Json): boolean => {
    if (typeof schema === 'boolean') return schema;
    return Object.entries(schema as Schema).every(([keyword, operand]) => {
      if (annotations.has(keyword)) return true;
      if (keyword === '$ref') return isValid(json, definition(operand as string));
      const check = checks[keyword];
      if (check === undefined) throw new Error(`unknown keyword ${keyword}`);
      return check(json, operand, isValid, schema as Schema);
    });
  };
  const definition = (ref: string): Json => {
    const definition = (root['$defs'] as Schema)[ref.replace('#/$defs/', '')];
    if (definition === undefined) throw new Error(`unresolved reference ${ref}`);
    return definition;
  };
  return (json, schema = root) => isValid(json, schema);
}
