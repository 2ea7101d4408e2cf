import type { CheckResult } from '@synod/explorer';
import { key } from '@synod/tla';
import type { Behaviour, Violation } from '../types.js';

/** Converts the counterexample, the witness or the path to an evaluation error of a model check to content for the page. */
export function toBehaviour(result: CheckResult): Behaviour {
  const errorTrace = result.verdict === 'inconclusive' ? result.errorTrace : undefined;
  const { steps = [] } = result.counterexample ?? result.witness ?? errorTrace ?? {};
  const violation = violationOf(result);
  return {
    path: steps.map(({ action = '' }) => action),
    states: steps.map(({ state }) =>
      Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
    ),
    ...(violation && { violation }),
  };
}

function violationOf({ violation, counterexample }: CheckResult): Violation | undefined {
  if (violation === undefined) return undefined;
  const { falseConditions, loop, abstractStep } = counterexample;
  return {
    headline: headlineOf(violation),
    conditions: falseConditions,
    reasons: loop?.reasons ?? (abstractStep ? [abstractStep.message] : reasonsOf(violation)),
    ...(loop && { loop }),
  };
}

function reasonsOf(violation: NonNullable<CheckResult['violation']>): readonly string[] {
  if (violation.kind === 'assertion') return [violation.message];
  return violation.kind === 'dead-end'
    ? [`No path leads from the last state to one in which \`${violation.name}\` is TRUE or a non-empty set.`]
    : [];
}

function headlineOf({ kind, name }: NonNullable<CheckResult['violation']>): string {
  switch (kind) {
    case 'deadlock':
      return 'Deadlock: no step is enabled.';
    case 'assertion':
      return 'An assertion failed.';
    case 'assumption':
      return falseAssumptionText(name);
    case 'dead-end':
      return `${name} can become unreachable.`;
    case 'unreachable':
      return `${name} is false in every reachable state.`;
    case 'unmatched':
      return `No step matches the record ${name}.`;
    default:
      return `${name} is violated.`;
  }
}

export function falseAssumptionText(name: string): string {
  return `An assumption is false: ${name}.`;
}
