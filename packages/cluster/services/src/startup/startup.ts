import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { RecoveryPoint } from '@synod/log/internal';
import { hasCode } from '../protocol/errors.js';
import type { EventReporter } from '../server/event-reporter.js';
import type { ReplicateOptions } from '../server/options.js';
import type { StoredDivergenceRecord } from '../state/divergence-record.js';
import type { SessionStateMachine } from '../state/machine.js';
import { initialSessionState } from '../state/sessions.js';
import { applyDigestIn, decodeSessions, encodeSessions } from '../state/snapshot.js';
import { requireVersion } from '../state/versions.js';
import {
  type Choice,
  changedSnapshot,
  chooseState,
  doubtAbout,
  type Evidence,
  misreadError,
  type Notes,
  withDoubt,
} from './choose-state.js';
import { isEmptied } from './image.js';
import { imageOfState, Rebuilder } from './rebuilder.js';
import type { Renewable } from './renewable.js';

export interface StartupOptions {
  readonly point: RecoveryPoint;
  readonly instance: Renewable;
  readonly state: SessionStateMachine;
  readonly options: ReplicateOptions;
  readonly report: EventReporter['report'];
  /** Lets `replicate` resolve. */
  readonly onReadable: () => void;
}

/** The time that a program gets after `replicate` to create what its `restore` and `apply` use. */
const setupMs = 100;

/** Gives a member with a data directory its state, and checks the snapshots that it restores. */
export class Startup {
  /** Whether the results that this member has recorded come from code that was rolled back. */
  isRollback = false;
  readonly #context: StartupOptions;
  readonly #rebuilder: Rebuilder;
  #hasCaughtUp = false;

  constructor(context: StartupOptions) {
    this.#context = context;
    context.point.onEnded = (index) =>
      context.report(
        'info',
        'recovery-point-ended',
        `the state from before index ${index} can no longer be rebuilt`,
      );
    this.#rebuilder = new Rebuilder(context.instance, context.point, context.options.stopOnError);
  }

  /**
   * Brings the state to the index of the latest snapshot, and then lets the member take part in the protocol.
   *
   * @returns that index
   */
  async run(
    log: Pick<ReplicatedLog, 'status'>,
    onRestored: (stored: StoredDivergenceRecord | undefined, index: number) => Promise<void>,
  ): Promise<number> {
    const { point, state, options, onReadable } = this.#context;
    const { cluster, member: node, disk = '', index } = log.status();
    await point.load({ cluster, node, disk });
    const { latest } = point;
    const { override }: Notes = point.notes;
    const startFrom = options.startFrom ?? (override?.index === latest ? override.startFrom : undefined);
    if (latest > 0) await onRestored(await this.#rebuild(startFrom), latest);
    else {
      await this.#rebuilder.restore(0);
      const notes: Notes = { isInherited: index > 0 };
      point.notes = notes;
      state.index = 0;
    }
    if (startFrom !== undefined) {
      const notes: Notes = { ...point.notes, override: { startFrom, index: latest } };
      await point.annotate(notes);
    }
    // A declared version behaves like the old code until its switch, so no comparison has found it changed.
    if (index > 0 && state.supportedVersion > state.version) point.notes = { ...point.notes, isHeld: true };
    if (startFrom === 'log' && index > latest) this.isRollback = true;
    point.isPaused = false;
    onReadable();
    // The caller of `replicate` continues before the next command is applied.
    await nextTurn();
    return latest;
  }

  /** After a rollback, replaces the other code's snapshot and recorded results, so that no peer or later start uses them. */
  onCaughtUp(log: Pick<ReplicatedLog, 'takeSnapshot'>): void {
    if (this.isRollback && !this.#hasCaughtUp) log.takeSnapshot();
    this.#hasCaughtUp = true;
  }

  /** Call it after restoring another member's snapshot. @throws ServiceError `snapshot-misread` */
  async checkReceived(index: number): Promise<void> {
    const { point, state, options } = this.#context;
    state.index = undefined;
    const restored = await imageOfState(state);
    // A newer snapshot may have replaced this one, and is checked in its turn.
    const stored = (await this.#rebuilder.stored(index).catch(() => undefined))?.image;
    if (stored && restored && point.latest === index && stored.unordered !== restored.unordered) {
      if (options.startFrom !== 'snapshot' && isEmptied(stored, restored, this.#rebuilder.initial))
        throw misreadError(index);
      await point.annotate(withDoubt({}, doubtAbout(index, stored, restored)));
      this.#warn(changedSnapshot);
    }
    state.index = index;
  }

  async #rebuild(startFrom: Evidence['startFrom']): Promise<StoredDivergenceRecord | undefined> {
    const { point, state, instance, report } = this.#context;
    const { base, latest, notes } = point;
    const rebuilder = this.#rebuilder;
    const { sessionTable, image: stored } = await rebuilder.stored(latest);
    const sessions = { ...initialSessionState(), unordered: state.unordered };
    const record = decodeSessions(sessionTable, sessions);
    requireVersion(instance.application, sessions.version);
    const hasSameApply = applyDigestIn(sessionTable) === state.applyDigest;
    const choice = await this.#choose({
      rebuilder,
      notes,
      base,
      latest,
      stored,
      sessions,
      hasSameApply,
      startFrom,
    });
    this.isRollback = choice.source === 'rollback';
    if (this.isRollback) {
      // Until a snapshot holds this state, the next start must reach the same conclusion.
      point.nextNotes = choice.notes;
      const detail =
        'the state was rebuilt from the recovery point. Commands since the last deployment were executed again by ' +
        'this code, so their results may differ from those that clients received';
      report('warn', 'state-rebuilt', detail);
    } else await point.annotate(choice.notes);
    if (choice.source === 'snapshot') await point.adoptStop();
    if (choice.warning !== undefined) this.#warn(choice.warning);
    // The stored table has the results as clients received them, even if this code words them differently.
    decodeSessions(this.isRollback ? encodeSessions(rebuilder.machine, record) : sessionTable, state);
    state.index = latest;
    state.endSubscriptions();
    return record;
  }

  /**
   * `restore` and `apply` may use variables that the program initializes only after `replicate`. If they throw, the
   * program therefore continues, and they get a second attempt.
   */
  async #choose(evidence: Evidence): Promise<Choice> {
    const { state, onReadable } = this.#context;
    const rebuilder = this.#rebuilder;
    try {
      const choice = await chooseState(evidence);
      if (!rebuilder.hasThrown || choice.hasSameResults === true) return choice;
      decodeSessions(encodeSessions(rebuilder.machine), state);
      state.index = evidence.latest;
    } catch (error) {
      if (!hasCode(error, 'not-restored') && !hasCode(error, 'apply-failed')) throw error;
      // Such a program was written for 1.0.0, in which `readStale` saw the initial state at first.
      if ((error as Error).cause instanceof ReferenceError)
        state.index = await rebuilder.restore(0).then(
          () => 0,
          () => undefined,
        );
    }
    onReadable();
    await sleep(setupMs);
    state.index = undefined;
    return chooseState(evidence);
  }

  #warn(reason: string): void {
    const { report, point } = this.#context;
    const remedy = `Check the data. If any is missing, start the previous or corrected code with the option startFrom: "log", before compaction ends the recovery point in ${point.folder}`;
    report('warn', 'state-unconfirmed', `${reason}. ${remedy}`);
  }
}
