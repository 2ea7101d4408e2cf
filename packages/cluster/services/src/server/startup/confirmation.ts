import { setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { RecoveryPoint } from '@synod/log/internal';
import { encodeData } from '../../protocol/data.js';
import { quarantinedError, ServiceError } from '../../protocol/errors.js';
import { rejectionText } from '../../protocol/rejection-text.js';
import { type Outcome, type Result, rejectionIn } from '../../protocol/results.js';
import type { StoredDivergenceRecord } from '../../state/divergence-record.js';
import type { Change } from '../../state/rehearsal.js';
import { initialSessionState } from '../../state/sessions.js';
import { decodeSessions, splitSnapshot } from '../../state/snapshot.js';
import type { EventReporter } from '../event-reporter.js';
import type { Service } from '../service.js';
import { describeDoubt, describeHeldFiles, inheritedDoubt } from './doubt.js';
import { type Doubt, type Notes, notesOf } from './notes.js';

/** A confirmation waits only this long for its snapshot, which needs a quorum. */
const snapshotWaitMs = 3000;

/** Shows an unconfirmed state to clients, passes it on in snapshots, and lets the operator confirm it. */
export class Confirmation {
  /** Whether the operator has confirmed the state under this process's code. */
  #wasGiven = false;
  /** Whether the snapshot that peers would receive is marked. Undefined if its lack of a mark is right in any case. */
  #isMarked: boolean | undefined;
  #isRefreshing = false;
  /** Whether the last confirmation was given on a full disk, so that the marked snapshot must go too. */
  #needsSpace = false;
  /** The doubt of a member without a data directory. */
  #volatile: Doubt | undefined;
  readonly #point: RecoveryPoint | undefined;
  readonly #id: string;
  readonly #report: EventReporter['report'];

  constructor(point: RecoveryPoint | undefined, id: string, report: EventReporter['report']) {
    this.#point = point;
    this.#id = id;
    this.#report = report;
  }

  get isAwaited(): boolean {
    return this.#doubt !== undefined;
  }

  get #doubt(): Doubt | undefined {
    return this.#point === undefined ? this.#volatile : notesOf(this.#point).doubt;
  }

  /** Adds the doubt to the record of a snapshot that is being taken. */
  mark(record: StoredDivergenceRecord): StoredDivergenceRecord {
    this.#isMarked = this.isAwaited || undefined;
    return this.isAwaited ? { ...record, isUnconfirmed: true } : record;
  }

  /** Reads the mark of the log's snapshot. The start may have restored that of a stop instead. */
  async onStarted(self: number): Promise<void> {
    const point = this.#point;
    if (!point?.compacted || (!this.isAwaited && point.notes.settledAt === undefined)) return;
    const chunks = point.read(point.compacted);
    const { sessionTable } = await splitSnapshot(chunks).finally(() => chunks.return());
    const record = decodeSessions(sessionTable, initialSessionState());
    // Release 1.3.0 has the doubt only in its journal.
    const needsMark = record?.origins[0] === self && point.compacted > (this.#doubt?.index ?? Infinity);
    this.#isMarked = record?.isUnconfirmed ?? (needsMark ? false : undefined);
  }

  /** Inherits the doubt of another member's snapshot. After a crash, the start finds the mark again. */
  onReceived(record: StoredDivergenceRecord | undefined): void {
    this.#isMarked = record?.isUnconfirmed;
    if (!this.#isMarked || this.isAwaited) return;
    if (this.#point === undefined) this.#volatile = inheritedDoubt;
    else this.#point.notes = { ...this.#point.notes, doubt: inheritedDoubt };
    this.#report('warn', 'state-unconfirmed', describeDoubt(inheritedDoubt, Infinity, this.#id));
  }

  /** Replaces a snapshot whose mark is out of date. @param advance appends an entry, because a slot has only one snapshot */
  async refresh(log: ReplicatedLog, advance: () => Promise<unknown>): Promise<void> {
    const isStale = (): boolean => this.#isMarked === !this.isAwaited && log.status().full !== true;
    if (this.#isRefreshing || !isStale()) return;
    this.#isRefreshing = true;
    await advance().finally(() => (this.#isRefreshing = false));
    if (!isStale()) return;
    if (this.#needsSpace && !this.isAwaited) this.#point?.release();
    log.takeSnapshot();
  }

  /** What a rehearsal need not report, because the operator decides it, or the start has compared it with a trial. */
  get acceptedChange(): Change {
    if (this.#point === undefined || this.#wasGiven || this.isAwaited) return 'any';
    return notesOf(this.#point).roundTrip?.isFaithful === true ? 'order' : 'none';
  }

  wrap(service: Service): Service {
    const status: Service['status'] = () => {
      const base = service.status();
      const doubt = this.#doubt;
      if (doubt === undefined) return base;
      const reason = describeDoubt(doubt, this.#point?.base ?? Infinity, this.#id);
      const held = base.full === true ? describeHeldFiles(this.#point, this.#id) : undefined;
      return { ...base, unconfirmed: held === undefined ? reason : `${reason}. ${held}` };
    };
    const send: Service['send'] = async (entry, connection) => {
      const outcome = await service.send(entry, connection);
      return service.machine.isLowDisk && this.#point ? this.#explainNoRoom(outcome) : outcome;
    };
    return { ...service, status, send, confirmState: () => this.#confirm(service) };
  }

  async #confirm({ machine, quarantine, status }: Service): Promise<void> {
    const point = this.#point;
    if (point === undefined && !this.isAwaited) return;
    // In both cases, nobody can have checked the data.
    if (quarantine.isActive) throw quarantinedError(this.#id);
    if (point?.isPaused || machine.index === undefined)
      throw new ServiceError('not-executed', `${this.#id} has not restored its state. Try again later.`);
    // A migration that is still to come may be wrong too.
    const isSwitchPending = machine.supportedVersion > machine.version;
    const needsReplay = this.#doubt?.reason === 'unreadable';
    const keepFrom = isSwitchPending || needsReplay ? (point?.notes.anchor ?? point?.base ?? 0) : Infinity;
    const settled = this.isAwaited && { settledAt: machine.index };
    const outdated = this.#isMarked && status().snapshot;
    this.#needsSpace = status().full === true && keepFrom === Infinity;
    this.#volatile = undefined;
    await point?.confirm((): Notes => {
      const { doubt, ...notes } = notesOf(point);
      return { ...notes, ...settled, confirmed: doubt?.fingerprint ?? notes.confirmed };
    }, keepFrom);
    this.#wasGiven = true;
    this.#report('info', 'state-confirmed', 'the operator has confirmed the state');
    const deadline = performance.now() + snapshotWaitMs;
    while (status().snapshot === outdated && performance.now() < deadline) await sleep(10);
  }

  /** The stored rejection must be the same on all members, so only the client's copy can name this member's files. */
  #explainNoRoom(outcome: Outcome): Outcome {
    const rejection = outcome.type === 'answered' ? rejectionIn(outcome.answer) : undefined;
    if (rejection?.code !== 'no-room') return outcome;
    const advice =
      describeHeldFiles(this.#point, this.#id) ??
      '"synod status" lists any snapshots that other members can release';
    const message = `${rejectionText(rejection.message)} ${advice}.`;
    return {
      type: 'answered',
      answer: encodeData({ refused: { code: 'no-room', message } } satisfies Result),
    };
  }
}
