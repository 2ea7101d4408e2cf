import type { StateFilter } from '@synod/spec';

/** Returns the states that satisfy a predicate. */
export const pickByReads: StateFilter = (_, states, condition) =>
  [...states].filter((state) => condition(state));
