import { expect, it } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { releasedRaces } from './released-races.js';
import { outcome, silenceWarnings } from './steps.js';

silenceWarnings();

it.each(releasedRaces)('still finds or doubts the race of $name', async ({ scenario }) => {
  const result = await outcome(assertSchedules('Limiter', scenario));
  expect(result).toMatch(/^diverges.*does not allow Start|^inconclusive.*doubt no-concurrency/s);
});
