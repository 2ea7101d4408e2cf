import { programRequest } from '@synod/log';
import { packNumbers, unpackNumbers } from '@synod/runtime/internal';
import { decodeData, encodeData } from './data.js';
import type { Outcome } from './results.js';

/**
 * A client request over TCP. Responses carry its `id`.
 *
 * - `send`: proposes a log entry. The response is its `Outcome`.
 * - `read`: a linearizable query. `stale`: a query of the member's local state.
 * - `follow`: subscribes to events, until an `end` request with the same id. `taken` is flow control: four bytes with
 *   the number of response bytes that the client has consumed since the last `taken`.
 * - `status`: requests the member's status, which names the leader and all addresses.
 * - `backup`: streams a snapshot (see `BackupMessage`). `taken` and `end` work as for `follow`.
 * - `glance`: an unconfirmed read from a member that believes it is the leader. It is valid only if a concurrent
 *   `confirm` request to a second member confirms the leadership (see `readWithConfirmation`).
 */
export interface ServiceRequest {
  readonly type: (typeof requestKinds)[number];
  readonly id: number;
  /** The encoded entry or query. */
  readonly body: Uint8Array;
}

/** The highest ballot that a member has joined, and the configuration that the ballot belongs to. */
export interface BallotPosition {
  readonly configuration: number;
  readonly ballot: number;
}

/** A member's response. Streaming requests have many. */
export type ServiceResponse =
  | { readonly type: 'outcome'; readonly id: number; readonly outcome: Outcome }
  /** An encoded `Result`. */
  | { readonly type: 'result'; readonly id: number; readonly body: Uint8Array }
  /** The response to `glance` and `confirm`. For `glance`, `body` holds a `Result`. */
  | ({ readonly type: 'glanced'; readonly id: number; readonly body: Uint8Array } & BallotPosition)
  /** The request was not executed, or its stream has ended. Retry on this or another member. */
  | { readonly type: 'unavailable'; readonly id: number }
  /** An unsolicited notification that the leader has changed. The member's status names the new one. */
  | { readonly type: 'news'; readonly id: 0 };

/** The maximum size of a frame, and of the result in it. */
export const maxFrameBytes = 67_108_864;
export const maxResultBytes = 67_000_000;

/** A message starts with the `programRequest` byte, its kind and its id. A request's kind is its index in this list. */
const requestKinds = [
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
const answeredKind = 0;
const responseKinds = { outcome: 1, result: 2, unavailable: 3, glanced: 4, news: 5 } as const;

export function encodeServiceRequest({ type, id, body }: ServiceRequest): Uint8Array {
  return packNumbers([programRequest, requestKinds.indexOf(type)], [id], body);
}

/** @returns undefined for malformed bytes, and for a request that only later versions know */
export function decodeServiceRequest(bytes: Uint8Array): ServiceRequest | undefined {
  const [body, id = 0] = unpackNumbers(bytes, 2, 1) ?? [];
  const type = requestKinds[bytes[1] ?? -1];
  return body === undefined || bytes[0] !== programRequest || type === undefined
    ? undefined
    : { type, id, body };
}

export function encodeServiceResponse(response: ServiceResponse): Uint8Array {
  const { type, id } = response;
  if (type === 'glanced') {
    const { configuration, ballot, body } = response;
    return packNumbers([programRequest, responseKinds.glanced], [id, configuration, ballot], body);
  }
  if (type !== 'outcome')
    return packNumbers(
      [programRequest, responseKinds[type]],
      [id],
      type === 'result' ? response.body : undefined,
    );
  const { outcome } = response;
  // In the common case, the application's result is sent as stored, without encoding it again.
  return outcome.type === 'answered'
    ? packNumbers([programRequest, answeredKind], [id], outcome.answer)
    : packNumbers([programRequest, responseKinds.outcome], [id], encodeData(outcome));
}

/** @returns undefined for malformed bytes, and for a response that only later versions know */
export function decodeServiceResponse(bytes: Uint8Array): ServiceResponse | undefined {
  const [rest, id = 0] = unpackNumbers(bytes, 2, 1) ?? [];
  if (rest === undefined || bytes[0] !== programRequest) return undefined;
  const kind = bytes[1];
  if (kind === answeredKind) return { type: 'outcome', id, outcome: { type: 'answered', answer: rest } };
  if (kind === responseKinds.outcome) return { type: 'outcome', id, outcome: decodeData(rest) as Outcome };
  if (kind === responseKinds.result) return { type: 'result', id, body: rest };
  if (kind === responseKinds.news) return { type: 'news', id: 0 };
  const [body, configuration = 0, ballot = 0] = unpackNumbers(rest, 0, 2) ?? [];
  if (kind === responseKinds.glanced && body !== undefined)
    return { type: 'glanced', id, configuration, ballot, body };
  return kind === responseKinds.unavailable ? { type: 'unavailable', id } : undefined;
}
