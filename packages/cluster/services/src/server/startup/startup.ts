import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { RecoveryPoint } from '@synod/log/internal';
import { hasCode } from '../../protocol/errors.js';
import type { StoredDivergenceRecord } from '../../state/divergence-record.js';
import { isSame } from '../../state/image.js';
import { hasValues, isEmptied, isLossy } from '../../state/image-content.js';
import type { SessionStateMachine } from '../../state/machine.js';
import { initialSessionState } from '../../state/sessions.js';
import { decodeSessions, encodeSessions } from '../../state/snapshot.js';
import { requireVersion } from '../../state/versions.js';
import { withTimeout } from '../../util/async.js';
import type { EventReporter } from '../event-reporter.js';
import type { ReplicateOptions } from '../options.js';
import {
  acceptSnapshot,
  type Choice,
  chooseState,
  type Evidence,
  misreadError,
  warnings,
} from './choose-state.js';
import { type Notes, type StartFrom, withDeployment } from './notes.js';
import { imageOfState, Rebuilder } from './rebuilder.js';
import { recoverState } from './recover.js';
import type { Renewable } from './renewable.js';
import { recordRoundTrip } from './round-trip.js';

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

/** A `snapshot` of the initial state that takes longer is probably waiting for the code after `replicate`. */
const initialSnapshotMs = 5000;

/** Gives a member with a data directory its state, and checks the snapshots that it restores. */
export class Startup {
  /** Whether the results that this member has recorded come from code that was rolled back. */
  isRollback = false;
  readonly #context: StartupOptions;
  readonly #rebuilder: Rebuilder;
  #hasCaughtUp = false;
  /** Whether the first instance already had the data of the latest snapshot. So has a drained queue with default values. */
  #wasPreloaded = false;

  constructor(context: StartupOptions) {
    this.#context = context;
    context.point.onEnded = (index) =>
      context.report(
        'info',
        'recovery-point-ended',
        `the state from before index ${index} can no longer be rebuilt`,
      );
    this.#rebuilder = new Rebuilder(context.instance, context.point, context.options.stopOnError);
    if (context.options.startFrom !== 'snapshot')
      context.point.onStop = () =>
        recordRoundTrip(context.point, context.instance.createCopy, this.#rebuilder);
  }

  /** Whether there is reason to think that the state lives in a file. */
  get mayBePersistent(): boolean {
    const { isShared = false, roundTrip }: Notes = this.#context.point.notes;
    return (
      isShared ||
      (this.#wasPreloaded && roundTrip === undefined) ||
      this.#context.options.startFrom === 'snapshot'
    );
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
    const initial = this.#rebuilder.restore(0);
    await withTimeout(initialSnapshotMs, initial, () => undefined).catch(() => latest > 0 && onReadable());
    if (latest === 0) state.index = 0;
    else await onRestored(await initial.then(() => this.#rebuild(startFrom)), latest);
    if (startFrom !== undefined && !this.isRollback) {
      const notes: Notes = { ...point.notes, override: { startFrom, index: latest } };
      await point.annotate(notes);
    }
    if (index > 0 && state.supportedVersion > state.version) point.notes = { ...point.notes, isHeld: true };
    if (startFrom !== undefined && startFrom !== 'snapshot' && index > latest) this.isRollback = true;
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
      const deployment = { index, from: index, isLossy: isLossy(stored, restored, this.#rebuilder.initial) };
      await point.annotate(withDeployment({}, deployment));
      this.#warn('changedSnapshot');
    }
    state.index = index;
  }

  async #rebuild(startFrom: StartFrom | undefined): Promise<StoredDivergenceRecord | undefined> {
    const { point, state, instance, report } = this.#context;
    const { base, latest, notes } = point;
    const rebuilder = this.#rebuilder;
    const { sessionTable, image: stored } = await rebuilder.stored(latest);
    const sessions = { ...initialSessionState(), unordered: state.unordered };
    const record = decodeSessions(sessionTable, sessions);
    requireVersion(instance.application, sessions.version);
    const evidence = { rebuilder, notes, from: notes.anchor ?? base, latest, stored };
    const choice = await this.#attemptTwice(
      () => this.#choose(startFrom, evidence),
      sessions.digest,
      evidence,
    );
    this.#wasPreloaded = sessions.digest !== 0 && isSame(rebuilder.initial, stored) && hasValues(stored);
    const from = choice.notes.anchor ?? base;
    // A declared version behaves like the old code until its switch, so no comparison has found it changed.
    const version = state.supportedVersion;
    await point.annotate(
      version > sessions.version
        ? withDeployment(choice.notes, { index: latest, from, version })
        : choice.notes,
    );
    this.isRollback = choice.source === 'rollback';
    if (this.isRollback || (startFrom ?? 'snapshot') !== 'snapshot') {
      const detail =
        `the state was rebuilt from index ${from}. This code has executed the later commands again, so their results ` +
        `may differ from those that clients received. "startFrom" accepts these indexes: ${point.kept.join(', ')}`;
      report('warn', 'state-rebuilt', detail);
    }
    if (choice.isForPeers === true) await point.adoptStop();
    if (choice.warning !== undefined) this.#warn(choice.warning);
    // The stored table has the results as clients received them, even if this code words them differently.
    decodeSessions(this.isRollback ? encodeSessions(rebuilder.machine, record) : sessionTable, state);
    state.index = latest;
    state.endSubscriptions();
    return record;
  }

  #choose(startFrom: StartFrom | undefined, evidence: Evidence): Promise<Choice> {
    if (startFrom === undefined) return chooseState(evidence);
    if (startFrom === 'snapshot') return acceptSnapshot(evidence);
    return recoverState(startFrom, this.#context.point.kept, evidence);
  }

  /**
   * `restore`, `snapshot` and `apply` may use variables that the program initializes only after `replicate`. If they throw, the
   * program therefore continues, and they get a second attempt.
   */
  async #attemptTwice(choose: () => Promise<Choice>, results: number, evidence: Evidence): Promise<Choice> {
    const { state, instance, onReadable } = this.#context;
    const rebuilder = this.#rebuilder;
    try {
      const choice = await choose();
      // The recorded results may include such errors.
      if (!rebuilder.hasThrown || (choice.source === 'replay' && rebuilder.machine.digest === results))
        return choice;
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
    if (state.index === 0 || rebuilder.isShared) state.index = undefined;
    return instance.whileServing(choose);
  }

  #warn(warning: keyof typeof warnings): void {
    const { report, point } = this.#context;
    report('warn', 'state-unconfirmed', `at index ${point.latest}, ${warnings[warning]}`);
  }
}
