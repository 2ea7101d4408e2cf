// Decides the `_POSSIBLE` conditions of the cfg file.
import type { Check } from '@synod/checklist/internal';
import type { Job } from './job.js';
import { isReduced, type Search } from './search.js';

/** The condition that a check stands for, if any. `checkModel` can have no new kinds, so it is an entry of the cfg file. */
export function possibilityOf({ kind, name }: Check): string | undefined {
  return kind === 'cfg' ? /^_POSSIBLE (.*)/.exec(name)?.[1] : undefined;
}

/** Whether a state or a step satisfies the condition, or the reason why that is unknown. */
export function isPossible(name: string, { model }: Job, search: Search): boolean | string {
  const { ending, unreduced, externalEngine, left } = search;
  const found = unreduced?.possible?.get(name) ?? search.possible?.get(name);
  if (found === true) return true;
  if (model.engine.possibilities?.some((condition) => condition.name === name) !== true)
    return 'it has side effects, such as Print or TLCGet, so it cannot be evaluated after the search';
  if (ending.type === 'walked') return 'it requires an exhaustive search';
  if (ending.type !== 'complete' || (left ?? 0) > 0) return 'not all states were explored';
  if (found === false && isReduced(model) && unreduced === undefined)
    return 'VIEW or SYMMETRY may hide a witness, and there is no complete search without them';
  if (found !== undefined) return found;
  return externalEngine === undefined
    ? 'the search for a witness was stopped'
    : 'the TLC engine does not evaluate it; run without --engine tlc';
}
