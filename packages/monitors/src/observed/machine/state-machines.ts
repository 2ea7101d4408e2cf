// ObservedStateMachine.tla for long traces: what it keeps per entry or request is in the entry table.

import { InputError, type Place } from '@synod/tla';
import { digestOf, type EntryTable, rows } from '../entry-table.js';
import type { MonitorContext, Violation } from '../monitor.js';
import type { Situations } from '../situations.js';
import type { Step, StepOf } from '../steps.js';
import { type Mark, Requests } from './requests.js';
import { pending, uncommitted, violated } from './rules.js';
import { type Sighting, Visibility } from './visibility.js';

export const machineSignatures = {
  Digest: { server: 'server', index: 'index', digest: 'value' },
  Execute: { server: 'server', index: 'index', request: 'value' },
  Acknowledge: { server: 'server', request: 'value' },
  StartRead: { server: 'server', read: 'value' },
  Read: { server: 'server', read: 'value', index: 'index' },
} as const;

/** A client may log these under its own name. */
export const clientActions: ReadonlySet<string> = new Set(['Acknowledge', 'StartRead', 'Read']);

type IndexedStep = Step & { readonly index: number };

/** Other steps do not concern the state machines. */
type MachineStep =
  | StepOf<typeof machineSignatures>
  | (IndexedStep & { readonly action: 'Commit' | 'Apply' | 'Snapshot' })
  | (Step & { readonly action: 'Restart' });

/** The module describes the fields up to `reads`. The others only count situations. */
interface Replica {
  commit: Mark;
  last: Mark;
  reached: number;
  readonly snapshots: Set<number>;
  restarted?: boolean;
  /** Stands for the set `executions`: its last entry, and the prefix of its keys in the table of requests. */
  executions?: { last: number; readonly epoch: number } | undefined;
  readonly reads: Map<string, { readonly place: Place; readonly visible: Sighting | undefined }>;
  lastDigest?: number;
  hasSnapshot?: boolean;
  hasRestarted?: boolean;
}

/** The values in the row `applied`. */
const fates = { applied: 1, skipped: 2 } as const;

export class StateMachines {
  readonly #replicas = new Map<string, Replica>();
  readonly #table: EntryTable;
  readonly #situations: Situations;
  readonly #requests: Requests;
  readonly #visibility: Visibility;
  readonly #origin: number;
  #highestApplied: number;
  #epochs = 0;

  constructor(context: MonitorContext) {
    this.#table = context.table;
    this.#situations = context.situations;
    this.#requests = new Requests(context.table);
    this.#visibility = new Visibility(context);
    this.#origin = context.constants.firstIndex - 1;
    this.#highestApplied = this.#origin;
  }

