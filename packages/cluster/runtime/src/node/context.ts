import type { Input } from '@synod/roles';
import type { Handshake } from './handshake.js';
import type { Instance, Instances } from './instances.js';
import type { NodeLimits, NodeOptions } from './options.js';
import type { OpenTraces } from './traces.js';

/** The components of a running node: its options with the defaults filled in, and its state. */
export interface NodeContext extends Required<Omit<NodeOptions, 'traces' | 'limits'>> {
  readonly limits: NodeLimits;
  /** Undefined if the node writes no trace. */
  readonly traces: OpenTraces | undefined;
  readonly instances: Instances;
  readonly handshake: Handshake;
  /** Passes an input to the roles (proposer, acceptor, learner) of a Paxos instance, if the node may process it now. */
  readonly step: (instance: Instance, input: Input) => void;
}
