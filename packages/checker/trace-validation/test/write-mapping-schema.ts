// Regenerates docs/mapping.schema.json. Run npx tsx packages/checker/trace-validation/test/write-mapping-schema.ts, then npm
// run format.
import { writeFileSync } from 'node:fs';
import { mappingSchemaFile, mappingSchemaText } from './mapping-schema.js';

writeFileSync(mappingSchemaFile, mappingSchemaText());
