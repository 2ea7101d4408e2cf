import { applicationRequestTag } from '@synod/log/internal';
import { packNumbers, unpackNumbers } from '@synod/runtime/internal';
import { decodeData, encodeData } from './data.js';
import type { Outcome } from './results.js';

/**
 * A client request over TCP. Responses carry its `id`.
 *
 * - `send`: proposes a log entry. The response is its `Outcome`.
 * - `read`: a linearizable query. `stale-read`: a query of the member's local state.
 * - `subscribe`: subscribes to events, until a `cancel` request with the same id. `ack` provides flow control: its body is
 *   a four-byte count of the response bytes that the client has consumed since the last `ack`.
 * - `status`: requests the member's status, which names the leader and all addresses.
 * - `backup`: streams a snapshot (see `BackupMessage`). `ack` and `cancel` work as for `subscribe`.
 * - `unconfirmed-read`: a read served by a member that believes it is the leader. It is valid only if a concurrent
 *   `confirm` request to a second member confirms the leadership (see `readWithConfirmation`).
 * - `confirm-state`: the operator's `confirmState`. Releases up to 1.2.0 ignore it.
 */
export interface ServiceRequest {
  readonly type: (typeof requestKinds)[number];
  readonly id: number;
  /** The encoded entry or query. */
  readonly body: Uint8Array;
}

/** The highest ballot that a member has promised, and the configuration that the ballot belongs to. */
export interface BallotPosition {
  readonly configuration: number;
  readonly ballot: number;
}

/** A member's response. A streaming request receives several responses. */
export type ServiceResponse =
  | { readonly type: 'outcome'; readonly id: number; readonly outcome: Outcome }
  /** An encoded `Result`. */
  | { readonly type: 'result'; readonly id: number; readonly body: Uint8Array }
  /** The response to `unconfirmed-read` and `confirm`. For `unconfirmed-read`, `body` holds a `Result`. */
  | ({ readonly type: 'ballot-position'; readonly id: number; readonly body: Uint8Array } & BallotPosition)
  /** The request was not executed, or its stream has ended. Retry on this or another member. */
  | { readonly type: 'unavailable'; readonly id: number }
  /** An unsolicited notification that the leader has changed. A `status` request returns the new leader. */
  | { readonly type: 'leader-changed'; readonly id: 0 };

/** The maximum size of a frame, and of the result in it. */
export const maxFrameBytes = 67_108_864;
export const maxResultBytes = 67_000_000;

/** Why a result of this size cannot be sent. The wording is checksummed. */
export function resultSizeProblem(bytes: number): string {
  return `it has ${bytes} bytes, and may have ${maxResultBytes}.`;
}

/** A message starts with the `applicationRequestTag` byte, its kind and its id. A request's kind is its index in this list. */
const requestKinds = [
  'send',
  'read',
  'stale-read',
  'subscribe',
  'cancel',
  'status',
  'ack',
  'backup',
  'unconfirmed-read',
  'confirm',
  'confirm-state',
] as const;
/** The kind of an `outcome` response that carries the application's result (outcome type `answered`). */
const answeredKind = 0;
const responseKinds = {
  outcome: 1,
  result: 2,
  unavailable: 3,
  'ballot-position': 4,
  'leader-changed': 5,
} as const;

export function encodeServiceRequest({ type, id, body }: ServiceRequest): Uint8Array {
  return packNumbers([applicationRequestTag, requestKinds.indexOf(type)], [id], body);
}

/** @returns undefined for malformed bytes, and for a request type from a later version */
export function decodeServiceRequest(bytes: Uint8Array): ServiceRequest | undefined {
  const [body, id = 0] = unpackNumbers(bytes, 2, 1) ?? [];
  const type = requestKinds[bytes[1] ?? -1];
  return body === undefined || bytes[0] !== applicationRequestTag || type === undefined
    ? undefined
    : { type, id, body };
}

export function encodeServiceResponse(response: ServiceResponse): Uint8Array {
  const { type, id } = response;
  if (type === 'ballot-position') {
    const { configuration, ballot, body } = response;
    return packNumbers(
      [applicationRequestTag, responseKinds['ballot-position']],
      [id, configuration, ballot],
      body,
    );
  }
  if (type !== 'outcome')
    return packNumbers(
      [applicationRequestTag, responseKinds[type]],
      [id],
      type === 'result' ? response.body : undefined,
    );
  const { outcome } = response;
  // In the common case, the application's result is sent as stored, without encoding it again.
  return outcome.type === 'answered'
    ? packNumbers([applicationRequestTag, answeredKind], [id], outcome.answer)
    : packNumbers([applicationRequestTag, responseKinds.outcome], [id], encodeData(outcome));
}

/** @returns undefined for malformed bytes, and for a response type from a later version */
export function decodeServiceResponse(bytes: Uint8Array): ServiceResponse | undefined {
  const [rest, id = 0] = unpackNumbers(bytes, 2, 1) ?? [];
  if (rest === undefined || bytes[0] !== applicationRequestTag) return undefined;
  const kind = bytes[1];
  if (kind === answeredKind) return { type: 'outcome', id, outcome: { type: 'answered', answer: rest } };
  if (kind === responseKinds.outcome) return { type: 'outcome', id, outcome: decodeData(rest) as Outcome };
  if (kind === responseKinds.result) return { type: 'result', id, body: rest };
  if (kind === responseKinds['leader-changed']) return { type: 'leader-changed', id: 0 };
  const [body, configuration = 0, ballot = 0] = unpackNumbers(rest, 0, 2) ?? [];
  if (kind === responseKinds['ballot-position'] && body !== undefined)
    return { type: 'ballot-position', id, configuration, ballot, body };
  return kind === responseKinds.unavailable ? { type: 'unavailable', id } : undefined;
}
