// A setup file for the mutated clone. It names the running test, also for the processes that the test starts.
import { afterEach, beforeEach, expect } from 'vitest';

const { testPath } = expect.getState();

function setTest(name) {
  process.env.SYNOD_MUTANT_TEST = JSON.stringify([testPath, name]);
  Reflect.set(globalThis, '__synodTest', process.env.SYNOD_MUTANT_TEST);
}

// Code outside a test counts for the whole file.
setTest(null);
beforeEach(() => setTest(expect.getState().currentTestName));
afterEach(() => setTest(null));
