import type { Checklist } from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import { constraintNames, type ExtendedSpace, type StateSpace } from '@synod/state-space/internal';

/** Coverage and model-based tests use the state graph that a cfg file defines, and check the states that they visit. */
const graphPolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  constraints: 'apply',
  actionConstraints: 'apply',
  invariants: 'check',
  properties: 'check',
  postconditions: { remark: 'needs-search' },
  possible: { remark: 'needs-search' },
  checkDeadlock: { remark: 'needs-search' },
  symmetry: 'reject',
  view: 'reject',
  alias: 'ignore',
  periodic: 'ignore',
};

export const coveragePolicy: Policy = graphPolicy;

export const drivePolicy: Policy = graphPolicy;

/** A replay follows one behaviour, so it needs no graph, and works with the cfg file that gave the counterexample. */
export const replayPolicy: Policy = {
  ...graphPolicy,
  invariants: { remark: 'needs-search' },
  properties: { remark: 'needs-search' },
  symmetry: 'ignore',
  view: 'ignore',
};

/** Names the constraints that bound a state graph, such as `CONSTRAINT Bound`. Empty if none is known. */
export function constraintsOf({ checks, exportedUnder }: ExtendedSpace): string {
  return (exportedUnder ?? constraintNames(checks?.config)).join(', ');
}

/** Records that a state graph lacks the steps that its constraints exclude. */
export function listExcludedSteps(checklist: Checklist, space: StateSpace): void {
  const constraints = constraintsOf(space);
  if (constraints === '') return;
  checklist.remark({ kind: 'transitions', name: `the steps beyond ${constraints}` }, 'excluded');
}
