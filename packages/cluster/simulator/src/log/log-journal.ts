import {
  actionsOf,
  type Batch,
  batchName,
  type LogAction,
  type LogRecord,
  type Outcome,
} from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { LogAnswers, LogEvent, LogSnapshot, LogViolation, ProgramState } from './log-run.js';

/** A client's command, or its wish to read, and what came of it. */
export interface ClientRequest {
  readonly node: NodeId;
  readonly command: string | undefined;
  /** The number of commands that somebody had executed when the client asked. */
  readonly asked: number;
  outcome: Outcome | { readonly type: 'none' } | undefined;
}

const text = new TextDecoder();

/** The results of a run. Every rule is checked when something happens that could break it. */
export class LogJournal {
  readonly events: LogEvent[] = [];
  readonly violations: LogViolation[] = [];
  /** The log as it was executed first, by whomever: its commands, and the batch and the last index of each slot. */
  readonly log: string[] = [];
  readonly slots: { readonly batch: Batch; readonly index: number }[] = [];
  readonly requests: ClientRequest[] = [];
  private readonly proposed = new Map<string, ClientRequest>();
  /** The place of each command in the log. */
  private readonly places = new Map<string, number>();
  private readonly waiting = new Map<NodeId, Set<number>>();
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

  /** @returns the number of the request; undefined if the command was proposed before */
  ask(node: NodeId, command: string | undefined): number | undefined {
    if (command !== undefined && this.proposed.has(command)) return undefined;
    const request: ClientRequest = { node, command, asked: this.log.length, outcome: undefined };
    if (command !== undefined) this.proposed.set(command, request);
    const id = this.requests.push(request);
    const waiting = this.waiting.get(node);
    if (waiting === undefined) this.waiting.set(node, new Set([id]));
    else waiting.add(id);
    return id;
  }

  answer(node: NodeId, id: number, outcome: Outcome): void {
    const request = this.requests[id - 1];
    if (request === undefined || this.waiting.get(node)?.delete(id) !== true) {
      this.violate('answer', `${node} answers request ${id}, for which no client waits there.`);
      return;
    }
    request.outcome = outcome;
    const wrong = request.command === undefined ? this.wrongRead(request) : this.wrongAnswer(request);
    if (wrong !== undefined) this.violate('answer', `${node} ${wrong}`);
  }

  private wrongAnswer({ command = '', outcome }: ClientRequest): string | undefined {
    const place = this.places.get(command);
    if (outcome?.type === 'executed' && place !== outcome.index) {
      const truth = place === undefined ? 'nobody has executed it' : `it has the index ${place}`;
      return `says that ${command} was executed with the index ${outcome.index}, and ${truth}.`;
    }
    return outcome?.type === 'not-executed' && place !== undefined
      ? `says that ${command} was not executed, and it has the index ${place}.`
      : undefined;
  }

  /** Whatever anybody had executed when the client asked, it must see. */
  private wrongRead({ asked, outcome }: ClientRequest): string | undefined {
    if (outcome?.type !== 'executed') return undefined;
    if (outcome.index < asked) {
      return `says that a read is current from index ${outcome.index} on, and ${asked} commands had been executed when it was asked.`;
    }
    return outcome.index > this.log.length
      ? `says that a read is current from index ${outcome.index} on, and there are ${this.log.length} commands.`
      : undefined;
  }

  /** The node is down: its clients get no answer. */
  leave(node: NodeId): void {
    for (const id of this.waiting.get(node) ?? []) {
      const request = this.requests[id - 1];
      if (request !== undefined) request.outcome = { type: 'none' };
    }
    this.waiting.delete(node);
  }

  /** A program executes the commands of a slot. */
  execute(node: NodeId, before: ProgramState, slot: number, batch: Batch, index: number): ProgramState {
    if (slot !== before.slot + 1 || index !== before.index + 1) {
      const has = `its program has executed ${before.slot} slots with ${before.index} commands`;
      this.violate('execution', `${node} executes slot ${slot} from index ${index} on, and ${has}.`);
    }
    const known = this.slots[slot - 1];
    if (known === undefined) this.add(node, slot, batch);
    else if (!isSame(known.batch, batch)) {
      const names = `${batchName(batch)} in slot ${slot}, where ${batchName(known.batch)}`;
      this.violate('agreement', `${node} executes ${names} was executed before.`);
    }
    return { slot, index: before.index + batch.commands.length };
  }

