import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Address,
  type ClientChannel,
  type ConnectOptions,
  connectChannel,
  parseAddress,
  RuntimeError,
} from '@synod/runtime';
import { checkOptions, type Kinds } from '@synod/runtime/internal';
import type { Configuration, MemberChange } from '../configuration/configuration.js';
import { barrierError, LogError, lengthError, outcomeError } from '../log-errors.js';
import type { LogStatus } from '../log-status.js';
import {
  type ChangeResult,
  type ClientAnswer,
  type ClientRequest,
  decodeAnswer,
  encodeRequest,
} from './client-wire.js';

/** Options for connecting to a member of a log. Times are in milliseconds. */
export type LogClientOptions = ConnectOptions;

const known: Kinds<LogClientOptions> = {
  cluster: 'text',
  connectTimeout: 'time',
  requestTimeout: 'time',
  tls: 'object',
  admin: 'flag',
};

/** A connection of a client to one member of a log. Any member will do: it passes commands on to the leader. */
export interface LogClient {
  /** The id of the member at the other end. */
  readonly member: string;
  /** False once the connection is lost or closed: connect again, to this member or another one. */
  readonly isOpen: boolean;
  /**
   * Proposes a command. Many may be under way at once.
   *
   * @returns the index of the command
   * @throws LogError `not-executed` or `outcome-unknown`, which a lost connection leads to, too
   */
  propose(command: Uint8Array | string): Promise<number>;
  /**
   * Asks from which index on a read is current.
   *
   * @throws LogError if nobody could tell: ask again
   */
  barrier(): Promise<number>;
  status(): Promise<LogStatus>;
  /**
   * Changes the members. Only the leader does it: `status` names it.
   *
   * @throws RuntimeError `members` if the change is refused, LogError if it may not have taken place
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /** Ends the connection. The outcome of requests under way is unknown. */
  close(): Promise<void>;
}

interface Waiting {
  readonly since: number;
  readonly settle: (answer: ClientAnswer | undefined) => void;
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
  checkOptions(options, known, 'connectLog');
  const where = typeof address === 'string' ? parseAddress(address) : address;
  if (where === undefined)
    throw new RuntimeError(
      'bad-address',
      `${JSON.stringify(address)} is not HOST:PORT, such as 127.0.0.1:7001.`,
    );
  const { requestTimeout = 30_000, ...others } = options;
  const channel = await connectChannel(where, others);
  const client = clientOver(channel, requestTimeout);
  const { connectTimeout = 5000 } = others;
  // A node that chooses single values knows no such question.
  const isLog = await Promise.race([
    client.status().then(
      () => true,
      () => false,
    ),
    sleep(connectTimeout, false, { ref: false }),
  ]);
  if (isLog) return client;
  await client.close();
  throw new RuntimeError('not-a-log', `${channel.node} of ${channel.cluster} keeps no replicated log.`);
}

function clientOver(channel: ClientChannel, timeout: number): LogClient {
  // The oldest comes first.
  const waiting = new Map<number, Waiting>();
  let next = 0;
  let lost: string | undefined;
  const settle = (id: number, answer: ClientAnswer | undefined): void => {
    const found = waiting.get(id);
    waiting.delete(id);
    found?.settle(answer);
  };
  const late = setInterval(
    () => {
      for (const [id, { since }] of waiting) {
        if (performance.now() - since < timeout) return;
        settle(id, undefined);
      }
    },
    Math.min(timeout, 1000),
  ).unref();
  channel.onAnswer = (bytes) => {
    const answer = decodeAnswer(bytes);
    if (answer !== undefined) settle(answer.id, answer);
  };
  channel.onClose = (detail) => {
    clearInterval(late);
    lost = detail;
    for (const id of waiting.keys()) settle(id, undefined);
  };
  const ask = (request: (id: number) => ClientRequest): Promise<ClientAnswer | undefined> =>
    new Promise((resolve, reject) => {
      if (lost !== undefined)
        return reject(new LogError('not-executed', `the connection to ${channel.node} is lost: ${lost}.`));
      next += 1;
      waiting.set(next, { since: performance.now(), settle: resolve });
      channel.send(encodeRequest(request(next)));
    });
  const index = async (
    request: (id: number) => ClientRequest,
    errorFor: typeof outcomeError,
  ): Promise<number> => {
    const answer = (await ask(request)) ?? { type: 'unknown' };
    if (answer.type === 'executed') return answer.index;
    throw errorFor(channel.node, answer.type === 'not-executed' ? answer.type : 'unknown');
  };
  return {
    member: channel.node,
    get isOpen() {
      return lost === undefined;
    },
    async propose(command) {
      const bytes = typeof command === 'string' ? Buffer.from(command) : command;
      const wrong = lengthError(bytes);
      if (wrong !== undefined) throw wrong;
      return index((id) => ({ type: 'propose', id, command: bytes }), outcomeError);
    },
    barrier: () => index((id) => ({ type: 'barrier', id }), barrierError),
    async status() {
      const answer = await ask((id) => ({ type: 'status', id }));
      if (answer?.type === 'status') return JSON.parse(answer.status) as LogStatus;
      throw new LogError('not-executed', `${channel.node} did not say how it is.`);
    },
    async changeMembers(change) {
      const answer = await ask((id) => ({ type: 'members', id, change: JSON.stringify(change) }));
      return changedBy(answer, channel.node);
    },
    close: () => channel.close(),
  };
}

/** The members that go on, as the leader has answered. @throws LogError or RuntimeError if it has refused */
function changedBy(answer: ClientAnswer | undefined, node: string): Configuration {
  if (answer?.type !== 'members')
    throw new LogError('outcome-unknown', `${node} did not say whether the members have changed.`);
  const result = JSON.parse(answer.result) as ChangeResult;
  if ('configuration' in result) return result.configuration;
  const { code, message } = result.refused;
  if (code === 'not-executed' || code === 'outcome-unknown') throw new LogError(code, message);
  throw new RuntimeError(code, message);
}
