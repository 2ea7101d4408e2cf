import { setV8Flags } from '../../loader/load.js';

/** Changing a V8 flag makes later threads start more slowly, and a short search has little to free. */
const delayMs = 2000;

/**
 * V8 lets a heap quadruple between full collections, which would keep the caches that a long search has dropped. The
 * flag affects the whole process, so the library does not set it.
 */
export function limitHeapGrowth(): void {
  setTimeout(() => setV8Flags({ 'heap-growing-percent': 40 }), delayMs).unref();
}
