import type { Effect, Input, LedgerRecord, NodeId, NodeState, Role, Timer } from '@synod/roles';
import type { ClientResponse } from '../client/client.js';
import type { LedgerEntry } from '../storage/ledger-records.js';
import { promised } from './ending.js';
import type { NodeLog } from './node-log.js';

/** One consensus in the memory of a node. */
export interface Instance {
  readonly name: string;
  state: NodeState;
  /**
   * The chosen value, once clients may be told: the learner knows it, and everything that led to it is
   * durable and in the trace.
   */
  known: string | undefined;
  /** Functions that cancel the timers of the roles. A role waits only for its last timer. */
  readonly timers: Map<Timer['of'], () => void>;
  /** Undefined if no client waits, as in the many finished instances. */
  clients: WaitingClients | undefined;
}

/** The instances that a node has heard of. */
export interface Instances {
  /** Returns the instance of that name, or a new one. */
  of(name: string): Instance;
  find(name: string): Instance | undefined;
  /** Forgets an instance that was only asked for. Call it after everything that is done with an instance. */
  tidy(instance: Instance): void;
  all(): Iterable<Instance>;
  readonly size: number;
}

/** @param entries the entries of the ledger, from which the instances are restored */
export function instances(role: Role<NodeState>, entries: readonly LedgerEntry[]): Instances {
  const known = new Map<string, Instance>();
  const add = (name: string, state: NodeState): Instance => {
    const instance: Instance = { name, state, known: undefined, timers: new Map(), clients: undefined };
    known.set(name, instance);
    return instance;
  };
  for (const [name, records] of byInstance(entries)) add(name, restored(role, records));
  return {
    of: (name) => known.get(name) ?? add(name, role.initial),
    find: (name) => known.get(name),
    tidy(instance) {
      const { state, clients } = instance;
      if (clients !== undefined && clients.size > 0) return;
      instance.clients = undefined;
      if (asksInVain(state)) {
        instance.timers.get('learner')?.();
        instance.timers.delete('learner');
        instance.state = { ...state, ...(role.initial.learner && { learner: role.initial.learner }) };
      }
      if (isUntouched(instance.state, role.initial)) known.delete(instance.name);
    },
    all: () => known.values(),
    get size() {
      return known.size;
    },
  };
}

/** Whether a learner goes on asking although it has heard of no vote. */
function asksInVain({ learner }: NodeState): boolean {
  return learner?.waiting === true && !learner.proposing && learner.votes.size === 0;
}

/** Whether nothing has happened to the roles: then their states are still the initial objects. */
function isUntouched(state: NodeState, initial: NodeState): boolean {
  return (
    state.acceptor === initial.acceptor &&
    state.proposer === initial.proposer &&
    state.learner === initial.learner
  );
}

/** Sorts the records by instance, in their order. */
export function byInstance(entries: readonly LedgerEntry[]): ReadonlyMap<string, readonly LedgerRecord[]> {
  const records = new Map<string, LedgerRecord[]>();
  for (const { instance, record } of entries) {
    const before = records.get(instance);
    if (before === undefined) records.set(instance, [record]);
    else before.push(record);
  }
  return records;
}

/** The state of a node in an instance after its last record. */
function restored(role: Role<NodeState>, records: readonly LedgerRecord[]): NodeState {
  return records.reduce((state, record) => role.restore(state, record), role.initial);
}

/**
 * The state that a node would have if it started again now. It keeps only what is in the ledger, or on the
 * way there.
 */
function restarted(role: Role<NodeState>, { acceptor, proposer }: NodeState): NodeState {
  const { maxBal = -1, maxVBal = -1, maxVal } = acceptor ?? {};
  const records: readonly LedgerRecord[] = [
    { type: 'promise', bal: maxBal },
    { type: 'vote', bal: maxVBal, val: maxVal ?? '' },
    { type: 'ballot', bal: proposer?.ballot ?? -1 },
  ];
  return restored(
    role,
    records.filter(({ bal }) => bal >= 0),
  );
}

/**
 * Gives inputs to the roles of an instance. If a role throws, the other instances and the node go on. The
 * step does not take place, the log names the instance, the waiting clients get an answer, and the instance
 * goes on as after a restart.
 *
 * @param push takes the effects. It throws if the ledger cannot hold a record of the step
 */
export function takeSteps(
  role: Role<NodeState>,
  { id, log }: { readonly id: NodeId; readonly log: NodeLog },
  push: (instance: Instance, effects: readonly Effect[]) => void,
): (instance: Instance, input: Input) => void {
  return (instance, input) => {
    const before = instance.state;
    try {
      const { state, effects } = role.step(before, input);
      instance.state = state;
      push(instance, effects);
    } catch (error) {
      instance.state = restarted(role, before);
      for (const cancel of instance.timers.values()) cancel();
      instance.timers.clear();
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      const fields = { instance: instance.name, input: input.type, detail };
      log({ level: 'error', event: 'instance-failed', fields });
      const message = `${id} failed in the instance ${instance.name}, and its log says why: ask another node.`;
      instance.clients?.fail('instance-failed', message);
    }
  };
}

/** The clients that wait for an answer about one instance. */
export interface WaitingClients {
  /** Adds a client. It waits for a chosen value or, with `orNone`, also for the answer that there is none. */
  wait(orNone: boolean, gone: AbortSignal): WaitingClient;
  readonly size: number;
  chosen(val: string): void;
  /** Tells the clients that wait with `orNone` that no value is known. */
  none(): void;
  fail(code: string, message: string): void;
}

export interface WaitingClient {
  readonly answer: Promise<ClientResponse>;
  /** Stops waiting, with the answer that no value is known. */
  readonly leave: () => void;
}

interface Client {
  readonly orNone: boolean;
  readonly answer: (response: ClientResponse) => void;
}

/** @param count is told of every client that begins (1) or ends (-1) to wait */
export function waitingClients(count: (more: 1 | -1) => void): WaitingClients {
  const clients = new Set<Client>();
  const answer = (response: ClientResponse, whom: (client: Client) => boolean = () => true): void => {
    for (const client of [...clients].filter(whom)) client.answer(response);
  };
  return {
    wait(orNone, gone) {
      const { promise, resolve } = promised<ClientResponse>();
      const leave = (): void => client.answer({ type: 'unknown' });
      const client: Client = {
        orNone,
        answer(response) {
          gone.removeEventListener('abort', leave);
          if (clients.delete(client)) count(-1);
          resolve(response);
        },
      };
      clients.add(client);
      count(1);
      gone.addEventListener('abort', leave, { once: true });
      if (gone.aborted) leave();
      return { answer: promise, leave };
    },
    get size() {
      return clients.size;
    },
    chosen: (val) => answer({ type: 'chosen', val }),
    none: () => answer({ type: 'unknown' }, ({ orNone }) => orNone),
    fail: (code, message) => answer({ type: 'failed', code, message }),
  };
}
