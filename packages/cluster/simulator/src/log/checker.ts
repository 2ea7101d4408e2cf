import { type Batch, batchName, type LogAction, type Outcome } from '@synod/replica';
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
