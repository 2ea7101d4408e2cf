import { attempt, budget } from '../values/budget.js';
import { listText } from '../values/canonical.js';
import type { Value } from '../values/values.js';

const minCost = 100;
const maxKeys = 2000;

/**
 * Makes a costly test remember the small values for which it holds. A few variables often recur while the state as a whole
 * does not, and the ordinary engine gains from that too. It stops for good once it has missed far more often than not.
 */
export function remembering(test: (...values: Value[]) => boolean): typeof test {
  const holdsFor = new Set<string | undefined>();
  let cost = 0;
  let surplus = maxKeys / 2;
  return (...values) => {
    const { credit } = budget;
    let key: string | undefined;
    if (cost > minCost && surplus > 0) {
      budget.credit = Math.min(cost, 10 * minCost);
      key = attempt(() => listText('<', values));
      budget.credit = credit;
      const isKnown = holdsFor.has(key);
      surplus += isKnown ? 1 : key === undefined ? -20 : -1;
      if (isKnown) return true;
    }
    const holds = test(...values);
    cost = credit - budget.credit;
    if (holds && key !== undefined && holdsFor.size < maxKeys) holdsFor.add(key);
    return holds;
  };
}
