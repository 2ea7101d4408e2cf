import { crc32 } from 'node:zlib';
import type { StateMachine } from './application.js';
import { snapshotOf } from './snapshot-round-trip.js';

/** The defects of `snapshot` that results do not reveal, by the name of their log event. */
export type SnapshotDefect = 'unstable-snapshot' | 'snapshot-not-isolated';

export const snapshotDefects: Readonly<Record<SnapshotDefect, string>> = {
  'unstable-snapshot':
    '"snapshot" gives different bytes after "restore", or on a second instance that applied the same commands. ' +
    'Members compare these bytes, so a correct member could be quarantined. Serialize equal states identically ' +
    '(v8.serialize does not), and keep clocks and random numbers out of the state and the snapshot',
  'snapshot-not-isolated':
    'the snapshot changes while it is read, because later commands modify its data. A member that restores it would ' +
    'apply those commands twice. "snapshot" must copy the state before it returns, or before its first "yield" or "await"',
};

type Chunks = AsyncIterable<Uint8Array | string> | Iterable<Uint8Array>;

/** An audit takes three extra snapshots, so a larger state is audited only when the number of commands has doubled. */
const smallStateBytes = 65_536;

/** A replacement of the shadow instance. Neither instance applies commands during it. */
interface Replacement {
  /** The primary instance's snapshot. */
  readonly chunks: readonly Uint8Array[];
  /** The instance that has restored it. */
  readonly restored: StateMachine;
  /** An instance that has reached the same state by applying commands. */
  readonly replayed: StateMachine | undefined;
  readonly commandCount: number;
  /** The version of the state machine that is in force. */
  readonly version: number;
}

/**
 * Checks on the shadow instances that snapshots are byte-stable, and isolated from later commands. It reports only the
 * first defect, because either one also disturbs the test for the other.
 */
export class SnapshotAudit {
  readonly #onDefect: (defect: SnapshotDefect) => void;
  #hasReported = false;
  #nextAuditAt = 0;
  /** A snapshot with a known checksum, which starts just before a command and is read after later ones. */
  #probe: { readonly checksum: number; readonly start: () => Chunks; chunks?: Chunks } | undefined;

  constructor(onDefect: (defect: SnapshotDefect) => void) {
    this.#onDefect = onDefect;
  }

  /** Call it before each change to the shadow instance. */
  beforeChange(): void {
    try {
      if (this.#probe !== undefined) this.#probe.chunks ??= this.#probe.start();
    } catch {
      // This runs in a timer. The next copy of the state reports a `snapshot` that throws.
      this.#probe = undefined;
    }
  }

  /** Call it when the shadow instance has applied its last command. */
  async checkIsolation(): Promise<void> {
    const probe = this.#probe;
    this.#probe = undefined;
    if (probe?.chunks === undefined) return;
    // The same snapshot was readable while no command ran.
    const checksum = await checksumOf(probe.chunks).catch(() => undefined);
    if (checksum !== probe.checksum) this.#report('snapshot-not-isolated');
  }

  /** @throws ServiceError if a snapshot cannot be taken */
  async checkStability({ chunks, restored, replayed, commandCount, version }: Replacement): Promise<void> {
    const isSmall = chunks.reduce((sum, { length }) => sum + length, 0) <= smallStateBytes;
    if (this.#hasReported || (!isSmall && commandCount < this.#nextAuditAt)) return;
    this.#nextAuditAt = 2 * commandCount;
    const checksum = await checksumOf(chunks);
    for (const instance of replayed === undefined ? [restored] : [restored, replayed])
      if ((await checksumOf(snapshotOf(instance, version))) !== checksum)
        return this.#report('unstable-snapshot');
    this.#probe = { checksum, start: () => snapshotOf(restored, version) };
  }

  #report(defect: SnapshotDefect): void {
    this.#hasReported = true;
    this.#onDefect(defect);
  }
}

async function checksumOf(chunks: Chunks): Promise<number> {
  let checksum = 0;
  for await (const chunk of chunks) if (chunk.length > 0) checksum = crc32(chunk, checksum);
  return checksum;
}
