import type { Greeting } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../../client/client.js';
import type { Envelope } from '../transport.js';

/** The version that every node and every client speaks. */
export const wireVersion = 1;

/** The version between nodes that has greetings. With an older node, version 1 is spoken. */
export const greetingVersion = 2;

/** The first frame of a node: it says which one it is. */
export interface NodeHello {
  readonly type: 'hello';
  readonly as: 'node';
  readonly version: typeof wireVersion | typeof greetingVersion;
  readonly cluster: string;
  /** The digest of the configuration: see clusterDigest. */
  readonly configuration: string;
  readonly node: string;
}

/** The first frame of a client. It may name the cluster that the client wants. */
export interface ClientHello {
  readonly type: 'hello';
  readonly as: 'client';
  readonly version: typeof wireVersion;
  readonly cluster?: string;
  /** Asks to be served beyond the connection limit. Sent only after a `too-many` refusal, because older nodes reject it. */
  readonly admin?: true;
}

/** All frames that can go over a connection. Either side answers a ping with a pong. */
export type Frame =
  | NodeHello
  | ClientHello
  /** Comes instead of a hello, with the reason. */
  | { readonly type: 'refused'; readonly reason: string; readonly message: string }
  /** From node to node. */
  | ({ readonly type: 'envelope' } & Envelope)
  /** Between nodes of version 2: it tells about their ledgers. */
  | ({ readonly type: 'greeting' } & Greeting)
  /** A request of a client. Answers come in any order; `id` matches them. */
  | { readonly type: 'request'; readonly id: number; readonly request: ClientRequest }
  | { readonly type: 'response'; readonly id: number; readonly response: ClientResponse }
  /** Those of a protocol that the transport knows nothing of, such as that of the replicated log. */
  | { readonly type: 'bytes'; readonly bytes: Uint8Array }
  | { readonly type: 'ping' }
  | { readonly type: 'pong' };

/** The result of reading a frame. */
export type Decoded =
  | Frame
  /** A hello of another version. Only its number can be read. */
  | { readonly type: 'other-version'; readonly version: number }
  | { readonly type: 'malformed'; readonly problem: string };
