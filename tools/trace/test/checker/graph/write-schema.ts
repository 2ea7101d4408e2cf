// Regenerates docs/state-graph.schema.json: npx tsx tools/trace/test/checker/graph/write-schema.ts, then npm run
// format.
import { writeFileSync } from 'node:fs';
import { schemaFile, schemaText } from './schema.js';

writeFileSync(schemaFile, schemaText());
