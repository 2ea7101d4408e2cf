import type { IdentityGreeting } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../../client/client.js';
import type { Envelope } from '../transport.js';

/** The protocol version that every node and client supports. */
export const wireVersion = 1;

/** The version between nodes that adds greetings. Version 1 is used with older nodes. */
export const greetingVersion = 2;

/** A node's first frame, which identifies it. */
export interface NodeHello {
  readonly type: 'hello';
  readonly as: 'node';
  readonly version: typeof wireVersion | typeof greetingVersion;
  readonly cluster: string;
  /** The configuration digest: see `clusterDigest`. */
  readonly configuration: string;
  readonly node: string;
}

/** A client's first frame. It may name the expected cluster. */
export interface ClientHello {
  readonly type: 'hello';
  readonly as: 'client';
  readonly version: typeof wireVersion;
  readonly cluster?: string;
  /** Asks to be served beyond the connection limit. Sent only after a `too-many` refusal, because older nodes reject it. */
  readonly admin?: true;
}

/** All frames of the protocol. Either side answers a ping with a pong. */
export type Frame =
  | NodeHello
  | ClientHello
  /** Sent instead of a hello, with the reason for the rejection. */
  | { readonly type: 'refused'; readonly reason: string; readonly message: string }
  /** From node to node. */
  | ({ readonly type: 'envelope' } & Envelope)
  /** The identity handshake, between nodes of version 2. */
  | ({ readonly type: 'greeting' } & IdentityGreeting)
  /** A client's request. Responses may come in any order, and carry the same `id`. */
  | { readonly type: 'request'; readonly id: number; readonly request: ClientRequest }
  | { readonly type: 'response'; readonly id: number; readonly response: ClientResponse }
  /** The bytes of a protocol that is opaque to the transport, such as the replicated log's. */
  | { readonly type: 'bytes'; readonly bytes: Uint8Array }
  | { readonly type: 'ping' }
  | { readonly type: 'pong' };

/** The result of decoding a frame. */
export type DecodedFrame =
  | Frame
  /** A hello of another version. Only its version number can be read. */
  | { readonly type: 'other-version'; readonly version: number }
  | { readonly type: 'malformed'; readonly problem: string };
