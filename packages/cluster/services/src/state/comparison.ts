import { createHash } from 'node:crypto';
import { decodeComparison, type Entry } from './entry.js';

/** Members have come to different states, although all ran the same commands. */
export interface Difference {
  /**
   * - `answers`: the command at `index` was answered differently.
   * - `state`: all answers agree, and the states after `index` do not.
   * - `repetition`: on this member, the command at `index` had another answer when it ran again on a second instance.
   * - `snapshot`: an instance that took back a snapshot of this member answers otherwise since `index`: something is not in it.
   */
  readonly in: 'answers' | 'state' | 'repetition' | 'snapshot';
  readonly index: number;
  /** Set if nobody can tell whether it began there: it may have begun before `index`. */
  readonly isFirst?: false;
  /** The members that differ from the majority; all, if there is none. */
  readonly members: readonly string[];
}

export interface ComparisonOptions {
  readonly id: string;
  /** The ids of the present members, in their order. */
  readonly members: () => readonly string[];
  readonly propose: (entry: Entry) => void;
  /** The checksum of the state of this moment. It may take a while, and commands go on. */
  readonly stateDigest: () => Promise<number>;
  readonly differs: (difference: Difference) => void;
  /** The last entries whose digests are remembered (default 65536). */
  readonly remembered?: number;
}

/**
 * Compares members through the log. An entry names a point, and each member says what its digests were there. Where those of
 * the answers differ, all say what they had after each of the last entries: so the first that differs is known.
 */
export interface Comparison {
  /** Takes each entry after it was applied, with the digest of all answers so far. */
  take(index: number, digest: number, entry: Uint8Array): void;
  /** The state was replaced by that after this entry, with its digest: nothing is known of the entries before. */
  restart(index: number, digest: number): void;
  /** The members have changed: a difference that others had counts no more, and is found again if it is still there. */
  beginAnew(): void;
}

/** After so many entries members should compare again: the digests since the last time are then still there. */
export const mostBetween = 30_000;

/** The points whose digests are remembered. Where much is written, a large state takes longer than many of them. */
const mostPoints = 64;

type Digest = Entry & { readonly type: 'digest' };
type Digests = Entry & { readonly type: 'digests' };

export function comparison(options: ComparisonOptions): Comparison {
  const { id, members, propose, differs, remembered = 65_536 } = options;
  const member = numberOf(id);
  const past = pastDigests(remembered);
  const points = new Map<number, Map<number, Digest>>();
  const details = new Map<number, Digests>();
  const answer = answerer(options, member);
  /** The last point at which all agreed. */
  let agreed = 0;
  /** The last entry when this member said what its digests were. */
  let toldAt: number | undefined;
  let isFound = false;
  /** The first point after that at which answers differed, if nothing was found until then. */
  let late: number | undefined;

  const tell = (): void => {
    if (toldAt !== undefined) return;
    toldAt = past.last;
    // The point at which all agreed is among them: it shows that the difference began after it.
    propose({ type: 'digests', member, ...past.since(agreed) });
  };
  const compare = (digest: Digest): void => {
    const { point } = digest;
    const known = points.get(point) ?? new Map<number, Digest>();
    points.set(point, known.set(digest.member, digest));
    for (const old of points.keys()) if (points.size > mostPoints) points.delete(old);
    const answers = new Map(Array.from(known, ([of, { answers: value }]) => [of, value]));
    const states = new Map(
      [...known].flatMap(([of, { state }]) => (state === undefined ? [] : [[of, state] as const])),
    );
    if (isDifferent(answers)) {
      // The others have told it before this member was started again, and don't repeat it.
      if (!isFound && toldAt !== undefined && point > toldAt) late ??= point;
      if (!isFound && point === late)
        differs({ in: 'answers', index: point, isFirst: false, members: oddOf(answers, members()) });
      tell();
    } else if (isDifferent(states))
      differs({ in: 'state', index: point, isFirst: false, members: oddOf(states, members()) });
    else if (known.size === members().length) agreed = Math.max(agreed, point);
  };
  return {
    take(index, digest, bytes) {
      const entry = decodeComparison(bytes);
      past.take(index, digest);
      if (entry?.type === 'compare') void answer(index, digest, entry.state);
      else if (entry?.type === 'digest') compare(entry);
      else if (entry?.type === 'digests') {
        tell();
        // Who was started again since then knows less than before.
        if (details.has(entry.member)) return;
        details.set(entry.member, entry);
        const difference = firstDifference([...details.values()], members());
        if (difference === undefined) return;
        isFound = true;
        differs(difference);
      }
    },
    restart: (index, digest) => past.restart(index, digest),
    beginAnew() {
      points.clear();
      details.clear();
      toldAt = undefined;
      isFound = false;
      late = undefined;
    },
  };
}

