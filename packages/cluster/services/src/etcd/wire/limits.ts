import { getHeapStatistics } from 'node:v8';

/** The resource limits of the etcd port. The package's README lists them for operators. */
export interface PortLimits {
  /** The size of one gRPC message. A JSON message may be twice as large, because of base64 and field names. */
  readonly maxMessageBytes: number;
  /**
   * Decoding stops after this many fields, so that a million empty `Compare` messages are rejected before they fill the heap.
   */
  readonly maxMessageFields: number;
  readonly maxCallsPerConnection: number;
  readonly maxCalls: number;
  /** The total size of requests that are being received or are awaiting their response. */
  readonly maxUnfinishedBytesPerConnection: number;
  readonly maxUnfinishedBytes: number;
  /** The bytes of responses that clients have not read yet. */
  readonly maxUnreadBytesPerConnection: number;
  readonly maxUnreadBytes: number;
  /** The time for a client to send its headers, the next 16 KiB of a request, or an acknowledgement. */
  readonly receiveTimeoutMs: number;
  /** How long a response may stay unread while the memory budget for unread responses is running low. */
  readonly stallTimeoutMs: number;
  /** How long a response may stay unread while the memory budget for unread responses is exhausted. */
  readonly exhaustedStallTimeoutMs: number;
}

const mebibyte = 1_048_576;

/** About four times the heap usage of an open call. */
const heapBytesPerCall = 24_576;

/** etcd's allowance for the parts of a message that its request limit does not count. */
const messageOverheadBytes = mebibyte / 2;

/** The parameters are getters, because the store's limits can change while the member runs. */
export function portLimits(
  maxRequestBytes: () => number = () => 1.5 * mebibyte,
  maxTxnOps: () => number = () => 128,
): PortLimits {
  return {
    get maxMessageBytes() {
      return maxRequestBytes() + messageOverheadBytes;
    },
    // A transaction has three lists (compare, success, failure), and an entry has up to 15 fields.
    // Nested transactions may have 8,192 entries in total.
    get maxMessageFields() {
      return Math.max(262_144, 64 * maxTxnOps());
    },
    maxCallsPerConnection: 65_536,
    maxCalls: Math.min(131_072, Math.floor(getHeapStatistics().heap_size_limit / heapBytesPerCall)),
    // Several times the largest request that the store can be configured to accept.
    maxUnfinishedBytesPerConnection: 128 * mebibyte,
    maxUnfinishedBytes: 256 * mebibyte,
    maxUnreadBytesPerConnection: 32 * mebibyte,
    maxUnreadBytes: 256 * mebibyte,
    receiveTimeoutMs: 20_000,
    stallTimeoutMs: 30_000,
    exhaustedStallTimeoutMs: 3000,
  };
}
