import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { RecoveryPoint } from '@synod/log/internal';
import { hasCode } from '../../protocol/errors.js';
import type { StoredDivergenceRecord } from '../../state/divergence-record.js';
import { isSame } from '../../state/equality.js';
import { type Image } from '../../state/image.js';
import { hasValues, isEmptied, isLossy, keepsState } from '../../state/image-content.js';
import type { SessionStateMachine } from '../../state/machine.js';
import { initialSessionState } from '../../state/sessions.js';
import { decodeSessions, encodeSessions } from '../../state/snapshot.js';
import { requireVersion } from '../../state/versions.js';
import { withTimeout } from '../../util/async.js';
import type { EventReporter } from '../event-reporter.js';
import type { ReplicateOptions } from '../options.js';
import { acceptSnapshot, type Choice, chooseState, type Evidence, misreadError } from './choose-state.js';
import { describeDoubt, inheritedDoubt, lastTrusted, withDoubt } from './doubt.js';
import { type Doubt, type Finding, type Notes, notesOf, type StartFrom, withDeployment } from './notes.js';
import { Rebuilder, type RebuilderOptions } from './rebuilder.js';
import { describeRecovery, recoverState } from './recover.js';
import type { Renewable } from './renewable.js';
import { recheckRoundTrip, recordRoundTrip } from './round-trip.js';

export interface StartupOptions extends RebuilderOptions {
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

const sharedWarning =
  'the snapshot was not compared with the log, because the factory does not create independent instances. Create all state inside the factory, or set the option startFrom: "snapshot". If data is missing, start once with startFrom: 0';

/** Gives a member with a data directory its state, and checks the snapshots that it restores. */
export class Startup {
  /** Whether the results that this member has recorded come from code that was rolled back. */
  isRollback = false;
  /** Whether this start was a recovery. Members can go back to different snapshots, and so reach different states. */
  isRebuilt = false;
  /** The size of the snapshot that the start has found. */
  snapshotBytes = 0;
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
    this.#rebuilder = new Rebuilder(context.instance, context.point, context);
    if (context.options.startFrom !== 'snapshot')
      context.point.onStop = () =>
        recordRoundTrip(context.point, context.instance.createCopy, this.#rebuilder);
  }