  private add(node: NodeId, slot: number, batch: Batch): void {
    for (const bytes of batch.commands) {
      const command = text.decode(bytes);
      const request = this.proposed.get(command);
      const place = this.places.get(command);
      const index = this.log.push(command);
      if (place === undefined) this.places.set(command, index);
      else this.violate('execution', `${node} executes ${command} with the indices ${place} and ${index}.`);
      if (request === undefined)
        this.violate('execution', `${node} executes ${command}, which nobody proposed.`);
      if (request?.outcome?.type === 'not-executed')
        this.violate('answer', `${node} executes ${command}; its client was told that it never will be.`);
    }
    this.slots[slot - 1] = { batch, index: this.log.length };
  }

  /** A program takes over the state of a snapshot. */
  restore(node: NodeId, { state }: LogSnapshot, { slot, index }: ProgramState): ProgramState {
    if (state.slot !== slot || state.index !== index) {
      const has = `has the state after ${state.slot} slots with ${state.index} commands`;
      this.violate('execution', `${node} goes on after slot ${slot} and index ${index}, and ${has}.`);
    }
    return state;
  }

  violate(type: LogViolation['type'], message: string): void {
    if (this.violations.some((before) => before.type === type)) return;
    this.violations.push({ type, message, moves: this.moves() + 1 });
  }
}

function isSame(one: Batch, other: Batch): boolean {
  if (one === other) return true;
  return (
    one.bal === other.bal &&
    one.slot === other.slot &&
    one.commands.length === other.commands.length &&
    one.commands.every((command, at) => text.decode(command) === text.decode(other.commands[at]))
  );
}

/** The promises and votes of a node, as its trace tells them. Others may know of them. */
interface Voter {
  maxBal: number;
  base: number;
  readonly votes: Map<number, { readonly bal: number; readonly v: string }>;
}

export function newVoter(): Voter {
  return { maxBal: -1, base: 0, votes: new Map() };
}

/** Takes in a step that the node has written to its trace. */
export function follow(voter: Voter, action: LogAction): void {
  switch (action.action) {
    case 'Phase1b':
      voter.maxBal = action.params.b;
      return;
    case 'Phase2b': {
      const { b: bal, s, v } = action.params;
      voter.maxBal = bal;
      voter.votes.set(s, { bal, v });
      return;
    }
    case 'Snapshot':
    case 'Install':
      voter.base = action.params.s;
      for (const slot of voter.votes.keys()) if (slot <= voter.base) voter.votes.delete(slot);
      return;
    case 'Phase1a':
    case 'Phase2a':
    case 'Execute':
  }
}

/** The steps that a crash between ledger and trace has swallowed, in an order in which they were possible. */
export function swallowed(
  voter: Voter,
  records: readonly LogRecord[],
  id: NodeId,
  cluster: Cluster,
): readonly LogAction[] {
  const now = { ...voter, votes: new Map(voter.votes) };
  return records.flatMap((record) => {
    if (record.type === 'learned') return [];
    const { bal } = record;
    const isNew =
      record.type === 'promise'
        ? bal > now.maxBal
        : bal >= now.maxBal && record.slot > now.base && bal > (now.votes.get(record.slot)?.bal ?? -1);
    if (!isNew) return [];
    const actions = actionsOf(record, id, cluster);
    for (const action of actions) follow(now, action);
    return actions;
  });
}

/**
 * Finds a promise or a vote that a node has forgotten after a restart.
 *
 * @param records everything that the node knows: its checkpoint
 * @param base the number of slots that its snapshot stands for
 */
export function forgotten(
  id: NodeId,
  voter: Voter,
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
  if (maxBal < voter.maxBal) {
    return `${id} had taken part in ballot ${voter.maxBal}, and started again with ${maxBal}.`;
  }
  if (base < voter.base) {
    return `${id} had forgotten its votes for the slots up to ${voter.base}, and started again with a snapshot of ${base}.`;
  }
  for (const [slot, { bal, v }] of voter.votes) {
    const now = votes.get(slot);
    if (slot <= base) continue;
    if (now !== undefined && (now.bal > bal || (now.bal === bal && now.v === v))) continue;
    const found = now === undefined ? 'no vote' : `${now.v} in ballot ${now.bal}`;
    return `${id} had voted for ${v} in slot ${slot} in ballot ${bal}, and started again with ${found} there.`;
  }
  return undefined;
}
