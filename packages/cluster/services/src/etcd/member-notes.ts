import { createHash } from 'node:crypto';
import { addressText, parseAddress } from '@synod/runtime';
import type { ServiceStatus } from '../server/answer-clients.js';
import type { AlarmType } from '../server/member-condition.js';

export interface Alarm {
  /** Any unsigned 64-bit integer that a client chooses, in decimal. */
  readonly memberID: string;
  readonly alarm: AlarmType;
}

/** A member that etcd's protocol has added or moved. */
export interface MemberNote {
  readonly id: number;
  /** Missing until its server has joined. */
  readonly name?: string | undefined;
  /** The addresses at which it is expected. Missing once it is there. */
  readonly peerURLs?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
}

/**
 * The things that etcd knows of a cluster and the log does not. They stand in the notes of the store:
 *
 * - `url NAME`: the URL at which a member answers etcd's clients
 * - `member ID`: a `MemberNote` as JSON
 * - `learner ID`: the name and the URL of a learner that has started
 * - `alarm TYPE ID`: nothing; the alarm is raised
 */
export class Notes {
  readonly revision: number;
  readonly #all: readonly (readonly [name: string, text: string])[];

  /** @param reply the answer of the store to the question `notes` */
  constructor(reply: unknown) {
    ({ revision: this.revision, notes: this.#all } = reply as {
      revision: number;
      notes: [string, string][];
    });
  }

  /** The texts of the notes whose names begin with a word, by the rest of their names. */
  of(word: 'url' | 'member' | 'learner' | 'alarm'): ReadonlyMap<string, string> {
    const found = new Map<string, string>();
    for (const [name, text] of this.#all)
      if (name.startsWith(word)) found.set(name.slice(word.length + 1), text);
    return found;
  }

  get alarms(): readonly Alarm[] {
    return Array.from(this.of('alarm').keys(), (name) => {
      const [alarm, id = ''] = name.split(' ');
      const memberID = /^[1-9]\d{0,19}$/.test(id) && BigInt(id) < 2n ** 64n ? id : '0';
      return { memberID, alarm: alarm === 'CORRUPT' ? alarm : 'NOSPACE' };
    });
  }

  get members(): readonly MemberNote[] {
    return [...this.of('member')].flatMap(([id, text]) => {
      try {
        const { name, peerURLs, isLearner } = JSON.parse(text) as MemberNote;
        const urls = peerURLs?.map(String);
        return [{ id: idIn(id), name: name?.toString(), peerURLs: urls, isLearner: isLearner === true }];
      } catch {
        // Any client of the store can leave a note.
        return [];
      }
    });
  }
}

/** `HOST:PORT` of a URL; undefined if it is none that a member can have. */
export function addressIn(url = ''): string | undefined {
  const address = parseAddress(/^https?:\/\/([^/]{1,300})$/.exec(url)?.[1] ?? '');
  return address && addressText(address);
}

/** The id in the name of a note, which may be anything. */
function idIn(text = ''): number {
  return Number.isSafeInteger(Number(text)) ? Number(text) : 0;
}

/** An id that JSON holds without loss. */
export function numberFor(name: string): number {
  return createHash('sha256').update(name).digest().readUIntBE(0, 6) + 2 ** 48;
}

/** The number by which etcd's clients know a member. One that has just joined is known by its address, until its note has its name. */
export function idOf(name: string, { cluster, addresses }: ServiceStatus, notes: Notes): number {
  const isIt = (note: MemberNote): boolean =>
    note.name === undefined ? addressIn(note.peerURLs?.[0]) === (addresses[name] ?? '') : note.name === name;
  return notes.members.find(isIt)?.id ?? numberFor(`${cluster}/${name}`);
}

export function clusterIdOf({ cluster, identity = '' }: ServiceStatus): number {
  return numberFor(`${cluster} ${identity}`);
}

/** Each configuration has ballots of its own, and a term never becomes smaller. */
export function termOf({ configuration, ballot }: ServiceStatus): number {
  return Math.max(0, configuration - 1) * 1_000_000_000 + ballot + 1;
}