  /** Whether there is reason to think that the state lives in a file. */
  get mayBePersistent(): boolean {
    const { isShared = false, roundTrip } = notesOf(this.#context.point);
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
    const { override } = point.notes;
    const startFrom = options.startFrom ?? (override?.index === latest ? override.startFrom : undefined);
    const initial = this.#rebuilder.restore(0);
    await withTimeout(initialSnapshotMs, initial, () => undefined).catch(() => latest > 0 && onReadable());
    if (latest === 0) state.index = 0;
    else await onRestored(await initial.then(() => this.#rebuild(startFrom)), latest);
    if (startFrom !== undefined && !this.isRollback) {
      const notes: Notes = { ...notesOf(point), override: { startFrom, index: latest } };
      await point.annotate(notes);
    }
    if (index > 0 && state.supportedVersion > state.version) point.notes = { ...point.notes, isHeld: true };
    if (startFrom !== undefined && startFrom !== 'snapshot' && index > latest) this.isRollback = true;
    this.isRebuilt ||= this.isRollback;
    point.isPaused = false;
    onReadable();
    // The caller of `replicate` continues before the next command is applied.
    await nextTurn();
    return latest;
  }

  /** After a rollback, replaces the other code's snapshot and recorded results, so that no peer or later start uses them. */
  onCaughtUp(log: Pick<ReplicatedLog, 'takeSnapshot'>): void {
    const { state, point } = this.#context;
    // At the index of the overruled snapshot, the two could not be told apart. The comparison of states adds entries.
    if ((state.index ?? 0) <= (point.notes.override?.index ?? 0)) return;
    if (this.isRollback && !this.#hasCaughtUp) log.takeSnapshot();
    this.#hasCaughtUp = true;
  }

  /** Call it after restoring another member's snapshot. @throws ServiceError `snapshot-misread` */
  async checkReceived(index: number): Promise<void> {
    const { point, state, options } = this.#context;
    state.index = undefined;
    const restored = await this.#rebuilder.image(state);
    // A newer snapshot may have replaced this one, and is checked in its turn.
    const stored = (await this.#rebuilder.stored(index).catch(() => undefined))?.image;
    if (
      stored &&
      restored &&
      point.latest === index &&
      !keepsState(stored, restored, this.#rebuilder.initial)
    ) {
      if (options.startFrom !== 'snapshot' && isEmptied(stored, restored, this.#rebuilder.initial))
        throw misreadError(index);
      const deployment = { index, from: index, isLossy: isLossy(stored, restored, this.#rebuilder.initial) };
      const found = { ...this.#finding('changedSnapshot', restored, state.version), index, from: index };
      const notes = withDeployment({ doubt: notesOf(point).doubt }, deployment);
      await point.annotate(withDoubt(notes, found));
      this.#warn(found);
    }
    state.index = index;
  }

  async #rebuild(startFrom: StartFrom | undefined): Promise<StoredDivergenceRecord | undefined> {
    const { point, state, instance } = this.#context;
    const { base, latest, kept } = point;
    const rebuilder = this.#rebuilder;
    const { sessionTable, image: stored } = await rebuilder.stored(latest);
    const sessions = { ...initialSessionState(), unordered: state.unordered };
    const record = decodeSessions(sessionTable, sessions);
    requireVersion(instance.application, sessions.version);
    this.snapshotBytes = 4 + sessionTable.length + stored.size;
    if (record?.isUnconfirmed && latest > (point.notes.settledAt ?? 0))
      await point.annotate({ ...point.notes, doubt: point.notes.doubt ?? inheritedDoubt });
    const notes = await recheckRoundTrip(point, instance.createCopy, rebuilder, stored);
    const evidence = {
      rebuilder,
      notes,
      from: notes.anchor ?? base,
      latest,
      stored,
      kept,
      results: sessions.digest,
    };
    const choice = await this.#attemptTwice(() => this.#choose(startFrom, evidence), evidence);
    this.#wasPreloaded = sessions.digest !== 0 && isSame(rebuilder.initial, stored) && hasValues(stored);
    this.isRollback = choice.source === 'rollback';
    this.isRebuilt = this.isRollback || (startFrom ?? 'snapshot') !== 'snapshot';
    await this.#record(choice, evidence, sessions.version);
    if (choice.isForPeers === true) await point.adoptStop();
    // The stored table has the results as clients received them, even if this code words them differently.
    decodeSessions(this.isRollback ? encodeSessions(rebuilder.machine, record) : sessionTable, state);
    state.index = latest;
    state.endSubscriptions();
    return record;
  }

  /** Stores and reports what the start has found. */
  async #record(choice: Choice, evidence: Evidence, inForce: number): Promise<void> {
    const { point, state, options, report } = this.#context;
    const { latest, rebuilder } = evidence;
    let { notes } = choice;
    const from = notes.anchor ?? point.base;
    // A declared version behaves like the old code until its switch, so no comparison has found it changed.
    const version = state.supportedVersion;
    if (version > inForce) notes = withDeployment(notes, { index: latest, from, version });
    const precedesDoubt = this.isRebuilt && notes.doubt !== undefined && from <= lastTrusted(notes.doubt);
    if (precedesDoubt && choice.warning === undefined)
      notes = { ...notes, doubt: undefined, settledAt: latest };
    const examined = this.isRebuilt ? { index: from, from } : { index: latest, from: evidence.from };
    const found = choice.warning && {
      ...this.#finding(choice.warning, await rebuilder.image(), inForce),
      ...examined,
    };
    await point.annotate(found === undefined ? notes : withDoubt(notes, found));
    if (this.isRebuilt)
      report(
        'warn',
        ...describeRecovery({ from, startFrom: options.startFrom, kept: point.kept }, choice, evidence),
      );
    if (choice.isShared === true) report('warn', 'state-not-compared', sharedWarning);
    this.#warn(found);
  }

  #finding(reason: Finding, served: Image | undefined, inForce: number): Omit<Doubt, 'index' | 'from'> {
    const { point, state } = this.#context;
    const fingerprint = `${reason} ${point.latest} ${served?.digest}`;
    return {
      reason,
      fingerprint,
      trial: notesOf(point).roundTrip,
      isDeclared: state.supportedVersion > inForce,
    };
  }

  #choose(startFrom: StartFrom | undefined, evidence: Evidence): Promise<Choice> {
    if (startFrom === undefined) return chooseState(evidence);
    if (startFrom === 'snapshot') return acceptSnapshot(evidence);
    return recoverState(startFrom, evidence);
  }

  /**
   * `restore`, `snapshot` and `apply` may use variables that the program initializes only after `replicate`. If they throw, the
   * program therefore continues, and they get a second attempt.
   */
  async #attemptTwice(choose: () => Promise<Choice>, evidence: Evidence): Promise<Choice> {
    const { state, instance, onReadable } = this.#context;
    const rebuilder = this.#rebuilder;
    try {
      const choice = await choose();
      // The recorded results may include such errors.
      if (
        !rebuilder.hasThrown ||
        (choice.source === 'replay' && rebuilder.machine.digest === evidence.results)
      )
        return choice;
      decodeSessions(encodeSessions(rebuilder.machine), state);
      state.index = evidence.latest;
    } catch (error) {
      if (!hasCode(error, 'not-restored') && !hasCode(error, 'apply-failed')) throw error;
    }
    onReadable();
    await sleep(setupMs);
    if (state.index === 0 || rebuilder.isShared) state.index = undefined;
    return instance.whileServing(choose);
  }

  /** Every start repeats the warning, even if it has found nothing new. */
  #warn(found: Doubt | undefined): void {
    const { report, point, options } = this.#context;
    const { doubt } = notesOf(point);
    if (doubt === undefined) return;
    report('warn', 'state-unconfirmed', describeDoubt(doubt, point.base, options.id, found));
  }
}
