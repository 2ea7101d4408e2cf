import { eventOf, isCount } from '../fields.js';
import type { MemberCheck, Position, RecordClass, RecordViolation, SegmentStart } from './record-class.js';

/** The digest of a member's live state after command `index`, when it took a snapshot or had restored one. */
interface StateDigest {
  readonly action: 'Saved' | 'Restored';
  readonly index: number;
  readonly digest: number;
}

interface Saved extends Position {
  readonly member: string;
  readonly digest: number;
}

/** Only a member's latest snapshot can be restored, but its trace may be checked ahead of the others. */
const maxSnapshots = 1024;

const isStateDigest = eventOf(['index', 'digest'], ({ index, digest }) => isCount(index) && isCount(digest));

/** A restored state equals the state of which the snapshot was taken, on the same member or on another. */
export const restores: RecordClass<StateDigest> = {
  name: 'restores',
  subject: 'the state after a restore',
  unit: 'restore',
  actions: { Saved: isStateDigest, Restored: isStateDigest },
  start() {
    const snapshots = new Map<number, readonly Saved[]>();
    return (member) => new RestoreCheck(member, snapshots);
  },
};

class RestoreCheck implements MemberCheck<StateDigest> {
  examined = 0;
  skipped = 0;
  readonly #member: string;
  /** The snapshots of all members, by index. */
  readonly #snapshots: Map<number, readonly Saved[]>;

  constructor(member: string, snapshots: Map<number, readonly Saved[]>) {
    this.#member = member;
    this.#snapshots = snapshots;
  }

  begin({ saved }: SegmentStart, position: Position): void {
    if (saved !== undefined) this.check({ action: 'Saved', index: saved[0], digest: saved[1] }, position);
  }

  check({ action, index, digest }: StateDigest, { file, line }: Position): RecordViolation | undefined {
    const member = this.#member;
    const all = this.#snapshots.get(index) ?? [];
    if (action === 'Saved') {
      const others = all.filter((saved) => saved.member !== member);
      this.#snapshots.set(index, [...others, { member, digest, file, line }]);
      const [oldest] = this.#snapshots.keys();
      if (this.#snapshots.size > maxSnapshots) this.#snapshots.delete(oldest as number);
      return undefined;
    }
    // The trace does not say whose snapshot a member has installed.
    const source =
      all.find((saved) => saved.member === member) ?? all.find((saved) => saved.digest === digest) ?? all[0];
    if (source === undefined) this.skipped += 1;
    else this.examined += 1;
    if (source === undefined || source.digest === digest) return undefined;
    const because = `the digest of the state after command ${index} is ${digest} after ${member} has restored it, but was ${source.digest} when ${source.member} took the snapshot (${source.file}:${source.line})`;
    return { condition: 'RestoreChangesNothing', because };
  }

  /** A digest belongs to its index, so it stays valid. */
  interrupt(): void {}
}
