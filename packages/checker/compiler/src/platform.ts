/**
 * Node's process object, or undefined in a browser. Built-in modules are loaded through it, so that bundlers need not
 * resolve them.
 */
export const nodeProcess: NodeJS.Process | undefined =
  typeof process === 'object' && 'getBuiltinModule' in process ? process : undefined;

/** SharedArrayBuffer, or ArrayBuffer on a web page that is not cross-origin isolated and so is single-threaded. */
export const SharedMemory: SharedArrayBufferConstructor =
  (globalThis as Partial<typeof globalThis>).SharedArrayBuffer ??
  (ArrayBuffer as unknown as SharedArrayBufferConstructor);

/** For Synod's own tests: makes small models take the paths that are meant for large values and long traces. */
export const isStressTest: boolean = nodeProcess?.env['SYNOD_TEST_STRESS'] === '1';
