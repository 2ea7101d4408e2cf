import type * as z from 'zod';
import { zod } from '#libraries';
import type { ValueSchemas } from '../src/read/line-schema.js';

// The JSON encoding of TLA+ values in a trace, for the published JSON Schema. Traces are parsed by readPattern, which
// accepts the same values but is faster and has better error messages; a test compares it with these schemas.

export function valueSchemas(): ValueSchemas {
  const z = zod();
  const untagged = z.string().regex(/^(?!#)/);
  const scalars = [
    z.boolean(),
    z.string().describe('A string, or the model value with this name.'),
    z.int(),
    z.strictObject({ '#bigint': z.string().regex(/^-?\d{1,10000}$/) }).describe('An integer of any size.'),
  ] as const;

  const completeValue: z.ZodType = z
    .lazy(() =>
      z.union([
        ...scalars,
        z.array(completeValue).describe('A tuple or sequence. [] is also the empty function.'),
        z.strictObject({ '#tup': z.array(completeValue) }).describe('A tuple or sequence.'),
        z.strictObject({ '#set': z.array(completeValue) }).describe('A set.'),
        z
          .strictObject({ '#map': z.array(z.tuple([completeValue, completeValue])) })
          .describe('A function, as [argument, value] pairs.'),
        z
          .record(untagged, completeValue)
          .describe('A record, or a function whose domain consists of strings or model values.'),
      ]),
    )
    .meta({ id: 'value', description: 'A TLA+ value, in the JSON encoding of the Informal Trace Format.' });

  const observedValue: z.ZodType = z
    .lazy(() =>
      z.union([
        ...scalars,
        z.array(completeValue).describe('A complete tuple or sequence. [] is also the empty function.'),
        z.strictObject({ '#tup': z.array(completeValue) }).describe('A complete tuple or sequence.'),
        z.strictObject({ '#set': z.array(completeValue) }).describe('A complete set.'),
        z
          .strictObject({ '#exact': completeValue })
          .describe('A complete value, even if it is a function or record.'),
        z
          .strictObject({ '#contains': z.array(observedValue) })
          .describe('A set that contains a matching element for each of these patterns.'),
        z
          .strictObject({ '#map': z.array(z.tuple([completeValue, observedValue])) })
          .describe('A function, as [argument, observed value] pairs. Only these arguments are compared.'),
        z
          .record(untagged, observedValue)
          .describe(
            'A record, or a function whose domain consists of strings or model values. Only these keys are compared.',
          ),
      ]),
    )
    .meta({ id: 'observed', description: 'A complete or partial observation of a TLA+ value.' });
  return { complete: completeValue, observed: observedValue };
}
