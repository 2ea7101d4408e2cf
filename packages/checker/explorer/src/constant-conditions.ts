// Lists the checks that hold because a condition in them never changes its value.
import { decisiveSelfComparison, describeFormula, type Probe, tautologies } from '@synod/compiler/internal';
import type { Doubt, Job } from './job.js';

export function trueByForm({ model, config }: Job): readonly Doubt[] {
  // The claims of theorems follow these, and may be trivial.
  const lowered = {
    ...model.lowered,
    invariants: model.lowered.invariants.slice(0, config.invariants.length),
  };
  const evident = tautologies(lowered).map(({ check, root }) => ({
    ...check,
    reason: `it cannot fail, because ${describeFormula(root.op === 'call' ? root.definition.body : root)} is true whatever the state`,
  }));
  const selfComparing = lowered.invariants.flatMap(({ name, body }) => {
    const comparison = decisiveSelfComparison(body, lowered.lowering);
    if (comparison === undefined) return [];
    const reason = `it is true in every state, reachable or not, because ${describeFormula(comparison)} compares a value with itself`;
    return [{ kind: 'invariant', name, reason } as const];
  });
  return [...evident, ...selfComparing].map((check) => ({ ...check, waiver: 'cannot-fail' }));
}

/**
 * At most one doubt for each check, because one mistake tends to keep several conditions constant.
 *
 * @param unwitnessed the probes that were reached, but have no witness
 */
export function constantConditions(unwitnessed: readonly Probe[], scope: string): readonly Doubt[] {
  return [...new Set(unwitnessed.map(({ check }) => check.name))].flatMap((name): readonly Doubt[] => {
    const own = unwitnessed.filter(({ check }) => check.name === name);
    const probe = own.find(({ isDecisive }) => isDecisive === true) ?? own[0];
    if (probe === undefined || own.some(hasOwnRemark)) return [];
    const { check, subject, isDecisive } = probe;
    const reason = explanation(probe, scope);
    if (isDecisive === true)
      return [{ ...check, waiver: 'cannot-fail', reason: `it cannot fail, because ${reason}` }];
    // The rest of the check has passed.
    const part = `the condition at ${subject.span.line}:${subject.span.column} in ${name}`;
    return [{ kind: check.kind, name: part, waiver: 'constant-condition', reason }];
  });
}

export const hasOwnRemark = ({ role }: Probe): boolean => role === 'premise' || role === 'abstract step';

/** Appends the string that the model never assigns, if there is one. */
export const withCause = (observation: string, cause: string | undefined): string =>
  cause === undefined ? observation : `${observation}; ${cause}`;

function explanation(probe: Probe, scope: string): string {
  const { role, subject, needed, isInitial, steps } = probe;
  const text = describeFormula(subject);
  const value = needed === true ? 'false' : 'true';
  const unit = isInitial === true ? 'initial state' : steps.length > 0 ? 'step' : 'reachable state';
  switch (role) {
    case 'subscript':
      return `no step${scope} changes its subscript ${text}; use the variables that the action constrains`;
    case 'range':
      return `${text} is empty in every ${unit}${scope} that evaluates it`;
    case 'goal':
      return isInitial === true
        ? `${text} is already ${value} in every ${unit}; write []<> or ~> to require it later too`
        : `${text} is already ${value} whenever it is awaited${scope}`;
    default:
      return withCause(
        `${text} is ${value} in every ${unit}${scope} that evaluates it`,
        probe.misspelling?.(),
      );
  }
}
