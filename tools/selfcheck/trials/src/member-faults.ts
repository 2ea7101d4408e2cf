import { setTimeout as delay } from 'node:timers/promises';
import type { Greeting } from '@synod/roles';
import type { DiskFile, LogDisk, TcpTransport, Transport } from '@synod/runtime';

/** The troubles of one member at a moment. */
export interface Trouble {
  /** The members whose messages are lost on the way in, and on the way out. */
  readonly losesFrom: readonly string[];
  readonly losesTo: readonly string[];
  /** The milliseconds that each write to the disk takes longer. */
  readonly diskDelay: number;
  /** Whether the next write fails, half of it being done. */
  readonly diskFails: boolean;
  /** The milliseconds that its clocks have jumped. */
  readonly jump: number;
  /** The speed of its timers: 1 is right. */
  readonly speed: number;
}

export const noTrouble: Trouble = {
  losesFrom: [],
  losesTo: [],
  diskDelay: 0,
  diskFails: false,
  jump: 0,
  speed: 1,
};

/** Returns the troubles of this moment. */
type Troubles = () => Trouble;

/** A disk that is slow and fails when there is trouble. */
export function badDisk(disk: LogDisk, troubles: Troubles): LogDisk {
  return {
    ...disk,
    open: async (file) => badFile(await disk.open(file), troubles),
    create: async (file) => badFile(await disk.create(file), troubles),
  };
}

function badFile(file: DiskFile, troubles: Troubles): DiskFile {
  const { writeThrough } = file;
  return {
    write: badly((bytes, position) => file.write(bytes, position), troubles),
    ...(writeThrough && { writeThrough: badly(writeThrough, troubles) }),
    truncate: (length) => file.truncate(length),
    sync: () => file.sync(),
    close: () => file.close(),
  };
}

/** Writes late; or only the first half, and says that it has failed. */
function badly(write: DiskFile['write'], troubles: Troubles): DiskFile['write'] {
  return async (bytes, position) => {
    const { diskDelay, diskFails } = troubles();
    if (diskDelay > 0) await delay(diskDelay);
    if (!diskFails) return write(bytes, position);
    await write(bytes.subarray(0, bytes.length >> 1), position);
    throw Object.assign(new Error('EIO: i/o error, write'), { code: 'EIO' });
  };
}

/** The time after which a greeting that was held up is tried again, in milliseconds. */
const again = 50;

/** Loses messages between members when there is trouble. Clients still reach the member. */
export function brokenNetwork(transport: TcpTransport, troubles: Troubles): Transport {
  const { channel } = transport;
  const start = transport.start.bind(transport);
  const send = channel.send.bind(channel);
  channel.send = (to, bytes) => {
    if (!troubles().losesTo.includes(to)) send(to, bytes);
  };
  // The log sets its ends before it starts the transport.
  transport.start = () => {
    const { onReceive } = channel;
    channel.onReceive = (from, bytes) => {
      if (!troubles().losesFrom.includes(from)) onReceive(from, bytes);
    };
    const { onGreeting } = transport;
    // A greeting is repeated only when it has changed, so it comes late and is not lost.
    const greeted = (from: string, greeting: Greeting | undefined): void => {
      if (troubles().losesFrom.includes(from)) setTimeout(greeted, again, from, greeting);
      else onGreeting?.(from, greeting);
    };
    transport.onGreeting = greeted;
    return start();
  };
  return transport;
}

/** An interval is made of so many short ones. */
const parts = 4;

/**
 * Makes the clocks and the repeating timers of this process wrong. Call it before the program is loaded that is to be
 * misled.
 */
export function makeClocksWrong(troubles: Troubles): void {
  const now = performance.now.bind(performance);
  performance.now = () => now() + troubles().jump;
  const TrueDate = Date;
  const wrongNow = (): number => TrueDate.now() + troubles().jump;
  globalThis.Date = new Proxy(TrueDate, {
    construct: (target, given) =>
      Reflect.construct(target, given.length === 0 ? [wrongNow()] : given) as Date,
    get: (target, name) => (name === 'now' ? wrongNow : Reflect.get(target, name)),
  });
  const every = globalThis.setInterval;
  const wrongly = (call: (...given: unknown[]) => void, time = 1, ...given: unknown[]): unknown => {
    let gone = 0;
    return every(() => {
      gone += troubles().speed;
      if (gone < parts) return;
      gone %= parts;
      call(...given);
    }, time / parts);
  };
  globalThis.setInterval = wrongly as typeof globalThis.setInterval;
}
