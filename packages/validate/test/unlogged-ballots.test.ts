import { expect, it } from 'vitest';
import { header } from './any-json/cases.js';
import { reportsOf, step } from './own-names.js';

it('does not call an action disabled if it is enabled only in unlogged ballots', async () => {
  const runs = [step('Phase1a', -2), step('Phase2a', 1, 'tea')].map((event) => [header, event]);
  expect((await reportsOf(runs, {})).map(({ divergence }) => divergence?.prefixes[0])).toMatchObject([
    { enabled: ['Phase1a(...)'], next: [{ kind: 'parameters' }] },
    { enabled: ['Phase1a(1)'], next: [{ kind: 'action' }] },
  ]);
});
