import { createHash } from 'node:crypto';
import { decodeCheckEntry, type Entry } from '../protocol/entry.js';
import type { Divergence } from '../protocol/status.js';

export interface ConsistencyCheckOptions {
  readonly id: string;
  /** The ids of the current members, sorted. */
  readonly members: () => readonly string[];
  readonly propose: (entry: Entry) => void;
  /** Computes the checksum of the current state. It may take a while, and commands continue meanwhile. */
  readonly stateDigest: () => Promise<number>;
  readonly onDivergence: (divergence: Divergence) => void;
  /** The number of recent entries whose digests are retained (default 65536). */
  readonly retainedDigests?: number;
}

/**
 * Detects divergence between replicas through the log. A `compare` entry marks a checkpoint, and each member proposes
 * a digest of all command results up to that index and, on request, a digest of its state there. If the result digests
 * differ, each member proposes its digest history (one digest per recent entry), which locates the first entry that
 * diverged.
 */
export interface ConsistencyCheck {
  /** Call it after each applied entry, with the running digest of all results. */
  onApplied(index: number, digest: number, entry: Uint8Array): void;
  /** Call it when a snapshot at this index has replaced the state. Earlier digests are unknown from then on. */
  restart(index: number, digest: number): void;
  /** Call it after a reconfiguration. Earlier divergences are forgotten, and are detected again if they persist. */
  reset(): void;
}

/**
 * Members should compare digests after at most this many entries, so that the digests since the last check are still
 * retained.
 */
export const maxEntriesBetweenChecks = 30_000;

/**
 * The number of checkpoints to retain. Under heavy load, many checkpoints pass while the digest of a large state is
 * computed.
 */
const maxCheckpoints = 64;

type Digest = Entry & { readonly type: 'digest' };
type Digests = Entry & { readonly type: 'digests' };

export function createConsistencyCheck(options: ConsistencyCheckOptions): ConsistencyCheck {
  const { id, members, propose, onDivergence, retainedDigests = 65_536 } = options;
  const member = memberNumber(id);
  const history = createDigestHistory(retainedDigests);
  const checkpoints = new Map<number, Map<number, Digest>>();
  const histories = new Map<number, Digests>();
  const proposeDigests = createDigestProposer(options, member);
  /** The last checkpoint at which all members agreed. */
  let lastAgreedIndex = 0;
  /** The last applied index when this member proposed its digest history. */
  let historySentAt: number | undefined;
  let isDivergenceLocated = false;
  /** The first checkpoint after `historySentAt` whose results differ, if no divergence had been located by then. */
  let unlocatedMismatchAt: number | undefined;

  const proposeHistory = (): void => {
    if (historySentAt !== undefined) return;
    historySentAt = history.last;
    // Include the last agreed checkpoint, which shows that the divergence started after it.
    propose({ type: 'digests', member, ...history.since(lastAgreedIndex) });
  };
  const compare = (digest: Digest): void => {
    const { checkpoint: index } = digest;
    const byMember = checkpoints.get(index) ?? new Map<number, Digest>();
    checkpoints.set(index, byMember.set(digest.member, digest));
    for (const old of checkpoints.keys()) if (checkpoints.size > maxCheckpoints) checkpoints.delete(old);
    const results = new Map(Array.from(byMember, ([sender, { results: value }]) => [sender, value]));
    const states = new Map(
      [...byMember].flatMap(([sender, { state }]) => (state === undefined ? [] : [[sender, state] as const])),
    );
    const report = (kind: 'answers' | 'state', values: ReadonlyMap<number, number>): void =>
      onDivergence({ in: kind, index, isFirst: false, members: minorityMembers(values, members()) });
    if (hasMismatch(results)) {
      // If this member restarted after the others sent their histories, it cannot locate the divergence, because they
      // do not resend them. Report the checkpoint instead.
      if (!isDivergenceLocated && historySentAt !== undefined && index > historySentAt)
        unlocatedMismatchAt ??= index;
      if (!isDivergenceLocated && index === unlocatedMismatchAt) report('answers', results);
      proposeHistory();
    } else if (hasMismatch(states)) report('state', states);
    else if (byMember.size === members().length) lastAgreedIndex = Math.max(lastAgreedIndex, index);
  };
  return {
    onApplied(index, digest, bytes) {
      const entry = decodeCheckEntry(bytes);
      history.add(index, digest);
      if (entry?.type === 'compare') void proposeDigests(index, digest, entry.state);
      else if (entry?.type === 'digest') compare(entry);
      else if (entry?.type === 'digests') {
        proposeHistory();
        // Keep a member's first history: a second one comes after a restart, and is shorter.
        if (histories.has(entry.member)) return;
        histories.set(entry.member, entry);
        const divergence = firstDivergence([...histories.values()], members());
        if (divergence === undefined) return;
        isDivergenceLocated = true;
        onDivergence(divergence);
      }
    },
    restart: (index, digest) => history.restart(index, digest),
    reset() {
      checkpoints.clear();
      histories.clear();
      historySentAt = undefined;
      isDivergenceLocated = false;
      unlocatedMismatchAt = undefined;
    },
  };
}

