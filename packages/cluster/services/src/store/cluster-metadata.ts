import type { AlarmType } from '../protocol/status.js';

export interface Alarm {
  /** Any unsigned 64-bit integer that a client chooses, in decimal. */
  readonly memberID: string;
  readonly alarm: AlarmType;
}

/** A member that was added, or whose peer URLs were updated, through the etcd API. */
export interface MemberNote {
  readonly id: number;
  /** Absent until the member has joined the cluster. */
  readonly name?: string | undefined;
  /** The member's new peer URLs. Absent once the member is using them. */
  readonly peerURLs?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
}

/**
 * Cluster metadata that the etcd API needs and the replicated log does not track. It is kept in the store's notes
 * (replicated entries outside the key space):
 *
 * - `url NAME`: a member's client URL
 * - `member ID`: a `MemberNote` as JSON
 * - `learner ID`: the name and URL of a learner that has started
 * - `alarm TYPE ID`: an empty note, present while the alarm is raised
 */
export class ClusterMetadata {
  readonly revision: number;
  readonly #notes: readonly (readonly [name: string, text: string])[];

  /** @param reply the store's reply to the `notes` query */
  constructor(reply: unknown) {
    ({ revision: this.revision, notes: this.#notes } = reply as {
      revision: number;
      notes: [string, string][];
    });
  }

  /** The notes of one kind, keyed by the rest of their names. */
  ofKind(kind: 'url' | 'member' | 'learner' | 'alarm'): ReadonlyMap<string, string> {
    const entries = new Map<string, string>();
    for (const [name, text] of this.#notes)
      if (name.startsWith(kind)) entries.set(name.slice(kind.length + 1), text);
    return entries;
  }

  get alarms(): readonly Alarm[] {
    return Array.from(this.ofKind('alarm').keys(), (name) => {
      const [alarm, id = ''] = name.split(' ');
      const memberID = /^[1-9]\d{0,19}$/.test(id) && BigInt(id) < 2n ** 64n ? id : '0';
      return { memberID, alarm: alarm === 'CORRUPT' ? alarm : 'NOSPACE' };
    });
  }

  get members(): readonly MemberNote[] {
    return [...this.ofKind('member')].flatMap(([id, text]) => {
      try {
        const { name, peerURLs, isLearner } = JSON.parse(text) as MemberNote;
        const urls = peerURLs?.map(String);
        return [{ id: parseId(id), name: name?.toString(), peerURLs: urls, isLearner: isLearner === true }];
      } catch {
        // Any native client can write a note, so it may be malformed.
        return [];
      }
    });
  }
}

/** Parses the id in a note's name, which may be malformed. */
function parseId(text = ''): number {
  return Number.isSafeInteger(Number(text)) ? Number(text) : 0;
}
