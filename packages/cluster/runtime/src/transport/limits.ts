/** Limits on what peers and clients may send. Sizes are in bytes, and times in milliseconds. */
export interface Limits {
  /** The maximum frame size, excluding its four-byte length prefix. */
  readonly frame: number;
  /** The maximum number of bytes queued for sending on one connection. For a client, these are its unread responses. */
  readonly queue: number;
  /** The maximum number of client connections. The file descriptor limit of the process may allow fewer. */
  readonly connections: number;
  /** The maximum number of requests in flight per client. */
  readonly requests: number;
  /** The timeout for connecting, for the handshake (the hello frame), and for the rest of a partly received frame. */
  readonly patience: number;
  /** The interval between keep-alive pings. A connection that does not respond is closed. */
  readonly heartbeat: number;
  /** The minimum and maximum of the exponential backoff, with jitter, between attempts to connect to a node. */
  readonly backoff: { readonly least: number; readonly most: number };
}

export const defaultLimits: Limits = {
  frame: 1_048_576,
  queue: 8_388_608,
  connections: 1000,
  requests: 1000,
  patience: 5000,
  heartbeat: 2000,
  backoff: { least: 20, most: 2000 },
};

/** The maximum size in bytes of the hello frame that opens a connection, and of any frame sent before it. */
export const maxHelloBytes = 4096;

/** The maximum size of a cluster, instance or node name, in UTF-8 bytes. */
export const maxNameBytes = 200;
