import type { Effect, Input, LedgerRecord, NodeId, NodeState, Role, Timer } from '@synod/roles';
import type { LedgerEntry } from '../storage/ledger.js';
import type { NodeLog } from './logger.js';
import type { WaitingClients } from './waiting-clients.js';

/** One instance of single-decree Paxos, in a node's memory. */
export interface Instance {
  readonly name: string;
  state: NodeState;
  /**
   * The chosen value, once it may be reported to clients: the learner has learned it, and all preceding records are
   * durable and written to the trace.
   */
  chosenValue: string | undefined;
  /** Functions that cancel the roles' timers. Each role has at most one. */
  readonly timers: Map<Timer['of'], () => void>;
  /** Undefined if no client is waiting, to save memory, because most instances are already decided. */
  clients: WaitingClients | undefined;
}

/** The instances in a node's memory. */
export interface Instances {
  /** Returns the instance with this name, creating it if necessary. */
  getOrCreate(name: string): Instance;
  find(name: string): Instance | undefined;
  /** Evicts an instance if it has only served queries. Call this after every use of an instance. */
  evictIfUnused(instance: Instance): void;
  all(): Iterable<Instance>;
  readonly size: number;
}

/** @param entries the write-ahead log (WAL) entries to restore the instances from */
export function restoreInstances(role: Role<NodeState>, entries: readonly LedgerEntry[]): Instances {
  const byName = new Map<string, Instance>();
  const add = (name: string, state: NodeState): Instance => {
    const instance: Instance = { name, state, chosenValue: undefined, timers: new Map(), clients: undefined };
    byName.set(name, instance);
    return instance;
  };
  for (const [name, records] of byInstance(entries)) add(name, replay(role, records));
  return {
    getOrCreate: (name) => byName.get(name) ?? add(name, role.initial),
    find: (name) => byName.get(name),
    evictIfUnused(instance) {
      const { state, clients } = instance;
      if (clients !== undefined && clients.size > 0) return;
      instance.clients = undefined;
      if (isQueryingWithoutVotes(state)) {
        instance.timers.get('learner')?.();
        instance.timers.delete('learner');
        instance.state = { ...state, ...(role.initial.learner && { learner: role.initial.learner }) };
      }
      if (isUntouched(instance.state, role.initial)) byName.delete(instance.name);
    },
    all: () => byName.values(),
    get size() {
      return byName.size;
    },
  };
}

/** Whether a learner keeps querying although it has seen no vote. */
function isQueryingWithoutVotes({ learner }: NodeState): boolean {
  return learner?.waiting === true && !learner.proposing && learner.votes.size === 0;
}

/** Whether the roles still have their initial state objects. */
function isUntouched(state: NodeState, initial: NodeState): boolean {
  return (
    state.acceptor === initial.acceptor &&
    state.proposer === initial.proposer &&
    state.learner === initial.learner
  );
}

/** Groups the records by instance, preserving their order. */
export function byInstance(entries: readonly LedgerEntry[]): ReadonlyMap<string, readonly LedgerRecord[]> {
  const records = new Map<string, LedgerRecord[]>();
  for (const { instance, record } of entries) {
    const previous = records.get(instance);
    if (previous === undefined) records.set(instance, [record]);
    else previous.push(record);
  }
  return records;
}

/** The state of an instance after replaying its records. */
function replay(role: Role<NodeState>, records: readonly LedgerRecord[]): NodeState {
  return records.reduce((state, record) => role.restore(state, record), role.initial);
}

/** The state that an instance would have after a restart: only what is in the WAL, or is being written to it. */
function stateAfterRestart(role: Role<NodeState>, { acceptor, proposer }: NodeState): NodeState {
  const { maxBal = -1, maxVBal = -1, maxVal } = acceptor ?? {};
  const records: readonly LedgerRecord[] = [
    { type: 'promise', bal: maxBal },
    { type: 'vote', bal: maxVBal, val: maxVal ?? '' },
    { type: 'ballot', bal: proposer?.ballot ?? -1 },
  ];
  return replay(
    role,
    records.filter(({ bal }) => bal >= 0),
  );
}

/**
 * Returns a function that passes inputs to the roles of an instance, and isolates failures. If a role throws, the step
 * has no effect, the error is logged, waiting clients get an error, and the instance continues as after a restart.
 * Other instances are unaffected.
 *
 * @param enqueue queues the effects. It throws if a record does not fit in the WAL
 */
export function createStepper(
  role: Role<NodeState>,
  { id, log }: { readonly id: NodeId; readonly log: NodeLog },
  enqueue: (instance: Instance, effects: readonly Effect[]) => void,
): (instance: Instance, input: Input) => void {
  return (instance, input) => {
    const previous = instance.state;
    try {
      const { state, effects } = role.step(previous, input);
      instance.state = state;
      enqueue(instance, effects);
    } catch (error) {
      instance.state = stateAfterRestart(role, previous);
      for (const cancel of instance.timers.values()) cancel();
      instance.timers.clear();
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      const fields = { instance: instance.name, input: input.type, detail };
      log({ level: 'error', event: 'instance-failed', fields });
      const message = `${id} failed in instance ${instance.name}; see its log output for the cause. Try another node.`;
      instance.clients?.fail('instance-failed', message);
    }
  };
}
