// Prints those of the stages in its arguments that no changed path can affect. It reads the paths from standard input,
// each terminated by a zero byte.
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { findTestFiles } from '../vitest/test-files.js';
import { affectsStage } from './affected.js';
import { exclusions } from './exclusions.js';

const root = resolve(import.meta.dirname, '../../../..');
const changed = (await text(process.stdin)).split('\0').filter((path) => path !== '');
const testFiles = findTestFiles(root);
const unaffected = process.argv
  .slice(2)
  .filter((stage) => Object.hasOwn(exclusions, stage) && !changed.some(affectsStage(root, testFiles, stage)));
process.stdout.write(`${unaffected.join(' ')}\n`);
