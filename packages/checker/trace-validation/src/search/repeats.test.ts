import { expect, it } from 'vitest';
import { modelOfText, traceOfLines } from '../../test/text-model.js';
import { validateTrace } from '../run/validate-trace.js';

const { space } = await modelOfText(
  String.raw`---- MODULE Mutex ----
VARIABLE owner
Init == owner = "none"
Acquire(c) == owner = "none" /\ owner' = c
Next == \E c \in {"a", "b"} : Acquire(c)
====`,
  'INIT Init NEXT Next',
);
const [byA, ownedByA] = [{ params: { c: 'a' } }, { state: { owner: 'a' } }];

it.each<[string, object, object, boolean]>([
  ['the same parameters', byA, { params: ['a'] }, true],
  ['different parameters', byA, { params: ['b'] }, false],
  ['a wrong state', byA, { ...byA, state: { owner: 'b' } }, false],
  ['no parameters and the same state', ownedByA, ownedByA, true],
  ['neither parameters nor state', {}, {}, false],
  ['no parameters and a different state', {}, ownedByA, false],
  ['the same process', { ...byA, process: 'p' }, { ...byA, process: 'p' }, true],
  ['a different process', { ...byA, process: 'p' }, { ...byA, process: 'q' }, false],
])('a repeatable action logged twice with %s', (_, first, second, conforms) => {
  const events = [first, second].map((event) => ({ action: 'Acquire', ...event }));
  const trace = traceOfLines({ trace: 1, spec: 'Mutex', repeatable: ['Acquire'] }, events);
  expect(validateTrace(trace, space).outcome.conforms).toBe(conforms);
});
