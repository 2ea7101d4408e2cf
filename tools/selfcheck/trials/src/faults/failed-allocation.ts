/** The size of a value that a member fails to store. The workloads write none of this size. */
export const failingValueBytes = 20_000;

/** The signal that makes a member fail when it next stores such a value. */
export const failAllocationSignal = 'SIGUSR2';

/**
 * Prepares this member's process for the fault.
 *
 * @param readState reads the member's local state. Right after the failure, it must throw
 */
export function installFailedAllocation(readState: () => unknown): void {
  process.once(failAllocationSignal, () => {
    const allocate = Buffer.allocUnsafeSlow.bind(Buffer);
    Buffer.allocUnsafeSlow = (size) => {
      if (size < failingValueBytes || size > failingValueBytes + 1000) return allocate(size);
      const error = new RangeError('Array buffer allocation failed');
      // Network buffers may have the same size.
      if (error.stack?.includes('putItem') !== true) return allocate(size);
      queueMicrotask(() => exitIfReadable(readState));
      throw error;
    };
  });
}

function exitIfReadable(readState: () => unknown): void {
  try {
    readState();
  } catch {
    return;
  }
  console.error('synod: the state was readable after a command had failed halfway.');
  process.exit(1);
}
