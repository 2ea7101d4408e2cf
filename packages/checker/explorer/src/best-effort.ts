import { withTimeLimit } from '@synod/compiler/explore/internal';

/** The minimum time allowed for an explanation, even if the deadline has passed. */
const graceMs = 1000;

/** Runs one part of an explanation. Returns undefined if it fails or times out. */
export type BestEffort = <T>(work: () => T) => T | undefined;

/** The verdict is known before it is explained, so no error in an explanation may propagate. The parts share one deadline. */
export function bestEffort(deadline: number | undefined): BestEffort {
  const run = withTimeLimit({
    deadline: deadline === undefined ? undefined : Math.max(deadline, performance.now() + graceMs),
  });
  return (work) => {
    try {
      return run(work)?.value;
    } catch {
      return undefined;
    }
  };
}
