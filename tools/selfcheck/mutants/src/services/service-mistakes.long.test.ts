import { expect, it } from 'vitest';
import { judge } from '../protocol/judge-mistake.js';
import { serviceMistakes } from './service-mistakes.js';

it.each(serviceMistakes)('$id is noticed', { timeout: 60_000 }, async (mistake) => {
  const { trial } = await judge({ mistake, bounds: { seeds: 1, alone: 0 } });
  // Nothing that merely went wrong in the check itself: a sentence about what somebody saw.
  expect(trial.violations.answer?.sentence).toMatch(/^[a-z].* /);
});
