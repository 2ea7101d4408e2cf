import { type Check, Checklist } from '@synod/checklist/internal';
import { checklistFor, findIgnoredInput, type Policy } from '@synod/compiler/internal';
import type { ExtendedSpace, SpaceChecks } from '../space/state-space.js';
import { engineAssumptions } from './assumptions.js';
import { listUnnamedSteps } from './event-checks.js';
import type { OpenedEngine, OpenedModule } from './module.js';

/** A state space, or only its checks. */
export type CheckedSpace = ExtendedSpace | Pick<ExtendedSpace, 'checks'>;

/** What a module and its cfg file ask for. */
export function spaceChecks(
  { modules, root, config, events, formulas: { ignoredConjuncts, nextName } }: OpenedModule,
  assumptions: SpaceChecks['assumptions'],
): SpaceChecks {
  if (config !== undefined) findIgnoredInput(modules, root, config);
  return { modules, root, config, events, assumptions, ignoredConjuncts, nextName };
}

/** The conjuncts of the specification that a behaviour of the state space need not satisfy. */
export function conjunctChecks({ checks }: CheckedSpace): readonly Check[] {
  return (checks?.ignoredConjuncts ?? []).map((text) => ({ kind: 'cfg', name: `the conjunct ${text}` }));
}

export const ignoredConjunctReason =
  'only Init and Next of a SPECIFICATION are applied, and this is not known to be pure liveness';

/**
 * Lists the checks of a model under a front end's policy. The assumptions are already decided.
 *
 * @throws InputError if the cfg file has a section that the policy rejects
 */
export function modelChecklist(
  { space: { checks } }: { readonly space: CheckedSpace },
  policy: Policy,
): Checklist {
  const checklist = checks === undefined ? new Checklist() : checklistFor(checks, policy);
  for (const { name, error, isInfinite } of checks?.assumptions ?? []) {
    const check = { kind: 'assumption', name } as const;
    if (error === undefined) checklist.pass(check, { unit: 'evaluations', count: 1 });
    else if (isInfinite === true) checklist.remark(check, 'unevaluated-assumption', error);
    else checklist.leaveUndecided(check, error);
  }
  for (const check of conjunctChecks({ checks })) {
    checklist.add(check);
    checklist.leaveUndecided(check, ignoredConjunctReason);
  }
  listUnnamedSteps(checklist, { checks });
  if (checks?.config === undefined) {
    checklist.remark({ kind: 'cfg', name: 'the assumptions, invariants and properties' }, 'no-module');
  }
  return checklist;
}

/**
 * Like `modelChecklist`, for a compiled specification.
 *
 * @throws InputError `assumption` if one is false
 */
export function engineChecklist({ engine, spec }: OpenedEngine, policy: Policy): Checklist {
  const checks = spaceChecks(spec, engineAssumptions(engine, spec));
  return modelChecklist({ space: { checks } }, policy);
}
