import type { LogRecord } from '@synod/replica';
import type { NodeLog } from '@synod/runtime';
import { type FormatStore, isFormatStore } from '../storage/format.js';
import type { LogStore } from '../store.js';

/** The format versions of an application's data. A release needs at least that record version to read it. */
export interface ApplicationFormat {
  /** It is called for every command, before that is stored, so it must be fast and never throw. */
  ofCommand(command: Uint8Array): number;
  /** The version of the current state. Earlier releases must reject a snapshot of it. */
  ofState(): number;
  /** Whether a command has announced a switch that the state does not show yet. */
  isSwitching(): boolean;
}

/**
 * The format version that a release needs for this member's log. The data directory refuses all others: through a
 * segment header, until a snapshot has replaced the record. FormatVersions.tla specifies the rule.
 */
export class FormatVersion {
  readonly #application: ApplicationFormat | undefined;
  readonly #store: FormatStore | undefined;
  readonly #log: NodeLog;
  /** The version of the applied state, which only rises. */
  #applied = 1;
  #appliedSlot = -1;
  /** The highest version among the records that no snapshot covers, and the last slot of one that raises the state's. */
  #segment = 1;
  #raisedSlot = -1;
  #reported = '1 1.0.0';

  constructor(application: ApplicationFormat | undefined, store: LogStore, log: NodeLog) {
    this.#application = application;
    this.#store = isFormatStore(store) ? store : undefined;
    this.#log = log;
    const { segment = 1, format = 1 } = this.#store?.format ?? {};
    const { snapshot: { slot = 0 } = {}, records } = store.recovered;
    // `format` may be ahead of the snapshot while a segment is raised. An earlier release has set neither field.
    if (segment === 1) this.#applied = format;
    this.beforeAppend(records.filter((record) => record.type !== 'promise' && record.slot > slot));
    this.#applied = Math.max(format, this.#application?.ofState() ?? 1);
    this.#updateStore();
  }

  get version(): number {
    return Math.max(this.#applied, this.#segment);
  }

  /** Release 1.6.0 is the first that accepts a raised segment. */
  get oldestRelease(): string {
    if (this.#isRaised) return '1.6.0';
    if (this.#applied < 5) return '1.0.0';
    return this.#applied === 5 ? '1.1.0' : '1.5.0';
  }

  /** Whether a snapshot would let the releases before 1.6.0 in again. It takes two if a long log follows the first. */
  get wantsSnapshot(): boolean {
    return (
      this.#isRaised && this.#appliedSlot >= this.#raisedSlot && this.#application?.isSwitching() === false
    );
  }

  ofCommand(command: Uint8Array): number {
    return this.#application?.ofCommand(command) ?? 1;
  }

  beforeAppend(records: readonly LogRecord[]): void {
    for (const record of records) {
      if (record.type === 'promise') continue;
      for (const command of record.batch.commands) {
        const needed = this.ofCommand(command);
        if (needed <= this.#applied) continue;
        this.#segment = Math.max(this.#segment, needed);
        this.#raisedSlot = Math.max(this.#raisedSlot, record.slot);
        this.#updateStore();
      }
    }
  }

  onApplied(slot: number): void {
    this.#appliedSlot = slot;
    this.#applied = Math.max(this.#applied, this.#application?.ofState() ?? 1);
    this.#updateStore();
  }

  /** Call it when a snapshot is durable. It has the new format, unless the record was never chosen or had no effect. */
  onSnapshot(slot: number): void {
    if (slot >= this.#raisedSlot) this.#segment = 1;
    this.#updateStore();
  }

  /** Logs the version and the oldest release, if either has changed. */
  report(): void {
    const { version, oldestRelease } = this;
    if (this.#reported === `${version} ${oldestRelease}`) return;
    this.#reported = `${version} ${oldestRelease}`;
    const message = `the data has format version ${version}, and needs Synod ${oldestRelease} or later`;
    this.#log({ level: 'info', event: 'format-version', fields: { version, oldestRelease }, message });
  }

  get #isRaised(): boolean {
    return this.#segment > 1 || (this.#store?.format.segment ?? 1) > 1;
  }

  #updateStore(): void {
    this.#store?.setFormat({ segment: this.#segment, format: this.#applied });
  }
}
