import { expect, it } from 'vitest';
import type { SeededBug } from './bug.js';
import { serviceBugs } from './bugs/services.js';
import { seededBugs } from './catalogue.js';
import { evaluateBug } from './evaluate.js';

const limits = { seeds: 1, crossCheckRuns: 0 };
const serviceBug = serviceBugs.find(({ id }) => id === 'store/two-revisions') as SeededBug;

/** A seeded bug that runs a statement whenever a store is created. */
function bugThatRuns(statement: string): SeededBug {
  const find = 'const registry = createWatchRegistry()';
  return {
    ...serviceBug,
    patches: [{ file: 'store/state-machine.js', find, replace: `${statement}; ${find}` }],
  };
}

it.each<[string, SeededBug, RegExp]>([
  [
    'an unknown check',
    { ...serviceBug, scenario: { ...serviceBug.scenario, check: 'none' } },
    /no such check/,
  ],
  ['an I/O error', bugThatRuns("process.chdir('/none')"), /could not run/],
  ['a crash during set-up', bugThatRuns('null.field'), /cannot run the check/],
  ['an undefined name in the services', bugThatRuns('missing()'), /missing is not defined/],
  [
    'an undefined name in the roles',
    {
      ...(seededBugs[0] as SeededBug),
      patches: [{ file: 'acceptor.js', in: 'promise', find: 'bal < state.maxBal', replace: 'missing()' }],
    },
    /is invalid: .*missing is not defined/,
  ],
])('reports %s as an error, not as a kill', async (_, bug, message) => {
  await expect(evaluateBug({ bug, limits })).rejects.toThrow(message);
});
