import type { Server, Socket } from 'node:net';
import { formatAddress } from './address.js';
import { descriptorLimit } from './descriptor-limit.js';
import { createRateLimitedLog, type Log } from './logging.js';

/**
 * Keeps inbound connections from using up the file descriptors of the process.
 *
 * An accepted socket takes one of the slots that all ports share. If none is free, it joins the overflow pool of its
 * port, because only its first bytes show whether it is a peer, a health probe or an excess client. A full pool closes
 * its oldest socket, so idle sockets cannot keep a new one from being read.
 */
export interface ConnectionLimiter {
  /** The number of slots. */
  readonly limit: number;
  /** The number of slots in use. */
  readonly open: number;
  /** The number of refused or evicted connections, by port name. */
  readonly rejected: ReadonlyMap<string, number>;
  /**
   * Overrides the default limit, up to what the file descriptor limit allows. If there are several overrides, the
   * lowest applies.
   *
   * @returns a function that removes the override
   */
  override(limit: number): () => void;
  /** Counts the sockets that a server accepts, and logs its accept errors, which would otherwise end the process. */
  guard(server: Server, options: GuardOptions): GuardedPort;
}

export interface GuardOptions {
  /** The name of the port in logs and metrics. */
  readonly name: string;
  readonly log: Log;
  /** The number of slots that this port may use (default: all). With 0, it has only its overflow pool. */
  readonly maxSlots?: number;
  /** Called for each connection that is refused or evicted. */
  readonly onRejected?: () => void;
}

/** Both methods take an accepted socket, or the TLS socket that wraps it. */
export interface GuardedPort {
  /**
   * Admits or rejects a client. Call it once the protocol is able to send a rejection.
   *
   * @returns undefined if the socket has a slot; otherwise the rejection reason, to be sent before closing the socket.
   * The rejection has already been counted and logged
   */
  refusal(socket: Socket): string | undefined;
  /** Stops counting the socket of a peer, which uses a reserved descriptor. */
  exempt(socket: Socket): void;
}

/** Each idle connection costs memory and keepalives, so the default is capped, however high the descriptor limit is. */
const maxDefaultLimit = 32_768;

/** The native port, etcd's port, and the port for health and metrics. */
const portsPerMember = 3;

/** How the descriptors of a process are divided. */
interface DescriptorBudget {
  /** The size of each port's overflow pool. */
  readonly overflow: number;
  /** The descriptors left after subtracting the overflow pools and a reserve for files, peers and Node itself. */
  readonly slots: number;
}

function divideDescriptors(descriptors: number): DescriptorBudget {
  const reserved = clamp(Math.floor(descriptors / 4), 64, 1024);
  const overflow = clamp(Math.floor(descriptors / 16), 4, 256);
  return { overflow, slots: Math.max(1, descriptors - reserved - portsPerMember * overflow) };
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}

/** The state that the ports share. */
interface Slots {
  readonly limit: () => number;
  readonly overflow: () => number;
  readonly rejected: Map<string, number>;
  used: number;
}

/** @param descriptors returns the file descriptor limit; called once, when it is first needed */
export function createConnectionLimiter(descriptors: () => number): ConnectionLimiter {
  let cached: DescriptorBudget | undefined;
  const budget = (): DescriptorBudget => (cached ??= divideDescriptors(descriptors()));
  const overrides = new Set<{ readonly limit: number }>();
  const slots: Slots = {
    limit() {
      const requested =
        overrides.size === 0 ? [maxDefaultLimit] : Array.from(overrides, ({ limit }) => limit);
      return Math.min(budget().slots, ...requested);
    },
    overflow: () => budget().overflow,
    rejected: new Map(),
    used: 0,
  };
  return {
    get limit() {
      return slots.limit();
    },
    get open() {
      return slots.used;
    },
    rejected: slots.rejected,
    override(limit) {
      const entry = { limit };
      overrides.add(entry);
      return () => void overrides.delete(entry);
    },
    guard: (server, options) => guard(slots, server, options),
  };
}

/** The limiter of this process. There is only one, because descriptors belong to the process. */
export const connectionLimiter: ConnectionLimiter = createConnectionLimiter(descriptorLimit);

interface AcceptedSocket {
  readonly socket: Socket;
  isRejected: boolean;
}

function guard(slots: Slots, server: Server, options: GuardOptions): GuardedPort {
  const { name, log, maxSlots = Number.POSITIVE_INFINITY, onRejected } = options;
  const logRateLimited = createRateLimitedLog(log);
  const byEndpoints = new Map<string, AcceptedSocket>();
  const slotHolders = new Set<AcceptedSocket>();
  const overflow = new Set<AcceptedSocket>();
  const takeSlot = (entry: AcceptedSocket): boolean => {
    if (slots.used >= slots.limit() || slotHolders.size >= maxSlots) return false;
    overflow.delete(entry);
    slotHolders.add(entry);
    slots.used += 1;
    return true;
  };
  const release = (entry: AcceptedSocket | undefined): void => {
    if (entry !== undefined && !overflow.delete(entry) && slotHolders.delete(entry)) slots.used -= 1;
  };
  const reject = (entry: AcceptedSocket): string => {
    const limit = maxSlots === 0 ? slots.overflow() : Math.min(maxSlots, slots.limit());
    const detail = `too many connections (the limit is ${limit})`;
    if (entry.isRejected) return detail;
    entry.isRejected = true;
    slots.rejected.set(name, (slots.rejected.get(name) ?? 0) + 1);
    onRejected?.();
    const remote = formatAddress({
      host: entry.socket.remoteAddress ?? '?',
      port: entry.socket.remotePort ?? 0,
    });
    const fields = { remote, reason: 'too-many', port: name, detail };
    logRateLimited('too-many', { level: 'warn', event: 'refused', fields });
    return detail;
  };
  // This also reads the descriptor limit while descriptors are still free.
  const poolSize = slots.overflow();
  slots.rejected.set(name, slots.rejected.get(name) ?? 0);
  server.prependListener('connection', (socket) => {
    const entry = { socket, isRejected: false };
    const key = endpointsOf(socket);
    byEndpoints.set(key, entry);
    socket.once('close', () => {
      if (byEndpoints.get(key) === entry) byEndpoints.delete(key);
      release(entry);
    });
    if (takeSlot(entry)) return;
    const [oldest] = overflow.add(entry);
    if (oldest === undefined || overflow.size <= poolSize) return;
    release(oldest);
    reject(oldest);
    oldest.socket.destroy();
  });
  server.on('error', ({ message: detail }) => {
    // The caller of `listen` reports a failure to listen.
    if (!server.listening) return;
    logRateLimited('accept', { level: 'error', event: 'cannot-accept', fields: { port: name, detail } });
  });
  return {
    refusal(socket) {
      const entry = byEndpoints.get(endpointsOf(socket));
      if (entry === undefined || socket.destroyed) return 'the connection is closed';
      return slotHolders.has(entry) || (overflow.has(entry) && takeSlot(entry)) ? undefined : reject(entry);
    },
    exempt: (socket) => release(byEndpoints.get(endpointsOf(socket))),
  };
}

/** A TLS socket has no public reference to the socket that it wraps, but both have the same endpoints. */
function endpointsOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
