import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';

const specs = new URL('../../../../specs/', import.meta.url);

/** specs/README.md explains why no model can test it. */
const redundant = 'm.type = "1a"';

it.each([
  ['MCConsensus', 1, []],
  ['MCVoting', 10, []],
  ['MCPaxosTiny', 14, [redundant, 'm.mbal >= mm.mbal']],
  ['sampled/MCPaxosSampled', 15, [redundant]],
])('judges the conditions of %s', async (model, total, untested) => {
  const options = { conditions: true, libraries: [specs] };
  expect(await checkModel(new URL(`${model}.tla`, specs), options)).toMatchObject({
    verdict: 'holds',
    conditions: { total, undecided: 0, untested: untested.map((text) => ({ text })) },
  });
});
