import type { NodeLog } from '@synod/runtime';
import { openSession } from '../../client/session.js';
import type { ServiceStatus } from '../../protocol/status.js';
import type { Service } from '../../server/service.js';
import { formats } from '../../state/format.js';
import { skipWhileRunning } from '../../util/async.js';
import type { StoreSettings, StoreSize } from '../commands.js';
import type { CommandV2, RetentionReply } from '../commands-v2.js';
import { shouldDropPrevious } from '../history-limit.js';
import { gatedSettings, hasVersionGatedSettings, settingNames } from '../settings.js';
import type { State } from '../state.js';
import { stateQuery } from '../state-machine.js';
import {
  appliedConfigNoteName,
  editedSettings,
  effectiveSettings,
  type SettingsView,
  settingsCommands,
} from './configured-settings.js';
import { HistoryRetention, type RetentionView } from './history-retention.js';
import { withoutRefusedData } from './low-disk.js';

/** The interval between maintenance steps while commands are being applied, and while the store is idle. */
const intervalMs = 50;
const idleIntervalMs = 1000;

/** How long requests wait for the settings to be applied once there is a leader. Members announce their versions every second. */
const maxStartupDelayMs = 2500;

/** For the sake of a peer, a member takes a snapshot only if the store has shrunk to this fraction of its largest size. */
const shrunkRatio = 15 / 16;

/**
 * Applies a member's settings to the replicated state, and compacts the revision history.
 *
 * @returns the service for clients, whose requests wait until the settings are applied, and until a compaction has
 * freed all its space
 */
export function maintainStore(
  service: Service,
  configured: StoreSettings,
  log: NodeLog,
  stopped: Promise<void>,
  takeSnapshot: () => void,
): Service {
  const maintenance = new Maintenance(service, configured, log, takeSnapshot);
  // Errors are ignored, because the next step retries from the current state.
  const step = skipWhileRunning(() => maintenance.step().catch(() => {}));
  const timer = setInterval(step, intervalMs).unref();
  const stop = (): void => {
    clearInterval(timer);
    maintenance.stop();
  };
  stopped.then(stop, stop);
  const whenReady =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      maintenance.blocker()?.then(() => call(...args)) ?? call(...args);
  return {
    ...service,
    send: whenReady(withoutRefusedData(service)),
    readBarrier: whenReady(service.readBarrier),
    unconfirmedReadPosition: () =>
      maintenance.startup === undefined ? service.unconfirmedReadPosition() : undefined,
  };
}

class Maintenance {
  /** Pending while requests wait for the settings. */
  startup: Promise<void> | undefined;
  #finishStartup = (): void => {};
  readonly #service: Service;
  readonly #configured: StoreSettings;
  readonly #log: NodeLog;
  readonly #takeSnapshot: () => void;
  readonly #retention = new HistoryRetention();
  #isConfigured = false;
  #isStopped = false;
  /** When the member first had an up-to-date state. */
  #upToDateSince: number | undefined;
  #hasWarned = false;
  /** Pending while the command that sets `dropsPrevious` runs. */
  #dropping: Promise<void> | undefined;
  #checkedCompaction = 0;
  #reclaimedCompaction = 0;
  /** The largest size of the store since the last snapshot for a full disk. */
  #peakBytes = Infinity;
  #lastStep: { readonly index: number; readonly time: number } | undefined;

  constructor(service: Service, configured: StoreSettings, log: NodeLog, takeSnapshot: () => void) {
    this.#takeSnapshot = takeSnapshot;
    this.#service = service;
    this.#configured = configured;
    this.#log = log;
    if (Object.keys(configured).length === 0) return;
    this.startup = new Promise((resolve) => {
      this.#finishStartup = () => {
        this.startup = undefined;
        resolve();
      };
    });
    // Bound the startup wait, so that requests fail instead of blocking if no leader is elected.
    setTimeout(this.#finishStartup, 2 * maxStartupDelayMs).unref();
  }

  stop(): void {
    this.#isStopped = true;
    this.#finishStartup();
  }

