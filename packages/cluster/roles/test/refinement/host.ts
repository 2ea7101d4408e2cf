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
  nothingTraced,
  type Released,
  type Role,
  type Timer,
  type Traced,
} from '../../src/index.js';

/** A node, running or down, and its disk. */
export interface Host {
  readonly id: NodeId;
  readonly role: Role<NodeState>;
  /** Undefined while the node is down. */
  state: NodeState | undefined;
  /** The records that the node has written. `durable` is the number that survives a crash. */
  records: LedgerRecord[];
  durable: number;
  /** The number of records that were durable when the node started. */
  kept: number;
  /** The steps that the durable records tell of. */
  traced: Traced;
  readonly timers: Map<Timer['of'], Timer>;
  queue: EffectQueue<undefined>;
}

export function hostOf(id: NodeId, role: Role<NodeState>): Host {
  const records: LedgerRecord[] = [];
  const queue = queueOf(records);
  return {
    id,
    role,
    state: role.initial,
    records,
    durable: 0,
    kept: 0,
    traced: nothingTraced,
    timers: new Map(),
    queue,
  };
}

/** Gives a node an input. The effects wait in its queue. */
export function give(host: Host, input: Input): void {
  if (host.state === undefined) return;
  const { state, effects } = host.role.step(host.state, input);
  host.state = state;
  host.queue.push(undefined, effects);
}

/** The effects that may take place now. */
export function released(host: Host): readonly Exclude<Effect, { type: 'persist' }>[] {
  return host.queue.release(host.durable - host.kept).map(({ effect }: Released<undefined>) => effect);
}

/** Takes from a node its memory and the records that are not durable. */
export function crash(host: Host): void {
  host.state = undefined;
  host.records = host.records.slice(0, host.durable);
  host.timers.clear();
}

export function restart(host: Host): void {
  host.state = host.records.reduce((state, record) => host.role.restore(state, record), host.role.initial);
  host.kept = host.durable;
  host.queue = queueOf(host.records);
}

/** The state of an acceptor in its durable records. */
export function durableState({ id, records, durable }: Host, cluster: Cluster): AcceptorState {
  const role = acceptor(id, cluster);
  return records.slice(0, durable).reduce((state, record) => role.restore(state, record), role.initial);
}

function queueOf(records: LedgerRecord[]): EffectQueue<undefined> {
  return effectQueue((_, record) => void records.push(record));
}
