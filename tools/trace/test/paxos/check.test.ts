import { expect, it } from 'vitest';
import { synod } from '../synod.js';
import { expectChecked } from './check-table.js';

it("synod conform: the small models have the same states and transitions as TLC's exports", async () => {
  await expectChecked('small');
});

it('synod conform --json has the instance names and the counts that the table omits', async () => {
  const { stdout } = await synod(['conform', 'MCPaxosOne', '--json']);
  expect(JSON.parse(stdout).models[0]).toMatchObject({
    operators: { count: 24, values: 775 },
    refinements: [
      { name: 'V', above: 'Voting', steps: 81 },
      { name: 'V!C', above: 'Consensus', steps: 81 },
    ],
  });
});
