import type { Policy } from '@synod/compiler/internal';

/** What the model checker does with each section of a cfg file. */
export const explorePolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  invariants: 'check',
  properties: 'check',
  postconditions: 'check',
  possible: 'check',
  checkDeadlock: 'check',
  constraints: 'apply',
  actionConstraints: 'apply',
  symmetry: 'apply',
  view: 'apply',
  alias: 'apply',
  periodic: 'ignore',
};
