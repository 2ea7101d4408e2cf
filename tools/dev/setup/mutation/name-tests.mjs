// A setup file for the mutated clone. It names the running test, also for the processes that the test starts.
import { afterEach, beforeEach, expect } from 'vitest';

const { testPath } = expect.getState();
// As in the gate.
process.env.SYNOD_RUNS = testPath?.includes('.long.') ? '0.25' : '1';

function setTest(name) {
  process.env.SYNOD_MUTANT_TEST = JSON.stringify([testPath, name]);
  Reflect.set(globalThis, '__synodTest', process.env.SYNOD_MUTANT_TEST);
}

// Code outside a test counts for the whole file.
setTest(null);
beforeEach(() => setTest(expect.getState().currentTestName));
afterEach(() => setTest(null));
