import {
  actionsOf,
  type Batch,
  batchName,
  type LogAction,
  type LogRecord,
  type Outcome,
} from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { LogAnswers, LogEvent, LogSnapshot, LogViolation, MachineState } from './log-run.js';

/** A client's command or read (`command` is undefined), and its outcome. */
export interface ClientRequest {
  readonly node: NodeId;
  readonly command: string | undefined;
  /** The length of the executed log when the request was submitted. */
  readonly asked: number;
  outcome: Outcome | { readonly type: 'none' } | undefined;
}

const decoder = new TextDecoder();

/** Records a run of the replicated log, and checks each safety property whenever an event could violate it. */
export class LogChecker {
  readonly events: LogEvent[] = [];
  readonly violations: LogViolation[] = [];
  /** The reference log: the commands as the first node executed them. `slots` has each slot's batch and last index. */
  readonly log: string[] = [];
  readonly slots: { readonly batch: Batch; readonly index: number }[] = [];
  readonly requests: ClientRequest[] = [];
  private readonly proposed = new Map<string, ClientRequest>();
  /** The log index of each command. */
  private readonly indices = new Map<string, number>();
  private readonly pending = new Map<NodeId, Set<number>>();
  private readonly moves: () => number;

  /** @param moves returns the number of moves made before the current one */
  constructor(moves: () => number) {
    this.moves = moves;
  }

  get answers(): LogAnswers {
    const answers = { executed: 0, 'not-executed': 0, unknown: 0, none: 0 };
    for (const { outcome } of this.requests) if (outcome !== undefined) answers[outcome.type] += 1;
    return answers;
  }

  act(process: NodeId, seq: number, action: LogAction): void {
    const { action: name, params } = action;
    this.events.push({ process, seq, action: name, params } as LogEvent);
  }

  /**
   * Registers a client request.
   *
   * @returns its id, or undefined if the command was already proposed
   */
  ask(node: NodeId, command: string | undefined): number | undefined {
    if (command !== undefined && this.proposed.has(command)) return undefined;
    const request: ClientRequest = { node, command, asked: this.log.length, outcome: undefined };
    if (command !== undefined) this.proposed.set(command, request);
    const id = this.requests.push(request);
    const pending = this.pending.get(node);
    if (pending === undefined) this.pending.set(node, new Set([id]));
    else pending.add(id);
    return id;
  }

  answer(node: NodeId, id: number, outcome: Outcome): void {
    const request = this.requests[id - 1];
    if (request === undefined || this.pending.get(node)?.delete(id) !== true) {
      this.violate('answer', `${node} answers request ${id}, for which no client waits there.`);
      return;
    }
    request.outcome = outcome;
    const violation =
      request.command === undefined ? this.checkReadOutcome(request) : this.checkCommandOutcome(request);
    if (violation !== undefined) this.violate('answer', `${node} ${violation}`);
  }

  private checkCommandOutcome({ command = '', outcome }: ClientRequest): string | undefined {
    const logIndex = this.indices.get(command);
    if (outcome?.type === 'executed' && logIndex !== outcome.index) {
      const actual = logIndex === undefined ? 'nobody has executed it' : `it has the index ${logIndex}`;
      return `says that ${command} was executed with the index ${outcome.index}, and ${actual}.`;
    }
    return outcome?.type === 'not-executed' && logIndex !== undefined
      ? `says that ${command} was not executed, and it has the index ${logIndex}.`
      : undefined;
  }

  /** Checks linearizability: a read must see everything that any node had executed when it was submitted. */
  private checkReadOutcome({ asked, outcome }: ClientRequest): string | undefined {
    if (outcome?.type !== 'executed') return undefined;
    if (outcome.index < asked) {
      return `says that a read is current from index ${outcome.index} on, and ${asked} commands had been executed when it was asked.`;
    }
    return outcome.index > this.log.length
      ? `says that a read is current from index ${outcome.index} on, and there are ${this.log.length} commands.`
      : undefined;
  }

  /** Records that a node went down, so its pending requests get no response. */
  leave(node: NodeId): void {
    for (const id of this.pending.get(node) ?? []) {
      const request = this.requests[id - 1];
      if (request !== undefined) request.outcome = { type: 'none' };
    }
    this.pending.delete(node);
  }

  /** Checks and records that a node's state machine executes a slot. */
  execute(node: NodeId, before: MachineState, slot: number, batch: Batch, index: number): MachineState {
    if (slot !== before.slot + 1 || index !== before.index + 1) {
      const actual = `its program has executed ${before.slot} slots with ${before.index} commands`;
      this.violate('execution', `${node} executes slot ${slot} from index ${index} on, and ${actual}.`);
    }
    const existing = this.slots[slot - 1];
    if (existing === undefined) this.add(node, slot, batch);
    else if (!equalBatches(existing.batch, batch)) {
      const names = `${batchName(batch)} in slot ${slot}, where ${batchName(existing.batch)}`;
      this.violate('agreement', `${node} executes ${names} was executed before.`);
    }
    return { slot, index: before.index + batch.commands.length };
  }

