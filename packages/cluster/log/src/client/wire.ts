import type { Outcome } from '@synod/replica';
import { packNumbers, unpackNumbers } from '@synod/runtime/internal';
import type { Configuration } from '../configuration/configuration.js';

/** A client's request over TCP. Its response carries the same `id`. */
export type ClientRequest =
  | { readonly type: 'propose'; readonly id: number; readonly command: Uint8Array }
  | { readonly type: 'barrier' | 'status'; readonly id: number }
  /** A `MemberChange` as JSON. */
  | { readonly type: 'members'; readonly id: number; readonly change: string };

/** A member's response. `status` is a `LogStatus` as JSON. */
export type ClientResponse = { readonly id: number } & (
  | Outcome
  | { readonly type: 'status'; readonly status: string }
  /** A `ChangeResult` as JSON. */
  | { readonly type: 'members'; readonly result: string }
);

/** The configuration after a change, or the reason why the change was rejected. */
export type ChangeResult =
  | { readonly configuration: Configuration }
  | { readonly refused: { readonly code: string; readonly message: string } };

/** The first byte of each request and response. The ID follows it. */
const requestTags = { propose: 1, barrier: 2, status: 3, members: 4 } as const;
const responseTags = { executed: 1, 'not-executed': 2, unknown: 3, status: 4, members: 5 } as const;

/** The first byte of application-defined requests and responses (see `LogOptions.onRequest`). */
export const applicationRequestTag = 16;

export function encodeRequest(request: ClientRequest): Uint8Array {
  return packNumbers([requestTags[request.type]], [request.id], bodyOf(request));
}

function bodyOf(request: ClientRequest): Uint8Array {
  if (request.type === 'propose') return request.command;
  return request.type === 'members' ? Buffer.from(request.change) : new Uint8Array();
}

/** @returns undefined if the bytes are not a valid request */
export function decodeRequest(bytes: Uint8Array): ClientRequest | undefined {
  const [rest, id = 0] = unpackNumbers(bytes, 1, 1) ?? [];
  if (rest === undefined) return undefined;
  const [kind] = bytes;
  if (kind === requestTags.propose) return { type: 'propose', id, command: rest };
  if (kind === requestTags.barrier) return { type: 'barrier', id };
  if (kind === requestTags.members) return { type: 'members', id, change: rest.toString() };
  return kind === requestTags.status ? { type: 'status', id } : undefined;
}

export function encodeResponse(response: ClientResponse): Uint8Array {
  const kind = [responseTags[response.type]];
  if (response.type === 'executed') return packNumbers(kind, [response.id, response.index]);
  const text =
    response.type === 'status' ? response.status : response.type === 'members' ? response.result : '';
  return packNumbers(kind, [response.id], Buffer.from(text));
}

/** @returns undefined if the bytes are not a valid response */
export function decodeResponse(bytes: Uint8Array): ClientResponse | undefined {
  const [rest, id = 0] = unpackNumbers(bytes, 1, 1) ?? [];
  if (rest === undefined) return undefined;
  const [kind] = bytes;
  const [trailing, index = 0] = unpackNumbers(rest, 0, 1) ?? [];
  if (kind === responseTags.executed && trailing?.length === 0) return { type: 'executed', id, index };
  if (kind === responseTags['not-executed']) return { type: 'not-executed', id };
  if (kind === responseTags.unknown) return { type: 'unknown', id };
  if (kind === responseTags.members) return { type: 'members', id, result: rest.toString() };
  return kind === responseTags.status ? { type: 'status', id, status: rest.toString() } : undefined;
}
