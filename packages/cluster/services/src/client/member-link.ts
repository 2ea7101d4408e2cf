import {
  type ChannelOptions,
  type ClientChannel,
  connectChannel,
  parseAddress,
  RuntimeError,
} from '@synod/runtime';
import { decodeData } from '../data.js';
import type { ServiceStatus } from '../server/answer-clients.js';
import {
  decodeServiceAnswer,
  encodeServiceRequest,
  longestFrame,
  type ServiceAnswer,
  type ServiceRequest,
} from '../server/service-wire.js';
import type { Result } from '../state/application.js';

/** A connection to one member. Many requests may be under way at once. */
export interface Link {
  readonly isOpen: boolean;
  readonly isBusy: boolean;
  /** The milliseconds since anything was heard, as long as an answer is due. Undefined if none is. */
  readonly silence: number | undefined;
  /** Called when the member follows another leader: its status tells more. */
  onNews: () => void;
  /** Resolves with the answer; with undefined if the connection is lost before it comes. */
  ask(type: ServiceRequest['type'], body?: Uint8Array): Promise<ServiceAnswer | undefined>;
  /**
   * Follows changes, or asks for a backup.
   *
   * @param hear called with each answer, and with undefined when the connection is lost or retired
   */
  follow(
    question: Uint8Array,
    hear: (answer: ServiceAnswer | undefined) => void,
    type?: 'follow' | 'backup',
  ): Follow;
  /** Closes the connection when the requests under way are answered, or soon. Who follows must do so elsewhere. */
  retire(): void;
  close(): Promise<void>;
}

/** A request that has many answers. */
export interface Follow {
  /** Says that so many bytes of the answers are read: more may come. */
  taken(bytes: number): void;
  end(): void;
}

/** Opens a channel to the member at an address. The signal gives up the call. */
export type Dial = (address: string, signal?: AbortSignal) => Promise<ClientChannel>;

/**
 * The time between two signs of life. A connection ends where there was none three times in a row. `looker` finds out much earlier
 * whether somebody else can do more. Where nobody can, a member that is busy for long must not be asked for the same again.
 */
const heartbeat = 10_000;

/** The time that a member has to answer what it was asked before another one led, in milliseconds. Then that one is asked. */
const lastAnswers = 400;

/** A connection over TCP. @throws RuntimeError if nobody can be reached there */
export function dialWith(options: ChannelOptions): Dial {
  return async (text, signal) => {
    const address = parseAddress(text);
    if (address === undefined)
      throw new RuntimeError('bad-address', `"${text}" is not HOST:PORT, such as 127.0.0.1:7001.`);
    const limits = { frame: longestFrame, queue: 2 * longestFrame, heartbeat, ...options.limits };
    return connectChannel(address, { ...options, limits }, signal);
  };
}

interface Waiting {
  readonly hear: (answer: ServiceAnswer | undefined) => void;
  readonly isFollowing: boolean;
  readonly since: number;
}

const waitingWith = (hear: Waiting['hear'], isFollowing = false): Waiting => ({
  hear,
  isFollowing,
  since: performance.now(),
});

export function linkOver(channel: ClientChannel): Link {
  const waiting = new Map<number, Waiting>();
  let last = 0;
  const line = silenceOf(channel);
  let isOpen = true;
  let isRetired = false;
  const begin = (type: ServiceRequest['type'], body: Uint8Array, one: Waiting): number => {
    last += 1;
    waiting.set(last, one);
    channel.send(encodeServiceRequest({ type, id: last, body }));
    return last;
  };
  const finish = (id: number): void => {
    waiting.delete(id);
    if (isRetired && waiting.size === 0) void channel.close();
  };
  channel.onAnswer = (bytes) => {
    const answer = decodeServiceAnswer(bytes);
    line.heard();
    if (answer?.type === 'news') made.onNews();
    const found = answer && waiting.get(answer.id);
    if (answer === undefined || found === undefined) return;
    if (!found.isFollowing) finish(answer.id);
    found.hear(answer);
  };
  channel.onClose = () => {
    isOpen = false;
    letGo(waiting, () => true);
  };
  const made: Link = {
    onNews: () => {},
    get isOpen() {
      return isOpen;
    },
    get isBusy() {
      return waiting.size > 0;
    },
    get silence() {
      const oldest = [...waiting.values()].find(({ isFollowing }) => !isFollowing);
      return oldest && line.since(oldest.since);
    },
    ask: (type, body = new Uint8Array()) =>
      new Promise((resolve) => {
        if (isOpen) begin(type, body, waitingWith(resolve));
        else resolve(undefined);
      }),
    follow(question, hear, type = 'follow') {
      const id = isOpen && !isRetired ? begin(type, question, waitingWith(hear, true)) : 0;
      if (id === 0) queueMicrotask(() => hear(undefined));
      const tell = (kind: 'taken' | 'end', body: Uint8Array): void => {
        if (waiting.has(id)) channel.send(encodeServiceRequest({ type: kind, id, body }));
      };
      return {
        taken: (bytes) => tell('taken', numbered(bytes)),
        end() {
          tell('end', new Uint8Array());
          if (waiting.has(id)) finish(id);
        },
      };
    },
    retire() {
      isRetired = true;
      letGo(waiting, ({ isFollowing }) => isFollowing);
      if (waiting.size === 0) void channel.close();
      else setTimeout(() => void channel.close(), lastAnswers).unref();
    },
    close: () => channel.close(),
  };
  return made;
}

/** Counts the time since anything was heard. A long answer says something before it is complete. */
function silenceOf(channel: ClientChannel): {
  readonly heard: () => void;
  /** The milliseconds since then, or since this time if that is later. */
  readonly since: (time: number) => number;
} {
  let last = 0;
  let read = channel.bytesRead;
  const heard = (): void => {
    last = performance.now();
    read = channel.bytesRead;
  };
  return {
    heard,
    since(time) {
      if (channel.bytesRead !== read) heard();
      return performance.now() - Math.max(time, last);
    },
  };
}

/** Tells some of those who wait that nothing comes any more. */
function letGo(waiting: Map<number, Waiting>, isMeant: (one: Waiting) => boolean): void {
  const meant = [...waiting].filter(([, one]) => isMeant(one));
  for (const [id] of meant) waiting.delete(id);
  for (const [, { hear }] of meant) hear(undefined);
}

function numbered(bytes: number): Uint8Array {
  const body = Buffer.allocUnsafe(4);
  body.writeUInt32BE(bytes);
  return body;
}

/** Asks a member how it is. @returns undefined if the connection is lost */
export async function statusOver(link: Link): Promise<ServiceStatus | undefined> {
  const answer = await link.ask('status');
  const result = answer?.type === 'result' ? (decodeData(answer.body) as Result) : {};
  return 'answer' in result ? (result.answer as ServiceStatus) : undefined;
}
