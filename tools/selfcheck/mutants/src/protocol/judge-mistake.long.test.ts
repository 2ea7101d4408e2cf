import { expect, it } from 'vitest';
import { serviceMistakes } from '../services/service-mistakes.js';
import { judge } from './judge-mistake.js';
import type { Mistake } from './mistake.js';
import { mistakes } from './mistake-catalogue.js';

const bounds = { seeds: 1, alone: 0 };
const service = serviceMistakes.find(({ id }) => id === 'store/two-revisions') as Mistake;

/** A mistake that runs a statement whenever a store is created. */
function inStore(statement: string): Mistake {
  const find = 'const registry = createWatchRegistry()';
  return {
    ...service,
    patches: [{ file: 'store/state-machine.js', find, replace: `${statement}; ${find}` }],
  };
}

it.each<[string, Mistake, RegExp]>([
  ['an unknown check', { ...service, scenario: { ...service.scenario, check: 'none' } }, /no such check/],
  ['an I/O error', inStore("process.chdir('/none')"), /could not run/],
  ['a crash during set-up', inStore('null.field'), /cannot run the check/],
  ['an undefined name in the services', inStore('missing()'), /missing is not defined/],
  [
    'an undefined name in the roles',
    {
      ...(mistakes[0] as Mistake),
      patches: [{ file: 'acceptor.js', in: 'promise', find: 'bal < state.maxBal', replace: 'missing()' }],
    },
    /is invalid: .*missing is not defined/,
  ],
])('%s is an error, not a catch', { timeout: 60_000 }, async (_, mistake, message) => {
  await expect(judge({ mistake, bounds })).rejects.toThrow(message);
});
