import { isStressTest } from '../platform.js';

const maxBatchSize = isStressTest ? 3 : 4096;

/** Estimates the time that a thread takes to expand one state. */
export class CostPerState {
  msPerState = 0.1;

  /** The number of states in about a millisecond of work. */
  get batchSize(): number {
    return Math.min(Math.ceil(1 / this.msPerState), maxBatchSize);
  }

  record(states: number, elapsedMs: number): void {
    // The bound keeps a garbage collection from distorting the estimate.
    this.msPerState += (Math.min(elapsedMs / states, 4 * this.msPerState) - this.msPerState) / 4;
    this.msPerState = Math.max(this.msPerState, 1e-6);
  }
}
