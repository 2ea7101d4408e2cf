import { resolve } from 'node:path';
import type { Json } from '@synod/tla';
import { zod } from '#libraries';
import { eventSchema, headerSchema } from '../src/read/line-schema.js';
import { valueSchemas } from './value-schema.js';

export const traceSchemaFile: string = resolve(import.meta.dirname, '../../../../docs/trace.schema.json');

/** The JSON Schema for the lines of a trace, version 1, as published in `docs/trace.schema.json`. */
export function traceSchema(): Json {
  const z = zod();
  const values = valueSchemas();
  const line = z.union([headerSchema(z, values), eventSchema(z, values)]).meta({
    title: 'Synod execution trace, version 1',
    description:
      'One line of a trace. The first line is the header ($defs/header), and every other line is an event ($defs/event).',
  });
  return JSON.parse(JSON.stringify(z.toJSONSchema(line))) as Json;
}

export function traceSchemaText(): string {
  return `${JSON.stringify(traceSchema(), undefined, 2)}\n`;
}
