import type { SnapshotWriter } from '../store.js';

/**
 * Thresholds for log growth, in log bytes per snapshot byte written. Above `urgent`, the snapshot is written at full
 * speed. Above `max`, appends to the log are throttled.
 */
const logPerSnapshotByte = { urgent: 1 / 16, max: 1 / 4 };

/**
 * Limits how much the log grows while a snapshot is being written. Until the snapshot completes, the new entries stay
 * in memory, and so do the old values that they overwrite.
 */
export class SnapshotBackpressure {
  readonly #logAllowanceBytes: number;
  readonly #throttle: (isOn: boolean) => void;
  #logBytes = 0;
  #snapshotBytes = 0;
  #isThrottling = false;

  /**
   * @param logAllowanceBytes the log growth allowed in addition to `logPerSnapshotByte.max`, in bytes
   * @param throttle called when throttling starts or stops, and again after each snapshot chunk while throttled
   */
  constructor(logAllowanceBytes: number, throttle: (isOn: boolean) => void) {
    this.#logAllowanceBytes = logAllowanceBytes;
    this.#throttle = throttle;
  }

  /** Whether the snapshot should take all the processor time and disk bandwidth that it can get. */
  get isUrgent(): boolean {
    return this.#logBytes > this.#logAllowanceBytes / 2 + logPerSnapshotByte.urgent * this.#snapshotBytes;
  }

  recordLogGrowth(bytes: number): void {
    this.#logBytes += bytes;
    this.#update();
  }

  /** Wraps the snapshot writer to track its progress. */
  track(writer: SnapshotWriter): SnapshotWriter {
    return {
      write: async (chunk) => {
        await writer.write(chunk, this.isUrgent);
        this.#snapshotBytes += chunk.length;
        this.#update();
        if (this.#isThrottling) this.#throttle(true);
      },
      commit: () => writer.commit(),
      discard: () => writer.discard(),
    };
  }

  end(): void {
    if (this.#isThrottling) this.#throttle(false);
  }

  #update(): void {
    const isOverLimit =
      this.#logBytes > this.#logAllowanceBytes + logPerSnapshotByte.max * this.#snapshotBytes;
    if (isOverLimit === this.#isThrottling) return;
    this.#isThrottling = isOverLimit;
    this.#throttle(isOverLimit);
  }
}
