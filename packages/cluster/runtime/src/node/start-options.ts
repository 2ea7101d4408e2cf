import { namesOf } from '@synod/options';
import { type Cluster, defaultTiming, type NodeId } from '@synod/roles';
import { refuseUnknown } from '../config/check-options.js';
import { RuntimeError } from '../runtime-error.js';
import type { Ledger } from '../storage/ledger-records.js';
import type { Transport } from '../transport/transport.js';
import type { TraceStore } from './instance-traces.js';
import type { NodeLog } from './node-log.js';
import type { NodeMetrics } from './node-metrics.js';

export interface NodeOptions {
  readonly id: NodeId;
  /** The cluster, the same on every node. `clusterProblems` must find no problem in it. */
  readonly cluster: Cluster;
  /** The ledger, which holds everything that the node must not forget. The node closes it when it stops. */
  readonly ledger: Ledger;
  readonly transport: Transport;
  /** The place for traces (default: none are written). */
  readonly traces?: TraceStore;
  readonly timers?: Timers;
  /** Returns a number from 0 up to 1 (excluded). */
  readonly random?: () => number;
  readonly log?: NodeLog;
  readonly metrics?: NodeMetrics;
  readonly limits?: Partial<NodeLimits>;
  /** Called at each of these moments. Tests crash the node there. */
  readonly reached?: (moment: Moment) => void;
}

const names = namesOf<NodeOptions>()(
  'id cluster ledger transport traces timers random log metrics limits reached',
);

const clusterNames = namesOf<Cluster>()(
  'name acceptors proposers learners quorums learning timing lastBallot',
);

/** @throws RuntimeError `unknown-option` */
export function checkNodeOptions(options: NodeOptions): void {
  refuseUnknown(options, names, 'startNode');
  refuseUnknown(options.limits, defaultNodeLimits, 'The option "limits"');
  // `clusterOf` passes on whatever it is given.
  refuseUnknown(options.cluster, clusterNames, 'The cluster');
  refuseUnknown(options.cluster.timing, defaultTiming, 'The timing of the cluster');
}

/** Tells a node when time is up. */
export interface Timers {
  /**
   * Calls a function once, after so many milliseconds.
   *
   * @returns a function that cancels the call
   */
  after(delay: number, fire: () => void): () => void;
}

export const systemTimers: Timers = {
  after(delay, fire) {
    const timer = setTimeout(fire, delay);
    return () => clearTimeout(timer);
  },
};

/**
 * Points at which tests crash a node, to see that it does things in the right order. `ledger`: records are
 * synced, but not yet in the trace. `trace`: their steps are in the trace, but no message is sent yet.
 * `send`: a message was sent.
 */
export type Moment = 'ledger' | 'trace' | 'send';

export interface NodeLimits {
  /** The longest name of an instance, in characters. */
  readonly instanceName: number;
  /** The longest value, in bytes of UTF-8. */
  readonly value: number;
  /** The number of clients that may wait for an answer at one time. */
  readonly clients: number;
  /**
   * The number of trace files that are open at one time. To open another one, the node closes the one used
   * longest ago.
   */
  readonly openTraces: number;
}

export const defaultNodeLimits: NodeLimits = {
  instanceName: 64,
  value: 65_536,
  clients: 10_000,
  openTraces: 200,
};

/** Whether an instance can have this name. Files are named after it. */
export function isInstanceName(name: string, { instanceName }: NodeLimits): boolean {
  return name.length <= instanceName && /^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(name);
}

/** @throws RuntimeError `bad-request` */
export function checkInstanceName(name: string, limits: NodeLimits): void {
  if (isInstanceName(name, limits)) return;
  throw new RuntimeError(
    'bad-request',
    `${JSON.stringify(name.slice(0, limits.instanceName))} cannot be the name of an instance: it may have ${limits.instanceName} letters, digits, dots, dashes and underscores, the first a letter or a digit.`,
  );
}

/** @throws RuntimeError `bad-request` */
export function checkValue(value: string, limits: NodeLimits): void {
  const length = new TextEncoder().encode(value).length;
  if (length > limits.value) {
    throw new RuntimeError(
      'bad-request',
      `the value has ${length} bytes, and may have ${limits.value}: store it elsewhere, and propose its name.`,
    );
  }
  // Half of a surrogate pair cannot be written in a message.
  if (/\p{Cs}/u.test(value)) {
    throw new RuntimeError('bad-request', 'the value is not Unicode: propose a text that UTF-8 can carry.');
  }
  // In traces the model value None stands for "no value".
  if (value === '' || value === 'None') {
    throw new RuntimeError(
      'bad-request',
      `${JSON.stringify(value)} cannot be proposed: it stands for no value.`,
    );
  }
}
