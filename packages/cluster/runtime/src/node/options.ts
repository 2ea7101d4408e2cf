import { namesOf } from '@synod/options';
import type { Cluster, NodeId } from '@synod/roles';
import { defaultTiming } from '@synod/roles/internal';
import { rejectUnknownOptions } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import type { Ledger } from '../storage/ledger.js';
import type { Transport } from '../transport/transport.js';
import type { NodeLog } from './logger.js';
import type { NodeMetrics } from './metrics.js';
import type { TraceStore } from './traces.js';

export interface NodeOptions {
  readonly id: NodeId;
  /** The cluster configuration, identical on every node. It must have passed `validateCluster`. */
  readonly cluster: Cluster;
  /** The node's write-ahead log (WAL). The node closes it when it stops. */
  readonly ledger: Ledger;
  readonly transport: Transport;
  /** Where traces are stored (default: no traces). */
  readonly traces?: TraceStore;
  readonly timers?: Timers;
  /** Returns a random number in [0, 1). */
  readonly random?: () => number;
  readonly log?: NodeLog;
  readonly metrics?: NodeMetrics;
  readonly limits?: Partial<NodeLimits>;
  /** Failpoint hook: called whenever the node reaches a crash point, so that tests can crash it there. */
  readonly reached?: (point: CrashPoint) => void;
}

const optionNames = namesOf<NodeOptions>()(
  'id cluster ledger transport traces timers random log metrics limits reached',
);

const clusterFieldNames = namesOf<Cluster>()(
  'name acceptors proposers learners quorums learning timing lastBallot',
);

/** @throws RuntimeError `unknown-option` */
export function checkNodeOptions(options: NodeOptions): void {
  rejectUnknownOptions(options, optionNames, 'startNode');
  rejectUnknownOptions(options.limits, defaultNodeLimits, '"limits"');
  // `clusterOf` passes unknown fields through.
  rejectUnknownOptions(options.cluster, clusterFieldNames, 'The cluster');
  rejectUnknownOptions(options.cluster.timing, defaultTiming, "The cluster's timing");
}

/** A node's source of timers. */
export interface Timers {
  /**
   * Calls a function once, after `delay` milliseconds.
   *
   * @returns a function that cancels the timer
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
 * The crash points at which tests verify the order of a node's effects. `ledger`: WAL records are synced, but their
 * actions are not yet in the trace. `trace`: the actions are in the trace, but no message has been sent. `send`: a
 * message has been sent.
 */
export type CrashPoint = 'ledger' | 'trace' | 'send';

export interface NodeLimits {
  /** The maximum length of an instance name, in characters. */
  readonly instanceName: number;
  /** The maximum size of a value, in UTF-8 bytes. */
  readonly value: number;
  /** The maximum number of waiting clients. */
  readonly clients: number;
  /** The maximum number of open trace files. To open another, the node closes the least recently used one. */
  readonly openTraces: number;
}

export const defaultNodeLimits: NodeLimits = {
  instanceName: 64,
  value: 65_536,
  clients: 10_000,
  openTraces: 200,
};

/** Whether a name is valid for a Paxos instance. The rules are strict because the name appears in file paths. */
export function isInstanceName(name: string, { instanceName }: NodeLimits): boolean {
  return name.length <= instanceName && /^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(name);
}

/** @throws RuntimeError `bad-request` */
export function checkInstanceName(name: string, limits: NodeLimits): void {
  if (isInstanceName(name, limits)) return;
  throw new RuntimeError(
    'bad-request',
    `invalid instance name ${JSON.stringify(name.slice(0, limits.instanceName))}: ` +
      `expected up to ${limits.instanceName} letters, digits, dots, dashes or underscores, ` +
      'starting with a letter or digit.',
  );
}

/** @throws RuntimeError `bad-request` */
export function checkValue(value: string, limits: NodeLimits): void {
  // JavaScript callers may pass anything, and the WAL would store every Map or Set as `{}`.
  if (typeof value !== 'string')
    throw new RuntimeError(
      'bad-request',
      `the value must be a string, got ${Object.prototype.toString.call(value)}.`,
    );
  const length = new TextEncoder().encode(value).length;
  if (length > limits.value) {
    throw new RuntimeError(
      'bad-request',
      `the value is ${length} bytes, which exceeds the limit of ${limits.value}. ` +
        'Store the data elsewhere and propose a reference to it.',
    );
  }
  // A lone surrogate cannot be encoded in a message.
  if (/\p{Cs}/u.test(value)) {
    throw new RuntimeError(
      'bad-request',
      'the value is not well-formed Unicode. Propose a string that can be encoded as UTF-8.',
    );
  }
  // In traces the model value None stands for "no value".
  if (value === '' || value === 'None') {
    throw new RuntimeError(
      'bad-request',
      `${JSON.stringify(value)} cannot be proposed: it is reserved to mean "no value".`,
    );
  }
}