  private add(node: NodeId, slot: number, batch: Batch): void {
    for (const bytes of batch.commands) {
      const command = decoder.decode(bytes);
      const request = this.proposed.get(command);
      const logIndex = this.indices.get(command);
      const index = this.log.push(command);
      if (logIndex === undefined) this.indices.set(command, index);
      else
        this.violate('execution', `${node} executes ${command} with the indices ${logIndex} and ${index}.`);
      if (request === undefined)
        this.violate('execution', `${node} executes ${command}, which nobody proposed.`);
      if (request?.outcome?.type === 'not-executed')
        this.violate('answer', `${node} executes ${command}; its client was told that it never will be.`);
    }
    this.slots[slot - 1] = { batch, index: this.log.length };
  }

  /** Checks that a node's state machine restores the state that belongs to the snapshot's log position. */
  restore(node: NodeId, { state }: LogSnapshot, { slot, index }: MachineState): MachineState {
    if (state.slot !== slot || state.index !== index) {
      const actual = `has the state after ${state.slot} slots with ${state.index} commands`;
      this.violate('execution', `${node} goes on after slot ${slot} and index ${index}, and ${actual}.`);
    }
    return state;
  }

  violate(type: LogViolation['type'], message: string): void {
    if (this.violations.some((before) => before.type === type)) return;
    this.violations.push({ type, message, moves: this.moves() + 1 });
  }
}

function equalBatches(a: Batch, b: Batch): boolean {
  if (a === b) return true;
  return (
    a.bal === b.bal &&
    a.slot === b.slot &&
    a.commands.length === b.commands.length &&
    a.commands.every((command, i) => decoder.decode(command) === decoder.decode(b.commands[i]))
  );
}

/** A node's promises and votes according to its trace. Other nodes may rely on them. */
interface TracedVotes {
  maxBal: number;
  base: number;
  readonly votes: Map<number, { readonly bal: number; readonly v: string }>;
}

export function newTracedVotes(): TracedVotes {
  return { maxBal: -1, base: 0, votes: new Map() };
}

/** Updates the summary with an action that the node has traced. */
export function recordAction(traced: TracedVotes, action: LogAction): void {
  switch (action.action) {
    case 'Phase1b':
      traced.maxBal = action.params.b;
      return;
    case 'Phase2b': {
      const { b: bal, s, v } = action.params;
      traced.maxBal = bal;
      traced.votes.set(s, { bal, v });
      return;
    }
    case 'Snapshot':
    case 'Install':
      traced.base = action.params.s;
      for (const slot of traced.votes.keys()) if (slot <= traced.base) traced.votes.delete(slot);
      return;
    case 'Phase1a':
    case 'Phase2a':
    case 'Execute':
  }
}

/** The actions that reached the WAL but not the trace before a crash, in a valid order. */
export function untracedActions(
  traced: TracedVotes,
  records: readonly LogRecord[],
  id: NodeId,
  cluster: Cluster,
): readonly LogAction[] {
  const current = { ...traced, votes: new Map(traced.votes) };
  return records.flatMap((record) => {
    if (record.type === 'learned') return [];
    const { bal } = record;
    const isNew =
      record.type === 'promise'
        ? bal > current.maxBal
        : bal >= current.maxBal &&
          record.slot > current.base &&
          bal > (current.votes.get(record.slot)?.bal ?? -1);
    if (!isNew) return [];
    const actions = actionsOf(record, id, cluster);
    for (const action of actions) recordAction(current, action);
    return actions;
  });
}

/**
 * Checks that a restarted node has kept its promises and votes. Returns a message if it has not.
 *
 * @param records the node's checkpoint after recovery
 * @param base the last slot that its snapshot covers
 */
export function checkDurability(
  id: NodeId,
  traced: TracedVotes,
  records: readonly LogRecord[],
  base: number,
): string | undefined {
  const votes = new Map<number, { readonly bal: number; readonly v: string }>();
  let maxBal = -1;
  for (const record of records) {
    if (record.type === 'learned') continue;
    maxBal = Math.max(maxBal, record.bal);
    if (record.type === 'vote') votes.set(record.slot, { bal: record.bal, v: batchName(record.batch) });
  }
  if (maxBal < traced.maxBal) {
    return `${id} had taken part in ballot ${traced.maxBal}, and started again with ${maxBal}.`;
  }
  if (base < traced.base) {
    return `${id} had forgotten its votes for the slots up to ${traced.base}, and started again with a snapshot of ${base}.`;
  }
  for (const [slot, { bal, v }] of traced.votes) {
    const recovered = votes.get(slot);
    if (slot <= base) continue;
    if (recovered !== undefined && (recovered.bal > bal || (recovered.bal === bal && recovered.v === v)))
      continue;
    const found = recovered === undefined ? 'no vote' : `${recovered.v} in ballot ${recovered.bal}`;
    return `${id} had voted for ${v} in slot ${slot} in ballot ${bal}, and started again with ${found} there.`;
  }
  return undefined;
}
