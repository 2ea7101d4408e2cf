import { expect, it } from 'vitest';
import { resolveTiming } from './timing.js';

it('fills in the defaults', () => {
  expect(resolveTiming({ startup: 3, resend: 2 })).toEqual({
    heartbeat: 1,
    electionTimeout: { min: 6, max: 12 },
    startup: 3,
    resend: 2,
    requestTimeout: 100,
  });
});

it('refuses an unknown option', () => {
  expect(() => resolveTiming({ outcome: 7 } as never)).toThrow('"timing.outcome"');
});
