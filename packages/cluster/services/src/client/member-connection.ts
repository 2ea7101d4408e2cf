import { RuntimeError } from '@synod/runtime';
import {
  type ChannelOptions,
  type ClientChannel,
  connectChannel,
  parseAddress,
} from '@synod/runtime/internal';
import { decodeData } from '../protocol/data.js';
import {
  decodeServiceResponse,
  encodeServiceRequest,
  maxFrameBytes,
  type ServiceRequest,
  type ServiceResponse,
} from '../protocol/messages.js';
import type { Result } from '../protocol/results.js';
import type { ServiceStatus } from '../protocol/status.js';

/** A connection to one member. It multiplexes concurrent requests. */
export interface MemberConnection {
  readonly isOpen: boolean;
  /** Whether any request or stream is pending. */
  readonly isBusy: boolean;
  /** The time since data was last received, while a response is outstanding. Undefined if no response is outstanding. */
  readonly readWaitMs: number | undefined;
  /** Called when the member reports a new leader. Request the member's status for the details. */
  onLeaderChange: () => void;
  /** Resolves with the response, or with undefined if the connection is lost first. */
  request(type: ServiceRequest['type'], body?: Uint8Array): Promise<ServiceResponse | undefined>;
  /**
   * Starts a subscription or a backup.
   *
   * @param onResponse called with each response, and with undefined when the connection is lost or retired
   */
  stream(
    body: Uint8Array,
    onResponse: (response: ServiceResponse | undefined) => void,
    type?: 'subscribe' | 'backup',
  ): ResponseStream;
  /** Closes the connection once pending requests finish, or after a short timeout. Streams end immediately. */
  retire(): void;
  close(): Promise<void>;
}

/** A request with many responses. */
export interface ResponseStream {
  /** Acknowledges consumed response bytes, so that the member may send more. */
  acknowledge(bytes: number): void;
  end(): void;
}

/** Opens a channel to the member at an address. The signal cancels the attempt. */
export type Dial = (address: string, signal?: AbortSignal) => Promise<ClientChannel>;

/**
 * The connection closes after three missed heartbeats. The interval is long because the leader probe fails over much
 * sooner if it finds a better member. If there is none, reconnecting would only resend the same requests to a busy
 * member.
 */
const heartbeatIntervalMs = 10_000;

/** How long a retired connection may take to finish its requests. Unfinished ones are retried on the new leader. */
const retireTimeoutMs = 400;

/** Dials over TCP. @throws RuntimeError if the address is unreachable */
export function createDialer(options: ChannelOptions): Dial {
  return async (text, signal) => {
    const address = parseAddress(text);
    if (address === undefined)
      throw new RuntimeError(
        'bad-address',
        `Invalid address "${text}": expected HOST:PORT, such as 127.0.0.1:7001.`,
      );
    const limits = {
      frame: maxFrameBytes,
      queue: 2 * maxFrameBytes,
      heartbeat: heartbeatIntervalMs,
      ...options.limits,
    };
    return connectChannel(address, { ...options, limits }, signal);
  };
}

interface PendingRequest {
  readonly onResponse: (response: ServiceResponse | undefined) => void;
  readonly isStream: boolean;
  readonly sentAt: number;
}

const pendingRequest = (onResponse: PendingRequest['onResponse'], isStream = false): PendingRequest => ({
  onResponse,
  isStream,
  sentAt: performance.now(),
});

export function createMemberConnection(channel: ClientChannel): MemberConnection {
  const pending = new Map<number, PendingRequest>();
  let lastId = 0;
  const activity = trackActivity(channel);
  let isOpen = true;
  let isRetired = false;
  const start = (type: ServiceRequest['type'], body: Uint8Array, request: PendingRequest): number => {
    lastId += 1;
    pending.set(lastId, request);
    channel.send(encodeServiceRequest({ type, id: lastId, body }));
    return lastId;
  };
  const finish = (id: number): void => {
    pending.delete(id);
    if (isRetired && pending.size === 0) void channel.close();
  };
  channel.onAnswer = (bytes) => {
    const response = decodeServiceResponse(bytes);
    activity.record();
    if (response?.type === 'leader-changed') connection.onLeaderChange();
    const request = response && pending.get(response.id);
    if (response === undefined || request === undefined) return;
    if (!request.isStream) finish(response.id);
    request.onResponse(response);
  };
  channel.onClose = () => {
    isOpen = false;
    abandonRequests(pending, () => true);
  };
  const connection: MemberConnection = {
    onLeaderChange: () => {},
    get isOpen() {
      return isOpen;
    },
    get isBusy() {
      return pending.size > 0;
    },
    get readWaitMs() {
      const oldest = [...pending.values()].find(({ isStream }) => !isStream);
      return oldest && activity.since(oldest.sentAt);
    },
    request: (type, body = new Uint8Array()) =>
      new Promise((resolve) => {
        if (isOpen) start(type, body, pendingRequest(resolve));
        else resolve(undefined);
      }),
    stream(query, onResponse, type = 'subscribe') {
      const id = isOpen && !isRetired ? start(type, query, pendingRequest(onResponse, true)) : 0;
      if (id === 0) queueMicrotask(() => onResponse(undefined));
      const sendControl = (kind: 'ack' | 'cancel', body: Uint8Array): void => {
        if (pending.has(id)) channel.send(encodeServiceRequest({ type: kind, id, body }));
      };
      return {
        acknowledge: (bytes) => sendControl('ack', encodeByteCount(bytes)),
        end() {
          sendControl('cancel', new Uint8Array());
          if (pending.has(id)) finish(id);
        },
      };
    },
    retire() {
      isRetired = true;
      abandonRequests(pending, ({ isStream }) => isStream);
      if (pending.size === 0) void channel.close();
      else setTimeout(() => void channel.close(), retireTimeoutMs).unref();
    },
    close: () => channel.close(),
  };
  return connection;
}

/** Measures the time since data was last received. A partly received response counts as activity. */
function trackActivity(channel: ClientChannel): {
  readonly record: () => void;
  /** The milliseconds since the last activity, or since `time` if that is later. */
  readonly since: (time: number) => number;
} {
  let lastActivityAt = 0;
  let bytesRead = channel.bytesRead;
  const record = (): void => {
    lastActivityAt = performance.now();
    bytesRead = channel.bytesRead;
  };
  return {
    record,
    since(time) {
      if (channel.bytesRead !== bytesRead) record();
      return performance.now() - Math.max(time, lastActivityAt);
    },
  };
}

/** Ends the matching requests without a response. */
function abandonRequests(
  pending: Map<number, PendingRequest>,
  matches: (request: PendingRequest) => boolean,
): void {
  const abandoned = [...pending].filter(([, request]) => matches(request));
  for (const [id] of abandoned) pending.delete(id);
  for (const [, { onResponse }] of abandoned) onResponse(undefined);
}

function encodeByteCount(bytes: number): Uint8Array {
  const body = Buffer.allocUnsafe(4);
  body.writeUInt32BE(bytes);
  return body;
}

/** Requests the member's status. @returns undefined if the connection is lost */
export async function requestStatus(connection: MemberConnection): Promise<ServiceStatus | undefined> {
  const response = await connection.request('status');
  const result = response?.type === 'result' ? (decodeData(response.body) as Result) : {};
  return 'answer' in result ? (result.answer as ServiceStatus) : undefined;
}
