import { it } from 'vitest';
import { expectChecked } from './check-table.js';

it("synod check: the small models have the same states and transitions as TLC's exports", async () => {
  await expectChecked('small');
});
