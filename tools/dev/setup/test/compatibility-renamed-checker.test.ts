import * as conformance from '@synod/conformance';
import * as browser from '@synod/conformance/browser';
import * as linearizable from '@synod/linearizable';
import * as liveness from '@synod/liveness';
import * as multipaxos from '@synod/multipaxos';
import * as spec from '@synod/spec';
import * as tla from '@synod/tla';
import * as tlc from '@synod/tlc';
import { expect, it } from 'vitest';

it.each<[string, string, Record<string, unknown>]>([
  ['judgeTrace', 'checkTrace', conformance],
  ['judgeTrace', 'checkTrace', browser],
  ['vocabularyText', 'generateTypes', conformance],
  ['judge', 'checkLinearizability', linearizable],
  ['seamProblem', 'findBoundaryViolation', multipaxos],
  ['describe', 'formatError', tla],
  ['exactExport', 'assertExactExport', tla],
  ['whyUnreadable', 'describeFileError', tla],
  ['foreignCharacter', 'describeInvalidCharacter', tla],
  ['jsonFault', 'findJsonSyntaxError', tla],
  ['trueAlong', 'evaluateOnLasso', liveness],
  ['splitter', 'createSccFinder', spec],
  ['onlySteps', 'withoutProperties', spec],
  ['startWhere', 'withInitialPredicate', spec],
  ['withRoom', 'ensureCapacity', spec],
  ['cacheFolder', 'cacheDirectory', tlc],
])('%s is an alias of %s', (deprecated, current, exported) => {
  expect(exported[deprecated]).toBeTypeOf('function');
  expect(exported[deprecated]).toBe(exported[current]);
});
