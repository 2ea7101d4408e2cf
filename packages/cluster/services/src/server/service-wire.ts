import { programRequest } from '@synod/log';
import { packed, unpacked } from '@synod/runtime/internal';
import { decodeData, encodeData } from '../data.js';
import type { Outcome } from '../state/application.js';

/**
 * A request of a client over TCP. `id` matches the answers to it.
 *
 * - `send`: puts an entry into the log. The answer is its `Outcome`.
 * - `read`: asks the application, in its current state; `stale`: in the state of this member.
 * - `follow`: wants to hear of changes, until `end` comes with the same id. `taken` says, in four bytes, how many bytes
 *   of the answers the client has gone through since it said so last.
 * - `status`: asks how the member is, who leads, and where all are.
 * - `backup`: wants the whole state, in pieces: see `sendBackup`. `taken` and `end` mean the same as for `follow`.
 * - `glance`: asks the application in its present state, if this member leads as far as it knows. The answer counts if another
 *   member, asked with `confirm` at the same time, confirms that: see `readFromTwo`.
 */
export interface ServiceRequest {
  readonly type: (typeof requests)[number];
  readonly id: number;
  /** The entry, or the question, encoded. */
  readonly body: Uint8Array;
}

/** The highest ballot in which a member takes part, and the number of the configuration that it belongs to. */
export interface Standing {
  readonly configuration: number;
  readonly ballot: number;
}

/** The answer of a member. There may be many to `follow`. */
export type ServiceAnswer =
  | { readonly type: 'outcome'; readonly id: number; readonly outcome: Outcome }
  /** A `Result`, encoded. */
  | { readonly type: 'result'; readonly id: number; readonly body: Uint8Array }
  /** Where the member takes part. To `glance`, there is a `Result` in `body`. */
  | ({ readonly type: 'glanced'; readonly id: number; readonly body: Uint8Array } & Standing)
  /** Nothing was done, or nothing more comes to one who follows: ask again, here or at another member. */
  | { readonly type: 'unavailable'; readonly id: number }
  /** Nobody has asked: the member follows another leader now, and says in its status where that one is. */
  | { readonly type: 'news'; readonly id: 0 };

/** The longest frame, and the most bytes of an answer in it. */
export const longestFrame = 67_108_864;
export const longestAnswer = 67_000_000;

/** After the byte of the program come the kind and the id. The place of a name is its number. */
const requests = [
  'send',
  'read',
  'stale',
  'follow',
  'end',
  'status',
  'taken',
  'backup',
  'glance',
  'confirm',
] as const;
const answered = 0;
const answers = { outcome: 1, result: 2, unavailable: 3, glanced: 4, news: 5 } as const;

export function encodeServiceRequest({ type, id, body }: ServiceRequest): Uint8Array {
  return packed([programRequest, requests.indexOf(type)], [id], body);
}

/** @returns undefined for bytes that are no request, or one that only later programs know */
export function decodeServiceRequest(given: Uint8Array): ServiceRequest | undefined {
  const [body, id = 0] = unpacked(given, 2, 1) ?? [];
  const type = requests[given[1] ?? -1];
  return body === undefined || given[0] !== programRequest || type === undefined
    ? undefined
    : { type, id, body };
}

export function encodeServiceAnswer(answer: ServiceAnswer): Uint8Array {
  const { type, id } = answer;
  if (type === 'glanced') {
    const { configuration, ballot, body } = answer;
    return packed([programRequest, answers.glanced], [id, configuration, ballot], body);
  }
  if (type !== 'outcome')
    return packed([programRequest, answers[type]], [id], type === 'result' ? answer.body : undefined);
  const { outcome } = answer;
  // The answer of the application stands as it is stored: it is the usual case.
  return outcome.type === 'answered'
    ? packed([programRequest, answered], [id], outcome.answer)
    : packed([programRequest, answers.outcome], [id], encodeData(outcome));
}

/** @returns undefined for bytes that are no answer, or one that only later programs know */
export function decodeServiceAnswer(given: Uint8Array): ServiceAnswer | undefined {
  const [rest, id = 0] = unpacked(given, 2, 1) ?? [];
  if (rest === undefined || given[0] !== programRequest) return undefined;
  const kind = given[1];
  if (kind === answered) return { type: 'outcome', id, outcome: { type: 'answered', answer: rest } };
  if (kind === answers.outcome) return { type: 'outcome', id, outcome: decodeData(rest) as Outcome };
  if (kind === answers.result) return { type: 'result', id, body: rest };
  if (kind === answers.news) return { type: 'news', id: 0 };
  const [body, configuration = 0, ballot = 0] = unpacked(rest, 0, 2) ?? [];
  if (kind === answers.glanced && body !== undefined)
    return { type: 'glanced', id, configuration, ballot, body };
  return kind === answers.unavailable ? { type: 'unavailable', id } : undefined;
}
