import { RuntimeError } from '../error.js';

/** A client's request to a node. */
export type ClientRequest =
  /** Proposes a value. The response is `chosen`, with that value or another. */
  | { readonly type: 'propose'; readonly instance: string; readonly value: string }
  /** Queries the chosen value. The response is `chosen`, or `unknown` if no reachable node knows one. */
  | { readonly type: 'query'; readonly instance: string }
  /** Requests the node's status. The response is `status`. */
  | { readonly type: 'status' };

/** A node's status fields. */
export type NodeStatus = Readonly<Record<string, string | number | boolean>>;

/** A node's response to a client. */
export type ClientResponse =
  | { readonly type: 'chosen'; readonly val: string }
  | { readonly type: 'unknown' }
  | { readonly type: 'status'; readonly status: NodeStatus }
  /** The request failed: a machine-readable code and a human-readable message. */
  | { readonly type: 'failed'; readonly code: string; readonly message: string };

/** The result of a query: the chosen value, or `unknown` if none is known yet. */
export type QueryResult = { readonly type: 'chosen'; readonly val: string } | { readonly type: 'unknown' };

/**
 * A client's connection to a node. Many requests may be in flight concurrently. A request rejects with a RuntimeError:
 * `time-out`, `connection-lost`, `bad-request` (the instance name or value is too long), or the node's own code. After
 * `time-out` or `connection-lost`, the proposed value may still be chosen; use `query` to find out.
 */
export interface Client {
  /** The ID of the connected node. */
  readonly node: string;
  readonly cluster: string;
  /** Proposes a value. Resolves with the chosen value, which may be a different one. */
  propose(instance: string, value: string): Promise<{ readonly type: 'chosen'; readonly val: string }>;
  query(instance: string): Promise<QueryResult>;
  status(): Promise<NodeStatus>;
  /** Closes the connection. Requests in flight fail with `connection-lost`. */
  close(): Promise<void>;
}

/** A request-response connection to a node. */
export interface RpcConnection {
  readonly node: string;
  readonly cluster: string;
  send(request: ClientRequest): Promise<ClientResponse>;
  close(): Promise<void>;
}

/** Creates a client on a connection. A response of the wrong type is an error. */
export function createClient(connection: RpcConnection): Client {
  const { node, cluster } = connection;
  return {
    node,
    cluster,
    close: () => connection.close(),
    async propose(instance, value) {
      const response = await connection.send({ type: 'propose', instance, value });
      return response.type === 'chosen' ? response : throwUnexpected(node, response);
    },
    async query(instance) {
      const response = await connection.send({ type: 'query', instance });
      return response.type === 'chosen' || response.type === 'unknown'
        ? response
        : throwUnexpected(node, response);
    },
    async status() {
      const response = await connection.send({ type: 'status' });
      return response.type === 'status' ? response.status : throwUnexpected(node, response);
    },
  };
}

function throwUnexpected(node: string, response: ClientResponse): never {
  if (response.type === 'failed') throw new RuntimeError(response.code, response.message);
  throw new RuntimeError('bad-answer', `${node} sent an unexpected response of type "${response.type}".`);
}
