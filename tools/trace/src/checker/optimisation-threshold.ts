/**
 * Sets V8's optimisation threshold to about seven times its default. The threshold counts executed bytecode in Node 20,
 * and invocations in later versions.
 */
const thresholdFlag = process.versions.node.startsWith('20.')
  ? '--interrupt-budget=500000'
  : '--invocation-count-for-turbofan=20000';

/**
 * Raises V8's optimisation threshold and reduces inlining. Commands such as `check` and `validate` run many functions,
 * each only briefly. With V8's defaults, they spend half of their CPU time optimising code that is about to finish.
 * The flags affect the whole process, so call this before starting workers.
 */
export function raiseOptimisationThreshold(): void {
  // A static import would load the module on the main thread of every command.
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  setFlagsFromString(thresholdFlag);
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=300');
}

/**
 * Tunes the garbage collector for a stream of short-lived events. By default, V8 lets the heap grow to four times its
 * live size, and takes the first events, which are all kept, as a sign that later ones belong in the old generation.
 */
export function tuneHeapForStreaming(): void {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  setFlagsFromString('--heap-growing-percent=120');
  setFlagsFromString('--no-allocation-site-pretenuring');
}
