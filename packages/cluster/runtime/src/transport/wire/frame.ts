import type { IdentityGreeting } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../../client/client.js';
import type { Envelope } from '../transport.js';

/** The protocol version that every node and client supports. */
export const wireVersion = 1;

/** The peer protocol version that adds the identity handshake (`greeting` frames). Older nodes use version 1. */
export const handshakeWireVersion = 2;

/** A node's first frame, which identifies it. */
export interface NodeHello {
  readonly type: 'hello';
  readonly as: 'node';
  readonly version: typeof wireVersion | typeof handshakeWireVersion;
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
  /**
   * Requests admission even if the connection limit is reached. Sent only after a `too-many` refusal, because older
   * nodes reject this field.
   */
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
  /** The identity handshake, between nodes that use protocol version 2. */
  | ({ readonly type: 'greeting' } & IdentityGreeting)
  /** A client's request. Responses may arrive in any order; each carries the `id` of its request. */
  | { readonly type: 'request'; readonly id: number; readonly request: ClientRequest }
  | { readonly type: 'response'; readonly id: number; readonly response: ClientResponse }
  /** The bytes of a protocol that is opaque to the transport, such as the replicated log's. */
  | { readonly type: 'bytes'; readonly bytes: Uint8Array }
  | { readonly type: 'ping' }
  | { readonly type: 'pong' };

/** The result of decoding a frame. */
export type DecodedFrame =
  | Frame
  /** A hello with an unsupported protocol version. Only its version number can be read. */
  | { readonly type: 'other-version'; readonly version: number }
  | { readonly type: 'malformed'; readonly problem: string };