/** The digests after the last entries, as many as are remembered. */
function pastDigests(most: number): {
  readonly last: number;
  take(index: number, digest: number): void;
  restart(index: number, digest: number): void;
  /** Those from this entry on, or from the first one that is left. */
  since(index: number): { readonly from: number; readonly digests: readonly number[] };
} {
  const digests = new Uint32Array(most);
  let first = 1;
  let last = 0;
  const take = (index: number, digest: number): void => {
    digests[index % most] = digest;
    last = index;
  };
  return {
    get last() {
      return last;
    },
    take,
    restart(index, digest) {
      first = index;
      take(index, digest);
    },
    since(index) {
      const from = Math.max(first, index, last - most + 1);
      return {
        from,
        digests: Array.from({ length: last - from + 1 }, (_, at) => digests[(from + at) % most] ?? 0),
      };
    },
  };
}

/** Says what the digests of a member are at a point: that of the state only if it is not being made already. */
function answerer(
  { propose, stateDigest }: ComparisonOptions,
  member: number,
): (point: number, answers: number, wantsState: boolean) => Promise<void> {
  let isBusy = false;
  return async (point, answers, wantsState) => {
    if (!wantsState || isBusy) return propose({ type: 'digest', member, point, answers });
    isBusy = true;
    // An application that cannot give its state says so when a snapshot is taken.
    const state = await stateDigest().catch(() => undefined);
    isBusy = false;
    propose({ type: 'digest', member, point, answers, state });
  };
}

/**
 * The number of a member in the entries. It depends on nothing but its id: members come and go, and an entry may have been
 * proposed before that. Older programs take the place in the order of the ids, which is a lower number.
 */
function numberOf(id: string): number {
  return lowest + (createHash('sha256').update(id).digest().readUIntBE(0, 6) % lowest);
}

const lowest = 2 ** 47;

/** The first entry after which members had different digests, as far as they say. */
function firstDifference(all: readonly Digests[], members: readonly string[]): Difference | undefined {
  const end = Math.min(...all.map((one) => one.from + one.digests.length));
  if (all.some((one) => one.from >= end)) return undefined;
  const at = ({ from, digests }: Digests, index: number): number => digests[index - from] ?? 0;
  // Who has the same digest at the end had the same answers all along: the one that remembers most speaks for all of them.
  const speakers = new Map<number, Digests>();
  for (const one of all.toSorted((a, b) => b.from - a.from)) speakers.set(at(one, end - 1), one);
  const told = all.map((one) => [one.member, speakers.get(at(one, end - 1)) ?? one] as const);
  const from = Math.max(...Array.from(speakers.values(), (one) => one.from));
  for (let index = from; index < end; index += 1) {
    const values = new Map(told.map(([member, one]) => [member, at(one, index)]));
    if (!isDifferent(values)) continue;
    // Before the first entry of all, nobody had answered anything.
    const isFirst = index > from || from <= 1;
    return { in: 'answers', index, ...(!isFirst && { isFirst }), members: oddOf(values, members) };
  }
  return undefined;
}

function isDifferent(values: ReadonlyMap<number, number>): boolean {
  return new Set(values.values()).size > 1;
}

/** The members whose value is not that of the majority of all. Without a majority, those that have any. */
function oddOf(values: ReadonlyMap<number, number>, members: readonly string[]): readonly string[] {
  const counts = new Map<number, number>();
  for (const value of values.values()) counts.set(value, (counts.get(value) ?? 0) + 1);
  const [usual] = [...counts].find(([, count]) => 2 * count > members.length) ?? [];
  return [...values]
    .filter(([, value]) => value !== usual)
    .map(([member]) => members.find((id, at) => member === numberOf(id) || member === at) ?? '?')
    .toSorted();
}
