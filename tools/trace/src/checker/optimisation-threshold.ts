import { setV8Flags } from '../loader/load.js';

/**
 * Raises V8's optimisation threshold and reduces inlining. Commands such as `check` and `validate` run many functions,
 * each only briefly. With V8's defaults, they spend half of their CPU time optimising code that is about to finish.
 * The flags affect the whole process, so call this before starting workers.
 */
export function raiseOptimisationThreshold(): void {
  setV8Flags({ 'invocation-count-for-turbofan': 20_000, 'max-inlined-bytecode-size-cumulative': 300 });
}

/**
 * Tunes the garbage collector for a stream of short-lived events. By default, V8 lets the heap grow to four times its
 * live size, and takes the first events, which are all kept, as a sign that later ones belong in the old generation.
 */
export function tuneHeapForStreaming(): void {
  setV8Flags({ 'heap-growing-percent': 120, 'allocation-site-pretenuring': false });
}

/**
 * Stops V8 from inlining array methods. An inlined `map` returns another kind of array than the built-in one, so all
 * code that has seen such arrays, as the elements of sets, would be deoptimised and compiled again.
 */
export function keepArrayMethodsOutOfLine(): void {
  setV8Flags({ 'turbo-inline-array-builtins': false });
}
