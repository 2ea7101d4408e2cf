import type { TestCluster } from '../cluster.js';

/** An operational event of the lifecycle test. */
export interface LifecycleEvent {
  readonly name: string;
  readonly run: () => Promise<void>;
}

export interface EventOptions {
  readonly members: TestCluster;
  readonly folder: string;
  /** Wipes a member's data and adds it back as its own replacement. */
  readonly replace: (id: string) => Promise<void>;
}
