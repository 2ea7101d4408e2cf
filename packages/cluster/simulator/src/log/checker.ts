import type { Batch, LogAction, Outcome } from '@synod/replica';
import { batchId } from '@synod/replica/internal';
import type { NodeId } from '@synod/roles';
import type { LogAnswers, LogEvent, LogSnapshot, LogViolation, MachineState } from './run.js';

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
  /** The reference log. The first node to execute a slot appends that slot's commands. */
  readonly log: string[] = [];
  /** For each slot, its batch and the log index of its last command. */
  readonly slots: { readonly batch: Batch; readonly index: number }[] = [];
  readonly requests: ClientRequest[] = [];
  private readonly proposed = new Map<string, ClientRequest>();
  /** The log index of each command. */
  private readonly indices = new Map<string, number>();
  private readonly pending = new Map<NodeId, Set<number>>();
  private readonly moveCount: () => number;

  /** @param moveCount returns the number of moves (simulation steps) made before the current one */
  constructor(moveCount: () => number) {
    this.moveCount = moveCount;
  }

  /** The number of client requests with each outcome. */
  get answers(): LogAnswers {
    const counts = { executed: 0, 'not-executed': 0, unknown: 0, none: 0 };
    for (const { outcome } of this.requests) if (outcome !== undefined) counts[outcome.type] += 1;
    return counts;
  }

  /** Records an action of ReplicatedLog.tla that a node has taken. */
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

  /** Records and checks a node's response to a client request. */
  answer(node: NodeId, id: number, outcome: Outcome): void {
    const request = this.requests[id - 1];
    if (request === undefined || this.pending.get(node)?.delete(id) !== true) {
      this.violate('answer', `${node} responded to request ${id}, which is not pending on that node.`);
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
      const actual = logIndex === undefined ? 'no member has executed it' : `its index is ${logIndex}`;
      return `reported that ${command} was executed at index ${outcome.index}, but ${actual}.`;
    }
    return outcome?.type === 'not-executed' && logIndex !== undefined
      ? `reported that ${command} was not executed, but it was executed at index ${logIndex}.`
      : undefined;
  }

  /** Checks linearizability: a read must see everything that any node had executed before the read began. */
  private checkReadOutcome({ asked: minIndex, outcome }: ClientRequest): string | undefined {
    if (outcome?.type !== 'executed') return undefined;
    if (outcome.index < minIndex) {
      return `returned the stale read index ${outcome.index}: ${minIndex} commands had been executed before the read started.`;
    }
    return outcome.index > this.log.length
      ? `returned the read index ${outcome.index}, but the log has only ${this.log.length} commands.`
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
      const actual = `its state machine is at slot ${before.slot}, index ${before.index}`;
      this.violate('execution', `${node} executed slot ${slot} starting at index ${index}, but ${actual}.`);
    }
    const existing = this.slots[slot - 1];
    if (existing === undefined) this.appendSlot(node, slot, batch);
    else if (!equalBatches(existing.batch, batch)) {
      const conflict = `${batchId(batch)} in slot ${slot}, where ${batchId(existing.batch)}`;
      this.violate('agreement', `${node} executed ${conflict} had already been executed.`);
    }
    return { slot, index: before.index + batch.commands.length };
  }

  private appendSlot(node: NodeId, slot: number, batch: Batch): void {
    for (const bytes of batch.commands) {
      const command = decoder.decode(bytes);
      const request = this.proposed.get(command);
      const logIndex = this.indices.get(command);
      const index = this.log.push(command);
      if (logIndex === undefined) this.indices.set(command, index);
      else
        this.violate('execution', `${node} executed ${command} twice, at indexes ${logIndex} and ${index}.`);
      if (request === undefined)
        this.violate('execution', `${node} executed ${command}, which was never proposed.`);
      if (request?.outcome?.type === 'not-executed')
        this.violate(
          'answer',
          `${node} executed ${command} after it was reported to the client as not executed.`,
        );
    }
    this.slots[slot - 1] = { batch, index: this.log.length };
  }

  /** Checks that a node's state machine is restored from a snapshot taken at the expected log position. */
  restore(node: NodeId, { state }: LogSnapshot, { slot, index }: MachineState): MachineState {
    if (state.slot !== slot || state.index !== index) {
      const actual = `its snapshot is at slot ${state.slot}, index ${state.index}`;
      this.violate('execution', `${node} resumed after slot ${slot}, index ${index}, but ${actual}.`);
    }
    return state;
  }

  /** Records a violation, unless one of this type has already been recorded. */
  violate(type: LogViolation['type'], message: string): void {
    if (this.violations.some((existing) => existing.type === type)) return;
    this.violations.push({ type, message, moves: this.moveCount() + 1 });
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
