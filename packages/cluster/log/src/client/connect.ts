import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, type ConnectOptions, RuntimeError } from '@synod/runtime';
import {
  type ClientChannel,
  checkOptions,
  connectChannel,
  type OptionKinds,
  parseAddress,
} from '@synod/runtime/internal';
import { bytesOf } from '../bytes.js';
import type { Configuration, MemberChange } from '../configuration/configuration.js';
import { barrierError, LogError, lengthError, outcomeError } from '../errors.js';
import type { LogStatus } from '../status.js';
import {
  type ChangeResult,
  type ClientRequest,
  type ClientResponse,
  decodeResponse,
  encodeRequest,
} from './wire.js';

/** Options for connecting to a member of a log. Times are in milliseconds. */
export type LogClientOptions = ConnectOptions;

const optionKinds: OptionKinds<LogClientOptions> = {
  cluster: 'string',
  connectTimeout: 'durationMs',
  requestTimeout: 'durationMs',
  tls: 'object',
  admin: 'boolean',
};

/** A client's connection to one member of a log. Any member will do, because it forwards commands to the leader. */
export interface LogClient {
  /** The ID of the connected member. */
  readonly member: string;
  /** False once the connection is lost or closed. Reconnect to this member or to another one. */
  readonly isOpen: boolean;
  /**
   * Proposes a command. Many proposals may be in flight concurrently.
   *
   * @returns the index of the command
   * @throws LogError `not-executed`, or `outcome-unknown` (for example, if the connection is lost)
   */
  propose(command: Uint8Array | string): Promise<number>;
  /**
   * Returns the index that must be applied before a read is linearizable (Raft's ReadIndex).
   *
   * @throws LogError if leadership could not be confirmed; it is safe to retry
   */
  barrier(): Promise<number>;
  status(): Promise<LogStatus>;
  /**
   * Changes the membership. Only the leader accepts this call; `status` reports which member that is.
   *
   * @throws RuntimeError `members` if the change is rejected, LogError if it may not have been applied
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /** Closes the connection. The outcome of requests in flight is unknown. */
  close(): Promise<void>;
}

interface PendingRequest {
  readonly sentAt: number;
  readonly settle: (response: ClientResponse | undefined) => void;
}

/**
 * Connects to a member of a log over TCP.
 *
 * @param address such as `127.0.0.1:7001`
 * @throws RuntimeError `cannot-connect`, `other-cluster`, `not-a-log`, …
 */
export async function connectLog(
  address: string | Address,
  options: LogClientOptions = {},
): Promise<LogClient> {
  checkOptions(options, optionKinds, 'connectLog');
  const parsed = typeof address === 'string' ? parseAddress(address) : address;
  if (parsed === undefined)
    throw new RuntimeError(
      'bad-address',
      `Invalid address ${JSON.stringify(address)}: expected HOST:PORT, such as 127.0.0.1:7001.`,
    );
  const { requestTimeout = 30_000, ...connectOptions } = options;
  const channel = await connectChannel(parsed, connectOptions);
  const client = createClient(channel, requestTimeout);
  const { connectTimeout = 5000 } = connectOptions;
  // A single-decree Paxos node does not understand the status request.
  const isLog = await Promise.race([
    client.status().then(
      () => true,
      () => false,
    ),
    sleep(connectTimeout, false, { ref: false }),
  ]);
  if (isLog) return client;
  await client.close();
  throw new RuntimeError(
    'not-a-log',
    `${channel.node} in cluster ${channel.cluster} does not serve a replicated log.`,
  );
}

function createClient(channel: ClientChannel, timeoutMs: number): LogClient {
  // In insertion order, so the oldest request comes first.
  const pending = new Map<number, PendingRequest>();
  let lastId = 0;
  let closeReason: string | undefined;
  const settle = (id: number, response: ClientResponse | undefined): void => {
    const request = pending.get(id);
    pending.delete(id);
    request?.settle(response);
  };
  const expiryTimer = setInterval(
    () => {
      for (const [id, { sentAt }] of pending) {
        if (performance.now() - sentAt < timeoutMs) return;
        settle(id, undefined);
      }
    },
    Math.min(timeoutMs, 1000),
  ).unref();
  channel.onAnswer = (bytes) => {
    const response = decodeResponse(bytes);
    if (response !== undefined) settle(response.id, response);
  };
  channel.onClose = (detail) => {
    clearInterval(expiryTimer);
    closeReason = detail;
    for (const id of pending.keys()) settle(id, undefined);
  };
  const send = (request: (id: number) => ClientRequest): Promise<ClientResponse | undefined> =>
    new Promise((resolve, reject) => {
      if (closeReason !== undefined)
        return reject(
          new LogError('not-executed', `lost the connection to ${channel.node}: ${closeReason}.`),
        );
      lastId += 1;
      pending.set(lastId, { sentAt: performance.now(), settle: resolve });
      channel.send(encodeRequest(request(lastId)));
    });
  const requestIndex = async (
    request: (id: number) => ClientRequest,
    errorFor: typeof outcomeError,
  ): Promise<number> => {
    const response = (await send(request)) ?? { type: 'unknown' };
    if (response.type === 'executed') return response.index;
    throw errorFor(channel.node, response.type === 'not-executed' ? response.type : 'unknown');
  };
  return {
    member: channel.node,
    get isOpen() {
      return closeReason === undefined;
    },
    async propose(command) {
      const bytes = bytesOf(command, 'A command');
      const error = lengthError(bytes);
      if (error !== undefined) throw error;
      return requestIndex((id) => ({ type: 'propose', id, command: bytes }), outcomeError);
    },
    barrier: () => requestIndex((id) => ({ type: 'barrier', id }), barrierError),
    async status() {
      const response = await send((id) => ({ type: 'status', id }));
      if (response?.type === 'status') return JSON.parse(response.status) as LogStatus;
      throw new LogError('not-executed', `${channel.node} did not return its status.`);
    },
    async changeMembers(change) {
      const response = await send((id) => ({ type: 'members', id, change: JSON.stringify(change) }));
      return parseChangeResponse(response, channel.node);
    },
    close: () => channel.close(),
  };
}

/**
 * Returns the new configuration from the leader's response.
 *
 * @throws LogError or RuntimeError if the change failed
 */
function parseChangeResponse(response: ClientResponse | undefined, node: string): Configuration {
  if (response?.type !== 'members')
    throw new LogError('outcome-unknown', `${node} did not report the outcome of the membership change.`);
  const result = JSON.parse(response.result) as ChangeResult;
  if ('configuration' in result) return result.configuration;
  const { code, message } = result.refused;
  if (code === 'not-executed' || code === 'outcome-unknown') throw new LogError(code, message);
  throw new RuntimeError(code, message);
}