/** A ring buffer of the digests after the most recent entries. */
function createDigestHistory(capacity: number): {
  readonly last: number;
  add(index: number, digest: number): void;
  restart(index: number, digest: number): void;
  /** The digests from this index on, or from the oldest retained one. */
  since(index: number): { readonly from: number; readonly digests: readonly number[] };
} {
  const digests = new Uint32Array(capacity);
  let first = 1;
  let last = 0;
  const add = (index: number, digest: number): void => {
    digests[index % capacity] = digest;
    last = index;
  };
  return {
    get last() {
      return last;
    },
    add,
    restart(index, digest) {
      first = index;
      add(index, digest);
    },
    since(index) {
      const from = Math.max(first, index, last - capacity + 1);
      return {
        from,
        digests: Array.from({ length: last - from + 1 }, (_, i) => digests[(from + i) % capacity] ?? 0),
      };
    },
  };
}

/** Proposes this member's digests at a checkpoint. Omits the state digest if an earlier one is still being computed. */
function createDigestProposer(
  { propose, stateDigest }: ConsistencyCheckOptions,
  member: number,
): (checkpoint: number, results: number, wantsState: boolean) => Promise<void> {
  let isBusy = false;
  return async (checkpoint, results, wantsState) => {
    if (!wantsState || isBusy) return propose({ type: 'digest', member, checkpoint, results });
    isBusy = true;
    // Ignore serialization errors here: they are reported when a snapshot is taken.
    const state = await stateDigest().catch(() => undefined);
    isBusy = false;
    propose({ type: 'digest', member, checkpoint, results, state });
  };
}

/**
 * The number that identifies a member in entries. It depends only on the id, because the membership may change after an
 * entry is proposed. Earlier releases use the member's index in the sorted ids, which is always below
 * `minMemberNumber`.
 */
function memberNumber(id: string): number {
  return minMemberNumber + (createHash('sha256').update(id).digest().readUIntBE(0, 6) % minMemberNumber);
}

const minMemberNumber = 2 ** 47;

/** The first entry after which the members' digests differ, as far as their histories show. */
function firstDivergence(histories: readonly Digests[], members: readonly string[]): Divergence | undefined {
  const end = Math.min(...histories.map((history) => history.from + history.digests.length));
  if (histories.some((history) => history.from >= end)) return undefined;
  const digestAt = ({ from, digests }: Digests, index: number): number => digests[index - from] ?? 0;
  // Members with the same final digest had the same results throughout, so the longest history represents them all.
  const representatives = new Map<number, Digests>();
  for (const history of histories.toSorted((a, b) => b.from - a.from))
    representatives.set(digestAt(history, end - 1), history);
  const representativeByMember = histories.map(
    (history) => [history.member, representatives.get(digestAt(history, end - 1)) ?? history] as const,
  );
  const from = Math.max(...Array.from(representatives.values(), (history) => history.from));
  for (let index = from; index < end; index += 1) {
    const values = new Map(
      representativeByMember.map(([member, history]) => [member, digestAt(history, index)]),
    );
    if (!hasMismatch(values)) continue;
    // Nothing can have diverged before the first entry of the log.
    const isFirst = index > from || from <= 1;
    return { in: 'answers', index, ...(!isFirst && { isFirst }), members: minorityMembers(values, members) };
  }
  return undefined;
}

function hasMismatch(values: ReadonlyMap<number, number>): boolean {
  return new Set(values.values()).size > 1;
}

/**
 * The members that differ from the majority of the cluster. If there is no majority, returns all members that reported
 * a value.
 */
function minorityMembers(values: ReadonlyMap<number, number>, members: readonly string[]): readonly string[] {
  const counts = new Map<number, number>();
  for (const value of values.values()) counts.set(value, (counts.get(value) ?? 0) + 1);
  const [majorityValue] = [...counts].find(([, count]) => 2 * count > members.length) ?? [];
  return [...values]
    .filter(([, value]) => value !== majorityValue)
    .map(([member]) => members.find((id, i) => member === memberNumber(id) || member === i) ?? '?')
    .toSorted();
}
