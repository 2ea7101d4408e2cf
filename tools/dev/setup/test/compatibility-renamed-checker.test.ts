import * as conformance from '@synod/conformance';
import * as browser from '@synod/conformance/browser';
import * as linearizable from '@synod/linearizable';
import * as tla from '@synod/tla';
import { expect, it } from 'vitest';

it.each<[string, string, Record<string, unknown>]>([
  ['judgeTrace', 'checkTrace', conformance],
  ['judgeTrace', 'checkTrace', browser],
  ['vocabularyText', 'generateTypes', conformance],
  ['judge', 'checkLinearizability', linearizable],
  ['describe', 'formatError', tla],
])('%s is an alias of %s', (deprecated, current, exported) => {
  expect(exported[deprecated]).toBeTypeOf('function');
  expect(exported[deprecated]).toBe(exported[current]);
});
