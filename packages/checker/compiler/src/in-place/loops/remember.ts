import { attempt, budget } from '../values/budget.js';
import { listText } from '../values/canonical.js';
import { isLarge, type Operand, type Value } from '../values/values.js';

const minCost = 100;
const maxKeys = 5000;

/**
 * Makes a costly function remember its small results for small values. A few variables often recur while the state as a
 * whole does not, and the ordinary engine gains from that too. It stops for good once it has missed far more often than not.
 */
export function remembering(evaluate: (...values: Value[]) => Operand): typeof evaluate {
  const results = new Map<string | undefined, Operand>();
  let cost = 0;
  let surplus = maxKeys / 2;
  return (...values) => {
    const { credit } = budget;
    let key: string | undefined;
    if (cost > minCost && surplus > 0) {
      budget.credit = Math.min(cost, 10 * minCost);
      key = attempt(() => listText('<', values));
      budget.credit = credit;
      const known = results.get(key);
      surplus += known !== undefined ? 1 : key === undefined ? -50 : -1 - (key.length >> 8);
      if (known !== undefined) return known;
    }
    const result = evaluate(...values);
    cost = credit - budget.credit;
    if (key !== undefined && !isLarge(result) && results.size < maxKeys) results.set(key, result);
    return result;
  };
}
