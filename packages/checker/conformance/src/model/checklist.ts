import { Checklist } from '@synod/checklist/internal';
import { checklistFor, type Policy } from '@synod/compiler/internal';
import type { StateSpace } from '../trace/space/state-space.js';
import { engineAssumptions } from './assumptions.js';
import type { OpenedEngine } from './module.js';

/**
 * Lists the checks of a model under a front end's policy. The assumptions are already decided.
 *
 * @throws InputError if the cfg file has a section that the policy rejects
 */
export function modelChecklist(
  { space: { checks } }: { readonly space: Pick<StateSpace, 'checks'> },
  policy: Policy,
): Checklist {
  const checklist = checks === undefined ? new Checklist() : checklistFor(checks, policy);
  for (const { name, error, isExported } of checks?.assumptions ?? []) {
    const check = { kind: 'assumption', name } as const;
    if (error === undefined) checklist.pass(check, 1);
    else if (isExported === true) checklist.waive(check, 'left-to-tlc');
    else checklist.leaveUndecided(check, error);
  }
  if (checks?.config === undefined) {
    const check = { kind: 'cfg', name: 'the assumptions, invariants and properties' } as const;
    checklist.add(check);
    checklist.waive(check, 'no-module');
  }
  return checklist;
}

/**
 * Like `modelChecklist`, for a compiled specification.
 *
 * @throws InputError `assumption` if one is false
 */
export function engineChecklist({ engine, spec }: OpenedEngine, policy: Policy): Checklist {
  const checks = { modules: spec.modules, config: spec.config, assumptions: engineAssumptions(engine, spec) };
  return modelChecklist({ space: { checks } }, policy);
}
