import type { ExtendedSpace } from '@synod/conformance/internal';

/** In Paxos.tla a vote also promises its ballot, so the answer to a prepare that arrives later repeats that promise. */
export function impliedActionsOf(bundledModule: string): ReadonlyMap<string, string> | undefined {
  return bundledModule === 'Paxos' ? new Map([['Phase2b', 'Phase1b']]) : undefined;
}

/** Applies to all spaces of a newly opened model, because they share its checks. */
export function declareImpliedActions({ checks }: ExtendedSpace, bundledModule: string): void {
  if (checks !== undefined) checks.impliedActions = impliedActionsOf(bundledModule);
}
