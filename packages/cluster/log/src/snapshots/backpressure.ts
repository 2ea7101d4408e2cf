import type { SnapshotWriter } from '../store.js';

/**
 * The bytes by which the log may grow for each byte of the snapshot: above `urgent` the snapshot runs without
 * pauses, and above `max` the log has to wait for it.
 */
const logPerSnapshotByte = { urgent: 1 / 16, max: 1 / 4 };

/**
 * Makes a snapshot keep pace with the log that grows while it is written. That log stays in memory, and so do the parts
 * of the state that it overwrites.
 */
export class SnapshotBackpressure {
  readonly #maxLeadBytes: number;
  readonly #throttle: (isOn: boolean) => void;
  #logBytes = 0;
  #snapshotBytes = 0;
  #isThrottling = false;

  /**
   * @param maxLeadBytes the bytes by which the log may grow beyond that ratio
   * @param throttle called when the log must start or stop waiting, and again for each chunk that is written while it waits
   */
  constructor(maxLeadBytes: number, throttle: (isOn: boolean) => void) {
    this.#maxLeadBytes = maxLeadBytes;
    this.#throttle = throttle;
  }

  /** Whether the snapshot should take all the processor time and disk bandwidth that it can get. */
  get isUrgent(): boolean {
    return this.#logBytes > this.#maxLeadBytes / 2 + logPerSnapshotByte.urgent * this.#snapshotBytes;
  }

  addLog(bytes: number): void {
    this.#logBytes += bytes;
    this.#update();
  }

  /** Wraps the writer of the snapshot to follow its progress. */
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
    const isAhead = this.#logBytes > this.#maxLeadBytes + logPerSnapshotByte.max * this.#snapshotBytes;
    if (isAhead === this.#isThrottling) return;
    this.#isThrottling = isAhead;
    this.#throttle(isAhead);
  }
}
