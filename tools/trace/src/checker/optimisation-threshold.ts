/**
 * About seven times V8's default threshold, which counts executed bytecode up to Node 20 and invocations after that.
 */
const thresholdFlag = process.versions.node.startsWith('20.')
  ? '--interrupt-budget=500000'
  : '--invocation-count-for-turbofan=20000';

/**
 * Raises V8's optimisation threshold and reduces inlining. Commands such as `check` and `validate` run a lot of code
 * briefly, and by default half of their CPU time went to optimising code that soon finished, competing with the real
 * work. This affects the whole process; call it before starting workers.
 */
export function raiseOptimisationThreshold(): void {
  // A static import would load the module on the main thread of every command.
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  setFlagsFromString(thresholdFlag);
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=300');
}
