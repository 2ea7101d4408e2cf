// An INSTANCE must supply every constant and variable of its module, so a new one breaks the modules of users.

import { join } from 'node:path';
import { stepFormulas } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import { expect, it } from 'vitest';
import { root } from '../root.js';

it('ObservedRaft has the constants and variables of release 1.1.0', async () => {
  const { modules } = await loadSpecification(join(root, 'specs/ObservedRaft.tla'));
  const { constants, variables } = stepFormulas(modules, 'ObservedRaft', undefined);
  expect([...constants].toSorted().join(' ')).toBe('Command FirstIndex None Server Voters');
  expect([...variables].toSorted().join(' ')).toBe(
    'acked buffered campaign commitTerm committed configs counted currentTerm disk leader led log machine snapshot votedFor votes',
  );
});
