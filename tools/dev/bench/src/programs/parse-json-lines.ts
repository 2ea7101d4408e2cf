// Parses each line of a file as JSON, to give a lower bound on the run time of any NDJSON reader.
// Usage: `node parse-json-lines.js FILE`
import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';

const [, , file = ''] = process.argv;
let lines = 0;
for await (const line of createInterface({ input: createReadStream(file) })) {
  JSON.parse(line);
  lines++;
}
console.log(`${lines} lines`);
