// Prints the long tests that the changed paths can affect. It reads the paths like unaffected-stages.ts.
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { isLongTest } from '../vitest/areas.js';
import { findTestFiles } from '../vitest/test-files.js';
import { affectsTest } from './affected.js';

const root = resolve(import.meta.dirname, '../../../..');
const changed = (await text(process.stdin)).split('\0').filter((path) => path !== '');
const affected = findTestFiles(root).filter(
  (file) => isLongTest(file) && changed.some(affectsTest(root, file)),
);
process.stdout.write(`${affected.join('\n')}\n`);
