/**
 * Node's process object, or undefined in a browser. Built-in modules are loaded through it, so that bundlers need not
 * resolve them.
 */
export const nodeProcess: NodeJS.Process | undefined =
  typeof process === 'object' && 'getBuiltinModule' in process ? process : undefined;

/** SharedArrayBuffer, or a substitute for web pages that may not share memory and so run a single thread. */
export const SharedMemory: SharedArrayBufferConstructor =
  (globalThis as Partial<typeof globalThis>).SharedArrayBuffer ??
  (ArrayBuffer as unknown as SharedArrayBufferConstructor);
