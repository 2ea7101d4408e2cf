import { didYouMean, type TraceHeader } from '@synod/state-space/internal';
import { LineOrderChecker, type TraceEvent } from '@synod/trace-validation/internal';
import { type PaxosConstants, readConstants } from './constants.js';
import { type Action, fail, isAcceptorLine, type LineFields, lineReader } from './lines.js';
import { isBounded, isIntegerSlot } from './promise-report.js';
import { LineStore } from './storage/line-store.js';
import type { PagedArray } from './storage/pager.js';

/** The lines of one node in one log or, with clocks or intervals, in one process. */
interface NodeLog {
  readonly first: number;
  last: number;
  length: number;
  firstAsAcceptor?: TraceEvent;
}

/** A run as it is read. Close it to free its temporary file. */
export class RunLines extends LineStore {
  readonly constants: PaxosConstants;
  /** The files of each log. A rotated log has several. */
  readonly logs: readonly (readonly string[])[];
  /** Whether only each node's own order is known. */
  readonly isUnordered: boolean;
  readonly actions: Set<Action> = new Set();
  /** Those of the header first. A new member may log before its Configure line is read. */
  readonly acceptors: Set<string>;
  readonly activeLogs: Set<string> = new Set();
  readonly byNode: Map<string, Map<string, NodeLog>> = new Map();
  /** The index of the next line of the same NodeLog. */
  readonly successors: PagedArray = this.createArray();
  /** Kept only for their clocks or intervals. */
  readonly events: TraceEvent[] = [];
  readonly lineOrder: LineOrderChecker;
  readonly #header: TraceHeader;
  readonly #read: (event: TraceEvent) => LineFields;
  readonly #logNames: ReadonlyMap<string, string | undefined>;
  /** The first promise or vote of each node that no configuration lists. */
  readonly unlisted: Map<string, TraceEvent> = new Map();
  /** How many promises have a report, how many of those report a vote, and how many have none. */
  readonly reports: { logged: number; withVotes: number; missing: number } = {
    logged: 0,
    withVotes: 0,
    missing: 0,
  };
  #nonIntegerSlot: TraceEvent | undefined;
  #hasBounds = false;

  /** @throws InputError for an invalid header */
  constructor(header: TraceHeader, logs: RunLines['logs'], together: boolean | undefined) {
    super();
    const isMerged = logs.length > 1 || (together === true && header.declaresTotalOrder !== true);
    this.constants = readConstants(header);
    this.logs = logs;
    this.isUnordered = isMerged && header.order === 'total' && header.byTime !== true;
    this.acceptors = new Set(this.constants.acceptors);
    this.lineOrder = new LineOrderChecker(header);
    this.#header = header;
    this.#read = lineReader(this.constants);
    this.#logNames = new Map(logs.flatMap((files) => files.map((file) => [file, files[0]])));
  }

  /** @throws InputError for an invalid event */
  push(event: TraceEvent): void {
    const fields = this.#read(event);
    this.actions.add(fields.action);
    this.#noteAcceptors(fields, event);
    this.#noteReport(fields);
    this.#checkSlots(fields, event);
    const index = this.length;
    this.add(fields, event);
    const { file = '' } = event.place;
    const name = this.#logNames.get(file) ?? file;
    this.activeLogs.add(name);
    const logs = this.byNode.getOrInsertComputed(fields.node, () => new Map<string, NodeLog>());
    const thread =
      this.#header.order === 'total' || this.#header.byTime === true ? '' : (event.process ?? '');
    const log = logs.getOrInsertComputed(
      this.isUnordered ? name : thread,
      (): NodeLog => ({ first: index, last: index, length: 0 }),
    );
    this.successors.set(log.last, index);
    log.last = index;
    log.length += 1;
    if (isAcceptorLine(fields)) log.firstAsAcceptor ??= event;
    if (this.#header.order !== 'total') this.events.push(event);
    if (!this.isUnordered) this.lineOrder.add(event);
  }

  #noteAcceptors({ action, node, value }: LineFields, event: TraceEvent): void {
    if (isAcceptorLine({ action }) && !this.acceptors.has(node)) {
      this.acceptors.add(node);
      this.unlisted.set(node, event);
    }
    for (const acceptor of action === 'Configure' ? (JSON.parse(value) as string[]) : []) {
      this.acceptors.add(acceptor);
      this.unlisted.delete(acceptor);
    }
  }

  #noteReport({ action, report }: LineFields): void {
    if (action !== 'Promise' && action !== 'PromiseAll') return;
    this.reports[report === undefined ? 'missing' : 'logged'] += 1;
    if (report === undefined) return;
    this.reports.withVotes += Math.sign(report.votes.length);
    this.#hasBounds ||= isBounded(report);
  }

  #checkSlots({ action, slot, report }: LineFields, event: TraceEvent): void {
    const isInteger =
      action === 'PromiseAll'
        ? report?.votes.every((vote) => isIntegerSlot(vote.slot))
        : action === 'Request' || isIntegerSlot(slot);
    if (isInteger === false) this.#nonIntegerSlot ??= event;
    if (this.#nonIntegerSlot === undefined || !(this.#hasBounds || this.actions.has('Configure'))) return;
    const cause = this.#hasBounds ? '"from" or "to"' : 'Configure';
    fail(this.#nonIntegerSlot, `in a run with ${cause}, every slot must be an integer of at most 15 digits`);
  }

  /** Call after the last line. Where members change, a candidate may vote and never join. */
  assertAcceptorsListed(): void {
    if (this.actions.has('Configure')) return;
    for (const [node, event] of this.unlisted)
      fail(
        event,
        `${node} logs ${event.action}, but is not listed in the constant Acceptor or in a Configure line${didYouMean(node, this.constants.acceptors)}`,
      );
  }

  get silentAcceptors(): readonly string[] {
    const isActive = (node: string): boolean =>
      [...(this.byNode.get(node)?.values() ?? [])].some((log) => log.firstAsAcceptor !== undefined);
    return [...this.acceptors].filter((node) => !isActive(node));
  }
}
