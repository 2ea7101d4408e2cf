import type { LogRecord } from '@synod/replica';
import type { NodeLog } from '@synod/runtime';
import { isFormatStore } from '../storage/format.js';
import type { LogStore } from '../store.js';

/** The key of an `ApplicationFormat` among the options of a log. */
export const applicationFormat: unique symbol = Symbol('application format');

/** The format versions of an application's data. A release needs at least that record version to read it. */
export interface ApplicationFormat {
  /** It is called for every command, before that is stored, so it must be fast and never throw. */
  ofCommand(command: Uint8Array): number;
  /** The version of the current state. Earlier releases must reject a snapshot of it. */
  ofState(): number;
}

/** Release 1.6.0 is the first that accepts a segment header with a raised version. */
function oldestReleaseFor(format: number, segment: number): string {
  if (segment > 1) return '1.6.0';
  if (format < 5) return '1.0.0';
  return format === 5 ? '1.1.0' : '1.5.0';
}

/**
 * The cluster's format version, as far as this node knows it. It only rises, and the data directory refuses the releases
 * that cannot read it: through a segment header, until a snapshot does. FormatVersions.tla specifies the rule.
 */
export class FormatVersion {
  #version = 1;
  readonly #application: ApplicationFormat | undefined;
  readonly #log: NodeLog;
  #store: LogStore | undefined;
  /** The version that new segments get. */
  #segment = 1;
  /** A snapshot from this slot on makes the raised segment version unnecessary. */
  #coveringSlot = Infinity;
  #snapshotSlot = -1;
  #reported = `1 ${oldestReleaseFor(1, 1)}`;

  constructor(options: object, log: NodeLog) {
    this.#application = (options as { readonly [applicationFormat]?: ApplicationFormat })[applicationFormat];
    this.#log = log;
  }

  get version(): number {
    return this.#version;
  }

  get oldestRelease(): string {
    const stored = isFormatStore(this.#store) ? this.#store.format.segment : 1;
    return oldestReleaseFor(this.#version, Math.max(this.#segment, stored));
  }

  /** Continues in the log of a configuration. An earlier release may have stored records there without the header. */
  open(store: LogStore): void {
    const { segment = 1, format = 1 } = isFormatStore(store) ? store.format : {};
    this.#store = store;
    this.#version = Math.max(this.#version, format);
    this.#setSegment(Math.max(this.#segment, segment));
    const { snapshot, records } = store.recovered;
    this.#snapshotSlot = snapshot?.slot ?? -1;
    this.beforeAppend(records.filter((record) => 'slot' in record && record.slot > this.#snapshotSlot));
  }

  /** The version that a release needs in order to store this command after the log so far. */
  with(command: Uint8Array): number {
    return Math.max(this.#version, this.#application?.ofCommand(command) ?? 1);
  }

  beforeAppend(records: readonly LogRecord[]): void {
    const before = this.#version;
    for (const record of records)
      if (record.type !== 'promise')
        for (const command of record.batch.commands) this.#version = this.with(command);
    if (this.#version > before) this.#setSegment(this.#version);
  }

  /** @returns whether to take a snapshot, so that the releases before 1.6.0 can open the directory again */
  onApplied(store: LogStore, slot: number): boolean {
    const applied = this.#application?.ofState() ?? 1;
    if (applied > this.#version) {
      this.#version = applied;
      this.#setSegment(this.#segment);
    }
    const isCovering = store === this.#store && this.#segment > 1 && applied >= this.#segment;
    if (!isCovering || slot <= this.#snapshotSlot || slot >= this.#coveringSlot) return false;
    this.#coveringSlot = slot;
    return true;
  }

  /** Call it when a snapshot is durable, before the checkpoint that follows it. */
  onSnapshot(store: LogStore, slot: number): void {
    if (store !== this.#store) return;
    this.#snapshotSlot = slot;
    if (slot >= this.#coveringSlot) this.#setSegment(1);
  }

  /** Logs the version and the oldest release, if either has changed. */
  report(): void {
    const { version, oldestRelease } = this;
    if (this.#reported === `${version} ${oldestRelease}`) return;
    this.#reported = `${version} ${oldestRelease}`;
    const message = `the data has format version ${version}, and needs Synod ${oldestRelease} or later`;
    this.#log({ level: 'info', event: 'format-version', fields: { version, oldestRelease }, message });
  }

  #setSegment(segment: number): void {
    this.#segment = segment;
    this.#coveringSlot = Infinity;
    if (isFormatStore(this.#store)) this.#store.setFormat({ segment, format: this.#version });
  }
}
