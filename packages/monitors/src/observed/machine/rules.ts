import type { Explanation, Violation } from '../monitor.js';
import type { Step } from '../steps.js';

/** The rules of ObservedStateMachine.tla. */
export const machineRules = {
  AppliesInOrder: 'a server applies entries in order, and each once',
  AppliesEveryEntry: 'a server skips only entries that no server applies',
  CommitNeverDecreases: 'the commit index does not fall while a server runs',
  ReplicasAgree: 'all replicas have the same state after the same entry',
  UsesOnlyCommitted: 'state machines and clients see only committed entries',
  ExecutedOnce: 'a request takes effect at most once',
  AcknowledgedIsExecuted: 'a request succeeds only if a committed entry has executed it',
  ReadIsFresh: 'a linearizable read sees every write that was complete when it started',
} as const;

type Rule = keyof typeof machineRules;

export function violated(rule: Rule, message: string, ...evidence: Explanation['evidence']): Violation {
  return { rule, status: 'final', explain: () => ({ message, evidence }) };
}

/** A violation unless another server provides what is missing. It ranks after the rules of the log. */
export function pending(rule: Rule, message: string): Violation {
  return {
    ...violated(rule, message),
    status: 'pending',
    rank: 2 ** 52 + Object.keys(machineRules).indexOf(rule),
  };
}

export function uncommitted(
  { server, index }: Step & { readonly index: number },
  lastCommitted: number,
): Violation | undefined {
  if (index <= lastCommitted) return undefined;
  return pending(
    'UsesOnlyCommitted',
    `${server} uses the entries up to ${index}, but no line has committed entry ${lastCommitted + 1}`,
  );
}
