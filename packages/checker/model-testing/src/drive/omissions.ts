import { type OmittedPart, omittedParts, type StateSpace, traceKey } from '@synod/state-space/internal';
import type { Check } from '@synod/trace-validation/internal';
import { withoutHidden } from './hidden-variables.js';

export interface Omission extends OmittedPart {
  readonly variable: string;
}

/** The variables of a state, and the parts of their values, that a matching observation leaves out. */
export function omissions(checks: readonly Check[], space: StateSpace, state: number): readonly Omission[] {
  return space.values(state).flatMap((value, i) => {
    const variable = space.variables[i] as string;
    const pattern = checks.find(({ name }) => name === variable)?.pattern;
    const parts =
      pattern === undefined ? [{ path: variable, value }] : omittedParts(pattern, value, variable);
    return parts.map((part) => ({ ...part, variable }));
  });
}

/** What an observation must contain. */
export interface Strictness {
  readonly strict: boolean;
  readonly hiddenVariables: readonly string[];
}

/** Whether a matching observation has all that the test requires of it. */
export function isComplete(
  checks: readonly Check[],
  space: StateSpace,
  state: number,
  { strict, hiddenVariables }: Strictness,
): boolean {
  return !strict || omissions(checks, withoutHidden(space, hiddenVariables), state).length === 0;
}

/** Collects what observations omit, except for the parts of a variable that never change and are never reported. */
export interface OmissionLog {
  /** The omitted paths of each variable. */
  readonly paths: ReadonlyMap<string, ReadonlySet<string>>;
  /** Records all that one observation omits from one state. */
  record(omitted: readonly Omission[]): void;
}

/** Beyond this many paths in a variable, the variable itself is listed. */
const maxPaths = 10;

export function createOmissionLog(): OmissionLog {
  const paths = new Map<string, Set<string>>();
  const list = ({ variable, path }: Omission): void => {
    const listed = paths.getOrInsertComputed(variable, () => new Set<string>());
    if (!listed.has(path)) listed.add(listed.size < maxPaths ? path : variable);
  };
  let first: ReadonlyMap<string, Omission> | undefined;
  return {
    paths,
    record(omitted) {
      const current = new Map(omitted.map((part) => [part.path, part]));
      first ??= current;
      for (const part of first.values()) if (!current.has(part.path)) list(part);
      for (const part of omitted) {
        const original = part.path === part.variable ? undefined : first.get(part.path);
        if (original === undefined || traceKey(original.value) !== traceKey(part.value)) list(part);
      }
    },
  };
}
