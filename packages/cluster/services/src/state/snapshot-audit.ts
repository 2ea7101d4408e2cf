import type { StateMachine } from './application.js';
import { type DigestFailureListener, isSame, ownDigestOf } from './equality.js';
import { applicationChunks, type Image, imageOf } from './image.js';
import { snapshotOf } from './snapshot-round-trip.js';

/** The defects of `snapshot` that results do not reveal, by the name of their log event. */
export type SnapshotDefect = 'unstable-snapshot' | 'snapshot-not-isolated';

export const snapshotDefects: Readonly<Record<SnapshotDefect, string>> = {
  'unstable-snapshot':
    '"snapshot" gives different bytes after "restore", or on a second instance that applied the same commands. ' +
    'Members compare these bytes, so a correct member could be quarantined. Keep clocks and random numbers out of the ' +
    'state. If equal states have different bytes, as with v8.serialize, add a "digestSnapshot" that reads all chunks',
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
 * Checks on the shadow instances that snapshots are stable, and isolated from later commands. It reports only the
 * first defect, because either one also disturbs the test for the other.
 */
export class SnapshotAudit {
  readonly #onDefect: (defect: SnapshotDefect) => void;
  readonly #onDigestFailure: DigestFailureListener;
  #hasReported = false;
  #nextAuditAt = 0;
  /** A snapshot of a known state, which starts just before a command and is read after later ones. */
  #probe:
    | {
        readonly matches: (chunks: Chunks) => Promise<boolean>;
        readonly start: () => Chunks;
        chunks?: Chunks;
      }
    | undefined;

  constructor(onDefect: (defect: SnapshotDefect) => void, onDigestFailure: DigestFailureListener) {
    this.#onDefect = onDefect;
    this.#onDigestFailure = onDigestFailure;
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
    if (!(await probe.matches(probe.chunks).catch(() => false))) this.#report('snapshot-not-isolated');
  }

  /** @throws ServiceError if a snapshot cannot be taken */
  async checkStability({ chunks, restored, replayed, commandCount, version }: Replacement): Promise<void> {
    const isSmall = chunks.reduce((sum, { length }) => sum + length, 0) <= smallStateBytes;
    if (this.#hasReported || (!isSmall && commandCount < this.#nextAuditAt)) return;
    this.#nextAuditAt = 2 * commandCount;
    // No bytes are kept, so V8's format is not compared by value, which would stop working once the state is large.
    const read = async (all: Chunks): Promise<Image> => {
      const result = await imageOf(applicationChunks(all), ownDigestOf(restored, version), 0);
      this.#onDigestFailure(result.digestFailure);
      return result;
    };
    const image = await read(chunks);
    const matches = async (other: Chunks): Promise<boolean> => isSame(await read(other), image);
    for (const instance of replayed === undefined ? [restored] : [restored, replayed]) {
      if (await matches(snapshotOf(instance, version))) continue;
      // If the digest has failed, different bytes are no defect of `snapshot`.
      if (image.digestFailure === undefined) this.#report('unstable-snapshot');
      return;
    }
    this.#probe = { matches, start: () => snapshotOf(restored, version) };
  }

  #report(defect: SnapshotDefect): void {
    this.#hasReported = true;
    this.#onDefect(defect);
  }
}
