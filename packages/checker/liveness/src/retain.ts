/**
 * Filters states in place, and returns the part of the array that holds the result. `Int32Array.prototype.filter` would
 * collect the matching states on the JavaScript heap first.
 */
export function retain(states: Int32Array, predicate: (state: number) => boolean): Int32Array {
  let count = 0;
  for (let i = 0; i < states.length; i++) {
    const state = states[i] as number;
    if (predicate(state)) states[count++] = state;
  }
  return states.subarray(0, count);
}
