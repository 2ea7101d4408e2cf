import { RuntimeError } from '../runtime-error.js';

/** A request of a client to a node. */
export type ClientRequest =
  /** Proposes a value. The answer is `chosen`, with that value or another. */
  | { readonly type: 'propose'; readonly instance: string; readonly value: string }
  /**
   * Asks for the chosen value. The answer is `chosen`, or `unknown` if no node that can be reached knows one.
   */
  | { readonly type: 'query'; readonly instance: string }
  /** Asks for the state of the node. The answer is `status`. */
  | { readonly type: 'status' };

/** Facts that a node tells about itself. */
export type NodeStatus = Readonly<Record<string, string | number | boolean>>;

/** A node's answer to a client. */
export type ClientResponse =
  | { readonly type: 'chosen'; readonly val: string }
  | { readonly type: 'unknown' }
  | { readonly type: 'status'; readonly status: NodeStatus }
  /** The node cannot answer: a code for programs, and a sentence for people. */
  | { readonly type: 'failed'; readonly code: string; readonly message: string };

/** The answer to a client: a value was chosen, or none is known yet. */
export type Answer = { readonly type: 'chosen'; readonly val: string } | { readonly type: 'unknown' };

/**
 * A connection of a client to a node. Many requests may be under way at once. A request rejects with a
 * RuntimeError: `time-out`, `connection-lost`, `bad-request` (an instance or a value is too long), or the
 * code that the node gave. After a `time-out` or a `connection-lost`, the proposed value may still be chosen:
 * `query` tells.
 */
export interface Client {
  /** The id of the node at the other end. */
  readonly node: string;
  readonly cluster: string;
  /** Proposes a value. Resolves with the chosen one, which may be another. */
  propose(instance: string, value: string): Promise<{ readonly type: 'chosen'; readonly val: string }>;
  query(instance: string): Promise<Answer>;
  status(): Promise<NodeStatus>;
  /** Ends the connection. Requests under way fail with `connection-lost`. */
  close(): Promise<void>;
}

/** The connection over which a client reaches its node. */
export interface Line {
  readonly node: string;
  readonly cluster: string;
  ask(request: ClientRequest): Promise<ClientResponse>;
  close(): Promise<void>;
}

/** Makes a client that uses a connection. An answer that does not fit its question is an error. */
export function clientOf(line: Line): Client {
  const { node, cluster } = line;
  return {
    node,
    cluster,
    close: () => line.close(),
    async propose(instance, value) {
      const response = await line.ask({ type: 'propose', instance, value });
      return response.type === 'chosen' ? response : wrong(node, response);
    },
    async query(instance) {
      const response = await line.ask({ type: 'query', instance });
      return response.type === 'chosen' || response.type === 'unknown' ? response : wrong(node, response);
    },
    async status() {
      const response = await line.ask({ type: 'status' });
      return response.type === 'status' ? response.status : wrong(node, response);
    },
  };
}

function wrong(node: string, response: ClientResponse): never {
  if (response.type === 'failed') throw new RuntimeError(response.code, response.message);
  throw new RuntimeError(
    'bad-answer',
    `${node} answered something else than it was asked: "${response.type}".`,
  );
}
