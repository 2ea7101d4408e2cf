import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { mayPassOwnError } from './assert-calls.js';

const own = "const assert = require('assert'); module.exports = (n) => assert(n === 1, new Error('twice'));";
const plain =
  "import assert from 'assert'; assert(f(1, 2), 'text'); assert.ok(g()); assert.equal(a, b); Array.from(a, b);";
const scan = (files: Record<string, string>) => mayPassOwnError([`${writeFiles(files)}/test.js`]);

it.each<[string, (text: string) => Record<string, string>]>([
  ['the test', (text) => ({ 'test.js': text })],
  ['a TypeScript module', (text) => ({ 'test.js': "import './mock.js';", 'mock.ts': text })],
  [
    "a package's dependency",
    (text) => ({
      'test.js': "import { mock } from 'mocks';",
      'node_modules/mocks/index.js': "require('checks'); try { require('optional'); } catch {}",
      'node_modules/checks/index.js': text,
    }),
  ],
])('finds a call with an error in %s', (_, project) => {
  expect(scan(project(own))).toBe(true);
  expect(scan(project(plain))).toBe(false);
});

it.each([
  "import {\n  ok as check,\n} from 'node:assert/strict';\ncheck(\n  isFirst,\n  twice,\n);",
  "import { mock } from 'src/mocks';",
  'await import(name);',
  "import './missing';",
  'createRequire(import.meta.url)(name);',
  "import assert from 'assert'; assert(['open', 'draft'].includes(state), twice);",
  "import assert from 'assert';\n/* c8 ignore next */ assert(isFirst, twice);",
  "require('./adapters/' + name);",
  "vi.mock('./gateway.js');",
  "export { default as assert } from 'node:assert/strict';",
  "require('assert')(isFirst, twice);",
  "const assert_1 = __importDefault(require('assert')); (0, assert_1.default)(isFirst, twice);",
  "import assert from 'assert'; const invariant = assert.ok;",
  "import assert from 'assert'; assert(text.endsWith(')'), twice);",
  "import assert from 'assert'; assert(isFirst /* 1) */, twice);",
])('suspects %j', (text) => {
  expect(scan({ 'test.js': text })).toBe(true);
});
