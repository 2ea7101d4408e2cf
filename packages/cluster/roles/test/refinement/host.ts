import {
  type AcceptorState,
  acceptor,
  type Cluster,
  type Effect,
  type EffectQueue,
  effectQueue,
  type Input,
  type LedgerRecord,
  type NodeId,
  type NodeState,
  noTracedBallots,
  type ReadyEffect,
  type Role,
  type Timer,
  type TracedBallots,
} from '../../src/index.js';

/** A node, running or down, and its disk. */
export interface Host {
  readonly id: NodeId;
  readonly role: Role<NodeState>;
  /** Undefined while the node is down. */
  state: NodeState | undefined;
  /** The records that the node has written. The first `durable` of them survive a crash. */
  records: LedgerRecord[];
  durable: number;
  /** The number of records that were durable when the node started. */
  durableAtStart: number;
  /** The summary of the actions that the durable records represent. */
  traced: TracedBallots;
  readonly timers: Map<Timer['of'], Timer>;
  queue: EffectQueue<undefined>;
}

export function createHost(id: NodeId, role: Role<NodeState>): Host {
  const records: LedgerRecord[] = [];
  const queue = createQueue(records);
  return {
    id,
    role,
    state: role.initial,
    records,
    durable: 0,
    durableAtStart: 0,
    traced: noTracedBallots,
    timers: new Map(),
    queue,
  };
}

/** Passes an input to a node, and queues the effects. */
export function stepHost(host: Host, input: Input): void {
  if (host.state === undefined) return;
  const { state, effects } = host.role.step(host.state, input);
  host.state = state;
  host.queue.push(undefined, effects);
}

/** The effects that are ready to run. */
export function readyEffects(host: Host): readonly Exclude<Effect, { type: 'persist' }>[] {
  return host.queue
    .release(host.durable - host.durableAtStart)
    .map(({ effect }: ReadyEffect<undefined>) => effect);
}

/** Discards a node's memory and its non-durable records. */
export function crash(host: Host): void {
  host.state = undefined;
  host.records = host.records.slice(0, host.durable);
  host.timers.clear();
}

export function restart(host: Host): void {
  host.state = host.records.reduce((state, record) => host.role.restore(state, record), host.role.initial);
  host.durableAtStart = host.durable;
  host.queue = createQueue(host.records);
}

/** The acceptor state that the durable records represent. */
export function durableState({ id, records, durable }: Host, cluster: Cluster): AcceptorState {
  const role = acceptor(id, cluster);
  return records.slice(0, durable).reduce((state, record) => role.restore(state, record), role.initial);
}

function createQueue(records: LedgerRecord[]): EffectQueue<undefined> {
  return effectQueue((_, record) => void records.push(record));
}
