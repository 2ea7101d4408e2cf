import { attempt, budget } from '../values/budget.js';
import { listText } from '../values/canonical.js';
import { isLarge, type Operand, type Value } from '../values/values.js';

/** In units of credit: the cost of a call that is worth remembering, and the most that its key may cost. */
const minCost = 100;
const maxKeyCost = 1000;
const maxKeys = 5000;
/** In misses, each of which cancels a hit: the allowance at the start, and the loss if a key cannot be built. */
const initialMisses = 2500;
const missesPerFailedKey = 50;
const keyCharactersPerMiss = 256;

/**
 * Makes a costly function remember its small results for small values. A few variables often recur while the state as a
 * whole does not, and the ordinary engine gains from that too. It stops for good once it has missed far more often than not.
 */
export function remembering(evaluate: (...values: Value[]) => Operand): typeof evaluate {
  const results = new Map<string | undefined, Operand>();
  let cost = 0;
  let surplus = initialMisses;
  return (...values) => {
    const { credit } = budget;
    let key: string | undefined;
    if (cost > minCost && surplus > 0) {
      budget.credit = Math.min(cost, maxKeyCost);
      key = attempt(() => listText('<', values));
      budget.credit = credit;
      const known = results.get(key);
      if (known !== undefined) {
        surplus += 1;
        return known;
      }
      surplus -= key === undefined ? missesPerFailedKey : 1 + Math.floor(key.length / keyCharactersPerMiss);
    }
    const result = evaluate(...values);
    cost = credit - budget.credit;
    if (key !== undefined && !isLarge(result) && results.size < maxKeys) results.set(key, result);
    return result;
  };
}
