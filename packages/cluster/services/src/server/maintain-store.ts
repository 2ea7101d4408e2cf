import type { NodeLog } from '@synod/runtime';
import { openSession } from '../client/client-session.js';
import type { StoreSettings, StoreSize } from '../store/commands.js';
import type { FullCommand, RetentionReply } from '../store/full-commands.js';
import { gatedSettings, hasGatedSettings, settingNames } from '../store/store-settings.js';
import type { Service, ServiceStatus } from './answer-clients.js';
import {
  editedSettings,
  effectiveSettings,
  recordNote,
  type SettingsView,
  settingsCommands,
} from './configured-settings.js';
import { HistoryRetention, type RetentionView, settingsVersion } from './history-retention.js';
import { oneAtATime } from './member-condition.js';

/** The interval between steps while commands are being applied, and while the store is idle. */
const intervalMs = 50;
const idleIntervalMs = 1000;

/** How long clients wait for the member's settings once there is a leader. Members announce their versions every second. */
const maxStartupDelayMs = 2500;

/**
 * Applies a member's settings to the replicated state, and manages the history.
 *
 * @returns the service for clients, whose first requests wait for the settings
 */
export function maintainStore(
  service: Service,
  own: StoreSettings,
  log: NodeLog,
  stopped: Promise<void>,
): Service {
  const maintenance = new Maintenance(service, own, log);
  // A failed step is planned again from the current state.
  const step = oneAtATime(() => maintenance.step().catch(() => {}));
  const timer = setInterval(step, intervalMs).unref();
  const stop = (): void => {
    clearInterval(timer);
    maintenance.stop();
  };
  stopped.then(stop, stop);
  const held =
    <Given extends unknown[], Result>(call: (...given: Given) => Promise<Result>) =>
    (...given: Given): Promise<Result> =>
      maintenance.starting?.then(() => call(...given)) ?? call(...given);
  if (maintenance.starting === undefined) return service;
  return {
    ...service,
    send: held(service.send),
    current: held(service.current),
    glance: () => (maintenance.starting === undefined ? service.glance() : undefined),
  };
}

class Maintenance {
  /** Pending while requests wait for the settings. */
  starting: Promise<void> | undefined;
  #release = (): void => {};
  readonly #service: Service;
  readonly #own: StoreSettings;
  readonly #log: NodeLog;
  readonly #retention = new HistoryRetention();
  #isConfigured = false;
  #isStopped = false;
  /** When the member first had an up-to-date state. */
  #currentSince: number | undefined;
  #hasWarned = false;
  #lastStep: { readonly index: number; readonly time: number } | undefined;

  constructor(service: Service, own: StoreSettings, log: NodeLog) {
    this.#service = service;
    this.#own = own;
    this.#log = log;
    if (Object.keys(own).length === 0) return;
    this.starting = new Promise((resolve) => {
      this.#release = () => {
        this.starting = undefined;
        resolve();
      };
    });
    // Without a leader, requests must still fail as they usually do.
    setTimeout(this.#release, 2 * maxStartupDelayMs).unref();
  }

  stop(): void {
    this.#isStopped = true;
    this.#release();
  }

  async step(): Promise<void> {
    const [{ index }, time, last] = [this.#service.machine, performance.now(), this.#lastStep];
    const isIdle =
      this.starting === undefined &&
      last !== undefined &&
      last.index === index &&
      time - last.time < idleIntervalMs;
    if (index === undefined || isIdle) return;
    const status = this.#service.status();
    if (status.leader === undefined) return;
    this.#lastStep = { index, time };
    if (!this.#isConfigured) await this.#configure(status);
    const view = this.#view(status);
    this.#retention.observe(view.retention(), performance.now());
    if (this.#retention.next(view) !== undefined) await this.#run(this.#retentionCommands());
    if (this.#isConfigured) this.#release();
  }

  /** Each command is planned just before it is sent, from the latest state. */
  *#retentionCommands(): Generator<FullCommand> {
    for (;;) {
      const command = this.#retention.next(this.#view(this.#service.status()));
      if (command === undefined) return;
      yield command;
      // Under load there is always more to compact: the next step samples the clock first.
      if (command.type === 'compact') return;
    }
  }

  async #configure(status: ServiceStatus): Promise<void> {
    const { machine } = this.#service;
    const own = this.#own;
    // Without settings there is only something to do if some were removed. The record may appear while the log is replayed.
    if (Object.keys(own).length === 0 && !this.#notes().has(recordNote(status.member))) return;
    if (this.#currentSince === undefined) await this.#service.current();
    this.#currentSince ??= performance.now();
    const view = this.#settingsView(status);
    const edited = editedSettings(own, view);
    const { ledger = 1 } = status;
    const isGated =
      edited.some((name) => gatedSettings.includes(name)) && !hasGatedSettings(this.#ask().settings);
    if (isGated ? ledger < settingsVersion : !machine.isUpgraded && ledger < settingsVersion - 1)
      return this.#waitForMembers(this.#currentSince);
    const commands = settingsCommands(own, view);
    if (commands.length > 0) await this.#run(commands);
    this.#isConfigured = true;
    this.#report(edited, this.#settingsView(status).effective);
  }

  #waitForMembers(since: number): void {
    if (this.#hasWarned || performance.now() - since < maxStartupDelayMs) return;
    this.#hasWarned = true;
    this.#release();
    const message = 'the configured store settings take effect when all members are running this version.';
    this.#log({ level: 'warn', event: 'settings-pending', fields: {}, message });
  }

  #report(edited: readonly string[], effective: StoreSettings): void {
    for (const name of settingNames) {
      const [configured, value = 'auto'] = [this.#own[name], effective[name]];
      const fields = { setting: name, value: String(value) };
      if (edited.includes(name))
        this.#log({ level: 'info', event: 'setting-applied', fields, message: `${name} is now ${value}.` });
      else if (configured !== undefined && configured !== value) {
        const message = `${name} is configured as ${configured}, but the store uses ${value}, which was set later by another member or with "synod kv quota".`;
        this.#log({ level: 'warn', event: 'setting-overridden', fields, message });
      }
    }
  }

  /** Runs commands in a temporary session, so that an idle store writes no keep-alives to its log. */
  async #run(commands: Iterable<FullCommand>): Promise<void> {
    const send: Service['send'] = async (entry) =>
      this.#isStopped ? { type: 'ended' } : this.#service.send(entry);
    const session = await openSession(send, { ttl: 30_000, timeout: 10_000 });
    try {
      for (const command of commands) await session.execute(command);
    } finally {
      await session.close();
    }
  }

  #ask(keep?: number): RetentionReply {
    return this.#service.machine.query({ type: 'retention', keep }) as RetentionReply;
  }

  #view(status: ServiceStatus): RetentionView {
    const size = this.#service.machine.query({ type: 'status' }) as StoreSize;
    return { size, status, retention: (keep) => this.#ask(keep) };
  }

  #notes(): ReadonlyMap<string, string> {
    return new Map((this.#service.machine.query({ type: 'notes' }) as { notes: [string, string][] }).notes);
  }

  #settingsView(status: ServiceStatus): SettingsView {
    return {
      id: status.member,
      members: Object.keys(status.addresses),
      notes: this.#notes(),
      effective: effectiveSettings(this.#view(status).size, this.#ask()),
    };
  }
}
