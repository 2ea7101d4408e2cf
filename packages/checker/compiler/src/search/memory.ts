import { nodeProcess } from '../platform.js';

/** The limit that a search reached when it ran out of memory. */
export type MemoryLimit =
  /** The memory for the states and their values. The search needs `neededBytes` to get any further. */
  | { readonly kind: 'states'; readonly bytes: number; readonly neededBytes: number }
  /** Node's heap, TLC's heap, or all of the machine's memory. `bytes` is absent if the size is unknown. */
  | { readonly kind: 'heap' | 'java-heap' | 'machine'; readonly bytes?: number | undefined }
  /** One value or table could not be allocated. */
  | { readonly kind: 'allocation'; readonly bytes?: undefined };

/**
 * The host's memory in bytes, or the container's memory limit if that is lower. If there is no limit, Node reports 0 or
 * a huge number.
 */
export function machineMemory(): number {
  // Browsers do not report their memory.
  if (nodeProcess === undefined) return 2 ** 31;
  return Math.min(
    nodeProcess.getBuiltinModule('node:os').totalmem(),
    nodeProcess.constrainedMemory() || Number.POSITIVE_INFINITY,
  );
}

/** Reading the heap's size takes a few microseconds. */
const pollIntervalMs = 2;
/** V8 gives up well before the heap is full, once collections stop freeing memory. */
const usableFraction = 0.9;
/** V8's reported limit includes the young generation, where interned values do not stay. */
const youngGenerationBytes = 48 * 2 ** 20;

/** The bytes that long-lived values may take on this thread's heap, which `--max-old-space-size` sets. */
export function heapLimit(): number {
  if (nodeProcess === undefined) return machineMemory();
  const v8 = nodeProcess.getBuiltinModule('node:v8');
  const flags = [nodeProcess.env['NODE_OPTIONS'], ...nodeProcess.execArgv].join(' ');
  const megabytes = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1];
  return Math.min(
    v8.getHeapStatistics().heap_size_limit - youngGenerationBytes,
    Number(megabytes ?? Number.POSITIVE_INFINITY) * 2 ** 20,
  );
}

/**
 * Watches the heap, which interned values fill however few states there are. V8 cannot recover from a full heap, so a
 * search must stop before.
 *
 * @returns a function that is cheap enough to call for each batch of states
 */
export function heapMonitor(): () => boolean {
  if (nodeProcess === undefined) return () => false;
  const v8 = nodeProcess.getBuiltinModule('node:v8');
  const limit = heapLimit();
  // A minor collection must have room to promote a third of the young generation.
  const threshold = Math.max(limit * usableFraction - youngGenerationBytes / 3, limit / 2);
  let nextPoll = 0;
  return () => {
    const now = performance.now();
    if (now < nextPoll) return false;
    nextPoll = now + pollIntervalMs;
    const oldSpaces = v8.getHeapSpaceStatistics().filter(({ space_name: name }) => !name.startsWith('new_'));
    return oldSpaces.reduce((sum, space) => sum + space.space_used_size, 0) > threshold;
  };
}
