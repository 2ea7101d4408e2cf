import { expect, it } from 'vitest';
import { evaluateBug } from '../evaluate.js';
import { serviceBugs } from './services.js';

it.each(serviceBugs)('kills $id', async (bug) => {
  const { trial } = await evaluateBug({ bug, limits: { seeds: 1, crossCheckRuns: 0 } });
  // The message must describe an observed violation, not a failure of the check itself.
  expect(trial.violations.answer?.sentence).toMatch(/^[a-z].* /);
});
