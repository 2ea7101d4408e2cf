import { setTimeout as delay } from 'node:timers/promises';
import type { IdentityGreeting } from '@synod/roles';
import type { DiskFile, TcpTransport, Transport } from '@synod/runtime';
import type { LogDisk } from '@synod/runtime/internal';

/** The faults that are currently injected into one member. */
export interface InjectedFaults {
  /** Messages from these peers are dropped. */
  readonly losesFrom: readonly string[];
  /** Messages to these peers are dropped. */
  readonly losesTo: readonly string[];
  /** Latency added to each disk write, in milliseconds. */
  readonly diskDelay: number;
  /** Whether the next write fails after writing half of its bytes. */
  readonly diskFails: boolean;
  /** The offset of the member's clocks, in milliseconds. */
  readonly jump: number;
  /** The speed factor of the member's interval timers; 1 is normal speed. */
  readonly speed: number;
}

export const noFaults: InjectedFaults = {
  losesFrom: [],
  losesTo: [],
  diskDelay: 0,
  diskFails: false,
  jump: 0,
  speed: 1,
};

/** Returns the faults that are currently injected. */
type CurrentFaults = () => InjectedFaults;

/** Wraps a disk so that its writes can be delayed or made to fail. */
export function faultyDisk(disk: LogDisk, currentFaults: CurrentFaults): LogDisk {
  return {
    ...disk,
    open: async (file) => faultyFile(await disk.open(file), currentFaults),
    create: async (file) => faultyFile(await disk.create(file), currentFaults),
  };
}

function faultyFile(file: DiskFile, currentFaults: CurrentFaults): DiskFile {
  const { writeThrough } = file;
  return {
    write: faultyWrite((bytes, position) => file.write(bytes, position), currentFaults),
    ...(writeThrough && { writeThrough: faultyWrite(writeThrough, currentFaults) }),
    truncate: (length) => file.truncate(length),
    sync: () => file.sync(),
    close: () => file.close(),
  };
}

/** Delays a write, or writes only the first half and then throws EIO. */
function faultyWrite(write: DiskFile['write'], currentFaults: CurrentFaults): DiskFile['write'] {
  return async (bytes, position) => {
    const { diskDelay, diskFails } = currentFaults();
    if (diskDelay > 0) await delay(diskDelay);
    if (!diskFails) return write(bytes, position);
    await write(bytes.subarray(0, bytes.length >> 1), position);
    throw Object.assign(new Error('EIO: i/o error, write'), { code: 'EIO' });
  };
}

/** The interval at which delivery of a delayed handshake message is retried. */
const handshakeRetryMs = 50;

/** Patches a transport to drop messages between members. Clients can still reach the member. */
export function faultyTransport(transport: TcpTransport, currentFaults: CurrentFaults): Transport {
  const { channel } = transport;
  const start = transport.start.bind(transport);
  const send = channel.send.bind(channel);
  channel.send = (to, bytes) => {
    if (!currentFaults().losesTo.includes(to)) send(to, bytes);
  };
  // The replicated log installs its handlers before it starts the transport.
  transport.start = () => {
    const { onReceive } = channel;
    channel.onReceive = (from, bytes) => {
      if (!currentFaults().losesFrom.includes(from)) onReceive(from, bytes);
    };
    const { onGreeting } = transport;
    // A handshake message is resent only when it changes, so delay it instead of dropping it.
    const deliverHandshake = (from: string, message: IdentityGreeting | undefined): void => {
      if (currentFaults().losesFrom.includes(from))
        setTimeout(deliverHandshake, handshakeRetryMs, from, message);
      else onGreeting?.(from, message);
    };
    transport.onGreeting = deliverHandshake;
    return start();
  };
  return transport;
}

/** Each timer interval is divided into this many ticks, so that the timer can be sped up. */
const subIntervals = 4;

/**
 * Patches the clocks and interval timers of this process to follow the injected skew. Call it before loading the code
 * under test.
 */
export function installClockSkew(currentFaults: CurrentFaults): void {
  const now = performance.now.bind(performance);
  performance.now = () => now() + currentFaults().jump;
  const RealDate = Date;
  const skewedNow = (): number => RealDate.now() + currentFaults().jump;
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, args) => Reflect.construct(target, args.length === 0 ? [skewedNow()] : args) as Date,
    get: (target, name) => (name === 'now' ? skewedNow : Reflect.get(target, name)),
  });
  const realSetInterval = globalThis.setInterval;
  const skewedSetInterval = (
    callback: (...args: unknown[]) => void,
    intervalMs = 1,
    ...args: unknown[]
  ): unknown => {
    let elapsed = 0;
    return realSetInterval(() => {
      elapsed += currentFaults().speed;
      if (elapsed < subIntervals) return;
      elapsed %= subIntervals;
      callback(...args);
    }, intervalMs / subIntervals);
  };
  globalThis.setInterval = skewedSetInterval as typeof globalThis.setInterval;
}
