import type { Config } from '@synod/tla';

/**
 * The part of a cfg file with which distributed TLC can miss states, if any. A worker skips the fingerprints that it has
 * seen, even if a constraint excluded the state or the step at the time.
 */
export function undistributableSection({ actionConstraints, constraints, view }: Config): string | undefined {
  if (actionConstraints.length > 0) return 'ACTION_CONSTRAINT';
  return view !== undefined && constraints.length > 0 ? 'VIEW together with CONSTRAINT' : undefined;
}
