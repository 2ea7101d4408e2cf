import type { JoinGuard } from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import { decodeCheckEntry, reachesApplication } from '../protocol/entry.js';
import { firstVersion } from '../state/application.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Rehearsal, RehearsalOutcome } from '../state/rehearsal.js';
import { maxTimerMs } from '../util/async.js';
import type { EventReporter } from './event-reporter.js';
import type { Service } from './service.js';

type Versions = Pick<SessionStateMachine, 'version' | 'supportedVersion'>;

/** A failed rehearsal is repeated, because a command may correct the data. That takes at most 1/100 of the time. */
const retryCostFactor = 100;

/**
 * A member's part in a switch of the version: it rehearses before it answers a poll, holds its commands from the last
 * rehearsal to the switch, and admits no node that could not follow. `VersionSwitch` has the proposer's part.
 */
export class VersionSupport {
  /** The last `prepare-switch` entry. */
  prepared: { readonly index: number; readonly version: number } = { index: 0, version: 0 };
  /** The index at which the application's state may last have changed. */
  changedAt = 0;
  rehearsalMs = 0;
  readonly #state: Versions;
  readonly #rehearse: Rehearsal;
  readonly #report: EventReporter['report'];
  readonly #isUnconfirmed: () => boolean;
  /** The nodes that this member is adding. It answers polls on their behalf too. */
  readonly #joiners = new Set<{ readonly version: number }>();
  #last: (RehearsalOutcome & { readonly index: number; readonly version: number }) | undefined;
  #retryAt = 0;
  #index = 0;
  #pause: { readonly ended: Promise<void>; readonly end: () => void } | undefined;

  constructor(
    state: Versions,
    rehearse: Rehearsal,
    report: EventReporter['report'],
    isUnconfirmed: () => boolean = () => false,
  ) {
    this.#isUnconfirmed = isUnconfirmed;
    this.#state = state;
    this.#rehearse = rehearse;
    this.#report = report;
  }

  /** Whether this member's code declares a later version than the one in force. */
  get isPending(): boolean {
    return this.#state.supportedVersion > this.#state.version;
  }

  get isPaused(): boolean {
    return this.#pause !== undefined;
  }

  /** This member's answer to a poll. */
  get supported(): number {
    if (this.#isUnconfirmed()) return this.#state.version;
    const rehearsed = this.#last === undefined || this.#last.type === 'failed' ? 0 : this.#last.version;
    const joining = Array.from(this.#joiners, ({ version }) => version);
    return Math.max(this.#state.version, Math.min(rehearsed, ...joining));
  }

  /** Call it before each entry, and wait for any promise. @param freshAfter see `ConsistencyCheck` */
  beforeApply(index: number, bytes: Uint8Array, freshAfter: number): Promise<void> | undefined {
    if (!this.isPending) return undefined;
    // A gap means that a snapshot has replaced the state.
    if (reachesApplication(bytes) || index !== this.#index + 1) this.changedAt = index;
    this.#index = index;
    const entry = decodeCheckEntry(bytes);
    if (entry?.type === 'switch-version' && entry.version >= this.prepared.version) this.#pause?.end();
    if (entry?.type === 'prepare-switch') {
      this.prepared = { index, version: entry.version };
      this.#pause?.end();
      if (entry.version > this.#state.version) this.#startPause(entry.pauseMs);
    }
    if (entry?.type !== 'compare' || index <= freshAfter) return undefined;
    const version = Math.min(this.#state.supportedVersion, this.isPaused ? this.prepared.version : Infinity);
    return this.#needsRehearsal(version) ? this.#runRehearsal(index, version) : undefined;
  }

  /** Makes a service observe the pause, and show a failed rehearsal in its status. */
  wrap(service: Service): Service {
    const send: Service['send'] = (entry, connection) =>
      this.#pause !== undefined && reachesApplication(entry)
        ? this.#pause.ended.then(() => send(entry, connection))
        : service.send(entry, connection);
    const status: Service['status'] = () => {
      const migrationFailure = this.#failure();
      return migrationFailure === undefined ? service.status() : { ...service.status(), migrationFailure };
    };
    return { ...service, send, status };
  }

  /**
   * Keeps old code from joining. Every switch needs this member's answer to a poll after a `prepare-switch` entry. So either that entry is known
   * here, or the answer is still to come, and will count the joining node.
   *
   * @param catchUp resolves when this member has applied all chosen entries
   */
  joinGuard(catchUp: () => Promise<void> | undefined): JoinGuard {
    const { supportedVersion } = this.#state;
    return {
      version: supportedVersion,
      admit: async (id, reported, change) => {
        const joiner = { version: reported ?? firstVersion };
        if (joiner.version < supportedVersion) await catchUp();
        const required = Math.max(this.#state.version, this.prepared.version);
        if (joiner.version < required) throw tooOldError(id, reported, required);
        this.#joiners.add(joiner);
        return change().finally(() => this.#joiners.delete(joiner));
      },
    };
  }

  /** The pause ends by itself, because the proposer may crash. */
  #startPause(ms: number): void {
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      clearTimeout(timer);
      this.#pause = undefined;
      resolve();
    };
    const timer = setTimeout(end, Math.min(ms, maxTimerMs)).unref();
    this.#pause = { ended, end };
  }

  #needsRehearsal(version: number): boolean {
    const last = this.#last;
    if (last?.type === 'failed') return performance.now() >= this.#retryAt;
    return last?.version !== version || (this.isPaused && this.changedAt > last.index);
  }

  async #runRehearsal(index: number, version: number): Promise<void> {
    const startedAt = performance.now();
    const outcome = await this.#rehearse(this.#state.version, version);
    this.rehearsalMs = performance.now() - startedAt;
    this.#retryAt = startedAt + retryCostFactor * this.rehearsalMs;
    const isNew = outcome.type !== this.#last?.type;
    this.#last = { ...outcome, index, version };
    const failure = this.#failure();
    if (isNew && failure !== undefined) this.#report('error', 'migration-failed', failure);
    if (isNew && outcome.type === 'impossible')
      this.#report(
        'error',
        'migration-not-rehearsed',
        `the switch to version ${version} goes ahead without a rehearsal, because the factory does not create ` +
          'independent instances. Create all state inside the factory',
      );
  }

  #failure(): string | undefined {
    const { version } = this.#state;
    if (this.#last?.type !== 'failed' || this.#last.version <= version) return undefined;
    return (
      `on a copy of the state, ${this.#last.reason.replace(/\.$/, '')}. The cluster stays at version ${version}: ` +
      'deploy corrected code, correct the data, or roll back'
    );
  }
}

function tooOldError(id: string, reported: number | undefined, required: number): RuntimeError {
  const problem =
    reported === undefined
      ? 'runs a release of Synod that does not report its version. Start it with this release, and'
      : `supports only version ${reported}. Start it`;
  return new RuntimeError(
    'members',
    `Membership change rejected: the cluster needs version ${required} of the state machine, but ${id} ${problem} ` +
      `with code whose "machineVersion" is at least ${required}.`,
  );
}
