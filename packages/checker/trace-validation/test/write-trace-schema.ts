// Regenerates docs/trace.schema.json. Run npx tsx packages/checker/trace-validation/test/write-trace-schema.ts, then npm run
// format.
import { writeFileSync } from 'node:fs';
import { traceSchemaFile, traceSchemaText } from './trace-schema.js';

writeFileSync(traceSchemaFile, traceSchemaText());
