import type { Constants, Specification } from '@synod/spec';
import { TlaSet, type TlaValue } from '@synod/tla';
import { inferConstants, inferredConstantsText } from './infer-constants.js';
import type { ScalarRun } from './scalar-run.js';
import { traceConstants } from './trace-constants.js';

export interface RunConstants {
  /** All constants except `Ballot`, which is chosen to fit the trace. */
  readonly constants: Constants;
  /** The highest ballot, if the header declares them. */
  readonly bound: number | undefined;
  readonly assumptions: readonly string[];
}

/**
 * Takes each constant from a trace's header, or else from `defaults`, or else infers it from the trace.
 *
 * @throws InputError if a constant is unknown or cannot be inferred, or the ballots are not 0..n
 */
export function runConstants(
  { trace, showJson }: ScalarRun,
  specification: Specification,
  defaults?: Constants,
): RunConstants {
  const { constantNames, name: module } = specification;
  const fromHeader = traceConstants(trace, constantNames);
  const { Ballot: _, ...specified } = { ...defaults, ...fromHeader };
  const missing = constantNames.filter((name) => name !== 'Ballot' && specified[name] === undefined);
  const inferred = missing.length === 0 ? new Map<string, never>() : inferConstants(trace, missing, module);
  const header = { ...trace.header, constants: inferred };
  const constants = { ...traceConstants({ header }, constantNames), ...specified };
  const { Ballot } = fromHeader;
  // Reports a set that is not 0..n as the specification does.
  if (Ballot !== undefined && !isBallotRange(Ballot)) specification.constants({ ...constants, Ballot });
  return {
    constants,
    bound: Ballot instanceof TlaSet ? Ballot.size - 1 : undefined,
    assumptions: inferred.size === 0 ? [] : [inferredConstantsText(inferred, showJson)],
  };
}

function isBallotRange(ballots: TlaValue): boolean {
  return ballots instanceof TlaSet && ballots.elements.every((ballot, i) => ballot === i);
}

export function membersOf(constants: Constants, name: string): readonly TlaValue[] {
  const value = constants[name];
  return value instanceof TlaSet ? value.elements : [];
}
