import type { TestCluster } from '../cluster.js';
import type { FaultTestHost } from '../host.js';

/** An operational event of the lifecycle test. */
export interface LifecycleEvent {
  readonly name: string;
  readonly run: () => Promise<void>;
}

export interface EventOptions {
  readonly host: Pick<FaultTestHost, 'freePorts'>;
  readonly members: TestCluster;
  readonly folder: string;
  /** Wipes a member's data and adds it back as its own replacement. */
  readonly replace: (id: string) => Promise<void>;
}