  /** What a request must wait for, if anything. A write that follows a compaction must not find the store still full. */
  blocker(): Promise<void> | undefined {
    const { machine } = this.#service;
    if (this.startup !== undefined || machine.index === undefined || machine.failed.aborted)
      return this.startup;
    const { compacted } = machine.query(stateQuery) as State;
    if (compacted !== this.#checkedCompaction) this.#dropPreviousIfDue();
    return this.#dropping;
  }

  #dropPreviousIfDue(): void {
    const { machine, status, quarantine } = this.#service;
    const state = machine.query(stateQuery) as State;
    this.#checkedCompaction = state.compacted;
    const { sessionBytes = 0 } = machine.query({ type: 'status' }) as StoreSize;
    if (this.#dropping !== undefined || !shouldDropPrevious(state, sessionBytes)) return;
    const { leader, ledger: formatVersion = 1 } = status();
    if (leader === undefined || formatVersion < formats.dropPrevious || quarantine.isActive) return;
    // After a failure, the next step retries.
    this.#dropping = this.#run([{ type: 'quota', dropPrevious: true }])
      .catch(() => {})
      .finally(() => (this.#dropping = undefined));
  }

  async step(): Promise<void> {
    const [{ index }, time, last] = [this.#service.machine, performance.now(), this.#lastStep];
    const isIdle =
      this.startup === undefined &&
      last !== undefined &&
      last.index === index &&
      time - last.time < idleIntervalMs;
    if (index === undefined || isIdle) return;
    const status = this.#service.status();
    if (status.leader === undefined) return;
    this.#lastStep = { index, time };
    this.#dropPreviousIfDue();
    if (!this.#isConfigured) await this.#configure(status);
    const view = this.#view(status);
    this.#reclaimIfDiskIsFull(status, view.size);
    this.#retention.observe(view.retention(), performance.now());
    if (this.#retention.next(view) !== undefined) await this.#run(this.#retentionCommands());
    if (this.#isConfigured) this.#finishStartup();
  }

  /**
   * A full disk stops the writes that would make the next snapshot due, and only a snapshot frees what was compacted. A
   * peer that is paused for lack of space fetches this member's.
   */
  #reclaimIfDiskIsFull(
    { full, fullPeers, space }: ServiceStatus,
    { bytes, history, compacted }: StoreSize,
  ): void {
    const size = bytes + history;
    const isAnyFull = full === true || fullPeers !== undefined;
    this.#peakBytes = isAnyFull ? Math.max(this.#peakBytes, size) : Infinity;
    const hasShrunk = isAnyFull && compacted > 0 && size < shrunkRatio * this.#peakBytes;
    if (!hasShrunk && (full !== true || compacted === this.#reclaimedCompaction)) return;
    // The snapshot must fit, and be smaller than the files that it replaces.
    if (space === undefined || size >= Math.min(space.free, space.data)) return;
    this.#peakBytes = size;
    this.#reclaimedCompaction = compacted;
    this.#takeSnapshot();
  }

  /** Each command is planned just before it is sent, from the latest state. */
  *#retentionCommands(): Generator<CommandV2> {
    for (;;) {
      const command = this.#retention.next(this.#view(this.#service.status()));
      if (command === undefined) return;
      yield command;
      // Under load there is always more to compact, so stop here and let the next step take a new revision sample.
      if (command.type === 'compact') return;
    }
  }

  async #configure(status: ServiceStatus): Promise<void> {
    const { machine } = this.#service;
    const configured = this.#configured;
    // With no settings configured, there is work only if some were removed. Check on every step, because log replay
    // may yet restore the note (a replicated metadata entry) that holds this member's last applied configuration.
    if (Object.keys(configured).length === 0 && !this.#notes().has(appliedConfigNoteName(status.member)))
      return;
    if (this.#upToDateSince === undefined) await this.#service.readBarrier();
    this.#upToDateSince ??= performance.now();
    const view = this.#settingsView(status);
    const edited = editedSettings(configured, view);
    const { ledger: formatVersion = 1 } = status;
    // The other settings are stored in notes, which need only the upgrade.
    const isGated =
      edited.some((name) => gatedSettings.includes(name)) &&
      !hasVersionGatedSettings(this.#queryRetention().settings);
    if (isGated ? formatVersion < formats.settings : !machine.isUpgraded && formatVersion < formats.upgraded)
      return this.#warnIfUpgradeIsPending(this.#upToDateSince);
    const commands = settingsCommands(configured, view);
    if (commands.length > 0) await this.#run(commands);
    this.#isConfigured = true;
    this.#report(edited, this.#settingsView(status).effective);
  }

  #warnIfUpgradeIsPending(since: number): void {
    if (this.#hasWarned || performance.now() - since < maxStartupDelayMs) return;
    this.#hasWarned = true;
    this.#finishStartup();
    const message = 'the configured store settings take effect when all members are running this version.';
    this.#log({ level: 'warn', event: 'settings-pending', fields: {}, message });
  }

  #report(edited: readonly string[], effective: StoreSettings): void {
    for (const name of settingNames) {
      const [requested, value = 'auto'] = [this.#configured[name], effective[name]];
      const fields = { setting: name, value: String(value) };
      if (edited.includes(name))
        this.#log({ level: 'info', event: 'setting-applied', fields, message: `${name} is now ${value}.` });
      else if (requested !== undefined && requested !== value) {
        const message = `${name} is configured as ${requested}, but the store uses ${value}, which was set later by another member or with "synod kv quota".`;
        this.#log({ level: 'warn', event: 'setting-overridden', fields, message });
      }
    }
  }

  /** Runs commands in a temporary session, so that an idle store writes no keep-alives to its log. */
  async #run(commands: Iterable<CommandV2>): Promise<void> {
    const send: Service['send'] = async (entry) =>
      this.#isStopped ? { type: 'ended' } : this.#service.send(entry);
    const session = await openSession(send, { ttl: 30_000, timeout: 10_000 });
    try {
      for (const command of commands) await session.execute(command);
    } finally {
      await session.close();
    }
  }

  #queryRetention(keepBytes?: number): RetentionReply {
    return this.#service.machine.query({ type: 'retention', keepBytes }) as RetentionReply;
  }

  #view(status: ServiceStatus): RetentionView {
    const size = this.#service.machine.query({ type: 'status' }) as StoreSize;
    return { size, status, retention: (keepBytes) => this.#queryRetention(keepBytes) };
  }

  #notes(): ReadonlyMap<string, string> {
    return new Map((this.#service.machine.query({ type: 'notes' }) as { notes: [string, string][] }).notes);
  }

  #settingsView(status: ServiceStatus): SettingsView {
    return {
      id: status.member,
      members: Object.keys(status.addresses),
      notes: this.#notes(),
      effective: effectiveSettings(this.#view(status).size, this.#queryRetention()),
    };
  }
}
