import { expect, it } from 'vitest';
import { defaultReplicaTiming, resolveTiming } from './timing.js';

const defaults = { heartbeat: 1, electionTimeout: { min: 6, max: 12 }, resend: 4, requestTimeout: 100 };

it('maps deprecated timing options to their new names', () => {
  expect(resolveTiming()).toEqual(defaults);
  // oxlint-disable-next-line typescript/no-deprecated -- kept for compatibility
  expect(resolveTiming({ patience: { least: 2, most: 3 }, outcome: 7 })).toEqual({
    ...defaults,
    electionTimeout: { min: 2, max: 3 },
    requestTimeout: 7,
  });
});

it('prefers the new option names to the deprecated ones', () => {
  const timing = { electionTimeout: { min: 2, max: 3 }, requestTimeout: 7 };
  expect(resolveTiming({ ...defaultReplicaTiming, ...timing })).toEqual({ ...defaults, ...timing });
});
