import { resolve } from 'node:path';
import { traceSchema } from '../src/read/json-schema.js';

export const traceSchemaFile: string = resolve(import.meta.dirname, '../../../../docs/trace.schema.json');

export function traceSchemaText(): string {
  return `${JSON.stringify(traceSchema(), undefined, 2)}\n`;
}
