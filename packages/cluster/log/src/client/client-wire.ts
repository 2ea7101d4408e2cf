import type { Outcome } from '@synod/replica';
import { packed, unpacked } from '@synod/runtime/internal';
import type { Configuration } from '../configuration/configuration.js';

/** A request of a client over TCP. `id` matches the answer to it. */
export type ClientRequest =
  | { readonly type: 'propose'; readonly id: number; readonly command: Uint8Array }
  | { readonly type: 'barrier' | 'status'; readonly id: number }
  /** A `MemberChange` as JSON. */
  | { readonly type: 'members'; readonly id: number; readonly change: string };

/** The answer of a member. A status is JSON. */
export type ClientAnswer = { readonly id: number } & (
  | Outcome
  | { readonly type: 'status'; readonly status: string }
  /** A `ChangeResult` as JSON. */
  | { readonly type: 'members'; readonly result: string }
);

/** The members after a change, or the reason for which it was refused. */
export type ChangeResult =
  | { readonly configuration: Configuration }
  | { readonly refused: { readonly code: string; readonly message: string } };

/** The first byte of each request and of each answer. After it comes the id. */
const requests = { propose: 1, barrier: 2, status: 3, members: 4 } as const;
const answers = { executed: 1, 'not-executed': 2, unknown: 3, status: 4, members: 5 } as const;

/** The first byte of the requests and answers of a program on top of the log. */
export const programRequest = 16;

export function encodeRequest(request: ClientRequest): Uint8Array {
  return packed([requests[request.type]], [request.id], bodyOf(request));
}

function bodyOf(request: ClientRequest): Uint8Array {
  if (request.type === 'propose') return request.command;
  return request.type === 'members' ? Buffer.from(request.change) : new Uint8Array();
}

/** @returns undefined for bytes that are no request */
export function decodeRequest(given: Uint8Array): ClientRequest | undefined {
  const [rest, id = 0] = unpacked(given, 1, 1) ?? [];
  if (rest === undefined) return undefined;
  const [kind] = given;
  if (kind === requests.propose) return { type: 'propose', id, command: rest };
  if (kind === requests.barrier) return { type: 'barrier', id };
  if (kind === requests.members) return { type: 'members', id, change: rest.toString() };
  return kind === requests.status ? { type: 'status', id } : undefined;
}

export function encodeAnswer(answer: ClientAnswer): Uint8Array {
  const kind = [answers[answer.type]];
  if (answer.type === 'executed') return packed(kind, [answer.id, answer.index]);
  const text = answer.type === 'status' ? answer.status : answer.type === 'members' ? answer.result : '';
  return packed(kind, [answer.id], Buffer.from(text));
}

/** @returns undefined for bytes that are no answer */
export function decodeAnswer(given: Uint8Array): ClientAnswer | undefined {
  const [rest, id = 0] = unpacked(given, 1, 1) ?? [];
  if (rest === undefined) return undefined;
  const [kind] = given;
  const [more, index = 0] = unpacked(rest, 0, 1) ?? [];
  if (kind === answers.executed && more?.length === 0) return { type: 'executed', id, index };
  if (kind === answers['not-executed']) return { type: 'not-executed', id };
  if (kind === answers.unknown) return { type: 'unknown', id };
  if (kind === answers.members) return { type: 'members', id, result: rest.toString() };
  return kind === answers.status ? { type: 'status', id, status: rest.toString() } : undefined;
}