  /** @throws InputError for a read that has not started */
  check(anyStep: Step, lastCommitted: number): Violation | undefined {
    const step = anyStep as MachineStep;
    const { server } = step;
    switch (step.action) {
      case 'Commit': {
        const { index, place } = this.#replica(step).commit;
        if (Math.max(step.index, this.#origin) >= index) return undefined;
        const message = `the commit index of ${server} falls from ${index} to ${step.index}`;
        return violated('CommitNeverDecreases', message, [place, `${server} commits entry ${index}`]);
      }
      case 'Apply':
        return step.index > this.#origin ? this.#checkApply(step) : undefined;
      case 'Digest':
        return this.#checkDigest(step, step.digest);
      case 'Execute':
        return uncommitted(step, lastCommitted) ?? this.#checkExecute(step, step.request);
      case 'Acknowledge':
        if (this.#requests.get(step.request) !== undefined) return undefined;
        return pending(
          'AcknowledgedIsExecuted',
          `${server} acknowledges a request that no server has executed`,
        );
      case 'Read':
        return this.#checkRead(step, step.read) ?? uncommitted(step, lastCommitted);
      default:
        return undefined;
    }
  }

  /** Takes a step that `check` and the log have accepted. */
  record(anyStep: Step, answersClient: boolean): void {
    const step = anyStep as MachineStep;
    const { place } = step;
    const replica = this.#replica(step);
    const situations = this.#situations;
    switch (step.action) {
      case 'Commit':
        replica.commit = { index: Math.max(step.index, this.#origin), place };
        return situations.note('a commit index', step.index > this.#origin);
      case 'Apply':
        if (answersClient) this.#visibility.add(step, step.index);
        return this.#apply(replica, step);
      case 'Snapshot':
        replica.snapshots.add(Math.max(step.index, this.#origin));
        replica.reached = Math.max(replica.reached, step.index);
        if (step.index < (replica.executions?.last ?? step.index)) replica.executions = undefined;
        replica.hasSnapshot ||= step.index > this.#origin;
        return;
      case 'Restart':
        replica.commit = { index: this.#origin };
        replica.restarted = true;
        replica.executions = undefined;
        // Many wrappers also log the first start.
        replica.hasRestarted = replica.hasRestarted !== undefined;
        situations.note('a restart with a snapshot', replica.hasSnapshot === true);
        return situations.note('a restart', replica.hasRestarted);
      case 'Digest':
        return this.#digest(replica, step, step.digest);
      case 'Execute':
        return this.#execute(replica, step, step.request);
      case 'Acknowledge':
        this.#visibility.add(step, (this.#requests.get(step.request) as Mark).index);
        return situations.note('an acknowledged request');
      case 'StartRead': {
        const visible = this.#visibility.before(step);
        replica.reads.set(step.read, { place, visible });
        const known = Math.max(replica.reached, replica.commit.index);
        return situations.note(
          'a read on a server that is behind',
          known > this.#origin && known < (visible?.index ?? known),
        );
      }
      case 'Read':
        situations.note('a read after a write', replica.reads.get(step.read)?.visible !== undefined);
        replica.reads.delete(step.read);
        this.#visibility.add(step, step.index);
        return situations.note('a read');
      default:
        replica.hasRestarted ??= false;
    }
  }

  #replica({ server }: Step): Replica {
    const index = this.#origin;
    return this.#replicas.getOrInsertComputed(server, () => ({
      commit: { index },
      last: { index },
      reached: index,
      snapshots: new Set(),
      reads: new Map(),
    }));
  }

  #checkApply(step: IndexedStep): Violation | undefined {
    const { server, index } = step;
    const replica = this.#replica(step);
    const position = positionBefore(replica, index);
    const previous = [replica.last.place, `${server} applies entry ${replica.last.index}`] as const;
    if (position < this.#origin)
      return violated(
        'AppliesInOrder',
        `${server} applies entry ${index} after entry ${replica.last.index}`,
        previous,
      );
    for (let entry = position + 1; entry <= Math.min(index, this.#highestApplied); entry += 1) {
      const other = entry === index ? 'skipped' : 'applied';
      if (this.#table.digest(rows.applied, entry) !== fates[other]) continue;
      const message = `${server} ${entry === index ? 'applies' : 'skips'} entry ${entry}, which a server has ${other}`;
      return violated(
        'AppliesEveryEntry',
        message,
        [this.#table.place(rows.applied, entry), `entry ${entry} is ${other}`],
        previous,
      );
    }
    return undefined;
  }

  #apply(replica: Replica, { index, place }: IndexedStep): void {
    if (index <= this.#origin) return;
    for (let entry = positionBefore(replica, index) + 1; entry <= index; entry += 1)
      this.#table.set(rows.applied, entry, entry === index ? fates.applied : fates.skipped, place);
    for (const snapshot of replica.snapshots) if (snapshot <= index) replica.snapshots.delete(snapshot);
    replica.last = { index, place };
    replica.reached = Math.max(replica.reached, index);
    replica.restarted = false;
    this.#highestApplied = Math.max(this.#highestApplied, index);
    this.#situations.note('an applied entry');
  }

  #checkDigest({ server, index }: IndexedStep, digest: string): Violation | undefined {
    const table = this.#table;
    if (!table.has(rows.states, index) || table.digest(rows.states, index) === digestOf(digest))
      return undefined;
    const message = `${server} has a different state after entry ${index}`;
    return violated('ReplicasAgree', message, [
      table.place(rows.states, index),
      'the first digest at this index',
    ]);
  }

  #digest(replica: Replica, { index, place }: IndexedStep, digest: string): void {
    if (!this.#table.has(rows.states, index)) this.#table.set(rows.states, index, digestOf(digest), place);
    // Neither the initial state nor a server's own earlier line shows that replicas agree.
    else if (index > (replica.lastDigest ?? this.#origin)) {
      this.#situations.note('a compared digest');
      this.#situations.note('a compared digest after a snapshot', replica.hasSnapshot === true);
      this.#situations.note('a compared digest after a restart', replica.hasRestarted === true);
    }
    replica.lastDigest = Math.max(index, replica.lastDigest ?? this.#origin);
  }

  #checkExecute(step: IndexedStep, request: string): Violation | undefined {
    const { server, index } = step;
    const { executions } = this.#replica(step);
    const mayRepeat = executions !== undefined && index <= executions.last;
    const own = mayRepeat ? this.#requests.get(`@${executions.epoch} ${request}`) : undefined;
    const first = own ?? this.#requests.get(request);
    if (first === undefined || (first.index === index && own === undefined)) return undefined;
    const message = `${server} executes a request again in entry ${index}`;
    return violated('ExecutedOnce', message, [first.place, `it is executed in entry ${first.index}`]);
  }

  #execute(replica: Replica, { index, place }: IndexedStep, request: string): void {
    if (this.#requests.get(request) === undefined) this.#requests.add(request, index, place);
    replica.executions ??= { last: index, epoch: this.#epochs++ };
    replica.executions.last = Math.max(replica.executions.last, index);
    this.#requests.add(`@${replica.executions.epoch} ${request}`, index, place);
    this.#situations.note('an executed request');
  }

  #checkRead(step: IndexedStep, read: string): Violation | undefined {
    const { server, index } = step;
    const start = this.#replica(step).reads.get(read);
    if (start === undefined) {
      const message = `${server} answers a read that is not open. Log StartRead with the same server and id first.`;
      throw new InputError('missing-events', message, step.place);
    }
    const { visible } = start;
    if (visible === undefined || index >= visible.index) return undefined;
    const violation = violated(
      'ReadIsFresh',
      `${server} reads the state after entry ${index}, but entry ${visible.index} was visible before the read started`,
      [visible.step.place, `${visible.step.server} makes entry ${visible.index} visible to clients`],
      [start.place, 'the read starts'],
    );
    // Across servers, the violation rests on an order that the header may not vouch for.
    return visible.step.server === server ? violation : { ...violation, status: 'pending', rank: -1 };
  }
}

/** The last position before an entry that the state machine may be at, or minus infinity. */
function positionBefore({ last, reached, snapshots, restarted }: Replica, index: number): number {
  if (restarted === true) return Math.min(reached, index - 1);
  let position = last.index < index ? last.index : Number.NEGATIVE_INFINITY;
  for (const snapshot of snapshots) if (snapshot < index) position = Math.max(position, snapshot);
  return position;
}
