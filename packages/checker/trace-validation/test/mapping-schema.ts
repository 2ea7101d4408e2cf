import { resolve } from 'node:path';
import * as z from 'zod';
import { conversions } from '../src/mapping/convert.js';
import { formatNames, systemFormatNames } from '../src/mapping/formats.js';
import { mappingSchema } from '../src/mapping/schema.js';
import { valueSchemas } from './value-schema.js';

const { complete: completeValue, observed: observedValue } = valueSchemas();

// The schemas of templates and conditions, from which docs/mapping.schema.json is generated. The mapping reader
// validates these parts with its own code, which gives better error messages; a test checks that the two agree.

export const mappingSchemaFile: string = resolve(import.meta.dirname, '../../../../docs/mapping.schema.json');

const from = (template: z.ZodType): z.ZodType =>
  z
    .strictObject({
      '#from': template.describe('The input value: a path, a name, or any other template.'),
      match: z
        .string()
        .optional()
        .describe('A regular expression. The result is its first capture group, or else the whole match.'),
      each: template
        .optional()
        .describe(
          'A template applied to each element (@). The elements of an object are [name, value] pairs.',
        ),
      map: z
        .union([z.record(z.string(), observedValue), z.string()])
        .optional()
        .describe('A table that maps input values, as strings, to their replacements, or the name of one.'),
      as: z.enum(conversions).optional().describe('The type to convert the value to.'),
      else: template.optional().describe('The fallback if the value is missing.'),
      optional: z
        .literal(true)
        .optional()
        .describe('Omit the enclosing field or element if the value is missing.'),
    })
    .describe('A value computed from the line.');

/** A value computed from a line. */
const template: z.ZodType = z
  .lazy(() =>
    z.union([
      z.boolean(),
      z.number(),
      z.string().describe('A path ($.a.b), a name ($<node>), the element (@) in "each", or else a string.'),
      z.array(template).describe('A tuple or sequence.'),
      from(template),
      z
        .strictObject({ '#constant': observedValue })
        .describe('A literal value, even if it looks like a path.'),
      z.strictObject({ '#set': z.array(template) }).describe('A set.'),
      z
        .strictObject({ '#contains': z.array(template) })
        .describe('A set that contains a matching element for each of these patterns.'),
      z.strictObject({ '#tup': z.array(template) }).describe('A tuple or sequence.'),
      z.strictObject({ '#map': z.array(template) }).describe('A function, as [argument, value] pairs.'),
      z.strictObject({ '#bigint': z.string().regex(/^-?\d{1,10000}$/) }).describe('An integer of any size.'),
      z
        .record(z.string().regex(/^(?!#)/), template)
        .describe('A record or a function. Field names may also be paths or names ($…).'),
    ]),
  )
  .meta({ id: 'template', description: 'A constant, or a value computed from a line.' });

const scalar = z.union([z.string(), z.number(), z.boolean(), z.null()]);
const condition = z
  .union([
    scalar,
    z.array(scalar).min(1).describe('Matches any of these values.'),
    z
      .strictObject({ match: z.string() })
      .describe('A regular expression. Its named groups are available as $<name>.'),
    z.strictObject({ exists: z.boolean() }).describe('Whether the field must be present or absent.'),
  ])
  .meta({ id: 'condition', description: 'A condition on a field.' });

const oneFormat = z.union([
  z.enum(formatNames),
  z.strictObject({ pattern: z.string() }).describe('A regular expression. Its named groups become fields.'),
]);
const format = z
  .union([
    oneFormat,
    z.enum(systemFormatNames).describe('The files of a logging system. Not valid in "decode".'),
    z.array(oneFormat).min(1).describe('Alternatives, tried in order.'),
  ])
  .meta({ id: 'format', description: 'How text is parsed into a record.' });

/** The complete schema of a mapping file. */
export const fullMappingSchema: z.ZodType = mappingSchema({
  name: z.string().regex(/^[A-Za-z_]\w*$/),
  template,
  condition,
  format,
  value: completeValue,
  observed: observedValue,
});

export function mappingSchemaText(): string {
  return `${JSON.stringify(z.toJSONSchema(fullMappingSchema), undefined, 2)}\n`;
}
